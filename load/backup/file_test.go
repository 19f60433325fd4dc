package backup

import (
	"encoding/hex"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

func example() *pb.BackupFile {
	return &pb.BackupFile{Parts: []*pb.BackupPart{{
		Begin: &pb.BackupBegin{Cluster: "c", Upto: 7, UidBound: 9},
		Transactions: []*pb.Transaction{{CommitTs: 7, Changes: []*pb.Change{{
			CommitTs: 7, Predicate: "name", Uid: 1, Edge: &pb.Edge{Value: &pb.Value{Type: 9, Data: []byte("Ann")}},
		}}}},
	}}}
}

func plainCodec(tb testing.TB) *codec {
	tb.Helper()
	s, err := OpenStore(tb.TempDir())
	if err != nil {
		tb.Fatal(err)
	}
	c, err := openCodec(tb.Context(), s, "", true)
	if err != nil {
		tb.Fatal(err)
	}
	return c
}

// TestGolden reads a file with the bytes that docs/format/backup.md specifies. A change of the format needs a new version.
func TestGolden(t *testing.T) {
	c := plainCodec(t)
	b := c.encode("x", encoded(t, example()), false)
	t.Logf("%x", b) // other versions of the compressor may write other bytes
	golden, err := hex.DecodeString("445241474742000128b52ffd04003101000a240a190807121508071a046e616d6520014209320708091203416e6e" +
		"1a070a016318072009a0b62648")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range [][]byte{b, golden} {
		if f := decoded(t, func() (content, error) { return c.decode("x", b) }); !proto.Equal(f, example()) {
			t.Errorf("%x is %v", b, f)
		}
	}
	golden[7] = blocksVersion + 1
	if _, err := c.decode("x", golden); err == nil || !strings.Contains(err.Error(), "newer") {
		t.Errorf("a newer version: error %v", err)
	}
}

// Decoding any bytes as a file or a manifest does not panic, and every accepted manifest can be encoded again.
func FuzzDecode(f *testing.F) {
	c := plainCodec(f)
	file := c.encode("x", encoded(f, example()), false)
	manifest, err := (&Manifest{Version: 1, Cluster: "c", Upto: 7, Files: []File{{"1", 2, "3"}}}).encode()
	if err != nil {
		f.Fatal(err)
	}
	f.Add(file)
	f.Add(manifest)
	f.Fuzz(func(t *testing.T, b []byte) {
		_, _ = c.decode("x", b) // must not panic
		_ = content(b).each(func(*pb.BackupPart) error { return nil })
		m, err := decodeManifest(b)
		if err != nil {
			return
		}
		if again, err := m.encode(); err != nil || len(again) == 0 {
			t.Errorf("%s cannot be written again: %v", b, err)
		}
	})
}

func encoded(tb testing.TB, f *pb.BackupFile) (c content) {
	tb.Helper()
	for _, part := range f.Parts {
		var err error
		if c, err = c.with(part); err != nil {
			tb.Fatal(err)
		}
	}
	return c
}

func decoded(tb testing.TB, get func() (content, error)) *pb.BackupFile {
	tb.Helper()
	f := &pb.BackupFile{}
	c, err := get()
	if err == nil {
		err = c.each(func(part *pb.BackupPart) error {
			f.Parts = append(f.Parts, part)
			return nil
		})
	}
	if err != nil {
		tb.Fatal(err)
	}
	return f
}
