package seed

import "testing"

func TestNumbersFollowTheSeed(t *testing.T) {
	if *seedFlag != "" {
		defer func(old string) { *seedFlag = old }(*seedFlag)
		*seedFlag = ""
	}
	t.Setenv("SEED", "")
	if got := Of(t); got != 1 {
		t.Errorf("the default seed is %d, want 1", got)
	}
	first := Rand(t).Uint64()
	if again := Rand(t).Uint64(); again != first {
		t.Errorf("one seed gave %d and %d", first, again)
	}
	if Stream(t, 1).Uint64() == first {
		t.Error("two streams have the same numbers")
	}
	t.Setenv("SEED", "7")
	if Rand(t).Uint64() == first {
		t.Error("two seeds give the same numbers")
	}
}

func TestCommand(t *testing.T) {
	t.Setenv("TEST_LONG", "1")
	got := command("TestA/b(1)", 7, []string{"-test.v=true", "-seed", "3", "-chaos", "6"})
	want := `TEST_LONG=1 SEED=7 go test -tags systest -count 1 -run '^TestA$/^b\(1\)$' ./internal/seed -args -chaos 6`
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
