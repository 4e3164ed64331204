# Save as .pre-commit-config.yaml, and set `repo` to the URL or path of Quorum's git repository.
# `pre-commit autoupdate` sets `rev` to its latest release, or to its latest commit if it has no tags.
repos:
  - repo: /path/to/quorum
    rev: 1.3.0
    hooks:
      - id: quorum-measure
        args: [--settings, quorum.yaml]
