# Twenty columns of numbers of different magnitudes. Some rows of test are rows of train in single precision.
seed: 5
rows: {train: 900000, test: 100000}
columns:
  c0: {type: float, distribution: normal, std: 0.01}
  c1: {type: float, distribution: normal, std: 0.1}
  c2: {type: float, distribution: normal, std: 1}
  c3: {type: float, distribution: normal, std: 10}
  c4: {type: float, distribution: normal, std: 100}
  c5: {type: float, distribution: normal, std: 1000}
  c6: {type: float, distribution: normal, std: 0.01}
  c7: {type: float, distribution: normal, std: 0.1}
  c8: {type: float, distribution: normal, std: 1}
  c9: {type: float, distribution: normal, std: 10}
  c10: {type: float, distribution: normal, std: 100}
  c11: {type: float, distribution: normal, std: 1000}
  c12: {type: float, distribution: normal, std: 0.01}
  c13: {type: float, distribution: normal, std: 0.1}
  c14: {type: float, distribution: normal, std: 1}
  c15: {type: float, distribution: normal, std: 10}
  c16: {type: float, distribution: normal, std: 100}
  c17: {type: float, distribution: normal, std: 1000}
  c18: {type: float, distribution: normal, std: 0.01}
  c19: {type: float, distribution: normal, std: 0.1}
leaks: {near: 0.02}
