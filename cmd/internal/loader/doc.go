// Package loader implements the commands that move whole data sets: live, bulk, import and export.
package loader
