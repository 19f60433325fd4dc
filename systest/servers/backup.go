package servers

import (
	"errors"
	"os"
	"os/exec"
	"testing"
)

// backUp copies the directory of a server between stop and start. restore puts the copy back in the same way, and can be called once.
func backUp(t testing.TB, dir string, stop, start func()) (restore func()) {
	t.Helper()
	saved := dir + ".saved"
	stop()
	if out, err := exec.Command("cp", "-a", dir, saved).CombinedOutput(); err != nil { // os.CopyFS would not keep the owner
		t.Fatalf("%v: %s", err, out)
	}
	start()
	return func() {
		t.Helper()
		stop()
		if err := errors.Join(os.RemoveAll(dir), os.Rename(saved, dir)); err != nil {
			t.Fatal(err)
		}
		start()
	}
}
