// Package table reads tables as records: CSV and its relatives, edge lists, and the CSV files of Neo4j.
//
// A Group contains the tables of one load. It reads the beginning of each file for its separator and header. Then it reads all rows, to
// choose how each column is read and whether a key is unique. Only then do the files return records. Each guess that may be wrong
// becomes a note, which names the flag that decides it.
package table
