package golden

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/coder/websocket"

	"dragg/internal/await"
)

// messageTimeout is the maximum time until an expected message arrives.
const messageTimeout = await.Limit

// socket opens a WebSocket and executes the lines of the body.
func (g *GraphQL) socket(ctx context.Context, protocols []string, body string) (string, error) {
	header := http.Header{}
	lines := strings.Split(body, "\n")
	for ; strings.HasPrefix(lines[0], "header "); lines = lines[1:] {
		k, v, _ := strings.Cut(strings.TrimPrefix(lines[0], "header "), ": ")
		header.Add(k, v)
	}
	conn, resp, err := websocket.Dial(ctx, g.URL+"/graphql", &websocket.DialOptions{Subprotocols: protocols, HTTPHeader: header})
	if resp == nil {
		return "", err
	}
	out := []string{fmt.Sprintf("status %d protocol %q", resp.StatusCode, resp.Header.Get("Sec-WebSocket-Protocol"))}
	if err != nil {
		return out[0], nil //nolint:nilerr // the status shows that the server has refused the protocol
	}
	defer func() { _ = conn.CloseNow() }()
	messages := read(ctx, conn)
	next := func(timeout time.Duration) string {
		select {
		case m := <-messages:
			return m
		case <-time.After(timeout):
			return "nothing"
		}
	}
	for _, line := range lines {
		word, rest, _ := strings.Cut(line, " ")
		switch word {
		case "send":
			err = conn.Write(ctx, websocket.MessageText, []byte(rest))
		case "do":
			var r *graphQLRequest
			if r, err = documentRequest("/graphql", rest); err == nil {
				_, err = g.json(ctx, r)
			}
		case "expect":
			n, _ := strconv.Atoi(rest)
			for range n {
				out = append(out, next(messageTimeout))
			}
		case "silent":
			seconds, _ := strconv.ParseFloat(rest, 64)
			out = append(out, "silent: "+next(time.Duration(seconds*float64(time.Second))))
		}
		if err != nil {
			return "", err
		}
	}
	return strings.Join(out, "\n"), nil
}

// read returns the messages of a connection except keep-alive messages, and then the reason for its end.
func read(ctx context.Context, conn *websocket.Conn) <-chan string {
	messages := make(chan string, 100)
	go func() { // ends with the connection
		for {
			_, b, err := conn.Read(ctx)
			if err != nil {
				if e, ok := errors.AsType[websocket.CloseError](err); ok {
					messages <- fmt.Sprintf("closed %d %s", e.Code, e.Reason)
				} else {
					messages <- "closed without a word"
				}
				return
			}
			v, _ := value(string(b))
			m, _ := v.(map[string]any)
			if m["type"] == "ka" || m["type"] == "ping" {
				continue
			}
			if payload, ok := m["payload"].(map[string]any); ok {
				delete(payload, "extensions")
			}
			messages <- encode(v)
		}
	}()
	return messages
}
