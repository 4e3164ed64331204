# The manual's site. `make docs` builds it, and scripts/docs_hooks.py adds the generated pages.
site_name: Quorum
site_dir: .build/site
strict: true
hooks: [scripts/docs_hooks.py]
# With `offline`, the site and its search also work when opened as files.
plugins: [search, offline]
extra:
  generator: false
  polyfills: [assets/iframe-worker.js]
extra_css: [assets/site.css]

theme:
  name: material
  # Nothing is loaded from other hosts.
  font: false
  favicon: assets/favicon.svg
  logo: assets/favicon.svg
  features: [content.code.copy, navigation.footer, navigation.indexes, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: custom}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: custom}

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true, toc_depth: 3}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
not_in_nav: /repository/

# A folder stands for its pages that are not listed by name, in the order in which its first page links to them.
nav:
  - Home: index.md
  - Installation: install.md
  - Tutorials: [tutorials/]
  - Labeling:
      - data-lead.md
      - projects/
      - annotator.md
      - segments.md
      - consensus.md
  - Checking data:
      - measuring.md
      - checking-in-the-browser.md
      - cleaning.md
      - flagged-rows.md
      - search.md
      - shapes.md
      - data-files.md
      - dataset-layouts.md
      - embeddings.md
      - ci.md
      - settings.md
      - baselines.md
  - Checks:
      - checks.md
      - check/
      - Methods: [checks/]
  - Exports: [exports.md, exports/]
  - Pipelines: [chunking.md, documents.md, aligning.md, predict.md, evaluating.md, python.md, swift.md]
  - At scale: [scale/spark.md, scale/]
  - Commands: [commands/index.md, commands/]
  - HTTP API:
      - api.md
      - api/
      - Python client: repository/clients/python/README.md
  - Operating: [operate.md, operate/, security.md, versioning.md]
  - Glossary: glossary.md
  - Developing:
      - repository/CONTRIBUTING.md
      - architecture.md
      - pages.md
      - dependencies.md
      - repository/Benchmarks/README.md
      - Decisions: [decisions/index.md, decisions/]
