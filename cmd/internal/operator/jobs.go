package operator

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"dragg/load/backup"
	"dragg/protos/pb"
)

// describeJobs returns lines about the feeds and schedules of backups that a restore has left out.
func describeJobs(r backup.Restored) string {
	if !r.KnowsJobs {
		return "Feeds and schedules of backups are not restored: add them again, if the old cluster had any.\n"
	}
	if len(r.Jobs) == 0 {
		return ""
	}
	text := "These feeds and schedules of backups are not restored. Add them again; a schedule or a feed to files needs a new directory:\n"
	for _, f := range r.Jobs {
		text += "  " + commandFor(f) + "\n"
	}
	return text
}

// commandFor returns the command line that adds a feed or a schedule of backups.
func commandFor(f *pb.Follower) string {
	var words []string
	flag := func(name, value string) {
		if value != "" {
			words = append(words, "--"+name, quoteForShell(value))
		}
	}
	if s := f.Backup; s != nil {
		words = []string{"dragg backup schedule add", f.Name}
		flag("to", s.To)
		flag("every", (time.Duration(s.EveryMs) * time.Millisecond).String())
		if s.KeepMs > 0 {
			flag("keep", (time.Duration(s.KeepMs) * time.Millisecond).String())
		}
		flag("encryption-key", s.KeyFile)
		return strings.Join(words, " ")
	}
	words = []string{"dragg feed add", f.Name}
	flag("to", f.Feed.GetTo())
	flag("format", f.Feed.GetFormat())
	flag("predicates", strings.Join(f.Feed.GetPredicates(), ","))
	flag("types", strings.Join(f.Feed.GetTypes(), ","))
	if f.Namespace != 0 {
		flag("namespace", strconv.FormatUint(f.Namespace, 10))
	}
	return strings.Join(words, " ")
}

var plainWord = regexp.MustCompile(`^[\w./:,=@+-]+$`)

func quoteForShell(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
