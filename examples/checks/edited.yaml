# A schema for `quorum generate`: random texts. A tenth of the test texts are edited copies of a training text.
seed: 7
rows: {train: 1000, test: 200}
columns:
  text: {type: text, words: {min: 30, max: 60}}
leaks: {near: 0.1, similarity: 0.5}
