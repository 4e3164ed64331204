"""Reviews, older versions and unusual columns of other tools' exports, and measuring their items."""

import csv
import io
import json

import pandas
import pyarrow.parquet
import pytest

from support import consensus
from support.mapreduce import measure_both_ways
from support.measure import measure, run_clean
from support.tool_exports import EXPORTS, TEXTS, Project, delimited, label_studio, label_studio_rows, lines, region


def annotation(label, person=1, **more) -> dict:
    return {"completed_by": person, "result": [region("mood", "choices", choices=[label])]} | more


def studio(*annotations, **data) -> str:
    return json.dumps([{"id": 1, "data": data or {"text": "Boils fast."}, "annotations": annotations}])


def doccano(*annotations) -> str:
    return lines([{"id": 1, "text": "Mira met Ada", "annotations": annotations, "annotation_approver": None}])


def verdicts(checks: str, *arguments) -> dict:
    return {check["id"]: check["verdict"] for check in measure(*arguments, "--checks", checks)["checks"]}


BATCH = "HITId,WorkerId,AssignmentStatus,Input.text,Answer.mood,Approve,Reject\nh,a,Submitted,Boils,good\n"
REJECTED = [{"accepted": False}]
# File name: content, the label, its number of votes, and what the report says.
VOTES = {
    "truth.json": (studio(annotation("bad", ground_truth=True), annotation("good", 2)), "good", 1, "ground truth"),
    "reviews.json": (studio(annotation("bad", last_action="rejected"), annotation("bad", 2, reviews=REJECTED),
                            annotation("good", 3, reviews=REJECTED, last_action="updated")),
                     "good", 1, "2 answers are left out: rejected"),
    "times.json": (studio(annotation("good", created_at="2025-02-01T00:00:00Z"),
                          annotation("bad", created_at="2025-01-01T00:00:00Z")), "good", 1, "replaced"),
    "batch.csv": (BATCH + "h,b,Submitted,Boils,bad,,careless\n", "good", 1, "rejected"),
    "argilla.jsonl": (lines([{"text": "Boils", "external_id": None, "mood": [
        {"user_id": "a", "value": "good", "status": "submitted"},
        {"user_id": "b", "value": "bad", "status": "discarded"}]}]), "good", 1, "discarded"),
    "doccano.csv": ("annotation_approver,id,label,text,user\n,1,7,Boils,1\n,1,7,Boils,2\n,1,8,Boils,3\n",
                    "7", 3, "doccano's numbers"),
    "doccano.jsonl": (doccano({"label": 7, "user": 1}, {"label": 7, "user": 2}), "7", 2, "doccano's numbers"),
    "toloka.csv": ("INPUT:text,OUTPUT:mood\nBoils,good\nBoils,good\nBoils,bad\n", "good", 3, "names no workers"),
    "prodigy.jsonl": (lines([{"text": "Boils", "_input_hash": 1, "_view_id": "choice", "label": "SPAM",
                              "answer": "reject"}]), "reject", 1, "1 vote"),
    "flat.csv": (delimited([label_studio_rows()[0] | {"sentiment": "glad"}]), "glad", 1, "from 'sentiment'"),
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", VOTES)
def test_the_right_votes_count_and_the_rest_is_reported(tmp_path, name):
    content, label, votes, note = VOTES[name]
    (tmp_path / name).write_text(content)
    report = consensus.run(tmp_path / name, "--out", tmp_path / "out.csv").stdout
    rows = csv.DictReader(io.StringIO((tmp_path / "out.csv").read_text()))
    assert [(row["label"], int(row["votes"])) for row in rows] == [(label, votes)]
    assert note in report


@pytest.mark.parametrize(("row", "is_noted"), [("h,b,Submitted,Boils,bad\n", False), ("h,b,Submitted,Boils\n", True)])
def test_a_batch_may_lack_only_the_cells_for_its_review(tmp_path, row, is_noted):
    (tmp_path / "batch.csv").write_text(BATCH + row)
    assert ("fewer cells" in consensus.run(tmp_path / "batch.csv", "--out", "-").stderr) == is_noted


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", [name for name in EXPORTS if not name.endswith(".parquet")])
def test_splits_are_compared_by_their_items(tmp_path, name):
    train, test = tmp_path / f"train-{name}", tmp_path / f"test-{name}"
    train.write_text(EXPORTS[name][1])
    relabeled = EXPORTS[name][1].replace("good", "fine").replace("bad", "poor").replace("-x", "-y")
    test.write_text(relabeled)
    found = verdicts("leakage.exact_overlap,duplicates.exact", "--train", train, "--test", test)
    assert found["leakage.exact_overlap"] == "fail"
    assert found["duplicates.exact"] in ("pass", "skipped")
    for text in TEXTS:
        relabeled = relabeled.replace(text[:9], text[:9][::-1])
    test.write_text(relabeled)
    assert verdicts("leakage.exact_overlap", "--train", train, "--test", test)["leakage.exact_overlap"] == "pass"


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["studio.json", "forms.csv", "hub.jsonl", "assignments.tsv"])
def test_measure_takes_a_question_as_the_label(tmp_path, name):
    (tmp_path / name).write_text(EXPORTS[name][1])
    found = verdicts("labels.agreement,stats.labels", tmp_path / name, "--label", "mood")
    assert "skipped" not in (found["labels.agreement"], found["stats.labels"])


def test_an_item_that_an_export_has_twice_is_a_duplicate(tmp_path):
    tasks = json.loads(label_studio())
    (tmp_path / "e.json").write_text(json.dumps([*tasks, tasks[1] | {"id": 9, "data": tasks[0]["data"]}]))
    assert verdicts("duplicates.exact", tmp_path / "e.json")["duplicates.exact"] in ("warn", "fail")


NESTED = "1\tBergen\tB-ORG\tB-LOC\n2\tChoir\tI-ORG\tO\n3\tsang\tO\tO\n"


@pytest.mark.slow
@pytest.mark.parametrize(("content", "options", "span", "other"), [
    (NESTED, [], ("Bergen Choir", "ORG"), "column_4_tags"),
    (NESTED, ["--label", "column_4_tags"], ("Bergen", "LOC"), "ner_tags"),
    ("Bergen NNP B-NP B-ORG\nChoir NNP I-NP I-ORG\nsang VBD B-VP O\n", [], ("Bergen Choir", "ORG"), "chunk_tags"),
], ids=["outer", "nested", "chunks"])
def test_one_column_of_tags_is_taken_and_the_others_are_named(site, tmp_path, content, options, span, other):
    project = Project(site, tmp_path, "span", ["ORG", "LOC"], "1/1")
    assert other in str(project.load("a.conll", content, *options)["left_out"])
    assert project.spans() == {"Bergen Choir sang": [span]}


def test_bytes_that_are_no_characters_are_reported(site, tmp_path):
    content = ("北 B-LOC\n京 I-LOC\n\n" * 50).encode() + b"\xed\xa0\xbd O\n"
    assert "the first on line 151" in Project(site, tmp_path, "span", ["LOC"], "1/1").run("a.conll", content).stdout


def test_the_spans_of_one_doccano_user_are_one_answer(site, tmp_path):
    project = Project(site, tmp_path, "span", ["7"], "2/2")
    project.load("a.jsonl", doccano(*[{"label": 7, "start_offset": start, "end_offset": end, "user": user}
                                      for start, end in ((0, 4), (9, 12)) for user in (1, 2)]))
    assert project.spans() == {"Mira met Ada": [("Mira", "7"), ("Ada", "7")]}


def test_the_path_of_a_picture_is_no_text(site, tmp_path):
    project = Project(site, tmp_path)
    assert "only the address" in project.refusal("a.json", studio(annotation("good"), image="my pots/lid (1).jpg"))
    assert project.load("b.json", studio(annotation("good"), text="I cannot open pots/lid.jpg"))["items"] == 1


@pytest.mark.parametrize(("name", "rows"), [("studio.json", 4), ("min.json", 12)])
def test_cleaning_keeps_every_answer(tmp_path, name, rows):
    train, test = tmp_path / "train.json", tmp_path / "test.json"
    train.write_text(EXPORTS[name][1])
    test.write_text(json.dumps(json.loads(EXPORTS[name][1].replace(TEXTS[-1], "Hums at night."))[-1:]))
    run_clean("--train", train, "--test", test, "--label", "mood", "--out", tmp_path / "clean",
              "--clean-format", "standard")
    assert pyarrow.parquet.read_metadata(tmp_path / "clean" / "train.parquet").num_rows == rows


@pytest.mark.slow(release=True)
def test_a_job_in_parts_finds_the_same_leak(tmp_path):
    tasks = pandas.DataFrame(json.loads(label_studio()))
    checks, _ = measure_both_ways(tmp_path, {"train": tasks, "test": tasks.assign(id=tasks.id + 4)}, "--label", "mood",
                                  "--checks", "leakage.exact_overlap", parts=2, buckets=1, suffix=".jsonl")
    assert checks["leakage.exact_overlap"]["verdict"] == "fail"
