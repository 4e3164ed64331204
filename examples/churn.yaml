# A schema for `quorum generate`: random customers, with three kinds of leakage.
seed: 7
rows: {train: 800, test: 200}
columns:
  customer: {type: group, size: 4, prefix: C-}
  age: {type: integer, min: 18, max: 90}
  spend: {type: float, distribution: lognormal, median: 90, decimals: 2}
  churn: {type: category, values: {stayed: 3, left: 1}}
  account_status: {type: leak, of: churn}
leaks: {exact: 0.03, groups: 0.05}
