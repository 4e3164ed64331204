"""A report says what it has read, and gives no verdict about the rest."""

import json
from random import Random

import pandas as pd
import pytest

from support.corpora import write_folder
from support.layouts import TEST, TRAIN, inputs, put, rows
from support.mapreduce import Job, assert_same_report
from support.measure import measure, run, run_clean
from support.settings import outcome, settings_file
from support.shapes import by_id, png, save, sentence
from support.workbooks import workbook

QUICK = ["--checks", "stats.columns"]


@pytest.fixture
def data(tmp_path):
    put(TRAIN, tmp_path / "data/train.csv")
    put(TEST, tmp_path / "data/test.csv")
    return tmp_path / "data"


def test_unread_data_fails_every_gate_and_is_not_cleaned(data, tmp_path):
    checks = ["--checks", "leakage.exact_overlap"]
    put(rows(100, 30), data / "test.csv")
    put(rows(200, 50), data / "holdout.csv")
    assert "holdout.csv" in outcome(data, *checks, "--fail-on", "leakage")[1]["reading.files"]
    put(rows(28, 30), data / "test.csv")
    assert "Repair" not in run(data, *checks).stdout
    assert "--train" in run_clean(data, "--out", tmp_path / "out", expect=(2,)).stderr
    assert not (tmp_path / "out").exists()
    assert "Repair" in run("--train", data / "train.csv", "--test", data / "test.csv", *checks).stdout
    assert not outcome(data, *QUICK, "--reference", data / "holdout.csv")[1]
    accepted = settings_file(tmp_path, {"accept": [{"check": "reading.files", "reason": "For later."}]})
    run_clean(data, "--settings", accepted, "--out", tmp_path / "out")


@pytest.mark.slow_variants
@pytest.mark.parametrize("name, count, reason, verdict", [
    ("extra.csv", 1, "same_columns", "warn"), ("extra.json", 30, "same_columns", "fail"),
    ("dev.xml", 30, "unsupported", "fail"), ("dev.pkl", 1, "unsupported", "warn"),
    ("train.tsv", 30, "other_format", "pass"), ("train.tsv", 60, "larger", "fail"),
    ("train_unlabeled.csv", 60, "larger", "fail"), ("submissions.csv", 30, "same_columns", "fail"),
    ("train.txt", 30, "other_format", "pass"), ("train.tok.csv", 15, "repeated", "pass"),
    ("sample_submission.csv", 30, "auxiliary", "pass"), ("evaluate.pl", 90, "not_data", "pass"),
])
def test_why_a_file_is_left_out_decides_the_verdict(data, name, count, reason, verdict):
    put(rows(0, count), data / name)
    report = measure(data, *QUICK)
    assert [each["reason"] for each in report["reading"]["left_out"]] == [reason]
    assert report["verdict"] == verdict and report["checks"][0]["id"] == "stats.columns"


@pytest.mark.parametrize("start, count", [
    ("#love this\tpos\n# 1 fan here\tpos\n", 32), ("# made by\tme\n# in\tMay\ntext\tlabel\n", 30),
    ("# made by me\n# in May\n", 30),
])
def test_rows_that_start_with_a_hashtag_are_no_comments(tmp_path, start, count):
    lines = "".join(f"{sentence(Random(n))}\t{['pos', 'neg'][n % 2]}\n" for n in range(30))
    assert inputs(write_folder(tmp_path, {"posts.tsv": start + lines})) == {"data": count}


@pytest.mark.slow_variants
@pytest.mark.parametrize("name, width, verdict", [
    ("Feb", 3, "fail"), ("test", 2, "fail"), ("Codes", 2, "warn"), ("Notes", 1, "pass"),
])
def test_an_unread_sheet_counts_if_it_may_hold_examples(tmp_path, name, width, verdict):
    table = [["size", "weight", "label"], *([n * n, n % 7, "ab"[n % 2]] for n in range(30))]
    path = tmp_path / "a.xlsx"
    path.write_bytes(workbook(Jan=table, **{name: [row[:width] for row in table]}))
    report = measure(path, *QUICK)
    assert report["verdict"] == verdict and measure(path, *QUICK, "--sheet", "Jan")["verdict"] == "pass"
    assert_same_report(Job(tmp_path / "job").start(path, *QUICK).finish().report(), report)
    run_clean(path, "--out", tmp_path / "out", expect=(2 if verdict == "fail" else 0,))


@pytest.mark.parametrize("name", ["news.annotated", "news.csv"])
def test_entity_tags_are_recognised_under_another_extension(tmp_path, name):
    (tmp_path / name).write_text("Oslo\tB-LOC\nsleeps\tO\n\n" * 5)
    assert inputs(tmp_path / name) == {"data": 5}


def test_row_names_do_not_hide_copies(tmp_path):
    for split in ("train", "test"):
        lines = "".join(f"{split} {n},{n * n}.5,{'ab'[n % 2]}\n" for n in range(30))
        write_folder(tmp_path, {f"{split}.csv": "size,label\n" + lines})
    assert measure(tmp_path, "--checks", "leakage.exact_overlap")["verdict"] == "fail"


def test_a_report_beside_the_data_is_not_unread_data(data):
    for _ in range(2):
        run(data, *QUICK, "--json", data / "report.json", "--write-baseline", data / "baseline.json", expect=(0,))


@pytest.mark.parametrize("names, verdict", [
    (["train-1", "train-2"], "pass"), (["train/art", "train/law"], "pass"),
    (["train-1", "train-3"], "warn"),
    (["train", "train_more"], "warn"), (["train", "training_hours"], "warn"),
])
def test_files_of_one_split_that_are_not_shards_warn(tmp_path, names, verdict):
    for number, name in enumerate(names):
        put(rows(100 * number, 30), tmp_path / f"{name}.csv")
    assert measure(tmp_path, *QUICK)["verdict"] == verdict


@pytest.mark.parametrize("names", [["train-1", "train-2"], ["train_full", "train_small"], ["en/train", "de/train"]])
def test_files_with_the_same_rows_are_never_joined(tmp_path, names):
    for name in names:
        put(TRAIN, tmp_path / f"{name}.csv")
    report = measure(tmp_path, *QUICK)
    assert (report["verdict"], len(report["subsets"])) == ("warn", 2)


OTHER_TABLE = pd.DataFrame({"code": [f"c{n}" for n in range(30)], "town": "Oslo"})


@pytest.mark.slow
@pytest.mark.parametrize("name, table, reason, verdict", [
    ("test_hard.csv", rows(105, 9), "repeated", "pass"),
    ("test_new.csv", rows(125, 9), "other_rows", "fail"),
    ("test_new.csv", rows(200, 9), None, "pass"),
    ("test_scored.csv", rows(100, 30).assign(score=range(30)), "other_version", "warn"),
    ("train_more.csv", rows(0, 60), "larger", "fail"),
    ("train_codes.csv", OTHER_TABLE, "other_columns", "fail"),
    ("all.csv", pd.concat([TRAIN, rows(100, 30)]), "repeated", "pass"),
    ("all.csv", pd.concat([TRAIN, rows(100, 31)]), "same_columns", "fail"),
    ("gold.csv", rows(200, 2), "same_columns", "warn"),
    ("holdout.csv", rows(0, 20), "same_columns", "fail"),
    ("benchmark.csv", pd.concat([rows(0, 20), rows(100, 1)]), "same_columns", "fail"),
    ("train_full.csv", pd.concat([TRAIN, rows(100, 30)]), "larger", "fail"),
    ("train.tsv", pd.concat([rows(0, 29), rows(100, 1)]), "other_rows", "fail"),
    ("train.synthetic.csv", rows(120, 30), None, "warn"),
    ("train.tok.csv", rows(300, 30), None, "warn"),
    ("train_v2.csv", rows(10, 30), "other_rows", "fail"),
])
def test_rows_decide_where_names_do_not(data, tmp_path, name, table, reason, verdict):
    put(rows(100, 30), data / "test.csv")
    put(table, data / name)
    report = measure(data, *QUICK)
    assert [each["reason"] for each in report["reading"]["left_out"]] == ([reason] if reason else [])
    assert report["verdict"] == verdict
    assert_same_report(Job(tmp_path / "job").start(data, *QUICK).finish().report(), report)


@pytest.mark.slow_variants
@pytest.mark.parametrize("test, expected, verdict", [
    ("8\n9\n", {"train": 8, "test": 2}, "pass"), ("7\n8\n9\n", {"train": 8, "test": 3}, "fail"),
    ("8\n9\nlost\n", {"train": 8, "test": 2}, "warn"), ("8.png 0\n9.png 1\n", {"train": 8, "test": 2}, "warn"),
    ("8\n" + "lost\n" * 100, {"data": 10}, "fail"),
])
@pytest.mark.parametrize("train", ["train.txt", "trainval.txt"])
def test_lists_divide_images_into_splits(tmp_path, train, test, expected, verdict):
    write_folder(tmp_path, {f"images/{n}.png": png(n) for n in range(10)})
    write_folder(tmp_path, {train: "".join(f"/old/images/{n}.png\n" for n in range(8)), "test.txt": test})
    assert inputs(tmp_path) == expected
    assert measure(tmp_path, "--checks", "leakage.exact_overlap")["verdict"] == verdict


def test_a_second_separator_warns_until_one_is_named(tmp_path):
    write_folder(tmp_path, {"a.csv": "town;kind,size\n" + "".join(f"t{n};oak,s{n}\n" for n in range(20))})
    assert "--separator" in by_id(measure(tmp_path, *QUICK))["reading.choices"]["summary"]
    assert measure(tmp_path, *QUICK, "--separator", ";")["verdict"] == "pass"


@pytest.mark.slow
def test_every_form_of_the_report_and_a_distributed_job_have_the_same_account(tmp_path):
    table = "price,label\n" + "".join(f"{n}.5,{'ab'[n % 2]}\n" for n in range(30))
    files = {"train.csv": table + "?,a\n,\n" + table, "test.csv": table + "* estimated\n", "<b>.csv": "a,b\n1,2\n3,4\n"}
    data = write_folder(tmp_path / "data", files)
    text = run(data, *QUICK, "--html", tmp_path / "r.html", "--markdown", tmp_path / "r.md").stdout
    for shown in (text, (tmp_path / "r.html").read_text(), (tmp_path / "r.md").read_text()):
        for said in ("train.csv (61 rows)", "1 repeated header (line 34)", "1 empty row (row 31)",
                     "1 footnote line (line 32) of test.csv", "not named for a split", "1 cell of", "--label"):
            assert said in shown
        assert shown is text or "<b>" not in shown
    assert_same_report(Job(tmp_path / "job").start(data, *QUICK).finish().report(), measure(data, *QUICK))


@pytest.mark.slow_variants
@pytest.mark.parametrize("names, expected", [
    (["pairs.json"], {"data": 30}), (["posts.train", "posts.dev"], {"train": 30, "dev": 30}),
    (["trainset.txt", "testset.txt", "evaluation.pl"], {"train": 30, "test": 30}),
    (["roomtraining.txt", "roomtest.txt", "plot.png"], {"training": 30, "test": 30}),
    (["train.es", "train.quy", "test.es"], {"train": 30, "test": 30}),
])
def test_ordinary_folders_are_read(tmp_path, names, expected):
    for name in names:
        put(TRAIN, tmp_path / name)
    assert inputs(tmp_path) == expected


def test_labels_in_a_file_of_their_own_must_be_for_the_same_rows(data, tmp_path):
    labels = TRAIN[["x"]].assign(outcome=["a", "b"] * 15)
    put(labels, data / "train_labels.csv")
    put(rows(100, 9), data / "test.csv")
    report = measure(data, *QUICK)
    run_clean(data, "--out", tmp_path / "out")
    assert report["verdict"] == "pass" and report["settings"]["columns"]["label"]["column"] == "outcome"
    assert (tmp_path / "out/train.csv").read_text() == TRAIN.merge(labels).to_csv(index=False)
    put(labels[::-1], data / "train_labels.csv")
    assert "in the same order" in run(data, expect=(2,)).stderr


@pytest.mark.parametrize("header", ["comments\ttoxic\n", ""])
def test_a_name_that_is_also_a_value_still_makes_a_header(tmp_path, header):
    chance = Random(1)
    lines = [f"{sentence(chance)}\t{chance.choice(['toxic', 'fine'])}\n" for _ in range(40)]
    assert inputs(write_folder(tmp_path, {"a.tsv": header + "".join(lines)})) == {"data": 40}


@pytest.mark.parametrize("values, label", [(list(range(59)) + [7], None), ([0, 1] * 30, "n")])
def test_a_row_number_is_no_label_but_a_flag_is(tmp_path, values, label):
    chance = Random(1)
    path = save([{"n": n, "left": sentence(chance), "right": sentence(chance)} for n in values], tmp_path / "a.csv")
    roles = measure(path, "--checks", "none", "--id", "none")["reading"]["roles"]
    assert {each["role"]: each["column"] for each in roles}.get("label") == label


@pytest.mark.parametrize("last, verdict", [({"text": "Bye now."}, "pass"), ({"number": 3}, "fail")])
def test_turns_need_no_roles_but_a_text(tmp_path, last, verdict):
    chance = Random(1)
    chats = [{"messages": [*({"text": sentence(chance)} for _ in range(3)), last]} for _ in range(30)]
    (tmp_path / "a.json").write_text(json.dumps(chats))
    assert measure(tmp_path, "--checks", "integrity.examples")["verdict"] == verdict


@pytest.mark.parametrize("existing, verdict", [(0, "fail"), (4, "fail"), (5, "warn")])
def test_a_split_without_any_of_its_images_fails(tmp_path, existing, verdict):
    write_folder(tmp_path, {f"{number}.png": png(number) for number in range(existing)})
    for split, numbers in {"train": range(4), "test": range(4, 6)}.items():
        save([{"image": f"{number}.png", "label": "ab"[number % 2]} for number in numbers], tmp_path / f"{split}.csv")
    assert measure(tmp_path, "--checks", "stats.pictures")["verdict"] == verdict


def test_a_label_from_class_folders_is_said_to_be_one(tmp_path):
    write_folder(tmp_path, {f"{label}/{n}.txt": sentence(Random(n)) for label in ("yes", "no") for n in range(4)})
    assert "label 'label' by folder" in run(tmp_path, *QUICK).stdout


def test_a_test_list_beside_another_in_one_json_file_is_a_split(tmp_path):
    (tmp_path / "a.json").write_text(json.dumps({"data": TRAIN.to_dict("records"), "test": TEST.to_dict("records")}))
    assert inputs(tmp_path / "a.json") == {"data": len(TRAIN), "test": len(TEST)}


def test_a_split_is_not_joined_with_the_documents_that_it_was_made_of(tmp_path):
    documents = ["".join(f"Oslo\tB-LOC\n{n}.{line}\tO\n\n" for line in range(5)) for n in range(2)]
    files = {"train/law.conll": documents[0], "train/news.conll": documents[1], "train/train.conll": "".join(documents)}
    assert inputs(write_folder(tmp_path, files | {"test.bmes": "<TITLE>\n" + documents[0]})) == {"train": 10, "test": 5}


@pytest.mark.parametrize("extra, said", [(["a/0.jpg", "a/1.jpg", "b/2.jpg"], "mask"), (["chart.png"], "figures")])
def test_images_that_may_be_no_examples_are_doubted(tmp_path, extra, said):
    write_folder(tmp_path, {name: png(n) for n, name in enumerate(["a/0.png", "a/1.png", "b/2.png", *extra])})
    assert said in by_id(measure(tmp_path, *QUICK))["reading.choices"]["summary"]
