package datafile

import (
	"context"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"dragg/load/internal/record"
)

// chunkBytes is the size at which a chunk is complete.
const chunkBytes = 64 << 10

// chunk contains consecutive records of a file, which one goroutine parses.
type chunk struct {
	text       []byte
	spans      []span
	records    []record.Record
	statements []record.Statement // one for each record
	err        error              // error while reading the text after the last record
	parsed     chan struct{}      // closed when the records are set
}

// span is the place of a record in its file and its chunk.
type span struct{ number, line, end int }

// splitFunc calls add with the text of each record of a file, which is valid only during the call.
type splitFunc func(add func(number, line int, text []byte) error) error

// parseFunc sets the statements or the error of a record. The record has room for one statement.
type parseFunc func(r *record.Record)

// isLarge reports whether a chunk needs so much memory that the next one waits until it is consumed.
func (c *chunk) isLarge() bool { return len(c.text) > 3*chunkBytes }

func (c *chunk) parse(parse parseFunc) {
	text, start := string(c.text), 0
	n := len(c.spans)
	c.records, c.statements = slices.Grow(c.records[:0], n)[:n], slices.Grow(c.statements[:0], n)[:n]
	for i, s := range c.spans {
		c.records[i] = record.Record{Number: s.number, Line: s.line, Text: text[start:s.end], Statements: c.statements[i : i : i+1]}
		parse(&c.records[i])
		start = s.end
	}
	close(c.parsed)
}

// parseInParallel calls fn with every record, in order. Several goroutines parse the records.
func parseInParallel(ctx context.Context, split splitFunc, parse parseFunc, fn func(*record.Record) error) error {
	eg, ctx := errgroup.WithContext(ctx)
	parsers := min(runtime.GOMAXPROCS(0), 8)
	unparsed, ordered := make(chan *chunk, parsers), make(chan *chunk, 2*parsers)
	unused, consumed := make(chan *chunk, 2*parsers+2), make(chan struct{}, 1)
	eg.Go(func() error {
		defer close(unparsed)
		defer close(ordered)
		return readChunks(split, unused, func(c *chunk) error {
			isLarge := c.isLarge()
			for _, to := range []chan *chunk{unparsed, ordered} {
				select {
				case to <- c:
				case <-ctx.Done():
				}
			}
			if isLarge {
				select {
				case <-consumed:
				case <-ctx.Done():
				}
			}
			return ctx.Err()
		})
	})
	for range parsers {
		eg.Go(func() error {
			for c := range unparsed {
				c.parse(parse)
			}
			return nil
		})
	}
	eg.Go(func() error {
		for c := range ordered {
			select {
			case <-c.parsed:
			case <-ctx.Done():
				return ctx.Err()
			}
			for i := range c.records {
				if err := fn(&c.records[i]); err != nil {
					return err
				}
			}
			if c.err != nil {
				return c.err
			}
			if c.isLarge() {
				consumed <- struct{}{}
				continue
			}
			select {
			case unused <- c:
			default:
			}
		}
		return nil
	})
	return eg.Wait()
}

// readChunks calls fn with the chunks of a file. An error of the file is in the last chunk, so that it is reported after the errors of the
// records before it. It reuses the chunks that it receives from unused.
func readChunks(split splitFunc, unused <-chan *chunk, fn func(*chunk) error) error {
	c, stopped := &chunk{parsed: make(chan struct{})}, error(nil)
	err := split(func(number, line int, text []byte) error {
		c.text = append(c.text, text...)
		if c.spans = append(c.spans, span{number, line, len(c.text)}); len(c.text)+8*len(c.spans) < chunkBytes {
			return nil
		}
		stopped = fn(c)
		select {
		case c = <-unused:
			c.text, c.spans, c.parsed = c.text[:0], c.spans[:0], make(chan struct{})
		default:
			c = &chunk{parsed: make(chan struct{})}
		}
		return stopped
	})
	if stopped != nil {
		return stopped
	}
	c.err = err
	return fn(c)
}
