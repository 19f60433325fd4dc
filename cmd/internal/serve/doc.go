// Package serve runs servers. It converts flags to the configuration of a node, locks its data, opens its ports and runs it.
package serve
