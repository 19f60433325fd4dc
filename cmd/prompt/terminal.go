package prompt

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/peterh/liner"
)

// indent replaces a tab that the user types or pastes. Otherwise, the tab would disappear and join two words.
const indent = "  "

// Terminal reads lines from the terminal of the process. Close restores the terminal's settings.
type Terminal struct {
	line    *liner.State
	history *History // nil if there is no history
	errOut  io.Writer
}

var _ LineReader = (*Terminal)(nil)

// OpenTerminal switches the terminal to line editing. history may be nil. If the history cannot be written, the first error is
// printed to errOut, and nothing more is written to the history.
func OpenTerminal(history *History, errOut io.Writer) *Terminal {
	t := &Terminal{line: liner.NewLiner(), history: history, errOut: errOut}
	t.line.SetCtrlCAborts(true)
	t.line.SetMultiLineMode(true)
	t.SetCompleter(func(before string) (string, []string) { return before, nil })
	if history != nil {
		for _, entry := range history.Entries {
			t.line.AppendHistory(entry)
		}
	}
	return t
}

// SetCompleter sets the function that the tab key calls. It receives the text before the cursor, and returns the part of it that stays,
// and the words that can follow this part. If there are none, the key inserts spaces.
func (t *Terminal) SetCompleter(complete func(before string) (kept string, words []string)) {
	t.line.SetTabCompletionStyle(liner.TabPrints)
	t.line.SetWordCompleter(func(line string, pos int) (head string, completions []string, tail string) {
		runes := []rune(line)
		if head, completions = complete(string(runes[:pos])); len(completions) == 0 {
			head, completions = string(runes[:pos]), []string{indent}
		}
		return head, completions, string(runes[pos:])
	})
}

// Line implements LineReader.
func (t *Terminal) Line(ctx context.Context, prompt string) (string, error) {
	type typed struct {
		line string
		err  error
	}
	got := make(chan typed, 1)
	// A read from a terminal cannot be canceled. If ctx ends first, this goroutine remains until the process ends.
	go func() {
		line, err := t.line.Prompt(prompt)
		got <- typed{line, err}
	}()
	select {
	case <-ctx.Done():
		return "", ctx.Err()
	case l := <-got:
		switch {
		case errors.Is(l.err, liner.ErrPromptAborted):
			return "", ErrInterrupted
		case l.err != nil && !errors.Is(l.err, io.EOF):
			return "", fmt.Errorf("cannot read from the terminal: %w", l.err)
		}
		return l.line, l.err
	}
}

// Remember implements LineReader.
func (t *Terminal) Remember(entry string) {
	t.line.AppendHistory(entry)
	if t.history == nil {
		return
	}
	if err := t.history.Add(entry); err != nil {
		fmt.Fprintln(t.errOut, err)
		t.history = nil
	}
}

// Close restores the terminal's settings.
func (t *Terminal) Close() error { return t.line.Close() }
