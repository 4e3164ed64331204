# The settings of a dataset, for `quorum measure --settings FILE`. Paths start at this file's folder.
# Everything below was inferred from the data, so read it and correct it.
version: 1  # of this file's format
data: data

# The roles of the columns.
# label: COLUMN  # none was found

# The data has 12 rows.
rows: {min: 6}

# Also possible: pattern, length, words, gaps, severity: warn, and thresholds for one column.
# `missing` is the largest share of missing cells. Limits leave room for new data.
columns:
  shop: {required: true, type: string, missing: 0}
  sold: {required: true, type: integer, missing: 0}
  returned: {required: true, type: integer, missing: 0}

# A rule across columns is an SQLite expression over one row, or a key of several columns.
rules:
  # - {name: dates in order, sql: "end_date >= start_date"}
  # - {unique: [store, date]}

# Known findings that are fine. The report prints the line for each of its findings.
accept:
  # - {check: drift.columns, column: price, size: 0.4, reason: "Prices rose in March.", until: 2030-06-30}
  - {check: reading.lines, kind: totals, size: 1, reason: "Part of the layout when this file was written."}

# To fail on changes too, run once with --write-baseline baseline.json, and commit that file.
# compare: baseline.json
# fail_on: [fail, new]
