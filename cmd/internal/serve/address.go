package serve

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
)

// checkAddresses returns an error unless the values of a flag are distinct addresses of the form host:port. Without this check,
// a node would wait forever for a response from an invalid address.
func checkAddresses(flag string, addresses ...string) error {
	for i, address := range addresses {
		host, port, err := net.SplitHostPort(address)
		if err == nil && host == "" {
			err = errors.New("missing host")
		}
		if n, bad := strconv.ParseUint(port, 10, 16); err == nil && (bad != nil || n == 0) {
			err = errors.New("port must be a number from 1 to 65535")
		}
		if err != nil {
			return fmt.Errorf("--%s: %q is not host:port: %w", flag, address, err)
		}
		if slices.Contains(addresses[:i], address) {
			return fmt.Errorf("--%s: duplicate address %s", flag, address)
		}
	}
	return nil
}
