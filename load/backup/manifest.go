package backup

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/storage/keyring"
)

const (
	manifestName = "manifest.json" // name of the manifest of a complete backup
	progressName = "progress.json" // name of the manifest of an incomplete backup
)

// ownFile matches the names of the files of a destination's backups. A listing also has the files of all destinations below this one, and
// whatever else the user keeps there. These must be neither read nor deleted.
var ownFile = regexp.MustCompile(`^\d+(-full)?/(manifest\.json|progress\.json|\d{6,}(-[a-z0-9]+)?\.changes)$`)

// Manifest describes one backup.
type Manifest struct {
	Version  int             `json:"version"`
	Cluster  string          `json:"cluster"`
	Follower string          `json:"follower"`        // name under which the cluster keeps the history
	After    graph.Timestamp `json:"after,omitempty"` // end of the previous backup; absent in a full one
	Upto     graph.Timestamp `json:"upto"`            // end of this backup
	Files    []File          `json:"files"`
	Resume   []byte          `json:"resume,omitempty"` // resume point of an incomplete backup

	dir string
}

// File describes a file of a backup.
type File struct {
	Name   string `json:"name"`
	Bytes  int    `json:"bytes"`
	SHA256 string `json:"sha256"`
}

// IsFull reports whether the backup contains all data.
func (m *Manifest) IsFull() bool { return m.After == 0 }

// canReplace reports whether the incomplete backup m is continued instead of beginning the backup next.
func (m *Manifest) canReplace(next *Manifest) bool {
	if next.Cluster != "" && next.Cluster != m.Cluster {
		return false
	}
	if m.IsFull() {
		return m.Upto >= next.After // a new series begins at the end of the last backup
	}
	return m.After == next.After
}

// checkCluster returns an error if m belongs to another cluster.
func (m *Manifest) checkCluster(id string) error {
	if m.Cluster != "" && m.Cluster != id {
		return fmt.Errorf("the destination has backups of cluster %s, and this is cluster %s: choose another directory", m.Cluster, id)
	}
	return nil
}

// endOf returns the end of the last backup, or 0 if there is none.
func endOf(all []*Manifest) graph.Timestamp {
	if len(all) == 0 {
		return 0
	}
	return all[len(all)-1].Upto
}

// ofCluster returns the backups of a cluster. If id is empty, all backups must belong to the same one.
func ofCluster(all []*Manifest, id string) ([]*Manifest, error) {
	ends := map[string]graph.Timestamp{}
	for _, m := range all {
		ends[m.Cluster] = m.Upto
	}
	if len(all) == 0 || id == "" && len(ends) == 1 {
		return all, nil
	}
	if _, ok := ends[id]; ok {
		return slices.DeleteFunc(slices.Clone(all), func(m *Manifest) bool { return m.Cluster != id }), nil
	}
	var clusters []string
	for _, cluster := range slices.Sorted(maps.Keys(ends)) {
		clusters = append(clusters, fmt.Sprintf("cluster %s (up to %s)", cluster, timeOf(ends[cluster])))
	}
	return nil, fmt.Errorf("the destination has backups of %s: choose one with dragg restore --cluster-id", strings.Join(clusters, " and "))
}

func (m *Manifest) directory() string {
	if m.IsFull() {
		return fmt.Sprintf("%d-full", m.Upto)
	}
	return fmt.Sprint(uint64(m.Upto))
}

// sealedManifest is the content of a manifest's file. The checksum covers the bytes of the manifest.
type sealedManifest struct {
	SHA256   string          `json:"sha256"`
	Manifest json.RawMessage `json:"manifest"`
}

func (m *Manifest) encode() ([]byte, error) {
	text, err := json.Marshal(m)
	if err != nil {
		return nil, err
	}
	return json.Marshal(sealedManifest{checksum(text), text})
}

// decodeManifest is the inverse of encode. It accepts only the bytes that encode returns, so that every changed byte is detected.
func decodeManifest(b []byte) (*Manifest, error) {
	m, s := &Manifest{}, sealedManifest{}
	if err := json.Unmarshal(b, &s); err != nil {
		return nil, fmt.Errorf("the manifest is damaged: %w", err)
	}
	again, err := json.Marshal(s)
	if err != nil || !bytes.Equal(again, b) || s.SHA256 != checksum(s.Manifest) {
		return nil, errors.New("the manifest is damaged: its checksum differs")
	}
	if err := json.Unmarshal(s.Manifest, m); err != nil {
		return nil, err
	}
	if m.Version != fileVersion {
		return nil, fmt.Errorf("format version %d is unknown, as this program knows only version %d: use a newer one", m.Version, fileVersion)
	}
	return m, nil
}

func checksum(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// Manifests returns the complete backups of a store, sorted by their end, and the incomplete ones.
func Manifests(ctx context.Context, s Store) (complete, incomplete []*Manifest, err error) {
	names, err := s.List(ctx)
	if err != nil {
		return nil, nil, err
	}
	read := func(name string) (*Manifest, error) {
		b, err := s.Get(ctx, name)
		if err != nil {
			return nil, err
		}
		m, err := decodeManifest(b)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		m.dir = path.Dir(name)
		return m, nil
	}
	for _, name := range names {
		if !ownFile.MatchString(name) {
			continue
		}
		isComplete := path.Base(name) == manifestName
		if !isComplete && (path.Base(name) != progressName || slices.Contains(names, path.Dir(name)+"/"+manifestName)) {
			continue
		}
		m, err := read(name)
		if err != nil {
			return nil, nil, err
		}
		if isComplete {
			complete = append(complete, m)
		} else {
			incomplete = append(incomplete, m)
		}
	}
	byEnd := func(a, b *Manifest) int { return cmp.Or(cmp.Compare(a.Upto, b.Upto), cmp.Compare(a.After, b.After)) } // if equal, full first
	slices.SortFunc(complete, byEnd)
	slices.SortFunc(incomplete, byEnd)
	return complete, incomplete, nil
}

// Entry describes a complete backup of a destination. A series consists of a full backup and the incremental ones after it.
type Entry struct {
	*Manifest
	Series      string // name of the series, which is the directory of its full backup
	Number      int    // position in the series, starting at 1
	Path        string // name of the manifest's file
	IsEncrypted bool
}

// Find returns a backup by its series and its number in the series. The defaults "" and 0 select the newest ones.
func Find(ctx context.Context, s Store, series string, number int) (Entry, error) {
	all, err := List(ctx, s)
	if err != nil {
		return Entry{}, err
	}
	for _, e := range slices.Backward(all) {
		if (series == "" || series == e.Series) && (number == 0 || number == e.Number) {
			return e, nil
		}
	}
	if len(all) == 0 {
		return Entry{}, errNoBackup
	}
	return Entry{}, fmt.Errorf("there is no backup with backupId %q and backupNum %d", series, number)
}

// List returns the complete backups of a store, sorted by their end. It needs no key.
func List(ctx context.Context, s Store) ([]Entry, error) {
	complete, _, err := Manifests(ctx, s)
	if err != nil {
		return nil, err
	}
	_, err = s.Get(ctx, keyring.FileName)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	all, byEnd := make([]Entry, 0, len(complete)), map[graph.Timestamp]Entry{}
	for _, m := range complete {
		e := Entry{Manifest: m, Series: m.dir, Number: 1, Path: m.dir + "/" + manifestName, IsEncrypted: err == nil}
		if previous, ok := byEnd[m.After]; ok && !m.IsFull() {
			e.Series, e.Number = previous.Series, previous.Number+1
		}
		all, byEnd[m.Upto] = append(all, e), e
	}
	return all, nil
}
