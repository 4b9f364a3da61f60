// Package timeouts has the durations that the table of Reasons quotes, so that a message cannot outlive its figure. Other
// durations stand beside their code.
package timeouts
