package operator

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
)

// bundlePart is a file of a bundle, and the path of the request that returns it.
type bundlePart struct{ name, path string }

// A bundle has only these parts. Logs, running queries, the schema, users, feeds, sites and schedules can contain data or secrets.
var (
	clusterParts = []bundlePart{
		{"cluster.json", "/v1/cluster"},
		{"nodes.json", "/v1/nodes"},
		{"groups.json", "/v1/groups"},
		{"tablets.json", "/v1/tablets"},
		{"operations.json", "/v1/operations"},
		{"policy.json", "/v1/rebalance/policy"},
		{"plan.json", "/v1/rebalance/plan"},
	}
	nodeParts = []bundlePart{
		{"health.json", "/health"},
		{"ready.json", "/ready"},
		{"metrics.txt", "/metrics"},
		{"goroutines.txt", "/debug/pprof/goroutine?debug=1"},
		{"heap.pprof", "/debug/pprof/heap"},
	}
)

func debugBundle() *cobra.Command {
	o, path := &Operation{}, ""
	var nodes []string
	cmd := &cobra.Command{
		Use: "bundle", Short: "Collect what a bug report needs in one file, without secrets or data", Args: cobra.NoArgs,
		Long: "The file has the state of the cluster, and the versions, metrics and profiles of some nodes. It names predicates and\n" +
			"addresses. Only the machine of a node can read its profiles. The file lists what could not be read.",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if len(nodes) == 0 {
				nodes = []string{client.WithPort("localhost", cli.ZeroHTTPPort+o.At.Offset), "localhost"}
			}
			if path == "" {
				path = "dragg-bundle-" + time.Now().UTC().Format("20060102-150405") + ".zip"
			}
			f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
			if err != nil {
				return fmt.Errorf("--to: %w", err)
			}
			missing, err := o.writeBundle(cmd.Context(), f, nodes)
			if err := errors.Join(err, f.Close()); err != nil {
				return errors.Join(err, os.Remove(path))
			}
			for _, m := range missing {
				fmt.Fprintln(cmd.ErrOrStderr(), "missing:", m)
			}
			_, err = fmt.Fprintf(o.out, "Wrote %s. Add the logs of the nodes after you have read them.\n", path)
			return err
		},
	}
	cmd.Flags().StringVar(&path, "to", "", "new ZIP file; default one with the time in its name")
	cmd.Flags().StringSliceVar(&nodes, "nodes", nil, "host or host:port of the nodes' HTTP services; default the local Zero and Alpha")
	return o.add(cmd)
}

// writeBundle writes a bundle, and returns the parts that it could not read. It fails if it could read none.
func (o *Operation) writeBundle(ctx context.Context, to io.Writer, nodes []string) (missing []string, err error) {
	archive, found := zip.NewWriter(to), 0
	add := func(name string, content []byte, readErr error) {
		if readErr != nil {
			missing = append(missing, fmt.Sprintf("%s: %v", name, readErr))
			return
		}
		w, writeErr := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: time.Now()})
		if found++; writeErr == nil {
			_, writeErr = w.Write(content)
		}
		err = errors.Join(err, writeErr)
	}
	for _, p := range clusterParts {
		content, err := o.Send(ctx, http.MethodGet, p.path, nil)
		add("cluster/"+p.name, content, err)
	}
	for _, node := range nodes {
		node = client.WithPort(node, cli.AlphaHTTPPort+o.At.Offset)
		for _, p := range nodeParts {
			content, err := o.readFromNode(ctx, node, p.path)
			add(strings.NewReplacer(":", "-", "[", "", "]", "").Replace(node)+"/"+p.name, content, err)
		}
	}
	if found == 0 {
		return nil, fmt.Errorf("nothing could be read; the first part was %s", missing[0])
	}
	about := fmt.Sprintf("dragg %s on %s/%s\n\n%s\n", cli.Version(), runtime.GOOS, runtime.GOARCH, strings.Join(missing, "\n"))
	add("about.txt", []byte(about), nil)
	return missing, errors.Join(err, archive.Close())
}

// readFromNode returns the response of a node's HTTP service. A node that is not ready explains that with the status 503.
func (o *Operation) readFromNode(ctx context.Context, address, path string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, operationTimeout)
	defer cancel()
	scheme := "http://"
	if o.At.Certs != "" {
		scheme = "https://"
	}
	resp, content, err := o.exchange(ctx, http.MethodGet, scheme+address+path, nil)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusServiceUnavailable {
		return nil, fmt.Errorf("status %s", resp.Status)
	}
	return content, checkRefusal(content, "--token")
}
