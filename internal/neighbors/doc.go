// Package neighbors lets tests check that an operation leaves the files of others alone.
package neighbors
