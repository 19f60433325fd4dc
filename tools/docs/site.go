package main

import (
	"bytes"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/alecthomas/chroma/v2/formatters/html"
	"github.com/yuin/goldmark"
	highlighting "github.com/yuin/goldmark-highlighting/v2"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extensions "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

var (
	//go:embed assets
	assets embed.FS
	//go:embed page.html
	layout string
)

// site is the documentation.
type site struct {
	parts  []part
	pages  map[string]*page // by file
	broken []error          // links that lead nowhere
}

// part is a chapter with its pages.
type part struct {
	Title string
	Pages []*page
}

type page struct {
	File, URL string
	Title     string
	Headings  []heading // those of the second level
	Content   template.HTML

	source []byte
	tree   ast.Node
	ids    map[string]bool // targets of links
	text   []section
	links  []*ast.Link
}

// Short returns the title without the explanation after a colon.
func (p *page) Short() string {
	short, _, _ := strings.Cut(p.Title, ":")
	return short
}

type heading struct{ ID, Text string }

// section is the text below a heading, for the search.
type section struct {
	Page    string `json:"page"`
	Heading string `json:"heading"`
	URL     string `json:"url"`
	Text    string `json:"text"`
}

// read reads the pages of a chapter.
func (s *site) read(c chapter) error {
	p := part{Title: c.title}
	for _, pattern := range c.files {
		names, err := filepath.Glob(pattern)
		if err != nil {
			return err
		}
		if len(names) == 0 {
			return fmt.Errorf("there is no file %s", pattern)
		}
		for _, name := range names {
			source, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			one := &page{File: name, URL: addressOf(name), source: source, ids: map[string]bool{}}
			s.pages[name] = one
			p.Pages = append(p.Pages, one)
		}
	}
	s.parts = append(s.parts, p)
	return nil
}

// addressOf returns the address of the page for a file.
func addressOf(file string) string {
	if file == "README.md" {
		return "index.html"
	}
	name := strings.ToLower(strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(file, "docs/"), ".md"), "/", "-"))
	return strings.Replace(name, "-readme", "", 1) + ".html"
}

// language matches the beginning of a code block in DQL. The highlighter does not know DQL, and uses the rules of GraphQL for it.
var language = regexp.MustCompile("(?m)^```dql")

// convert converts all pages to HTML.
func (s *site) convert() error {
	md := goldmark.New(
		goldmark.WithExtensions(extension.GFM, highlighting.NewHighlighting(highlighting.WithFormatOptions(html.WithClasses(true)))),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	)
	for _, p := range s.pages {
		p.source = language.ReplaceAll(p.source, []byte("```graphql"))
		p.tree = md.Parser().Parse(text.NewReader(p.source))
		if err := ast.Walk(p.tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
			if entering {
				s.visit(p, n)
			}
			return ast.WalkContinue, nil
		}); err != nil {
			return err
		}
	}
	for _, p := range s.pages {
		for _, l := range p.links {
			s.rename(p, l)
		}
		var out bytes.Buffer
		if err := md.Renderer().Render(&out, p.source, p.tree); err != nil {
			return fmt.Errorf("%s: %w", p.File, err)
		}
		p.Content = template.HTML(out.String()) // the text is the project's own
	}
	return errors.Join(s.broken...)
}

// rename replaces the address of a link to a file by the address of the file's page. If the text of the link is the name of the file, it
// replaces the text by the title of the page. If the site does not contain the file, it replaces the link by its text.
func (s *site) rename(p *page, l *ast.Link) {
	file, address := s.resolve(p, string(l.Destination))
	switch {
	case address == "":
		for l.HasChildren() {
			l.Parent().InsertBefore(l.Parent(), l, l.FirstChild())
		}
		l.Parent().RemoveChild(l.Parent(), l)
		return
	case file != nil && strings.HasSuffix(file.File, plain(l, p.source)) && l.ChildCount() == 1:
		l.ReplaceChild(l, l.FirstChild(), ast.NewString([]byte(file.Short())))
	}
	l.Destination = []byte(address)
}

// visit collects the headings, links and text of a page, and sets the addresses of its images.
func (s *site) visit(p *page, n ast.Node) {
	switch n := n.(type) {
	case *ast.Heading:
		id, _ := n.AttributeString("id")
		name, _ := id.([]byte)
		title := plain(n, p.source)
		p.ids[string(name)] = true
		address := p.URL + "#" + string(name)
		if n.Level == 1 {
			p.Title, address = title, p.URL
		}
		if n.Level == 2 {
			p.Headings = append(p.Headings, heading{string(name), title})
		}
		p.text = append(p.text, section{Page: p.Title, Heading: title, URL: address})
	case *ast.Link:
		p.links = append(p.links, n)
	case *ast.Image:
		n.Destination = []byte("images/" + path.Base(string(n.Destination)))
	case *ast.Paragraph, *ast.TextBlock, *ast.FencedCodeBlock, *extensions.TableCell:
		if len(p.text) > 0 {
			p.text[len(p.text)-1].Text += plain(n, p.source) + " "
		}
	}
}

// plain returns the text of a node without markup.
func plain(n ast.Node, source []byte) string {
	if n.Type() == ast.TypeBlock && n.Lines().Len() > 0 && n.FirstChild() == nil {
		return string(n.Lines().Value(source))
	}
	var b strings.Builder
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // the function below returns no error
		if t, ok := n.(*ast.Text); ok && entering {
			b.Write(t.Value(source))
			if t.SoftLineBreak() {
				b.WriteByte(' ')
			}
		}
		return ast.WalkContinue, nil
	})
	return b.String()
}

// resolve returns the page and the address for a link of the source. Other websites have no page, and files that the site does not
// contain have no address.
func (s *site) resolve(p *page, destination string) (to *page, address string) {
	u, err := url.Parse(destination)
	if err != nil || u.Scheme != "" {
		return nil, destination
	}
	file := p.File
	if u.Path != "" {
		file = path.Join(path.Dir(p.File), u.Path)
	}
	to = s.pages[file]
	if to == nil {
		if _, err := os.Stat(file); err != nil {
			s.broken = append(s.broken, fmt.Errorf("%s links to %s, which does not exist", p.File, file))
		} else if strings.HasPrefix(file, "docs/") && path.Ext(file) == ".md" {
			s.broken = append(s.broken, fmt.Errorf("%s links to %s, which is in no chapter: add it to tools/docs/main.go", p.File, file))
		}
		return nil, ""
	}
	if u.Fragment == "" {
		return to, to.URL
	}
	if !to.ids[u.Fragment] {
		s.broken = append(s.broken, fmt.Errorf("%s links to #%s, which %s does not have", p.File, u.Fragment, file))
	}
	return to, to.URL + "#" + u.Fragment
}

// write writes the pages, the search index, and the files that they use.
func (s *site) write(out string) error {
	if err := os.RemoveAll(out); err != nil {
		return err
	}
	for dir, from := range map[string]fs.FS{"": assets, "images": os.DirFS("docs/diagrams")} {
		if err := os.CopyFS(filepath.Join(out, dir), from); err != nil {
			return err
		}
	}
	for _, font := range []string{"inter.woff2", "jetbrains-mono.woff2"} {
		b, err := os.ReadFile(filepath.Join("console", "lib", font))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(out, "assets", font), b, 0o644); err != nil {
			return err
		}
	}
	pages, err := template.New("page").Parse(layout)
	if err != nil {
		return err
	}
	var sections []section
	for _, part := range s.parts {
		for _, p := range part.Pages {
			sections = append(sections, p.text...)
			var b bytes.Buffer
			if err := pages.Execute(&b, map[string]any{"Parts": s.parts, "Page": p}); err != nil {
				return err
			}
			if err := os.WriteFile(filepath.Join(out, p.URL), b.Bytes(), 0o644); err != nil {
				return err
			}
		}
	}
	index, err := json.Marshal(sections)
	if err != nil {
		return err
	}
	// The search index is a script, because a page that was opened from a file cannot load other data.
	return os.WriteFile(filepath.Join(out, "sections.js"), fmt.Appendf(nil, "const sections = %s;\n", index), 0o644)
}
