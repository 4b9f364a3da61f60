// Package leader moves leadership away from a slow disk or a broken link when pkg/decide says so, and names slow disks in the
// EtcdDiskSlow condition (rule R18.5). Each move for a disk is recorded in a ConfigMap first, so a restart forgets none.
package leader
