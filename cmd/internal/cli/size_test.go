package cli

import (
	"testing"
)

func TestSizes(t *testing.T) {
	for text, want := range map[string]int64{
		"0": 0, "1": 1, "1073741824": 1 << 30, "512MiB": 512 << 20, "2GiB": 2 << 30, "2g": 2 << 30, "1.5 GiB": 3 << 29, "10KB": 10_000,
		"1TB": 1e12, "7b": 7, " 64 mib ": 64 << 20, "1k": 1024, "1KiB": 1024, "3T": 3 << 40,
		"1e+09": 1e9, "+2M": 2 << 20, "1e3kb": 1e6, ".5K": 512, "2Gi": 2 << 30,
	} {
		var s Size
		if err := s.Set(text); err != nil || int64(s) != want {
			t.Errorf("%q is %d, %v; want %d", text, s, err, want)
		}
		var again Size
		if err := again.Set(s.String()); err != nil || want >= 1<<20 && want%(1<<20) == 0 && again != s {
			t.Errorf("%q is printed as %s, which is parsed as %d", text, s.String(), again)
		}
	}
	for _, bad := range []string{"", "MiB", "-1", "-1GiB", "much", "1XB", "9e30", "NaN", "1GiB2", "Inf", "0x10", "1,5GiB", "8388608T"} {
		var s Size
		if err := s.Set(bad); err == nil {
			t.Errorf("%q is %d", bad, s)
		}
	}
}

// Parsing any text as a size returns a size or an error.
func FuzzSize(f *testing.F) {
	for _, s := range []string{"512MiB", "1e18", "-0", "1.5T"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var s Size
		if err := s.Set(text); err == nil && s < 0 {
			t.Errorf("%q is %d", text, s)
		}
	})
}
