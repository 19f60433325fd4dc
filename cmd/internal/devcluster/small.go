package devcluster

import "github.com/spf13/pflag"

// smallDefaults contains the defaults of flags for a small device.
var smallDefaults = map[string]string{
	"memory-limit":       "48MiB",
	"disk-reserve":       "128MiB",
	"max-history":        "720h", // such a device may be disconnected from other sites for weeks
	"limit-request-size": "8MiB",
	"limit-in-flight":    "100",
}

// setSmallDefaults gives flags that the user has not set their defaults for a small device.
func setSmallDefaults(flags *pflag.FlagSet) error {
	for name, value := range smallDefaults {
		if f := flags.Lookup(name); !f.Changed {
			if err := f.Value.Set(value); err != nil {
				return err
			}
		}
	}
	return nil
}
