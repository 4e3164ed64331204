- id: quorum-measure
  name: quorum measure
  description: Check a dataset for leakage, duplicates and label problems. Name it in `args`.
  entry: quorum measure
  # Uses the installed command. With `language: python`, pre-commit would compile Quorum from source.
  language: system
  # Leakage can only be found by reading every split, including those that did not change.
  pass_filenames: false
  files: (?i)\.(csv|tsv|txt|json|jsonl|ndjson|parquet|arrow|feather|xls[xm]|zip|tar|wav|flac|mp3|ogg|opus|m4a)(\.\w+)?$|(^|/)quorum\.ya?ml$
