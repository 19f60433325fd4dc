package cores

import (
	"fmt"
	"strings"
	"testing"
)

func TestEachReturnsTheFirstError(t *testing.T) {
	called := make([]bool, 4)
	err := Each(len(called), func(i int) error {
		if called[i] = true; i < 2 {
			return nil
		}
		return fmt.Errorf("call %d", i)
	})
	if got := fmt.Sprint(called, err); got != "[true true true true] call 2" {
		t.Error(got)
	}
}

func TestPanicReachesTheCaller(t *testing.T) {
	defer func() {
		if p := fmt.Sprint(recover()); !strings.HasPrefix(p, "damaged") {
			t.Errorf("recovered %s", p)
		}
	}()
	_ = Each(2, func(int) error { panic("damaged") })
}
