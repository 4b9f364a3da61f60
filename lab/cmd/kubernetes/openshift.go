//go:build kubernetes

package main

import (
	"encoding/json"
	"fmt"
	"os"

	"github.com/spf13/cobra"
)

// withOpenShiftConfig adds the flag with which OpenShift's API server takes further arguments from a file.
func withOpenShiftConfig(command *cobra.Command) *cobra.Command {
	flags := command.Flags()
	flags.Func("openshift-config", "JSON file with apiServerArguments", func(path string) error {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		var config struct{ APIServerArguments map[string][]string }
		if err := json.Unmarshal(text, &config); err != nil {
			return err
		}
		for name, values := range config.APIServerArguments {
			for _, value := range values {
				if err := flags.Set(name, value); err != nil {
					return fmt.Errorf("%s: %w", name, err)
				}
			}
		}
		return nil
	})
	return command
}
