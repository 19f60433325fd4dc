package main

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/goreleaser/nfpm/v2"
	_ "github.com/goreleaser/nfpm/v2/deb" // registers the formats
	"github.com/goreleaser/nfpm/v2/files"
	_ "github.com/goreleaser/nfpm/v2/rpm"
)

// packages writes the packages for Debian and Red Hat.
func (r *release) packages(t target, program string) error {
	source := func(name string) string { return filepath.Join("deploy", "package", name) }
	for _, format := range []string{"deb", "rpm"} {
		info := nfpm.WithDefaults(&nfpm.Info{
			Name: "dragg", Arch: t.arch, Platform: "linux", Version: r.version, Release: "1", MTime: r.time,
			Section: "database", Priority: "optional", License: "Apache-2.0", Maintainer: "The authors of Dragg <dragg@localhost>",
			Description: "Distributed graph database that works with the clients of Dgraph", DisableGlobbing: true,
			Overridables: nfpm.Overridables{
				Scripts: nfpm.Scripts{PostInstall: source("after-install.sh"), PreRemove: source("before-remove.sh")},
				Deb:     nfpm.Deb{Compression: "zstd"},
				RPM:     nfpm.RPM{BuildHost: "localhost", Compression: "zstd"},
				Contents: files.Contents{
					{Source: program, Destination: "/usr/bin/dragg", FileInfo: &files.ContentFileInfo{Mode: 0o755}},
					{Source: source("dragg.service"), Destination: "/usr/lib/systemd/system/dragg.service", FileInfo: &files.ContentFileInfo{Mode: 0o644}},
					{
						Source: source("dragg.env"), Destination: "/etc/dragg/dragg.env", Type: files.TypeConfigNoReplace,
						FileInfo: &files.ContentFileInfo{Mode: 0o644},
					},
					{Destination: "/var/lib/dragg", Type: files.TypeDir, FileInfo: &files.ContentFileInfo{Mode: 0o750}},
					{Source: "README.md", Destination: "/usr/share/doc/dragg/README.md", FileInfo: &files.ContentFileInfo{Mode: 0o644}},
					{Source: "LICENSE", Destination: "/usr/share/doc/dragg/copyright", FileInfo: &files.ContentFileInfo{Mode: 0o644}},
				},
			},
		})
		for _, name := range nodePrograms {
			info.Contents = append(info.Contents, &files.Content{Source: "dragg", Destination: "/usr/bin/" + name, Type: files.TypeSymlink})
		}
		add := func(source, destination string) {
			readable := &files.ContentFileInfo{Mode: 0o644}
			info.Contents = append(info.Contents, &files.Content{Source: source, Destination: destination, FileInfo: readable})
		}
		for _, page := range r.manual {
			add(page, "/usr/share/doc/dragg/"+filepath.ToSlash(page))
		}
		add(r.completion("bash"), "/usr/share/bash-completion/completions/dragg")
		add(r.completion("zsh"), "/usr/share/zsh/"+map[string]string{"deb": "vendor-completions", "rpm": "site-functions"}[format]+"/_dragg")
		add(r.completion("fish"), "/usr/share/fish/vendor_completions.d/dragg.fish")
		if err := nfpm.PrepareForPackager(info, format); err != nil {
			return err
		}
		packager, err := nfpm.Get(format)
		if err != nil {
			return err
		}
		file := filepath.Join(r.out, packager.ConventionalFileName(info))
		if err := create(file, func(w io.Writer) error { return packager.Package(info, w) }); err != nil {
			return err
		}
	}
	return nil
}

// nobody is the user and group of the program in the image, as in deploy/Dockerfile.
const nobody = 65532

// image writes the container image, as docker load and podman load read it. It has the same content as the image of deploy/Dockerfile.
func (r *release) image(t target, program string) error {
	info, err := os.Stat(program)
	if err != nil {
		return err
	}
	var layer bytes.Buffer
	w := tar.NewWriter(&layer)
	err = errors.Join(
		w.WriteHeader(&tar.Header{Name: "data/", Typeflag: tar.TypeDir, Mode: 0o755, Uid: nobody, Gid: nobody, ModTime: r.time}),
		w.WriteHeader(&tar.Header{Name: "bin/", Typeflag: tar.TypeDir, Mode: 0o755, ModTime: r.time}),
		w.WriteHeader(&tar.Header{Name: "bin/dragg", Mode: 0o755, Size: info.Size(), ModTime: r.time}),
		copyFile(w, program), w.Close())
	if err != nil {
		return err
	}
	content, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(layer.Bytes())), nil })
	if err != nil {
		return err
	}
	img, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: t.system, Architecture: t.arch, Created: v1.Time{Time: r.time}, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{
			User: "65532:65532", Env: []string{"PATH=/bin", "DRAGG_DATA=/data", "TMPDIR=/data"}, Volumes: map[string]struct{}{"/data": {}},
			Entrypoint: []string{"/bin/dragg"}, Cmd: []string{"up"},
			ExposedPorts: map[string]struct{}{"8080/tcp": {}, "9080/tcp": {}, "7687/tcp": {}},
		},
	})
	if err != nil {
		return err
	}
	history := v1.History{Created: v1.Time{Time: r.time}, CreatedBy: "make dist"}
	if img, err = mutate.Append(img, mutate.Addendum{Layer: content, History: history}); err != nil {
		return err
	}
	tag, err := name.NewTag("dragg:" + r.version)
	if err != nil {
		return err
	}
	return create(r.name("-image-"+t.arch+".tar"), func(w io.Writer) error { return tarball.Write(tag, img, w) })
}
