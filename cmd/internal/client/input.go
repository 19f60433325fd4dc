package client

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"dragg/internal/textfile"
)

// input is the text that a command sends: its argument, or the content of a file, which is decoded as in a load.
type input struct{ file, encoding string }

// maxInputBytes is the highest limit of requests that a server can have.
const maxInputBytes = 128 << 20

// addFlags adds the flags that select the file. content names its text.
func (in *input) addFlags(cmd *cobra.Command, content string) {
	cmd.Flags().StringVarP(&in.file, "file", "f", "", "file with "+content+"; - for standard input")
	cmd.Flags().StringVar(&in.encoding, "encoding", "",
		"encoding of the file, such as windows-1250; UTF-8, UTF-16 and Windows-1252 are detected")
}

// read returns the text. If there is neither an argument nor a file, or one of them is "-", it reads the standard input.
func (in *input) read(cmd *cobra.Command, args []string) (string, error) {
	switch {
	case in.file != "" && len(args) > 0:
		return "", errors.New("specify either the text or --file, not both")
	case len(args) > 0 && args[0] != "-":
		return args[0], nil
	case in.path() == "-":
		return in.decode(cmd, "standard input", cmd.InOrStdin())
	}
	file, err := os.Open(in.file)
	if err != nil {
		return "", err
	}
	text, err := in.decode(cmd, in.file, file)
	return text, errors.Join(err, file.Close())
}

// path returns the name of the file, or "-" if there is none.
func (in *input) path() string { return cmp.Or(in.file, "-") }

func (in *input) decode(cmd *cobra.Command, name string, file io.Reader) (string, error) {
	r, err := textfile.NewReader(file, in.encoding)
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	r.Limit(maxInputBytes)
	text, err := io.ReadAll(r)
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	if r.IsWindows1252() {
		note(cmd, "%s is not UTF-8, and is read as Windows-1252; --encoding names another encoding", name)
	}
	return string(text), nil
}

func note(cmd *cobra.Command, format string, args ...any) {
	_, _ = fmt.Fprintf(cmd.ErrOrStderr(), "note: "+format+"\n", args...)
}
