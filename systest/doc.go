// Package systest tests the whole system with real processes and the standard client. The tests replay requests and compare the
// exact responses. They kill processes, fill disks and send malicious input. They also check the histories of many workloads
// while nodes and networks fail.
//
// Most tests have the build tag systest and need the executables in bin. Use `make test-system` to run them.
package systest
