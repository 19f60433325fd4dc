// Package command assembles the programs in cmd/zero, cmd/alpha and cmd/dragg from the commands in cmd/internal. Its tests run
// commands as a user does, and keep the public names.
package command
