// Package datafile finds the files of a load, detects their formats, and reads them as records.
//
// Package textfile has removed the compression and the encoding before a reader sees the text, and package table reads tables. A record
// that cannot be read has an error of its own, so that a load can skip it. Errors after which the file cannot be read further end Each.
// All errors name the file.
package datafile
