// Package workbook reads the sheets of an xlsx file as tables.
//
// The format is SpreadsheetML of ECMA-376: XML in a ZIP archive. Only the shared strings are kept in memory. A sheet is read as a stream,
// and the number format of each cell shows whether it is a date. Formulas are not computed; a cell has the result that was saved with it.
package workbook
