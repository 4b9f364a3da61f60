// Package hold reads and writes the annotation with which an administrator holds back voluntary disruption (rule R20.1).
// It says whether a hold is in force at a given time, and when that changes. The cores decide what a hold delays.
package hold
