package model

import (
	"flag"
	"log"
	"os"
	"testing"
)

// TestMain makes the walks few and repeatable. On the command line, these flags would turn off Go's test cache.
func TestMain(m *testing.M) {
	for name, value := range map[string]string{"rapid.checks": "30", "rapid.seed": "1", "rapid.nofailfile": "true"} {
		if err := flag.Set(name, value); err != nil {
			log.Fatal(err)
		}
	}
	os.Exit(m.Run())
}

// chooseWalks applies WALKS and WALK_SEED. The test cache only notices variables that a running test reads.
func chooseWalks(t *testing.T) {
	for variable, name := range map[string]string{"WALKS": "rapid.checks", "WALK_SEED": "rapid.seed"} {
		if value := os.Getenv(variable); value != "" {
			if err := flag.Set(name, value); err != nil {
				t.Fatalf("%s must be a number: %v", variable, err)
			}
		}
	}
}
