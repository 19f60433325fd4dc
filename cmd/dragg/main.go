// Command dragg runs, loads, queries and administers a database.
package main

import (
	"os"

	"dragg/cmd/command"
)

func main() { os.Exit(command.Main(command.ForProgram(os.Args[0]))) }
