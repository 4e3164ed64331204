# The manual's site. `make docs` builds it, and scripts/docs_hooks.py adds the generated pages.
site_name: Quorum
site_dir: .build/site
strict: true
hooks: [scripts/docs_hooks.py]
# With `offline`, the site and its search also work when opened as files.
plugins:
  - search:
      # Punctuation ends a word, so that "SSO" finds "(SSO)". The text is HTML, and so has entities.
      separator: '(?:&\w+;|[\s\-,.:;!?=/()\[\]"])+'
      # With the default of 1,000, one word in a heading outranks all the other words in a text.
      fields: {title: {boost: 5}, tags: {boost: 5}}
      pipeline: [stemmer, stopWordFilter]
  - offline
extra:
  generator: false
  # These run before the theme's own script.
  polyfills: [assets/iframe-worker.js, assets/search-query.js]
extra_css: [assets/site.css]
extra_javascript: [assets/accessibility.js]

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
  - How-to guides: [how-to/index.md, how-to/]
  - Reference:
      - Labeling: [reference/labeling/index.md, reference/labeling/]
      - Checking data: [reference/checking/index.md, reference/checking/]
      - Checks:
          - reference/checks/index.md
          - reference/checks/
          - All checks: [reference/checks/all/]
      - Exports: [reference/exports/index.md, reference/exports/]
      - Pipelines: [reference/pipelines/]
      - At scale: [reference/scale/spark.md, reference/scale/]
      - Operating: [reference/operating/index.md, reference/operating/]
      - Commands: [reference/commands/index.md, reference/commands/]
      - reference/
  - HTTP API:
      - api.md
      - api/
      - Python client: repository/clients/python/README.md
  - Explanation:
      - explanation/quorum.md
      - explanation/
      - Decisions: [explanation/decisions/index.md, explanation/decisions/]
  - Changelog: repository/CHANGELOG.md
  - Developing:
      - repository/CONTRIBUTING.md
      - repository/SECURITY.md
      - dependencies.md
      - repository/Benchmarks/README.md
