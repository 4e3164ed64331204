- id: quorum-measure
  name: quorum measure
  description: Check a dataset for leakage, duplicates and label problems. Name it in `args`.
  entry: quorum measure
  # Uses the installed command. With `language: python`, pre-commit would compile Quorum from source.
  language: system
  # Leakage can only be found by reading every split, including those that did not change.
  pass_filenames: false
  files: (?i)\.(csv|tsv|tab|jsonl|ndjson|json|parquet|pq|parq|arrow|ipc|feather|xlsx|xlsm|txt|text|bio|conll|conll03|conll2003|conllu|conllup|iob|iob2|zip|tar|tgz|tbz2|txz|tar\.gz|tar\.gzip|tar\.zst|tar\.zstd|tar\.bz2|tar\.xz|aac|aif|aiff|amr|au|caf|flac|m4a|mka|mp3|mp4|oga|ogg|opus|sph|wav|webm|wma|bmp|gif|jpeg|jpg|png|tif|tiff|webp)(\.\w+)?$|(^|/)quorum\.ya?ml$
