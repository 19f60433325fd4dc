package client

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// mcpLines passes the messages of an MCP client to the SDK, and answers other lines with an error of JSON-RPC. The SDK itself would end
// the session.
type mcpLines struct {
	in     *bufio.Reader
	unread []byte // rest of the last message

	mu  sync.Mutex
	out io.Writer // guarded by mu
}

func mcpTransport(in io.Reader, out io.Writer) *sdk.IOTransport {
	l := &mcpLines{in: bufio.NewReader(in), out: out}
	return &sdk.IOTransport{Reader: l, Writer: l}
}

// Read implements io.Reader.
func (l *mcpLines) Read(p []byte) (int, error) {
	for len(l.unread) == 0 {
		line, err := l.nextLine()
		if err != nil {
			return 0, err
		}
		code, problem := checkMessage(line)
		switch {
		case len(line) == 0:
		case problem == "":
			l.unread = append(line, '\n')
		default:
			if _, err := fmt.Fprintf(l, `{"jsonrpc":"2.0","id":null,"error":{"code":%d,"message":%q}}`+"\n", code, problem); err != nil {
				return 0, err
			}
		}
	}
	n := copy(p, l.unread)
	l.unread = l.unread[n:]
	return n, nil
}

// maxMessageBytes is the maximum length of a line. It leaves room for the line break within the limit of the SDK.
const maxMessageBytes = sdk.DefaultMaxLineLength - 2

// nextLine returns the next line without the space around it. Of a line that is too long, it returns only enough to notice that.
func (l *mcpLines) nextLine() (line []byte, err error) {
	for {
		part, err := l.in.ReadSlice('\n')
		if len(line) <= maxMessageBytes {
			line = append(line, part...)
		}
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
		case err != nil && len(line) == 0:
			return nil, err
		case len(line) > maxMessageBytes:
			return line, nil
		default:
			return bytes.TrimSpace(bytes.TrimPrefix(line, []byte("\ufeff"))), nil
		}
	}
}

// checkMessage returns the code and the text of the error for a line, or no text if the line is a message or a batch of messages.
func checkMessage(line []byte) (code int, problem string) {
	switch {
	case len(line) > maxMessageBytes:
		return jsonrpc.CodeInvalidRequest, fmt.Sprintf("the line is longer than %d bytes", maxMessageBytes)
	case !json.Valid(line):
		return jsonrpc.CodeParseError, "the line is not JSON; write each message on one line"
	}
	var batch []json.RawMessage
	if json.Unmarshal(line, &batch) != nil || len(batch) == 0 {
		batch = []json.RawMessage{line}
	}
	isInvalid := func(m json.RawMessage) bool {
		_, err := jsonrpc.DecodeMessage(m)
		return err != nil
	}
	if slices.ContainsFunc(batch, isInvalid) {
		return jsonrpc.CodeInvalidRequest, "the line is not a message of JSON-RPC 2.0"
	}
	return 0, ""
}

// Write implements io.Writer. The SDK writes each message with one call.
func (l *mcpLines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.out.Write(p)
}

// Close implements io.Closer. The streams belong to the process, and stay open.
func (l *mcpLines) Close() error { return nil }
