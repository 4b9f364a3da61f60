// Package since answers "since when has this been so?" for the observer and the controllers. It keeps times in memory
// only, so a restart of the operator begins each wait again, and never shortens one.
package since
