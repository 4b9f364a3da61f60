// Package lease wins the leader lease (elect.go, rule R10.8), and reads live whether this process still holds it (lease.go).
// A process that was paused may still believe so, therefore the member list is changed only after this was asked (rule R10.2).
package lease
