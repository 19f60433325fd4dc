package record

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// Notes contains what a user must know about the way in which files were read. The zero value is empty. It is safe for concurrent use.
type Notes struct {
	mu     sync.Mutex
	all    []*note           // guarded by mu
	groups map[noteKey]*note // guarded by mu
	seen   map[noteKey]bool  // guarded by mu
	labels map[string]string // the first label for each name of a type; guarded by mu
}

// Beginnings of the notes that are never cut.
const (
	LostPrefix  = "not kept: "
	GuessPrefix = "guess: "
)

type note struct {
	prefix, text string
	others       []string // further subjects to which the text applies
}

type noteKey struct{ text, file, subject string }

// Topic adds the notes about one column, key or predicate. The notes of a file that have the same format become one.
type Topic struct {
	notes         *Notes
	file, subject string
}

// About returns the Topic for a subject in a file. file is "" for a predicate.
func (n *Notes) About(file, subject string) Topic { return Topic{n, file, subject} }

// Lost reports information in the files that the database does not receive.
func (n *Notes) Lost(format string, args ...any) { n.About("", "").Lost(format, args...) }

// Guess reports a choice that changes the meaning of data. The text must name the way to choose otherwise.
func (n *Notes) Guess(format string, args ...any) { n.About("", "").Guess(format, args...) }

// Add adds a note that is neither a loss nor a guess.
func (n *Notes) Add(format string, args ...any) { n.About("", "").Add(format, args...) }

// Lost is like Notes.Lost.
func (t Topic) Lost(format string, args ...any) { t.add(LostPrefix, format, args...) }

// Guess is like Notes.Guess.
func (t Topic) Guess(format string, args ...any) { t.add(GuessPrefix, format, args...) }

// Add is like Notes.Add.
func (t Topic) Add(format string, args ...any) { t.add("", format, args...) }

func (t Topic) add(prefix, format string, args ...any) {
	key := noteKey{format, t.file, t.subject}
	if t.subject == "" {
		key.text = fmt.Sprintf(format, args...)
	}
	n := t.notes
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.seen[key] {
		return
	}
	if n.seen == nil {
		n.seen, n.groups = map[noteKey]bool{}, map[noteKey]*note{}
	}
	subject := strings.Clone(t.subject) // it may be a part of a large record
	n.seen[noteKey{key.text, key.file, subject}], key.subject = true, ""
	if first := n.groups[key]; first != nil {
		first.others = append(first.others, subject)
		return
	}
	n.groups[key] = &note{prefix: prefix, text: fmt.Sprintf(format, args...)}
	n.all = append(n.all, n.groups[key])
}

// TypeName returns a label as the name of a type. It adds a note if another label has got the same name.
func (n *Notes) TypeName(label string) string {
	name := Name(label)
	if !strings.Contains(name, "_") { // no other label can become this name
		return name
	}
	n.mu.Lock()
	first, ok := n.labels[name]
	if !ok {
		if n.labels == nil {
			n.labels = map[string]string{}
		}
		n.labels[strings.Clone(name)] = strings.Clone(label)
	}
	n.mu.Unlock()
	if ok && first != label {
		n.Lost("the labels %q and %q become the same type %s; to keep them apart, rename one", min(first, label), max(first, label), name)
	}
	return name
}

// Append adds the notes of another collection, which must no longer change.
func (n *Notes) Append(other *Notes) {
	for _, o := range other.all {
		n.About("", "").add(o.prefix, "%s", o.line())
	}
}

// Lines returns the notes without control characters: first the losses, then the guesses, then the others.
func (n *Notes) Lines() (lines []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, prefix := range []string{LostPrefix, GuessPrefix, ""} {
		for _, o := range n.all {
			if o.prefix == prefix {
				lines = append(lines, Printable(prefix+o.line()))
			}
		}
	}
	return lines
}

func (n *note) line() string {
	switch slices.Sort(n.others); {
	case len(n.others) == 0:
		return n.text
	case n.prefix == LostPrefix:
		return n.text + "; likewise " + strings.Join(n.others, ", ")
	}
	return n.text + "; likewise " + Names(n.others)
}

// Names lists up to ten names, and counts the others.
func Names(all []string) string {
	const shown = 10
	if len(all) > shown {
		return fmt.Sprintf("%s and %d more", strings.Join(all[:shown], ", "), len(all)-shown)
	}
	return strings.Join(all, ", ")
}

// Printable returns a text as one line that cannot control a terminal. Control characters and invalid bytes become escapes.
func Printable(text string) string {
	var b strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if r == utf8.RuneError && size == 1 || unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) {
			b.WriteString(strings.Trim(strconv.QuoteToASCII(text[:size]), `"`))
		} else {
			b.WriteString(text[:size])
		}
		text = text[size:]
	}
	return b.String()
}

// PrintableError returns an error whose lines are printable, or nil for nil.
func PrintableError(err error) error {
	if err == nil {
		return nil
	}
	return printableError{err}
}

type printableError struct{ error }

func (e printableError) Error() string {
	lines := strings.Split(e.error.Error(), "\n")
	for i, line := range lines {
		lines[i] = Printable(line)
	}
	return strings.Join(lines, "\n")
}

func (e printableError) Unwrap() error { return e.error }
