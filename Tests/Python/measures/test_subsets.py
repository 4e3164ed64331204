"""The subsets of a folder are measured, compared and cleaned each by itself, in one run."""

import json
import shlex
import subprocess

import datasets
import pandas
import pytest

from support.layouts import card
from support.measure import measure, run
from support.program import quorum_binary
from support.settings import outcome, settings_file
from support.subsets import QUICK, clean, folder_of, read, shops, sizes, texts

NAMES = ["bakery", "florist", "grocer"]
PATTERN = 'data: "data/{subset}/{split}.csv"\n'


@pytest.fixture
def data(tmp_path):
    return shops(tmp_path / "data")


def leak(data, into, source, count=6):
    """Puts training rows of one shop into the test file of another, or of the same."""
    rows = texts(1000 * NAMES.index(source), count) + texts(1000 * NAMES.index(into) + 100, 20 - count)
    folder_of(data, {f"{into}/test.csv": rows})


def test_each_subset_gets_the_report_that_it_gets_alone(data):
    leak(data, "florist", "florist")
    report = measure(data)
    assert list(report["subsets"]) == NAMES and "doubts" not in report
    for name in ("bakery", "florist"):
        assert report["subsets"][name]["checks"] == measure(data / name)["checks"]
    assert report["subsets"]["florist"]["checks"] == measure(data, "--subset", "florist")["checks"]
    assert (report["verdict"], report["subsets"]["bakery"]["verdict"] == "fail") == ("fail", False)


@pytest.mark.slow
def test_a_recurring_problem_is_listed_once_in_every_form(data, tmp_path):
    for name in ("bakery", "grocer"):
        leak(data, name, name)
    outputs = ["--html", tmp_path / "r.html", "--markdown", tmp_path / "r.md", "--json", tmp_path / "r.json"]
    text = run(data, *QUICK, *outputs, "--rows", tmp_path / "rows", expect=(1,)).stdout
    assert text.startswith("Do not use 2 of 3 subsets yet: bakery and grocer.")
    assert [line.split()[5] for line in text.splitlines() if line.startswith("  ") and "train 60" in line] == [
        "FAIL",
        "ok",
        "FAIL",
    ]
    problems = json.loads((tmp_path / "r.json").read_text())["problems"]
    assert [(problem["id"], problem["subsets"]) for problem in problems] == [("leakage.copies", ["bakery", "grocer"])]
    for shown in (text, (tmp_path / "r.html").read_text(), (tmp_path / "r.md").read_text()):
        assert "Also in grocer" in shown and "florist" in shown
    assert len(pandas.read_csv(tmp_path / "rows/grocer/leakage.exact_overlap.csv")) == 12


@pytest.mark.slow
def test_the_name_of_a_subset_stays_text(tmp_path):
    data = shops(tmp_path / "data", ["<b>bold", "it's $(here)", "plain"])
    text = run(data, *QUICK, "--html", tmp_path / "r.html").stdout
    assert "<b>" not in (tmp_path / "r.html").read_text()
    command = shlex.split(text.split("For one subset in full: ")[1].splitlines()[0])
    assert read(*command[2:]) == {"train": 60, "test": 20}


def test_an_unreadable_subset_is_an_error_and_the_others_are_reported(data):
    (data / "florist/test.csv").write_bytes(b"\x1f\x8b\x08 cut off")
    assert "florist/test.csv" in run(data, *QUICK, "--json", data / "report.json", expect=(2,)).stderr
    report = json.loads((data / "report.json").read_text())
    assert list(report["subsets"]) == ["bakery", "grocer"] and report["unreadable"][0]["subset"] == "florist"


@pytest.mark.slow
def test_a_glob_selects_subsets_and_a_wrong_name_is_refused(data):
    assert list(read(data, "--subset", "*r*r*", "--subset", "bakery")) == ["bakery", "grocer"]
    assert "did you mean 'grocer'" in run(data, "--subset", "grocr", expect=(2,)).stderr


@pytest.mark.slow
def test_rows_of_another_subset_are_a_note_unless_the_subsets_train_one_model(data, tmp_path):
    leak(data, "florist", "bakery")
    report = json.loads(run(data, *QUICK, "--json", "-", expect=(0,)).stdout)
    assert report["across"]["equal_inputs"] == [{"subset": "florist", "other": "bakery", "rows": 6}]
    together = settings_file(tmp_path, PATTERN + "together: true\n")
    assert "leakage.exact_overlap" in outcome("--settings", together, *QUICK)[1]
    clean("--settings", together, "--out", tmp_path / "out")
    assert read(tmp_path / "out") == {name: {"train": 54 if name == "bakery" else 60, "test": 20} for name in NAMES}


@pytest.mark.slow
def test_variants_are_never_compared(data, tmp_path):
    leak(data, "florist", "bakery")
    variants = settings_file(tmp_path, PATTERN.replace("subset", "variant") + "together: true\n")
    report = measure("--settings", variants, *QUICK)
    assert (report["verdict"], report["across"]["equal_inputs"]) == ("pass", [])
    assert "together: true has no effect" in report["across"]["summary"]


def test_the_printed_repair_removes_the_leaks_and_datasets_loads_the_result(data, tmp_path):
    leak(data, "florist", "florist")
    text = run(data, expect=(1,)).stdout
    command = shlex.split(next(line for line in text.splitlines() if line.startswith("Repair")).split(": ", 1)[1])
    subprocess.run([quorum_binary(), *command[1:]], cwd=tmp_path, check=True, capture_output=True)
    out = tmp_path / command[command.index("--out") + 1]
    report = measure(out, *QUICK)
    assert (report["verdict"], sizes(report)["florist"]) == ("pass", {"train": 54, "test": 20})
    loaded = datasets.load_dataset(str(out), "florist", cache_dir=tmp_path / "cache")
    assert loaded["test"].to_list() == pandas.read_csv(data / "florist/test.csv").to_dict("records")


def test_cleaning_writes_all_subsets_or_none(data, tmp_path):
    (data / "grocer/test.csv").write_bytes(b"\x1f\x8b\x08 cut off")
    clean(data, "--out", tmp_path / "out", expect=2)
    assert [path.name for path in tmp_path.iterdir()] == ["data"]


@pytest.mark.slow
def test_cleaning_divides_no_subset(tmp_path):
    data = folder_of(
        tmp_path / "data", {f"{name}.csv": texts(1000 * n, 40) + texts(1000 * n, 2) for n, name in enumerate(NAMES)}
    )
    clean(data, "--out", tmp_path / "out")
    assert [sum(splits.values()) for splits in read(tmp_path / "out").values()] == [40] * 3
    assert {len(splits) for splits in read(tmp_path / "out").values()} == {1}


@pytest.mark.slow
def test_a_baseline_knows_each_subset(data, tmp_path):
    def failures():
        return outcome(data, *QUICK, "--compare", tmp_path / "baseline.json", "--fail-on", "new")[1]

    leak(data, "bakery", "bakery")
    run(data, *QUICK, "--write-baseline", tmp_path / "baseline.json")
    assert not failures()
    leak(data, "florist", "florist")
    assert [reason.split(":")[0] for reason in failures().values()] == ["florist"]
    for path in (data / "florist").iterdir():
        path.unlink()
    assert "'florist' is gone" in failures()["changes.rows"]


def test_an_acceptance_covers_only_its_subsets(data, tmp_path):
    for name in ("bakery", "grocer"):
        leak(data, name, name)

    checks = ["--checks", "leakage.exact_overlap"]
    printed = run("--settings", settings_file(tmp_path, PATTERN), *checks).stdout
    line = next(line for line in printed.splitlines() if "{subset: bakery" in line).replace(
        'reason: ""', "reason: Known."
    )

    def failures(pattern):
        settings = settings_file(tmp_path, f"{PATTERN}accept:\n{line.replace('bakery', pattern)}\n")
        return outcome("--settings", settings, *checks)[1]

    assert failures("bakery")["leakage.exact_overlap"].startswith("grocer") and not failures('"*"')


@pytest.mark.slow
def test_a_card_keeps_its_default_and_offers_its_configurations_as_subsets(data):
    card(
        data,
        "".join(
            f"- config_name: {name}\n  data_dir: {name}\n" + "  default: true\n" * (name == "florist") for name in NAMES
        ),
    )
    assert read(data) == {"train": 60, "test": 20}
    assert list(read(data, "--subset", "*")) == NAMES


@pytest.mark.slow
def test_earlier_settings_and_baselines_pool_the_subsets_and_warn(data, tmp_path):
    files = ["--train", data / "*/train.csv", "--test", data / "*/test.csv"]
    run(*files, *QUICK, "--write-baseline", tmp_path / "baseline.json")
    for earlier in (
        ["--settings", settings_file(tmp_path, "version: 1\ndata: data\n")],
        [data, "--compare", tmp_path / "baseline.json"],
    ):
        report = measure(*earlier, *QUICK)
        assert (sizes(report), report["verdict"]) == ({"train": 180, "test": 60}, "warn")
        assert [each["sha256"] for each in report["inputs"]] == [
            each["sha256"] for each in measure(*files, *QUICK)["inputs"]
        ]


@pytest.mark.slow
def test_a_search_says_that_it_pools_subsets_and_never_takes_one_for_all(data, tmp_path):
    def search(folder, *options):
        command = [quorum_binary(), "search", folder, "--for", texts(2000, 1)[0]["text"], *options]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    assert "were joined by split" in search(data).stderr and not search(data, "--subset", "grocer").stderr
    clean(data, "--out", tmp_path / "out")
    assert "choose one with --subset" in search(tmp_path / "out").stderr
