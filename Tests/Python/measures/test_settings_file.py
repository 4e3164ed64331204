"""`--settings`, and the file that `quorum init` writes."""

import json

import numpy
import pandas
import pytest
import yaml

from support.measure import measure, run, write
from support.settings import init, orders, outcome, settings_file, write_splits


@pytest.fixture
def data(tmp_path):
    return write_splits(tmp_path / "data", train=orders(1, 400), test=orders(2, 100, 1000))


def test_the_file_holds_the_options_and_options_override_it(tmp_path, data, monkeypatch):
    settings = settings_file(
        tmp_path,
        {
            "train": "data/train.csv",
            "splits": {"holdout": "data/te*.csv"},
            "label": "plan",
            "ignore": ["fee", "age"],
            "checks": ["stats.labels", "leakage"],
            "fail_on": "stats.labels",
            "thresholds": {"stats.labels": {"imbalance_warn": 1}},
        },
    )
    monkeypatch.chdir(data)
    report = measure("--settings", settings)
    assert [split["split"] for split in report["inputs"]] == ["train", "holdout"]
    assert report["settings"]["columns"]["label"] == {"column": "plan", "chosen": "given"}
    assert report["notes"][0] == f"the settings in {settings} were used" and not report["gate"]["passed"]
    (tmp_path / "limits.yaml").write_text("stats.labels: {imbalance_warn: 99}")
    report = measure("test.csv", "--settings", settings, "--label", "age", "--checks", "stats.labels")
    assert [split["rows"] for split in report["inputs"]] == [100]
    assert report["settings"]["examples"]["ignored"] == ["fee"] and len(report["checks"]) == 1
    for option in (["--fail-on", "fail"], ["--thresholds", tmp_path / "limits.yaml"]):
        run("--settings", settings, "--checks", "stats.labels", *option, expect=(0,))


@pytest.mark.slow
def test_a_file_in_the_data_is_never_picked_up(data, monkeypatch):
    write(orders(1, 400), data / "test.csv")
    settings_file(data, {"fail_on": "none"})
    monkeypatch.chdir(data)
    assert "were used" not in run(".", "--checks", "leakage.exact_overlap", expect=(1,)).stdout


@pytest.mark.slow
def test_a_threshold_for_one_column_leaves_the_others(tmp_path):
    test = orders(2, 300, 1000)
    data = write_splits(
        tmp_path / "data", train=orders(1, 600), test=test.assign(price=test["price"] + 8, fee=test["fee"] + 1)
    )
    settings = settings_file(tmp_path, {"columns": {"price": {"thresholds": {"drift.columns": {"psi_warn": 5}}}}})
    checks, _ = outcome(data, "--settings", settings, "--checks", "drift.columns")
    assert [finding["column"] for finding in checks["drift.columns"]["findings"] if finding["verdict"] != "pass"] == [
        "fee"
    ]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("lable: churn", "line 2: lable: unknown setting 'lable'; did you mean 'label'?"),
        ("colums:\n  age: {min: 0}", "line 2: colums: unknown setting 'colums'; did you mean 'columns'?"),
        ("label: chrun", "line 2: label: in "),
        ("columns:\n  age:\n    minn: 0", "line 4: columns.age.minn: unknown setting 'minn'; did you mean 'min'?"),
        ("columns:\n  age: {type: intger}", "line 3: columns.age.type: unknown type 'intger'; did you mean 'integer'?"),
        ("columns:\n  age: {missing: 5}", "line 3: columns.age.missing: expected a number from 0 to 1"),
        ("columns:\n  age: {min: 9, max: 1}", "no value is from 9 to 1"),
        (
            "columns:\n  age: {min: 0}\n  age: {max: 1}",
            "line 4, column 3: this is neither YAML nor JSON: the key 'age' is repeated",
        ),
        ("columns:\n  age: {min: 0\nlabel: x", "from line 3"),
        (
            "columns:\n  plan: {pattern: '(a'}",
            "line 3: columns.plan.pattern: this is not a regular expression (mismatched paren)",
        ),
        ("columns:\n  age: {thresholds: {duplicates.exact: {surplus_warn: 1}}}", "has thresholds for one column"),
        ("rules:\n  - {name: a, sqll: a > 0}", "line 3: rules[0].sqll: unknown setting"),
        ("rows: {minimum: 3}", "line 2: rows.minimum: unknown setting"),
        ("fail_on: [fail, leakge]", "line 2: fail_on: there is no check 'leakge'; did you mean leakage?"),
        ("accept:\n  - {check: drift.colums, reason: x}", "line 3: accept[0].check: there is no check 'drift.colums'"),
        ("accept:\n  - {check: drift, reason: x}", "'drift' is a family"),
        ("accept:\n  - {check: drift.columns, reason: ' '}", "line 3: accept[0]: say why"),
        ("accept:\n  - {check: drift.columns, reason: x, until: 2027-02-30}", "expected a date"),
        ("accept:\n  - {check: leakage.exact_overlap, reason: x}", "line 3: accept[0]: accepted leakage needs a size"),
        ("html: report.html", "line 2: html: a settings file names no program, address, output"),
        ("embed_endpoint: http://localhost:1", "pass --embed-endpoint on the command line"),
        ("reference: https://localhost/test.csv", "is an address"),
        (
            "a: &a [x, x]\n"
            + "".join(f"{'a' * (n + 1)}: &{'a' * (n + 1)} [{', '.join(['*' + 'a' * n] * 9)}]\n" for n in range(1, 12)),
            "aliases expanded",
        ),
    ],
    ids=lambda value: value[:30],
)
def test_a_typo_is_an_error_with_its_line(tmp_path, data, text, message):
    error = run(data, "--settings", settings_file(tmp_path, "# Orders\n" + text), expect=(2,)).stderr
    assert message in error and "quorum.yaml: line" in error


def test_init_fixes_the_guess(tmp_path, data):
    (tmp_path / "ci").mkdir()
    init("data", "--out", "ci/quorum.yaml", cwd=tmp_path)
    path = tmp_path / "ci" / "quorum.yaml"
    settings = yaml.safe_load(path.read_text())
    assert (settings["data"], settings["label"], settings["id"]) == ("../data", "churn", "order_id")
    assert settings["columns"]["plan"] == {
        "required": True,
        "type": "category",
        "values": ["basic", "family"],
        "missing": 0,
    }
    assert settings["columns"]["order_id"]["unique"] and settings["columns"]["start"]["type"] == "date"
    assert "--force" in init("data", "--out", "ci/quorum.yaml", cwd=tmp_path, expect=2).stderr

    def failures(change):
        write_splits(data, train=change(orders(3, 440)), test=change(orders(4, 110, 1000)))
        return outcome("--settings", path, "--checks", "rules")[1]

    assert not failures(lambda table: table)
    assert list(failures(lambda table: table.assign(age=table["age"] * 10))) == ["rules.range"]
    assert "no column 'churn'" in failures(lambda table: table.rename(columns={"churn": "left"}))["rules.required"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix", ["csv", "parquet", "jsonl"])
def test_data_passes_its_own_rules_which_quote_nothing_private(tmp_path, suffix):
    random = numpy.random.default_rng(1)

    def table(rows):
        def among(*values):
            return random.choice(values, rows)

        return pandas.DataFrame(
            {
                "id": range(rows),
                "patient": among("Secret A", "Secret B", "Secret C", "Secret D"),
                "doctor_name": among("Secret E", "Secret F"),
                "attending": among("Secret Gonzalez", "Secret Whitaker"),
                "phone_plan": among("prepaid", "monthly"),
                "contact": among("secret@mailbox.org", "secret2@mailbox.org"),
                "comment": among(
                    "a secret that several rows tell in the same words", "and another secret, at some length"
                ),
                "phone": random.integers(4_915_110_000, 4_915_119_999, rows),
                "label": among("Yes", "yes", "no"),
                "no": among("null", "yes", "007", "a: b", '"', "#"),
                'odd "name": {x}\n#': among("None", "1.10", "on"),
                "weight": among("?", *map(str, range(30))),
                "huge": among(1e308, -1e308, 0.5),
                "empty": None,
            }
        )

    for name in ("train", "test"):
        write(table(300), tmp_path / f"{name}.{suffix}")
    init("--train", f"train.{suffix}", "--test", f"test.{suffix}", cwd=tmp_path)
    text = (tmp_path / "quorum.yaml").read_text()
    assert "secret" not in text.lower() and "4915" not in text
    assert yaml.safe_load(text)["columns"]["phone_plan"]["values"] == ["monthly", "prepaid"]
    assert list(yaml.safe_load(text)["columns"]) == list(table(1))
    assert yaml.safe_load(text)["columns"]["id"]["per_split"]
    checks, _ = outcome("--settings", tmp_path / "quorum.yaml", "--checks", "rules")
    assert {check["verdict"] for check in checks.values()} == {"pass"}


@pytest.mark.slow_variants
@pytest.mark.parametrize("source, split_column", [("all.csv", "split"), ("folder", None)])
def test_init_names_a_split_column_only_if_it_divides_the_data(tmp_path, source, split_column):
    rows = {"train": "1,train\n2,train\n3,train\n", "test": "4,test\n5,test\n"}
    (tmp_path / "all.csv").write_text("size,split\n" + "".join(rows.values()))
    (tmp_path / "folder").mkdir()
    for name, lines in rows.items():
        (tmp_path / f"folder/{name}.csv").write_text("size,split\n" + lines)
    init(source, cwd=tmp_path)
    assert yaml.safe_load((tmp_path / "quorum.yaml").read_text()).get("split") == split_column
    report = measure("--settings", tmp_path / "quorum.yaml", "--checks", "rules")
    assert [split["rows"] for split in report["inputs"]] == [3, 2]


@pytest.mark.slow
def test_init_does_not_change_how_chats_are_read(tmp_path):
    turns = [
        [{"role": "user", "content": f"Question {n}?"}, {"role": "assistant", "content": f"It is {n}."}]
        for n in range(30)
    ]
    path = tmp_path / "chats.jsonl"
    path.write_text("".join(json.dumps({"messages": messages}) + "\n" for messages in turns))
    assert "Question" not in init(path, "--out", "-", cwd=tmp_path).stdout
    init(path, cwd=tmp_path)
    report = measure("--settings", tmp_path / "quorum.yaml", "--checks", "rules")
    assert (
        report["verdict"] == "pass"
        and report["settings"]["examples"] == measure(path, "--checks", "none")["settings"]["examples"]
    )


@pytest.mark.slow
def test_rules_are_not_left_out_silently(tmp_path, data):
    settings = settings_file(tmp_path, {"checks": ["stats.columns"], "columns": {"age": {"max": 30}}})
    assert list(outcome(data, "--settings", settings)[1]) == ["rules.range"]
    assert "leaves out rules" in run(data, "--settings", settings, "--checks", "stats.columns", expect=(0,)).stdout
