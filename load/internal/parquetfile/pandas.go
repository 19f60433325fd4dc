package parquetfile

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/table"
)

// rangeIndex is an index of pandas whose values have equal distances, such as the ids 101, 102 and 103. The file has no column for it.
type rangeIndex struct {
	Name  string `json:"name"`
	Start int64  `json:"start"`
	Stop  int64  `json:"stop"`
	Step  int64  `json:"step"`
}

// cell returns the value for a row, which counts from 1.
func (r *rangeIndex) cell(row int) string { return strconv.FormatInt(r.Start+int64(row-1)*r.Step, 10) }

// readPandas reads what pandas keeps only in the metadata: a range as the index, and the meaning of the integers that are periods.
func (f *File) readPandas() {
	var pandas struct {
		Indexes []json.RawMessage `json:"index_columns"`
		Columns []struct {
			Name string `json:"field_name"`
			Type string `json:"numpy_type"`
		} `json:"columns"`
	}
	if text, _ := f.file.Lookup("pandas"); json.Unmarshal([]byte(text), &pandas) != nil {
		return
	}
	for _, c := range pandas.Columns {
		if strings.HasPrefix(c.Type, "period[") {
			f.notes.About(f.name, c.Name).Lost("%s: column %s has the type %.40s of pandas, and is stored as the number of periods since 1970; "+
				"for dates, write it after to_timestamp()", f.name, c.Name, c.Type)
		}
	}
	// Other indexes are the names of columns. A range from 0 without a name only numbers the rows.
	r := new(rangeIndex)
	isRange := len(pandas.Indexes) == 1 && json.Unmarshal(pandas.Indexes[0], r) == nil && r.Step != 0
	if isRange && (r.Name != "" || r.Start != 0 || r.Step != 1) {
		f.addIndex(r)
	}
}

func (f *File) addIndex(r *rangeIndex) {
	rows := (r.Stop - r.Start) / r.Step
	if (r.Stop-r.Start)%r.Step != 0 {
		rows++
	}
	switch r.Name = cmp.Or(r.Name, "__index_level_0__"); { // the name that pandas gives to an index that it stores
	case slices.ContainsFunc(f.Fields, func(field table.Field) bool { return field.Name == r.Name }):
		f.notes.Lost("%s: the index %.60q of pandas is left out, because a column has its name; rename it if its values differ", f.name, r.Name)
	case rows != f.file.NumRows(): // each part of a table has the range of the whole
		f.notes.Lost("%s: the index %.60q of pandas is not in the file; write the table after reset_index()", f.name, r.Name)
	default:
		f.Fields, f.index = append(f.Fields, table.Field{Name: r.Name, Type: types.Int}), r
	}
}
