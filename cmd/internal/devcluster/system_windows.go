package devcluster

import "syscall"

func childAttributes() *syscall.SysProcAttr { return nil }
