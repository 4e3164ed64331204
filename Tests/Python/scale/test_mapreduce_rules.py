"""Rules, accepted findings and baselines give the same report in parts as on one machine."""

import pytest

from support.mapreduce import measure_both_ways
from support.measure import run
from support.settings import orders, settings_file, write_splits

SETTINGS = """
label: churn
checks: [rules, drift.columns]
rows: {test: {min: 500}}
columns:
  order_id: {unique: true}
  age: {type: integer, min: 20, missing: 0}
  plan: {values: [basic], pattern: "b.*", length: 5}
  start: {gaps: {max: 4 days, per: plan}}
  absent: {}
rules:
  - {name: cheap, sql: "price / months < 30"}
  - {unique: [age, months], per_split: true}
accept:
  - {check: rules.values, column: plan, reason: Families are welcome.}
compare: baseline.json
fail_on: [fail, new]
"""


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix", [".csv", ".parquet"])
def test_settings_in_parts(tmp_path, suffix):
    train, test = orders(1, 400), orders(2, 100, 390)
    run(
        write_splits(tmp_path / "old", train=train, test=test),
        "--checks",
        "none",
        "--write-baseline",
        tmp_path / "baseline.json",
    )
    train["churn"] = 1 - train["churn"]
    for table in (train, test):
        table["age"] = table["age"].astype(str).mask(table.index % 50 == 7, "unknown")
    settings = settings_file(tmp_path, SETTINGS)
    checks, job = measure_both_ways(tmp_path, {"train": train, "test": test}, "--settings", settings,
                                    parts=2, buckets=2, suffix=suffix)
    assert [name for name, check in checks.items() if check["verdict"] == "pass"] == ["rules.values", "drift.columns"]
    assert "changes.labels" in [failure["id"] for failure in job.report()["gate"]["failures"]]
