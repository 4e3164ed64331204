# Save next to the folder `data`, or write your own with `quorum init data/`.
data: data
label: label

rows: {min: 50}

columns:
  text: {required: true, type: text, words: {min: 3}, missing: 0}
  label: {required: true, values: [good, bad], missing: 0}

# Known findings that are fine. The report prints the line for each of its findings.
accept:
  # - {check: leakage.exact_overlap, size: 10, reason: "Both splits have the vendor's samples.", until: 2030-06-30}
