// Package timeouts has the durations that the tables of Reasons and conditions quote, so that a message cannot outlive its
// figure, and those that the diagnosis shares with the operator. Other durations stand beside their code.
package timeouts
