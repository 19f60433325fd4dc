// Package command implements the commands of the programs in cmd/zero, cmd/alpha and cmd/dragg. The commands of servers convert
// their flags to the configuration of a node, open its ports and run it. The others call a server or a loader, and print the result.
//
// Every flag can also be set by an environment variable (DRAGG_ and the flag name in capitals, with underscores for dashes) or
// in a YAML file named by --config. The command line takes precedence over the environment, and the environment over the file.
package command
