// Package cli contains what all commands share: their settings, common flags, default ports and output.
//
// Every flag can also be set by an environment variable (DRAGG_ and the flag name in capitals, with underscores for dashes) or
// in a YAML file named by --config. The command line takes precedence over the environment, and the environment over the file.
package cli
