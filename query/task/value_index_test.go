package task

import (
	"testing"

	"dragg/graph/types"
)

// Values of different types are different, also if their numbers or texts are the same.
func TestValueIndex(t *testing.T) {
	values := []types.Value{
		types.OfInt(1), types.OfUID(1), types.OfBool(true), types.OfFloat(1), types.OfString("\x01"), types.OfDefault("\x01"),
		types.OfString(""), types.OfDefault(""), types.OfInt(0),
	}
	var x ValueIndex
	for _, isFirstPass := range []bool{true, false} {
		for want, v := range values {
			if got, isNew := x.Number(v); got != want || isNew != isFirstPass {
				t.Errorf("%s %q has the number %d, want %d; new: %v", v.Type(), v.Text(), got, want, isNew)
			}
		}
	}
}
