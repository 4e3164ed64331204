"""`quorum clean` keeps the user's rows, and says when it converts them."""

import csv
import gzip
import json
import subprocess
from random import Random

import datasets
import pyarrow.parquet
import pytest

from support.corpora import clip, json_lines, write_folder
from support.measure import measure, run_clean
from support.program import quorum_binary
from support.shapes import sentence


def clean(folder, files, *options) -> str:
    """Cleans the files into `folder/clean`, and returns the warnings."""
    write_folder(folder / "data", files)
    command = [quorum_binary(), "clean", "data", *options]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=True).stderr


def changes(folder, *columns) -> list[tuple]:
    lines = csv.DictReader((folder / "clean/changes.csv").read_text().splitlines())
    return [tuple(line[column] for column in columns) for line in lines]


def chat(number: int, variant: int) -> dict:
    chance = Random(number)
    turns = {"system": f"You work for firm {variant}.", "user": sentence(chance), "assistant": sentence(chance)}
    return {"messages": [{"role": role, "content": text} for role, text in turns.items()]}


def program(number: int, variant: int) -> dict:
    return {"prompt": sentence(Random(number)), "completion": f"if a:\n    f({number})\n{'  ' * variant}g()"}


@pytest.mark.parametrize("example", [chat, program])
def test_a_system_prompt_or_indentation_tells_rows_apart_only_within_a_split(tmp_path, example):
    train = [example(number, variant) for number in range(12) for variant in (0, 1)]
    test = [example(0, 2), *(example(number, 0) for number in range(20, 26))]
    clean(tmp_path, {"train.jsonl": json_lines(*train, train[3]), "test.jsonl": json_lines(*test)})
    assert changes(tmp_path, "split", "row", "to", "kept_row") == [("train", "24", "", "3"), ("test", "0", "train", "")]
    checks = ["--checks", "duplicates.exact,leakage.exact_overlap"]
    duplicates, overlap = measure(tmp_path / "data", *checks)["checks"]
    assert duplicates["summary"].startswith("1 of 25 rows") and overlap["verdict"] == "fail"
    assert measure(tmp_path / "clean", *checks)["verdict"] == "pass"


def test_a_conversion_is_typed_and_announced(tmp_path):
    text = "zip;count;share;sold;weight\n" + "".join(f"0{n};{n or 'NA'};{n},5;True;{n} kg\n" for n in range(30))
    said = clean(tmp_path, {"a.csv.gz": gzip.compress(text.encode())}, "--no-split", "--clean-format", "standard")
    assert "CSV was converted to Parquet" in said
    assert pyarrow.parquet.read_table(tmp_path / "clean/data.parquet").to_pylist() == [
        {"zip": f"0{n}", "count": n or None, "share": n + 0.5, "sold": True, "weight": f"{n} kg"} for n in range(30)]
    assert len(datasets.load_dataset(str(tmp_path / "clean"), cache_dir=tmp_path / "cache")["data"]) == 30


def test_only_the_paths_of_media_change(tmp_path):
    text = '# takes\r\nfile_name;"text"\r\na.wav;"say a.wav"\r\n"b.wav";bye\r\n'
    assert not clean(tmp_path, {"list.csv": text, "a.wav": clip(0.1), "b.wav": clip(0.2)}, "--no-split")
    expected = text.replace("\na.wav", "\n../data/a.wav").replace("b.wav", "../data/b.wav")
    assert (tmp_path / "clean/data.csv").read_bytes() == expected.encode()


def test_the_objects_of_an_array_keep_their_keys_and_numbers(tmp_path):
    rows = [{"text": "one", "size": 2**70}, {"text": "two", "size": 1.5, "more": {}}, {"text": "three"}]
    clean(tmp_path, {"a.json": json.dumps(rows, indent=2)}, "--no-split")
    assert json.loads((tmp_path / "clean/data.json").read_text()) == rows


def test_a_row_that_moves_below_other_columns_is_written_anew(tmp_path):
    train = "text,team\n" + "".join(f"t{n},g{n // 2}\n" for n in range(20))
    test = "team,text\ng0,moved\n" + "".join(f"h{n},u{n}\n" for n in range(9))
    assert "written anew" in clean(tmp_path, {"train.csv": train, "test.csv": test}, "--group", "team", "--id", "none")
    assert (tmp_path / "clean/train.csv").read_text() == train + "moved,g0\n"


def test_lines_that_are_not_rows_are_logged(tmp_path):
    clean(tmp_path, {"a.csv": "kind,count\noak,5\nfir,6\nTotal,11\n"}, "--no-split")
    assert changes(tmp_path, "change", "reason") == [("dropped", "line 4 was read as a totals row")]


@pytest.mark.parametrize("separator", ["::", " ||| "])
def test_load_dataset_is_told_a_long_separator(tmp_path, separator):
    rows = [{"text": sentence(Random(n)), "label": "ab"[n % 2]} for n in range(30)]
    lines = [separator.join(cells) + "\n" for cells in [rows[0], *(row.values() for row in rows)]]
    clean(tmp_path, {"train.csv": "".join(lines)}, "--no-split")
    loaded = datasets.load_dataset(str(tmp_path / "clean"), cache_dir=str(tmp_path / "cache"))
    assert loaded["train"].to_list() == rows


def test_a_split_column_that_moving_outdates_is_named(tmp_path):
    lines = [f"{sentence(Random(n))},{n % 39},{'train' if n < 30 else 'test'}\n" for n in range(40)]
    assert "old value of 'split'" in clean(tmp_path, {"a.csv": "text,user,split\n" + "".join(lines)}, "--group", "user")


def test_lines_of_text_that_are_renamed_to_csv_get_a_warning(tmp_path):
    lines = "".join(sentence(Random(n)) + "\n" for n in range(30))
    assert "read them as text" in clean(tmp_path, {"train.txt": lines}, "--no-split")
    assert (tmp_path / "clean/train.csv").read_text() == lines


@pytest.fixture
def repeated(tmp_path, monkeypatch):
    """A file in the working folder, whose last row repeats its first."""
    monkeypatch.chdir(tmp_path)
    chance = Random(1)
    rows = [{"text": sentence(chance), "label": number % 2} for number in range(20)]
    (tmp_path / "a.jsonl").write_text("".join(json.dumps(row) + "\n" for row in rows + rows[:1]))
    return tmp_path / "a.jsonl"


def test_plan_copies_no_data_unless_out_is_given(repeated, tmp_path):
    done = run_clean(repeated, "--no-split", "--plan", "plan.csv")
    assert done.stdout.endswith("Wrote plan.csv: data 20; 1 row dropped, 0 moved\n")
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.jsonl", "plan.csv"]
    done = run_clean(repeated, "--no-split", "--plan", "-", "--out", "copy", "--threads", 1)
    assert done.stdout == (tmp_path / "plan.csv").read_text()
    assert len((tmp_path / "copy/data.jsonl").read_text().splitlines()) == 20


def test_a_frozen_version_has_a_plan(texts, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    version = ["--data", texts.data, "--project", texts.name, "--version", "v1"]
    run_clean(*version, "--plan", "plan.csv")
    plan = csv.DictReader((tmp_path / "plan.csv").read_text().splitlines())
    splits = {each["split"]: each["rows"] for each in measure(*version, "--checks", "none")["inputs"]}
    assert [(line["split"], int(line["position"]), line["to"]) for line in plan] == [
        (split, position, split) for split, rows in splits.items() for position in range(rows)]
    assert [path.name for path in tmp_path.iterdir()] == ["plan.csv"]


def test_json_says_how_the_data_was_read(repeated):
    done = run_clean(repeated, "--json", "-", "--progress")
    ours, measured = json.loads(done.stdout), measure(repeated, "--checks", "none")
    assert [ours[key] for key in ("inputs", "reading")] == [measured[key] for key in ("inputs", "reading")]
    assert ours["settings"]["columns"]["label"]["column"] == "label" and done.stderr.endswith("progress 1.0\n")
    refused = run_clean(repeated, "--json", "-", expect=(2,))
    assert "already exists" in json.loads(refused.stdout)["error"]["message"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("options, message", [
    (["--plan", "a.jsonl"], "already exists"), (["--json", "a.jsonl"], "already exists"),
    (["--plan", "x", "--out", "x"], "its own path"), (["--json", "clean"], "its own path"),
    (["--plan", "-", "--json", "-"], "only one"), (["--threads", "0"], "too few"),
])
def test_refused_options_write_nothing(repeated, tmp_path, options, message):
    before = repeated.read_bytes()
    assert message in run_clean(repeated, *options, expect=(2,)).stderr
    assert list(tmp_path.iterdir()) == [repeated] and repeated.read_bytes() == before
