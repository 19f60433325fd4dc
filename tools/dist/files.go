package main

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"crypto/sha256"
	"debug/buildinfo"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/CycloneDX/cyclonedx-go"
)

// entry is a file in an archive.
type entry struct {
	name, source string
	mode         fs.FileMode // with fs.ModeSymlink, source is the target of a link
}

// archive writes the archive for a system.
func (r *release) archive(t target, program string) error {
	top := fmt.Sprintf("dragg-%s-%s", r.version, t)
	entries := []entry{{path.Join(top, "dragg"+filepath.Ext(program)), program, 0o755}}
	for _, name := range append([]string{"LICENSE", "README.md"}, r.manual...) {
		entries = append(entries, entry{path.Join(top, filepath.ToSlash(name)), name, 0o644})
	}
	for _, shell := range shells {
		entries = append(entries, entry{path.Join(top, "completion", "dragg."+shell), r.completion(shell), 0o644})
	}
	if t.system == "windows" {
		return create(filepath.Join(r.out, top+".zip"), func(w io.Writer) error { return writeZip(w, entries, r.time) })
	}
	for _, name := range nodePrograms {
		entries = append(entries, entry{path.Join(top, name), "dragg", fs.ModeSymlink})
	}
	return create(filepath.Join(r.out, top+".tar.gz"), func(w io.Writer) error { return writeTar(w, entries, r.time) })
}

// chart writes the Helm chart.
func (r *release) chart() error {
	root := filepath.Join("deploy", "helm")
	var entries []entry
	err := filepath.WalkDir(filepath.Join(root, "dragg"), func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			entries = append(entries, entry{filepath.ToSlash(strings.TrimPrefix(name, root+string(filepath.Separator))), name, 0o644})
		}
		return err
	})
	if err != nil {
		return err
	}
	return create(r.name("-chart.tgz"), func(w io.Writer) error { return writeTar(w, entries, r.time) })
}

// modules writes the list of the Go modules in the program, in the format CycloneDX.
func (r *release) modules(program string) error {
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		return err
	}
	component := func(kind cyclonedx.ComponentType, name, version string) cyclonedx.Component {
		url := "pkg:golang/" + name + "@" + version
		return cyclonedx.Component{Type: kind, BOMRef: url, Name: name, Version: version, PackageURL: url}
	}
	main := component(cyclonedx.ComponentTypeApplication, "dragg", "v"+r.version)
	all := []cyclonedx.Component{component(cyclonedx.ComponentTypeLibrary, "std", strings.TrimPrefix(info.GoVersion, "go"))}
	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}
		all = append(all, component(cyclonedx.ComponentTypeLibrary, m.Path, m.Version))
	}
	list := cyclonedx.NewBOM()
	list.Metadata = &cyclonedx.Metadata{Timestamp: r.time.Format(time.RFC3339), Component: &main}
	list.Components = &all
	return create(r.name("-modules.json"), func(w io.Writer) error {
		return cyclonedx.NewBOMEncoder(w, cyclonedx.BOMFileFormatJSON).SetPretty(true).Encode(list)
	})
}

const checksumFile = "SHA256SUMS"

// checksums writes the checksums of the other files, as sha256sum -c reads them.
func (r *release) checksums() error {
	files, err := os.ReadDir(r.out) // sorted by name
	if err != nil {
		return err
	}
	return create(filepath.Join(r.out, checksumFile), func(w io.Writer) error {
		for _, f := range files {
			if f.Name() == checksumFile {
				continue
			}
			hash := sha256.New()
			if err := copyFile(hash, filepath.Join(r.out, f.Name())); err != nil {
				return err
			}
			if _, err := fmt.Fprintf(w, "%x  %s\n", hash.Sum(nil), f.Name()); err != nil {
				return err
			}
		}
		return nil
	})
}

// create writes a file.
func create(name string, write func(io.Writer) error) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	if err := errors.Join(write(f), f.Close()); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	fmt.Println(name)
	return nil
}

func copyFile(to io.Writer, name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // only read
	_, err = io.Copy(to, f)
	return err
}

// writeTar writes a compressed archive. The archive depends only on the arguments and the content of the files, not on their times.
func writeTar(w io.Writer, entries []entry, modified time.Time) error {
	packed := gzip.NewWriter(w)
	out := tar.NewWriter(packed)
	for _, e := range entries {
		if e.mode == fs.ModeSymlink {
			h := &tar.Header{Name: e.name, Typeflag: tar.TypeSymlink, Linkname: e.source, Mode: 0o777, ModTime: modified, Format: tar.FormatPAX}
			if err := out.WriteHeader(h); err != nil {
				return err
			}
			continue
		}
		info, err := os.Stat(e.source)
		if err != nil {
			return err
		}
		h := &tar.Header{Name: e.name, Mode: int64(e.mode), Size: info.Size(), ModTime: modified, Format: tar.FormatPAX}
		if err := out.WriteHeader(h); err != nil {
			return err
		}
		if err := copyFile(out, e.source); err != nil {
			return err
		}
	}
	return errors.Join(out.Close(), packed.Close())
}

func writeZip(w io.Writer, entries []entry, modified time.Time) error {
	out := zip.NewWriter(w)
	for _, e := range entries {
		h := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: modified}
		h.SetMode(e.mode)
		to, err := out.CreateHeader(h)
		if err != nil {
			return err
		}
		if err := copyFile(to, e.source); err != nil {
			return err
		}
	}
	return out.Close()
}
