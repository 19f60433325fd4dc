package live

import "dragg/load/internal/datafile"

// Advice returns the format of a file with data and the way to load it, such as "Turtle: load it with dragg live -f a.ttl". It is for
// commands that expect another text. It returns "" if neither the path nor the text shows a format.
func Advice(path, text string) string { return datafile.Advice(path, text) }
