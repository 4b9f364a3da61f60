package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
)

const skipsFile = "test/skips.txt"

func main() {
	verbose := flag.Bool("v", false, "also print the output of tests that pass")
	flag.Parse()
	if err := run(*verbose); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(verbose bool) error {
	list, err := os.ReadFile(skipsFile)
	if err != nil {
		return err
	}
	listed, err := parseSkips(string(list))
	if err != nil {
		return err
	}
	r := report{out: os.Stdout, verbose: verbose, listed: listed, strict: os.Getenv("STRICT_SKIPS") != ""}
	verdict := r.read(os.Stdin)
	fmt.Printf("%d passed, %d failed, %d skipped\n", r.passed, r.failed, r.skipped)
	name := os.Getenv("TEST_TOTALS")
	if name == "" {
		return verdict
	}
	totals, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return errors.Join(verdict, err)
	}
	_, err = fmt.Fprintln(totals, r.passed, r.failed, r.skipped)
	return errors.Join(verdict, err, totals.Close())
}
