"""One job measures a collection subset by subset, and says what it cannot do."""

import json

import pytest

from support.mapreduce import Job, assert_same_report, mapreduce
from support.measure import measure, run
from support.subset_folders import CHECKS, shop_frames, write_doubtful, write_edited_shops, write_shops

FEW = ["--checks", CHECKS]
SHOPS = ["bakery", "florist", "grocer"]


def refusal(tmp_path, *arguments):
    plan = tmp_path / "refused"
    error = json.loads(mapreduce("start", *arguments, "--plan", plan, "--json", expect=(2,)).stdout)["error"]
    assert not plan.exists()
    return error


def test_a_folder_gives_the_report_of_one_machine_in_one_series_of_rounds(tmp_path):
    shops = write_shops(tmp_path / "shops")
    job = Job(tmp_path / "job").start(shops, *FEW, "--buckets", 2).finish()
    assert [header["round"] for header in job.rounds] == list(range(len(job.rounds)))
    assert list(dict.fromkeys(header["subset"] for header in job.rounds)) == SHOPS
    report = job.report()
    assert_same_report(report, measure(shops, *FEW))
    assert [own["verdict"] for own in report["subsets"].values()] == ["pass", "warn", "fail"]
    assert report["across"]["summary"].startswith("Not compared with other subsets: 'bakery', ")

    text = mapreduce("report", "--plan", job.plan, "--write-baseline", tmp_path / "baseline.json", expect=(1,)).stdout
    assert "Do not use 1 of 3 subsets yet: grocer" in text and "Not compared with other subsets" in text
    example = next(line for line in run(shops, *FEW).stdout.splitlines() if line.startswith("Example"))
    assert example in text
    run(shops, *FEW, "--compare", tmp_path / "baseline.json", "--fail-on", "new", expect=(0,))


@pytest.mark.slow
def test_renames_joins_and_the_settings_of_each_subset_apply(tmp_path):
    arguments = ["--settings", write_edited_shops(tmp_path / "shops"), *FEW]
    report = Job(tmp_path / "job").start(*arguments).finish().report()
    assert_same_report(report, measure(*arguments))
    assert [own["verdict"] for own in report["subsets"].values()] == ["fail", "pass", "fail"]


@pytest.mark.slow
@pytest.mark.parametrize("subset", ["grocer", "*er*"])
def test_subsets_are_chosen_by_name_or_glob(tmp_path, subset):
    arguments = [write_shops(tmp_path / "shops"), "--checks", "duplicates.exact", "--subset", subset]
    report = Job(tmp_path / "job").start(*arguments).finish().report()
    assert_same_report(report, measure(*arguments))
    assert list(report.get("subsets", [])) == ([] if subset == "grocer" else ["bakery", "grocer"])


@pytest.mark.slow
def test_a_doubtful_reading_has_its_proposal_and_example(tmp_path):
    folder = write_doubtful(tmp_path / "desk")
    report = Job(tmp_path / "job").start(folder, *FEW).finish().report()
    assert_same_report(report, measure(folder, *FEW))
    assert report["doubts"] and report["example"]["file"] == "train.csv"


@pytest.mark.slow
def test_the_job_goes_on_after_a_subset_that_cannot_be_read(tmp_path):
    shops = write_shops(tmp_path / "shops")
    (shops / "bakery/test.csv").write_text("")
    for split, rows in shop_frames()["florist"].items():
        rows.rename(columns={"label": "topic"}).to_csv(shops / f"florist/{split}.csv", index=False)
    arguments = [shops / "{subset}/{split}.csv", "--label", "label", *FEW]
    job = Job(tmp_path / "job").start(*arguments).finish()
    mapreduce("report", "--plan", job.plan, "--json", tmp_path / "job.json", expect=(2,))
    run(*arguments, "--json", tmp_path / "plain.json", expect=(2,))
    report = json.loads((tmp_path / "job.json").read_text())
    assert_same_report(report, json.loads((tmp_path / "plain.json").read_text()))
    assert [each["subset"] for each in report["unreadable"]] == ["bakery", "florist"]
    assert list(report["subsets"]) == ["grocer"]


@pytest.mark.slow
def test_an_input_column_that_no_subset_has_is_an_error(tmp_path):
    shops = write_shops(tmp_path / "shops")
    job = Job(tmp_path / "job").start(shops, "--input", "text", "--input", "titel", "--checks", "none").finish()
    assert "no column 'titel' in any subset" in mapreduce("report", "--plan", job.plan, expect=(2,)).stderr


@pytest.mark.slow
def test_an_engine_names_the_subset_of_its_parts(tmp_path):
    shops = write_shops(tmp_path / "shops")
    settings = tmp_path / "quorum.yaml"
    settings.write_text("subsets: {bakery: {rows: {min: 55}}}\n")
    splits = [f"{shop}/{split}" for shop in SHOPS for split in ("train", "test")]
    job = Job(tmp_path / "job").start(*(f"--parts={split}=1" for split in splits), "--settings", settings, *FEW)
    inputs = [f"--input={shops}/{split}.csv" for split in splits]
    direct = json.loads(mapreduce("report", "--plan", job.plan, *inputs, "--json", "-", expect=(1,)).stdout)
    assert "pass every part" in mapreduce("report", "--plan", job.plan, *inputs[:2], expect=(2,)).stderr
    while job.header["step"] != "done":
        job.inputs = [shops / job.header["subset"] / f"{split}.csv" for split in ("train", "test")]
        mapreduce("merge", "--plan", job.plan, "--out", job.plan, *job.run_tasks())
    assert_same_report(job.report(), direct)
    assert [own["verdict"] for own in direct["subsets"].values()] == ["fail", "warn", "fail"]

    one = Job(tmp_path / "one").start("--parts=train=1", "--subset", "bakery", "--settings", settings, "--checks=rules")
    assert "55" in mapreduce("report", "--plan", one.plan, inputs[0], expect=(1,)).stdout


@pytest.mark.slow
def test_the_records_of_an_earlier_subset_do_not_stand_in_for_lost_ones(tmp_path):
    job = Job(tmp_path / "job").start(write_shops(tmp_path / "shops"), "--checks", "duplicates.exact")
    while (job.header["subset"], job.header["step"]) != ("florist", "reduce"):
        mapreduce("merge", "--plan", job.plan, "--out", job.plan, *job.run_tasks())
    for header in job.rounds:
        if header["subset"] == "florist":
            for records in job.records.glob(f"{header['round']}-*"):
                records.unlink()
    task = mapreduce("task", "--plan", job.plan, "--number", 0, "--records", job.records, "--out", tmp_path / "out",
                     "--json", expect=(2,))
    assert json.loads(task.stdout)["error"]["code"] == "missing_records"


@pytest.mark.slow
def test_what_a_job_cannot_do_is_refused_before_it_starts(tmp_path):
    shops = write_shops(tmp_path / "shops")
    settings = tmp_path / "quorum.yaml"
    assert refusal(tmp_path, shops, "--clean")["code"] == "several_subsets"
    assert "for every split, or for none" in refusal(tmp_path, "--parts=a/train=1", "--parts=test=1")["message"]
    assert "--subset" in refusal(tmp_path, "--parts=a/train=1", "--subset", "a")["message"]
    supplied = ["--parts=a/train=1", "--parts=b/train=1"]
    for text, data, code in [
        ("together: true", [shops], "not_supported"),
        ("together: true", supplied, "not_supported"),
        ("join: {path: answers.csv, by: id}", supplied, "not_supported"),
        ("subsets: {c: {rows: {min: 1}}}", supplied, "no_subset"),
    ]:
        settings.write_text(text)
        assert refusal(tmp_path, *data, "--settings", settings)["code"] == code
