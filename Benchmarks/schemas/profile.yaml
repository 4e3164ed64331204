# Twenty columns of numbers, categories, times and flags, some of them related.
seed: 7
rows: 1000000
columns:
  num0: {type: float, distribution: normal, mean: 0, std: 1}
  num1: {type: float, distribution: normal, correlation: {num0: 0.8}}
  num2: {type: float, distribution: normal, mean: 2, std: 3}
  num3: {type: float, distribution: normal, mean: 3, std: 4}
  num4: {type: float, distribution: normal, mean: 4, std: 5}
  num5: {type: float, distribution: normal, mean: 5, std: 6}
  num6: {type: float, distribution: lognormal, median: 2.1, sigma: 0.875}
  num7: {type: float, distribution: normal, mean: 7, std: 8, missing: 0.05}
  int0: {type: integer, max: 9}
  int1: {type: integer, max: 99}
  int2: {type: integer, max: 999}
  cat0: {type: category, values: 2, zipf: 1.5}
  cat1: {type: category, values: 5, zipf: 1.5}
  cat2: {type: category, values: 20, zipf: 1.5}
  cat3: {type: category, values: 1000, zipf: 1.5}
  flag: {type: boolean, probability: 0.1}
  const: {type: category, values: [k]}
  date: {type: timestamp, min: 2020-01-01, max: 2023-03-03}
  id: id
  label: {type: category, values: [neg, pos], correlation: {num0: 0.96}}
