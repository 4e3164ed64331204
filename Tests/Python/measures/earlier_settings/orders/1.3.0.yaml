# The settings of a dataset, for `quorum measure --settings FILE`. Paths start at this file's folder.
# Everything below was inferred from the data, so read it and correct it.
version: 1  # of this file's format
data: data

# The roles of the columns.
# label: COLUMN  # none was found
id: order_id  # found by its name

# The data has 60 rows.
rows: {min: 30}

# Also possible: pattern, length, words, gaps, severity: warn, and thresholds for one column.
# `missing` is the largest share of missing cells. Limits leave room for new data.
columns:
  order_id: {required: true, type: integer, missing: 0, unique: true}
  day: {required: true, type: date, missing: 0}
  price: {required: true, type: float, min: 0, max: 100, missing: 0}
  paid: {required: true, type: boolean, missing: 0}
  plan: {required: true, type: category, values: [basic, family], missing: 0}

# A rule across columns is an SQLite expression over one row, or a key of several columns.
rules:
  # - {name: dates in order, sql: "end_date >= start_date"}
  # - {unique: [store, date]}

# Known findings that are fine. The report prints the line for each of its findings.
accept:
  # - {check: drift.columns, column: price, size: 0.4, reason: "Prices rose in March.", until: 2030-06-30}

# To fail on changes too, run once with --write-baseline baseline.json, and commit that file.
# compare: baseline.json
# fail_on: [fail, new]
