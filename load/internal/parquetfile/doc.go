// Package parquetfile reads Parquet as the cells of a table.
//
// The library parquet-go decodes the pages. This package checks their sizes first, and assembles nested values from their repetition and
// definition levels, as in "Dremel: Interactive Analysis of Web-Scale Datasets" (Melnik et al., 2010). It keeps one page of each column.
package parquetfile
