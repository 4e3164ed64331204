# A schema for `quorum generate`: random fruit. The label is the true kind, except in a few rows.
seed: 7
rows: 1000
columns:
  truth: {type: category, values: [plum, apple, melon]}
  grams:
    type: integer
    given: truth
    cases:
      plum: {min: 40, max: 90}
      apple: {min: 120, max: 250}
      melon: {min: 800, max: 2000}
  sugar: {type: float, min: 7, max: 14, decimals: 1}
  label: {type: leak, of: truth, rate: 0.95}
