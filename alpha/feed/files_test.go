package feed

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/protos/pb"
)

// After an interrupted write, a feed removes the incomplete lines and continues with the next transaction.
func TestFilesContinue(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "feed")
	f := &pb.Feed{To: "file://" + dir}
	for i := range uint64(20) {
		s := openSink(t, f)
		if ts, err := s.Position(t.Context()); err != nil || uint64(ts) != i {
			t.Fatalf("position %d, %v, not %d", ts, err, i)
		}
		if err := s.Write(t.Context(), []*pb.Transaction{transaction(i + 1)}); err != nil {
			t.Fatal(err)
		}
		if _, err := s.(*files).f.WriteString(`{"commit_ts":99999`); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	s := openSink(t, f)
	defer func() { _ = s.Close() }()
	b, err := os.ReadFile(filepath.Join(dir, "00000000000000000001.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	if n := bytes.Count(b, []byte("\n")); n != 20 || bytes.Contains(b, []byte("99999")) {
		t.Errorf("%d lines:\n%s", n, b)
	}
}

// A feed leaves the directory of another feed alone, until an operator hands it over.
func TestFilesOfAnotherFeed(t *testing.T) {
	dir := t.TempDir()
	f := &pb.Feed{To: "file://" + dir}
	first := openSinkAs(t, f, "first")
	if err := errors.Join(first.Write(t.Context(), []*pb.Transaction{transaction(7)}), first.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := openFiles(dir, &destination{name: "second"}); err == nil || !strings.Contains(err.Error(), "another feed, first") {
		t.Errorf("got %v for the second feed, want a refusal", err)
	}
	if err := os.Remove(filepath.Join(dir, ownerFile)); err != nil {
		t.Fatal(err)
	}
	second := openSinkAs(t, f, "second")
	if ts, err := second.Position(t.Context()); ts != 7 || errors.Join(err, second.Close()) != nil {
		t.Errorf("position %d, %v, want 7", ts, err)
	}
}

// If a consumer deletes the newest file, the feed begins another one, and does not fill the old one with zeros.
func TestFileIsDeleted(t *testing.T) {
	dir := t.TempDir()
	for ts := uint64(1); ts < 3; ts++ {
		s := openSink(t, &pb.Feed{To: "file://" + dir})
		if err := errors.Join(s.Write(t.Context(), []*pb.Transaction{transaction(ts)}), s.Close()); err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, fmt.Sprintf("%020d.jsonl", ts))
		if b, err := os.ReadFile(path); !json.Valid(b) || os.Remove(path) != nil {
			t.Fatalf("transaction %d: %q, %v", ts, b, err)
		}
	}
}
