package admin

import (
	"testing"

	"dragg/protos/pb"
)

// The flags for a new Alpha open its ports only if the cluster spans machines, and use certificates if the cluster does.
func TestJoinFlags(t *testing.T) {
	for _, c := range []struct {
		zero, alpha string
		hasCerts    bool
		want        string
	}{
		{"z:5080", "a:7080", true, "--my HOST:7080 --data DIR --bind 0.0.0.0 --certs CERTS"},
		{"z:5080", "a:7080", false, "--my HOST:7080 --data DIR --bind 0.0.0.0 --insecure"},
		{"localhost:5080", "localhost:7082", false, "--my localhost:7083 --port-offset 3 --data DIR"},
		{"127.0.0.1:5480", "127.0.0.1:7480", true, "--my localhost:7481 --port-offset 401 --data DIR --certs CERTS"},
		{"localhost:5480", "", false, "--my localhost:7480 --port-offset 400 --data DIR"},
	} {
		st := &pb.ZeroState{Members: []*pb.Member{{Id: 1, Address: c.zero}}}
		if c.alpha != "" {
			st.Members = append(st.Members, &pb.Member{Id: 1, Group: 1, Address: c.alpha})
		}
		if got, _ := joinFlags(st, c.hasCerts); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
