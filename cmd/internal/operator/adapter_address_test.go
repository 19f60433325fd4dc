package operator

import "testing"

// An address can have several hosts, of which only some have a port.
func TestAddressWithSeveralHosts(t *testing.T) {
	const source = "cassandra://ann:a%2Fb@127.0.0.1:1,127.0.0.2/shop?kafka=127.0.0.1:1/cdc"
	for _, address := range []string{source, "mongodb://127.0.0.1:1,127.0.0.2/shop?replicaSet=rs"} {
		if name := databaseName(address); name != "shop" {
			t.Errorf("%s: the database is %q", address, name)
		}
	}
	if _, err := openDatabase(source, "shop", nil); err != nil {
		t.Error(err)
	}
}
