package main

import (
	"io"
	"strings"
	"testing"
)

func TestAnEmptyFolderNameIsNoWishToGoOnWithoutABackup(t *testing.T) {
	command := restoreCommand()
	command.SetArgs([]string{"--cert=none", "--data-dir=" + t.TempDir(), "--host-dir=" + t.TempDir(), ""})
	command.SetErr(io.Discard)
	command.SetOut(io.Discard)
	if err := command.Execute(); err == nil || !strings.Contains(err.Error(), "name the folder") {
		t.Errorf("got %v", err)
	}
}
