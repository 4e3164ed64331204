"""What cleaning leaves alone, and when it stops."""

import random

import pandas
import pyarrow.parquet

from support.measure import run_clean
from support.shapes import examples, save, split_options, turns

TO_PARQUET = ["--clean-format", "standard"]


def plan(tmp_path, *arguments):
    run_clean(*arguments, "--plan", tmp_path / "plan.csv")
    table = pandas.read_csv(tmp_path / "plan.csv")
    (tmp_path / "plan.csv").unlink()
    return table


def test_rows_that_are_equal_by_chance_stay(tmp_path):
    generator = random.Random(1)
    rows = [{name: generator.randrange(3) for name in ("a", "b", "c", "label")} for _ in range(1000)]
    planned = plan(tmp_path, *split_options(tmp_path, rows[:800], rows[800:], ".csv"))
    assert (planned["to"] == planned["split"]).all()


def test_cleaning_stops_before_it_takes_most_of_a_split(tmp_path):
    train, test = examples("text", 100, 1), examples("text", 20, 2)
    options = split_options(tmp_path, train + test[:15], test)
    error = run_clean(*options, "--out", tmp_path / "clean", expect=(2,)).stderr
    assert "only 5 of the 20 distinct rows in split 'test'" in error and not (tmp_path / "clean").exists()
    assert plan(tmp_path, *options, "--max-loss", 1)["to"].value_counts().to_dict() == {"train": 115, "test": 5}
    assert plan(tmp_path, *options, "--keep", "test")["to"].value_counts().to_dict() == {"train": 100, "test": 20}
    options = split_options(tmp_path, train + test, test)
    assert "none of the 20" in run_clean(*options, "--plan", "-", "--max-loss", 1, expect=(2,)).stderr


def test_repeated_rows_are_no_loss(tmp_path):
    rows = examples("text", 20, 1)
    assert plan(tmp_path, save(rows * 10, tmp_path / "a.jsonl"), "--no-split")["to"].value_counts()["data"] == 20


def test_an_unlabeled_row_does_not_move_into_training(tmp_path):
    train, test = examples("text", 40, 1), [row | {"label": -1} for row in examples("text", 20, 2)]
    test[0]["text"] = train[0]["text"] + " again"
    planned = plan(tmp_path, *split_options(tmp_path, train, test))
    changed = planned[planned["reason"].notna()]
    assert list(changed["split"]) == ["test"] and changed["to"].isna().all()
    assert "has no label" in changed["reason"].iloc[0]


def test_values_of_mixed_types_are_kept_as_json_with_a_warning(tmp_path):
    rows = [*examples("openai", 9, 1), {"messages": turns([{"type": "text", "text": "A part."}], "Yes.")}]
    done = run_clean(save(rows, tmp_path / "a.jsonl"), *TO_PARQUET, "--no-split", "--out", tmp_path / "clean")
    assert "mixed types in 'messages'" in done.stderr
    last = pyarrow.parquet.read_table(tmp_path / "clean" / "data.parquet").to_pylist()[-1]["messages"]
    assert [message["role"] for message in last] == ["system", "user", "assistant"]
    assert last[1]["content"] == '[{"type":"text","text":"A part."}]'


def test_values_that_parquet_cannot_hold_as_they_came_are_named(tmp_path):
    rows = [row | {"hash": 2**63 + number, "size": [2**60 + 1, 0.5][number % 2], "score": [1, 0.5][number % 2]}
            for number, row in enumerate(examples("text", 40, 1))]
    done = run_clean(save(rows, tmp_path / "a.jsonl"), *TO_PARQUET, "--out", tmp_path / "clean")
    assert "'hash', so they are stored as text" in done.stderr and "'size', so they are stored as floats" in done.stderr
    assert "'score', so" not in done.stderr
