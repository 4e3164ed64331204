"""Messages say what is wrong in the user's terms, and what to do about it."""

import json

import numpy
import pandas
import pytest

from support.lifecycle import quorum
from support.measure import measure, run, write
from support.program import require_service
from support.python_package import quorum_data
from support.settings import orders, outcome, settings_file

QUICK = ("--checks", "stats.columns")


@pytest.fixture
def data(tmp_path):
    return write(orders(1, 60), tmp_path / "data.csv")


@pytest.mark.parametrize("text, message", [
    ("columns:\n\tage: {min: 0}", "the line is indented with a tab; use spaces"),
    ('columns:\n  plan: {pattern: "\\d+"}', "a backslash has a special meaning in double quotes; use single quotes"),
    ("label: a\ntrain: *.csv", "a value starts with a special character"),
    ("label: a\ndescription: Orders: 2024", "a colon is out of place"),
])
def test_every_yaml_file_explains_its_syntax_errors_alike(tmp_path, data, text, message):
    require_service()
    settings = settings_file(tmp_path, text)
    server = quorum("serve", "--config", settings, "--print-config")
    for done in (run(data, "--settings", settings, expect=(2,)), server):
        assert f"{settings}" in done.stderr and "line 2" in done.stderr and message in done.stderr
    (tmp_path / "README.md").write_text(f"---\n{text}\n---\n")
    assert f"README.md: line 3: the header is not YAML: {message}" in run(tmp_path, expect=(2,)).stderr


@pytest.mark.slow
def test_a_card_may_have_deeply_nested_columns_and_merge_keys(tmp_path, data):
    (tmp_path / "README.md").write_text(
        f"---\ndataset_info: {'[' * 30}{']' * 30}\nshared: &shared {{data_files: data.csv}}\nconfigs:\n"
        "- {config_name: absent, data_files: absent.csv}\n- {<<: *shared, config_name: orders, default: true}\n---\n")
    assert [(split["split"], split["rows"]) for split in measure(tmp_path, *QUICK)["inputs"]] == [("train", 60)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("options, message", [
    (["--compare", "absent.json"], "no such baseline; check the path, or write it first with --write-baseline"),
    (["--config", "rules.yaml"], "measure it with --settings rules.yaml"),
    (["--config", "en"], "only a dataset's folder has configurations; name that folder, or omit --config"),
])
def test_an_error_about_an_option_names_the_fix(data, options, message):
    assert message in run(data, *QUICK, *options, expect=(2,)).stderr


@pytest.mark.slow
def test_a_failure_leads_with_what_is_not_accepted(tmp_path, data):
    names = ["age", "price", "fee", "months"]
    accept = [{"check": "rules.range", "column": name, "reason": "Known"} for name in names[:3]]
    settings = settings_file(tmp_path, {"columns": {name: {"max": 0} for name in names}, "accept": accept})
    reason = outcome(data, "--settings", settings, "--checks", "rules")[1]["rules.range"]
    assert reason.startswith("not accepted: 'months' is outside its allowed range (at most 0) in 60 rows")
    assert not any(f"'{name}'" in reason for name in names[:3])


def test_a_rule_that_was_not_tested_names_its_column(tmp_path, data):
    settings = settings_file(tmp_path, {"columns": {"age": {"min": 0}, "height": {"min": 0, "required": False}}})
    summary = outcome(data, "--settings", settings, "--checks", "rules")[0]["rules.range"]["summary"]
    assert summary == "the rule holds; 1 other rule could not be tested, because no split has 'height'"


def test_a_time_that_only_its_offset_puts_out_of_range(tmp_path):
    (tmp_path / "times.csv").write_text("t,n\n2025-01-30 22:00:00-05:00,1\n2025-01-31 22:00:00-05:00,2\n")
    settings = settings_file(tmp_path, "columns:\n  t: {max: 2025-01-31}")
    reason = outcome(tmp_path / "times.csv", "--settings", settings, "--checks", "rules")[1]["rules.range"]
    assert "(until 2025-01-31) in 1 row" in reason and reason.endswith("times are compared in UTC")


@pytest.mark.slow
def test_an_old_baseline_does_not_blame_unchanged_columns(tmp_path):
    table, baseline = orders(1, 1000), tmp_path / "baseline.json"
    run(write(table, tmp_path / "old.csv"), *QUICK, "--write-baseline", baseline)
    recorded = json.loads(baseline.read_text())
    for column in recorded["snapshot"]["splits"][0]["columns"]:
        column.pop("cells", None)
    baseline.write_text(json.dumps(recorded))
    changed = write(table.assign(fee=numpy.roll(table["fee"], 1)), tmp_path / "new.csv")
    reason = outcome(changed, *QUICK, "--compare", baseline, "--fail-on", "new")[1]["changes.distributions"]
    assert reason.endswith("so write a new baseline") and "'" not in reason


@pytest.mark.slow
def test_the_note_about_a_missing_label_says_how_to_turn_it_off(tmp_path):
    table = pandas.DataFrame({"height": [row * 3 % 11 + 0.5 for row in range(30)], "shape": ["round", "flat"] * 15})
    data = write(table, tmp_path / "shapes.csv")
    [note] = [note for note in measure(data, *QUICK)["notes"] if "--label shape" in note]
    assert "--label none" in note
    assert not any("--label shape" in note for note in measure(data, *QUICK, "--label", "none")["notes"])


@pytest.mark.slow
def test_files_in_the_wrong_place_get_the_option_that_takes_them(tmp_path, data):
    assert "Name splits with --train and --test" in run(data, data, expect=(2,)).stderr
    assert "pass it with --settings" in run(settings_file(tmp_path, "label: churn"), expect=(2,)).stderr


@pytest.mark.slow
def test_no_output_advises_what_was_done_or_misses_what_was_not_asked(tmp_path):
    twice = write(pandas.concat([orders(1, 60)] * 2), tmp_path / "twice.csv")
    text = " ".join(run(twice, "--checks", "duplicates.exact", "--html", tmp_path / "r.html").stdout.split())
    assert "each problem, open" in text and "add --html" not in text
    cleaned = quorum("clean", twice, "--out", tmp_path / "clean").stdout
    assert cleaned.startswith("Read ") and "checks" not in cleaned.lower()


@pytest.mark.slow
def test_cleaning_drops_wrong_labels_with_and_without_thorough(tmp_path):
    table = pandas.DataFrame(numpy.random.default_rng(1).normal(size=(10_100, 2)), columns=["a", "b"])
    table["label"] = (table["a"] > 0) ^ (table.index % 100 == 0)
    cleaning = ("clean", write(table, tmp_path / "data.csv"), "--no-split", "--drop", "labels.errors", "--out")
    assert "--thorough" not in quorum(*cleaning, tmp_path / "quick").stderr
    assert 80 < len(pandas.read_csv(tmp_path / "quick/changes.csv")) < 120
    quorum(*cleaning, tmp_path / "clean", "--thorough").check_returncode()
    assert 80 < len(pandas.read_csv(tmp_path / "clean/changes.csv")) < 120
    (cleaned,) = quorum_data.clean(table, drop="labels.errors", divide=False, thorough=True)
    assert 80 < len(table) - len(cleaned) < 120
