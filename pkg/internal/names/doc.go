// Package names has the names and the form of IDs that the operator, its commands and the hosts share.
package names
