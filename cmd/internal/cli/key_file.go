package cli

import (
	"github.com/spf13/pflag"
)

// AddKeyFile adds the flag for the file with the encryption key of a data directory.
func AddKeyFile(flags *pflag.FlagSet, file *string) {
	flags.StringVar(file, "encryption-key", "",
		"file with the key of encrypted data: 16, 24 or 32 bytes, raw or in hexadecimal or base64; default plain data")
}
