package devcluster

import "syscall"

// childAttributes returns the attributes for starting a child process. Ctrl-C in the terminal does not reach the child, because
// the parent must stop it. If the parent is killed, the system also stops the child.
func childAttributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
}
