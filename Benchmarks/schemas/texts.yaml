# Labeled documents of about 160 words, with duplicates in both splits and copies of train in test.
# For ten times as many: quorum generate texts.yaml --rows 1200000 --out texts
seed: 11
rows: {train: 108000, test: 12000}
columns:
  id: id
  text:
    type: text
    words: {distribution: lognormal, median: 135, sigma: 0.6, min: 25, max: 1200}
    vocabulary: 60000
    zipf: 0.8
  label: {type: category, values: {positive: 5, negative: 3, neutral: 2}}
duplicates: {exact: 0.02, near: 0.02}
leaks: {exact: 0.02, near: 0.02}
