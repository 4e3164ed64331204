"""Small differences between files that must not change a finding."""

import json

import pandas
import pytest

from support.measure import measure, run, values, write


def summary(check, *arguments):
    return measure(*arguments, "--checks", check)["checks"][0]["summary"]


def test_a_header_in_another_case_keeps_the_number_format(tmp_path):
    rows = "".join(f"k{row % 7};1.{101 + row}\n" for row in range(200))
    (tmp_path / "train.csv").write_text("kind;price\n" + rows)
    (tmp_path / "test.csv").write_text("Kind;price\n" + rows)
    assert summary("leakage.exact_overlap", tmp_path).startswith("200 of 200 test rows")


@pytest.mark.slow
def test_json_lines_are_read_in_the_named_encoding(tmp_path):
    # These bytes are also valid UTF-8, for "é". Files over 8 MiB can be read in parallel.
    path = tmp_path / "rows.jsonl"
    padding = " " * 5000
    path.write_bytes(f'{{"label": "Ã©"{padding}}}\n{{"label": "b"}}\n'.encode("windows-1252") * 2000)
    report = measure(path, "--encoding", "windows-1252", "--checks", "stats.labels")
    assert "Ã©" in json.dumps(values(report, "stats.labels"), ensure_ascii=False)


def test_a_missing_shard_is_named_in_full(tmp_path):
    (tmp_path / "my train-00000-of-00002.csv").write_text("a,b\n1,2\n")
    assert "file 2 of 2 of 'my train' is missing" in run(tmp_path, expect=(2,)).stderr


@pytest.mark.slow
def test_a_missing_label_conflicts_with_no_other(tmp_path):
    texts = [" ".join(f"word{row}x{word}" for word in range(60)) for row in range(4)]
    write(pandas.DataFrame({"text": texts, "label": ["a", "a", None, "b"]}), tmp_path / "train.parquet")
    near = [text + " more" for text in texts]
    write(pandas.DataFrame({"text": near, "label": ["b", None, "a", "b"]}), tmp_path / "test.parquet")
    assert summary("leakage.near_overlap", tmp_path, "--text", "text").endswith("; 1 with another label there")


@pytest.mark.slow
def test_label_drift_names_the_significant_pair(tmp_path):
    for name, labels in {"train": "ab" * 1000, "validation": "aa", "test": "aaaaaaabbb" * 200}.items():
        write(pandas.DataFrame({"x": range(len(labels)), "label": list(labels)}), tmp_path / f"{name}.csv")
    assert "of test, against 50.0 % of train" in summary("drift.labels", tmp_path)


@pytest.mark.slow
def test_a_column_named_like_another_with_a_suffix_drifts_by_itself(tmp_path):
    for name, totals in (("train", "ab"), ("test", "cd")):
        write(pandas.DataFrame({"x": list("ab") * 100, "x.totals": list(totals) * 100}), tmp_path / f"{name}.parquet")
    report = measure(tmp_path, "--checks", "drift.columns")
    assert [(each["column"], each["psi"] > 1) for each in values(report, "drift.columns")["columns"]] == [
        ("x.totals", True), ("x", False)]


@pytest.mark.slow
def test_binary_labels_are_classes_even_if_they_look_like_numbers(tmp_path):
    labels = [str(100 + 7 * (row % 30)).encode() for row in range(300)]
    pandas.DataFrame({"x": range(300), "y": labels}).to_parquet(tmp_path / "data.parquet")
    report = measure(tmp_path / "data.parquet", "--label", "y", "--checks", "leakage.order,stats.labels")
    assert values(report, "stats.labels")["splits"][0]["labels"] == 30
