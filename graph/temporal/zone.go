package temporal

import (
	"archive/zip"
	_ "embed"
	"io/fs"
	"regexp"
	"strings"
	"sync"
	"time"
)

// zoneArchive is the time zone database of IANA, which is in the public domain. Package time/tzdata has the same content, but
// time.LoadLocation prefers the files of the machine, so two Alphas could disagree.
//
//go:generate cp $GOROOT/lib/time/zoneinfo.zip .
//go:embed zoneinfo.zip
var zoneArchive string

// namedZones returns a function that loads a zone for each name in lower case.
var namedZones = sync.OnceValues(func() (map[string]func() (*time.Location, error), error) {
	archive, err := zip.NewReader(strings.NewReader(zoneArchive), int64(len(zoneArchive)))
	if err != nil {
		return nil, err
	}
	zones := map[string]func() (*time.Location, error){}
	for _, file := range archive.File {
		zones[strings.ToLower(file.Name)] = sync.OnceValues(func() (*time.Location, error) {
			data, err := fs.ReadFile(archive, file.Name)
			if err != nil {
				return nil, err
			}
			return time.LoadLocationFromTZData(file.Name, data)
		})
	}
	return zones, nil
})

// LoadZone returns the zone with a name such as Europe/Berlin, or with an offset such as +01:00 or Z. It ignores the case.
func LoadZone(name string) (*time.Location, error) {
	if seconds, ok := parseOffset(name); ok {
		return OffsetZone(seconds), nil
	}
	zones, err := namedZones()
	if err != nil {
		return nil, err
	}
	if load := zones[strings.ToLower(strings.ReplaceAll(name, " ", "_"))]; load != nil {
		return load()
	}
	return nil, fail(BadText, "unknown time zone %.60q: write a name such as Europe/Berlin, or an offset from -18:00 to +18:00", name)
}

// OffsetZone returns the zone without a name that is so many seconds east of UTC.
func OffsetZone(seconds int) *time.Location {
	if seconds == 0 {
		return time.UTC
	}
	return time.FixedZone("", seconds)
}

var offsetPattern = regexp.MustCompile(`^[+-](\d\d)(?::?([0-5]\d)(?::?([0-5]\d))?)?$`)

func parseOffset(text string) (seconds int, ok bool) {
	m := offsetPattern.FindStringSubmatch(text)
	if m == nil {
		return 0, text == "Z" || text == "z"
	}
	seconds = int(digits(m[1])*3600 + digits(m[2])*60 + digits(m[3]))
	if text[0] == '-' {
		seconds = -seconds
	}
	return seconds, max(seconds, -seconds) <= 18*3600
}

func offsetOf(t time.Time) int {
	_, seconds := t.Zone()
	return seconds
}

// wallClock returns the date and time that a clock in the zone of t shows, as a time in UTC.
func wallClock(t time.Time) time.Time { return t.UTC().Add(time.Duration(offsetOf(t)) * time.Second) }

// noOffset is an offset that no zone has.
const noOffset = 1 << 30

// InZone returns the moment at which the clocks of a zone show wall, which is in UTC. If they show it twice, it is the first one. If they
// skip it, the moment is later by the length of the gap.
func InZone(wall time.Time, zone *time.Location) time.Time { return inZone(wall, zone, noOffset) }

// inZone is like InZone, but of two moments it returns the one with the preferred offset. time.Date leaves these cases undefined.
func inZone(wall time.Time, zone *time.Location, preferred int) time.Time {
	at := func(offset int) time.Time { return wall.Add(-time.Duration(offset) * time.Second).In(zone) }
	before := offsetOf(at(secondsPerDay))
	for _, offset := range [...]int{preferred, before, offsetOf(at(0)), offsetOf(at(-secondsPerDay))} {
		if t := at(offset); offsetOf(t) == offset {
			return t
		}
	}
	return at(before)
}
