# Save as .github/workflows/data.yml, and set the repository variable QUORUM_WHEEL to the URL or path of Quorum's wheel.
name: Data

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  measure:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          lfs: true
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - name: Install Quorum
        run: pip install "${QUORUM_WHEEL:?set this variable to the URL or path of the wheel}"
        env:
          QUORUM_WHEEL: ${{ vars.QUORUM_WHEEL }}
      - name: Measure the dataset
        run: >-
          quorum measure --settings quorum.yaml
          --markdown "$GITHUB_STEP_SUMMARY" --html report.html --json report.json
      - name: Upload the report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: data-report
          path: |
            report.html
            report.json
