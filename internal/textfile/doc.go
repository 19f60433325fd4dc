// Package textfile reads the files that users bring as UTF-8 text. It removes the compression and the byte order mark, converts other
// encodings and line ends, and names the formats that are not text.
package textfile
