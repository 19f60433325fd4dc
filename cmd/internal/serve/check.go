package serve

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"dragg/alpha"
	"dragg/cmd/internal/cli"
	"dragg/internal/kafkanet"
	"dragg/internal/telemetry"
	"dragg/internal/unfinished"
	"dragg/schema"
)

// minMemoryBytes is the minimum of --memory-limit. With less memory, a server would spend most of its time on garbage
// collection.
const minMemoryBytes = 48 << 20

// Check returns an error if one of the flags that all servers share is invalid.
func (f *Flags) Check() error {
	_, badCollector := telemetry.ReadSettings(f.collector, os.Getenv)
	problems := []error{checkSystem(), f.Security.check(), badCollector}
	if err := unfinished.Check(f.Data); err != nil {
		problems = append(problems, fmt.Errorf("--data: %w", err))
	}
	if f.ownAddress != "" {
		problems = append(problems, checkAddresses("my", f.ownAddress))
	}
	if st, err := os.Stat(f.Data); err == nil && !st.IsDir() {
		problems = append(problems, fmt.Errorf("--data: %s is not a directory", f.Data))
	}
	if f.Memory != 0 && f.Memory < minMemoryBytes {
		problems = append(problems, fmt.Errorf("--memory-limit must be at least %s", cli.FormatSize(minMemoryBytes)))
	}
	if f.reserve < alpha.MinDiskReserve {
		problems = append(problems, fmt.Errorf("--disk-reserve must be at least %s", cli.FormatSize(alpha.MinDiskReserve)))
	}
	return errors.Join(problems...)
}

// Check returns an error if one of the flags of an Alpha is invalid.
func (f *AlphaFlags) Check(security *securityFlags) error {
	if f.siteAddress != "" {
		if err := kafkanet.CheckAddress(f.siteAddress); err != nil {
			return fmt.Errorf("--site-address: %w", err)
		}
		if security.certs == "" && !security.insecure {
			return fmt.Errorf("--site-address %s: everyone who reads and writes the topic could read and change all data; create certificates "+
				"with dragg cert and pass them with --certs, or accept this with --insecure", f.siteAddress)
		}
	}
	if f.cfg.TxnAbortAfter < 0 {
		return fmt.Errorf("--txn-abort-after %s: must not be negative", f.cfg.TxnAbortAfter)
	}
	if f.cfg.MaxStaleness != 0 && f.cfg.MaxStaleness < time.Second {
		return fmt.Errorf("--max-staleness %s: must be at least 1s, or 0 for no limit", f.cfg.MaxStaleness)
	}
	if f.cfg.AccessTokenLifetime < time.Minute || f.cfg.AccessTokenLifetime > schema.TokenLifetime {
		return fmt.Errorf("--access-token-lifetime %s: must be from 1m to %s", f.cfg.AccessTokenLifetime, schema.TokenLifetime)
	}
	if f.security != "" && (!strings.HasPrefix(f.security, securityPrefix) || strings.ContainsAny(f.security, "; ")) {
		return errors.New("--security: must have the form token=SECRET")
	}
	if f.cfg.RootPasswordFile != "" && !f.cfg.Access {
		return errors.New("--root-password-file needs --access")
	}
	return f.Bolt.check()
}

// check returns an error if one of the flags of a Zero is invalid.
func (f *zeroFlags) check() error {
	problems := []error{checkAddresses("zeros", f.zeros...), checkAddresses("peer", f.cfg.JoinAddresses...)}
	if f.cfg.ID == 0 {
		problems = append(problems, errors.New("--idx: must be at least 1"))
	}
	if f.cfg.Replicas < 0 {
		problems = append(problems, fmt.Errorf("--replicas %d: must not be negative", f.cfg.Replicas))
	}
	if f.cfg.RebalanceInterval < 0 {
		problems = append(problems, fmt.Errorf("--rebalance-interval %s: must not be negative; 0 disables moves", f.cfg.RebalanceInterval))
	}
	return errors.Join(problems...)
}
