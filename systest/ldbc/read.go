package ldbc

import (
	"cmp"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// reader reads LDBC's files. It keeps its first error.
type reader struct {
	*Network
	dir string
	// numbers contains the number of each node by its kind and id, such as "place 5".
	numbers map[string]int
	// links are the relationships, which are added when all nodes are known.
	links []func()
	err   error
}

// Read returns the network in a directory with the subdirectories static and dynamic.
func Read(dir string) (*Network, error) {
	r := &reader{Network: &Network{}, dir: dir, numbers: map[string]int{}}
	r.readStatic()
	r.readPersons()
	r.readMessages()
	for _, link := range r.links {
		link()
	}
	return r.Network, r.err
}

// each calls visit with the cells of each line of a file, after its header.
func (r *reader) each(file string, visit func(cells []string)) {
	text, err := os.ReadFile(filepath.Join(r.dir, file+"_0_0.csv"))
	r.err = cmp.Or(r.err, err)
	for _, line := range strings.Split(strings.TrimSpace(string(text)), "\n")[1:] {
		visit(strings.Split(line, "|"))
	}
}

// number returns an integer, a date or a time.
func (r *reader) number(cell string) int64 {
	for _, layout := range []string{time.DateOnly, "2006-01-02T15:04:05.000-0700"} {
		if t, err := time.Parse(layout, cell); err == nil {
			return t.UnixMilli()
		}
	}
	n, err := strconv.ParseInt(cell, 10, 64)
	r.err = cmp.Or(r.err, err)
	return n
}

func textOrNil(cell string) any {
	if cell == "" {
		return nil
	}
	return cell
}

func (r *reader) node(kind, label, id string, values ...any) {
	r.numbers[kind+" "+id] = r.addNode(label, append([]any{r.number(id)}, values...)...)
}

// link adds a relationship between two kinds of nodes, such as "person KNOWS person", unless an id is empty.
func (r *reader) link(pattern, from, to string, properties ...string) {
	words := strings.Fields(pattern)
	var values []any
	for _, cell := range properties {
		values = append(values, r.number(cell))
	}
	if from != "" && to != "" {
		r.links = append(r.links, func() { r.connect(r.numbers[words[0]+" "+from], words[1], r.numbers[words[2]+" "+to], values...) })
	}
}

// linkAll adds the relationships in a file.
func (r *reader) linkAll(file, pattern string) {
	r.each("dynamic/"+file, func(c []string) { r.link(pattern, c[0], c[1], c[2:]...) })
}

func capitalized(word string) string { return strings.ToUpper(word[:1]) + word[1:] }

func (r *reader) readStatic() {
	r.each("static/place", func(c []string) {
		r.node("place", capitalized(c[3]), c[0], c[1])
		r.link("place IS_PART_OF place", c[0], c[4])
	})
	r.each("static/organisation", func(c []string) {
		r.node("organisation", capitalized(c[1]), c[0], c[2])
		r.link("organisation IS_LOCATED_IN place", c[0], c[4])
	})
	r.each("static/tagclass", func(c []string) {
		r.node("class", "TagClass", c[0], c[1])
		r.link("class IS_SUBCLASS_OF class", c[0], c[3])
	})
	r.each("static/tag", func(c []string) {
		r.node("tag", "Tag", c[0], c[1])
		r.link("tag HAS_TYPE class", c[0], c[3])
	})
}

func (r *reader) readPersons() {
	emails, languages := map[string][]string{}, map[string][]string{}
	r.each("dynamic/person_email_emailaddress", func(c []string) { emails[c[0]] = append(emails[c[0]], c[1]) })
	r.each("dynamic/person_speaks_language", func(c []string) { languages[c[0]] = append(languages[c[0]], c[1]) })
	r.each("dynamic/person", func(c []string) {
		r.node("person", "Person", c[0], c[1], c[2], c[3], r.number(c[4]), r.number(c[5]), c[6], c[7], emails[c[0]], languages[c[0]])
		r.link("person IS_LOCATED_IN place", c[0], c[8])
	})
	r.linkAll("person_knows_person", "person KNOWS person")
	r.linkAll("person_hasInterest_tag", "person HAS_INTEREST tag")
	r.linkAll("person_studyAt_organisation", "person STUDY_AT organisation")
	r.linkAll("person_workAt_organisation", "person WORK_AT organisation")
	r.linkAll("person_likes_post", "person LIKES message")
	r.linkAll("person_likes_comment", "person LIKES message")
}

func (r *reader) readMessages() {
	r.each("dynamic/forum", func(c []string) {
		r.node("forum", "Forum", c[0], c[1], r.number(c[2]))
		r.link("forum HAS_MODERATOR person", c[0], c[3])
	})
	r.each("dynamic/post", func(c []string) {
		r.node("message", "Post", c[0], r.number(c[2]), c[3], c[4], textOrNil(c[6]), r.number(c[7]), textOrNil(c[1]))
		r.link("message HAS_CREATOR person", c[0], c[8])
		r.link("forum CONTAINER_OF message", c[9], c[0])
		r.link("message IS_LOCATED_IN place", c[0], c[10])
	})
	r.each("dynamic/comment", func(c []string) {
		r.node("message", "Comment", c[0], r.number(c[1]), c[2], c[3], c[4], r.number(c[5]))
		r.link("message HAS_CREATOR person", c[0], c[6])
		r.link("message IS_LOCATED_IN place", c[0], c[7])
		r.link("message REPLY_OF message", c[0], c[8]+c[9])
	})
	r.linkAll("forum_hasMember_person", "forum HAS_MEMBER person")
	r.linkAll("forum_hasTag_tag", "forum HAS_TAG tag")
	r.linkAll("post_hasTag_tag", "message HAS_TAG tag")
	r.linkAll("comment_hasTag_tag", "message HAS_TAG tag")
}
