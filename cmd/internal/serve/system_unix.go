//go:build unix

package serve

import (
	"os"
	"syscall"
)

// checkSystem returns an error if the operating system cannot store data durably. This one can.
func checkSystem() error { return nil }

// lockFile locks a file until unlockFile is called or the process ends. It returns false if another process has locked the file.
func lockFile(f *os.File) (free bool, err error) {
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if err == syscall.EWOULDBLOCK { //nolint:errorlint // syscall returns it unwrapped
		return false, nil
	}
	return err == nil, err
}

// unlockFile ends the lock of a file. Closing it is not enough, because a child process shares the lock until it has started its program.
func unlockFile(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_UN) }
