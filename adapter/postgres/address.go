package postgres

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// parseAddress returns the configuration of a connection. pgx sends the options that it does not know to the server, so parseAddress
// handles the other options of libpq: https://www.postgresql.org/docs/18/libpq-connect.html#LIBPQ-PARAMKEYWORDS.
func parseAddress(address string) (*pgx.ConnConfig, error) {
	c, err := pgx.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	if hosts := c.RuntimeParams["hostaddr"]; hosts != "" && strings.HasPrefix(c.Host, "/") { // there is no name to look up
		if c, err = pgx.ParseConfig(withHost(address, hosts)); err != nil {
			return nil, err
		}
	}
	name := cmp.Or(takeOption(&c.Config, "fallback_application_name"), "dragg")
	c.RuntimeParams["application_name"] = cmp.Or(c.RuntimeParams["application_name"], name)
	err = errors.Join(setHostAddresses(&c.Config), setKeepAlive(&c.Config), setTLSVersions(&c.Config), dropOptions(&c.Config))
	if err != nil {
		return nil, fmt.Errorf("the address of the database: %w", err)
	}
	setFormats(&c.Config)
	return c, nil
}

func withHost(address, hosts string) string {
	if !strings.Contains(address, "://") {
		return address + " host=" + hosts
	}
	return address + "&host=" + hosts // the address has the option hostaddr
}

// takeOption removes an option from those that the server receives, and returns its value or "".
func takeOption(c *pgconn.Config, name string) string {
	defer delete(c.RuntimeParams, name)
	return c.RuntimeParams[name]
}

// setHostAddresses replaces the lookup of the hosts by the option hostaddr. The names still count for certificates and passwords.
func setHostAddresses(c *pgconn.Config) error {
	text := takeOption(c, "hostaddr")
	if text == "" {
		return nil
	}
	hosts := []pgconn.FallbackConfig{{Host: c.Host, Port: c.Port}}
	for _, f := range c.Fallbacks {
		hosts = append(hosts, pgconn.FallbackConfig{Host: f.Host, Port: f.Port})
	}
	hosts = slices.Compact(hosts) // a host can have one attempt with TLS, and one without
	addresses, byHost := strings.Split(text, ","), map[string][]string{}
	if len(hosts) != len(addresses) && len(hosts) > 1 {
		return fmt.Errorf("there are %d hosts, but hostaddr has %d addresses", len(hosts), len(addresses))
	}
	for i, address := range addresses {
		if address != "" {
			host := hosts[min(i, len(hosts)-1)].Host
			byHost[host] = append(byHost[host], address)
		}
	}
	lookUp := c.LookupFunc
	c.LookupFunc = func(ctx context.Context, host string) ([]string, error) {
		if found := byHost[host]; found != nil {
			return found, nil
		}
		return lookUp(ctx, host)
	}
	return nil
}

// setKeepAlive handles the options for the probes of TCP.
func setKeepAlive(c *pgconn.Config) error {
	values := map[string]int{}
	for _, name := range []string{"keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count"} {
		if text := takeOption(c, name); text != "" {
			n, err := strconv.Atoi(text)
			if err != nil {
				return fmt.Errorf("option %s must be a number, not %q", name, text)
			}
			values[name] = n
		}
	}
	if len(values) == 0 {
		return nil
	}
	dialer := &net.Dialer{Timeout: c.ConnectTimeout, KeepAlive: -1}
	if n, isSet := values["keepalives"]; n != 0 || !isSet {
		dialer.KeepAliveConfig = net.KeepAliveConfig{ // 0 selects the default of the system in libpq, and -1 does so in Go
			Enable: true, Idle: time.Duration(cmp.Or(values["keepalives_idle"], -1)) * time.Second,
			Interval: time.Duration(cmp.Or(values["keepalives_interval"], -1)) * time.Second, Count: cmp.Or(values["keepalives_count"], -1),
		}
	}
	c.DialFunc = dialer.DialContext
	return nil
}

// setTLSVersions handles the options that limit the versions of TLS.
func setTLSVersions(c *pgconn.Config) error {
	known := map[string]uint16{
		"tlsv1": tls.VersionTLS10, "tlsv1.1": tls.VersionTLS11, "tlsv1.2": tls.VersionTLS12, "tlsv1.3": tls.VersionTLS13,
	}
	var limits [2]uint16
	for i, name := range []string{"ssl_min_protocol_version", "ssl_max_protocol_version"} {
		text := takeOption(c, name)
		if limits[i] = known[strings.ToLower(text)]; text != "" && limits[i] == 0 {
			return fmt.Errorf("option %s must be a version such as TLSv1.3, not %q", name, text)
		}
	}
	for _, f := range append([]*pgconn.FallbackConfig{{TLSConfig: c.TLSConfig}}, c.Fallbacks...) {
		if f.TLSConfig != nil {
			f.TLSConfig.MinVersion, f.TLSConfig.MaxVersion = cmp.Or(limits[0], f.TLSConfig.MinVersion), limits[1]
		}
	}
	return nil
}

// dropOptions removes the options for features that the adapter lacks. It refuses the values that demand such a feature.
func dropOptions(c *pgconn.Config) error {
	harmless := map[string][]string{
		"gssencmode": {"disable", "prefer"}, "gssdelegation": {"0"}, "gsslib": {"gssapi"}, "sslcompression": {"0", "1"},
		"load_balance_hosts": {"disable", "random"}, "requiressl": {"0"}, "requirepeer": nil, "sslcrl": nil, "sslcrldir": nil,
		"sslkeylogfile": nil, "scram_client_key": nil, "scram_server_key": nil, "oauth_issuer": nil, "oauth_client_id": nil,
		"oauth_client_secret": nil, "oauth_scope": nil, "replication": {"0", "false", "off", "no"},
	}
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(harmless)) {
		if text := takeOption(c, name); text != "" && !slices.Contains(harmless[name], text) {
			errs = append(errs, fmt.Errorf("the adapter does not support this use of option %s: remove it", name))
		}
	}
	return errors.Join(errs...)
}

// setParameter sets a parameter of the server, in place of any other spelling of its name.
func setParameter(c *pgconn.Config, name, value string) {
	maps.DeleteFunc(c.RuntimeParams, func(other, _ string) bool { return strings.EqualFold(other, name) })
	c.RuntimeParams[name] = value
}

// setFormats sets the parameters of every connection, so that values have one text, whatever the defaults of the server and the user are.
func setFormats(c *pgconn.Config) {
	for name, value := range map[string]string{
		"datestyle": "ISO", "extra_float_digits": "3", "bytea_output": "hex", "client_encoding": "UTF8",
		"statement_timeout": "0", "lock_timeout": "0", "idle_in_transaction_session_timeout": "0",
	} {
		setParameter(c, name, value)
	}
	c.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		if conn.ParameterStatus("server_encoding") != "SQL_ASCII" {
			return nil
		}
		// Such a server stores any bytes, and would end the connection at the first that are not UTF-8.
		return conn.Exec(ctx, "SET client_encoding = 'SQL_ASCII'").Close()
	}
}
