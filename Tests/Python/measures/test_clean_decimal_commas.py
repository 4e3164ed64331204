"""Cleaning keeps the values of numbers whose meaning depends on their file's separator."""

import gzip
import random

import pandas
import pytest

from support.measure import measure, run_clean, values


def semicolon_table(seed: int, rows: int = 60) -> tuple[str, pandas.DataFrame]:
    """Every number could be read in two ways. Returns the file, and what it means."""
    chance = random.Random(seed)
    numbers = [[chance.randint(1_000, 99_999) for _ in range(2)] for _ in range(rows)]
    text = "sample;weight;people;remark\n" + "".join(
        f's{seed}-{n};{a // 1000},{a % 1000:03};{b // 1000}.{b % 1000:03};"wet; cold, no. {n}"\n'
        for n, (a, b) in enumerate(numbers))
    meant = [(f"s{seed}-{n}", a / 1000, b, f"wet; cold, no. {n}") for n, (a, b) in enumerate(numbers)]
    return text, pandas.DataFrame(meant, columns=["sample", "weight", "people", "remark"])


def clean(folder, *arguments) -> str:
    return run_clean("--clean-format", "standard", *arguments, "--out", folder).stderr


def assert_same_rows(frames: list[pandas.DataFrame], meant: pandas.DataFrame) -> None:
    found = pandas.concat(frames).astype({"weight": float, "people": int})
    assert sorted(found.itertuples(index=False)) == sorted(meant.itertuples(index=False))


def means(path) -> list[float]:
    [split] = values(measure(path, "--checks", "stats.columns"), "stats.columns")["splits"]
    return [column["mean"] for column in split["columns"] if column["name"] in ("weight", "people")]


@pytest.mark.parametrize("options", [[], ["--no-split"], ["--clean-format", "input"]], ids=str)
def test_a_file_with_semicolons_keeps_them(options, tmp_path):
    text, meant = semicolon_table(1)
    (tmp_path / "data.csv").write_text(text)
    clean(tmp_path / "out", tmp_path / "data.csv", *options)
    files = [path for path in (tmp_path / "out").glob("*.csv") if path.stem != "changes"]
    frames = [pandas.read_csv(path, sep=";", decimal=",", thousands=".") for path in files]
    assert_same_rows(frames, meant)
    for path, frame in zip(files, frames, strict=True):
        assert means(path) == pytest.approx([frame["weight"].mean(), frame["people"].mean()])


def test_numbers_that_move_into_a_file_with_commas_get_decimal_points(tmp_path):
    (text, train), (_, test) = semicolon_table(2), semicolon_table(3)
    (tmp_path / "train.csv").write_text(text)
    test.to_csv(tmp_path / "test.csv", index=False)
    said = clean(tmp_path / "out", "--train", tmp_path / "train.csv", "--test", tmp_path / "test.csv")
    assert "the numbers in 'people', 'weight' are written with decimal points" in said
    assert "keep their commas" not in said
    for name, meant in {"train": train, "test": test}.items():
        assert_same_rows([pandas.read_csv(tmp_path / f"out/{name}.csv")], meant)


def test_so_do_numbers_that_move_into_parquet_and_they_keep_their_units(tmp_path):
    text, meant = semicolon_table(4)
    header, *rows = text.splitlines()
    priced = [f"{header};price", *(f"{row};1.234,5{n % 10} €" for n, row in enumerate(rows))]
    (tmp_path / "data.csv.gz").write_bytes(gzip.compress("\n".join(priced).encode()))
    clean(tmp_path / "out", tmp_path / "data.csv.gz", "--no-split")
    [path] = (tmp_path / "out").glob("*.parquet")
    frame = pandas.read_parquet(path)
    assert list(frame.pop("price")[:2]) == ["1234.50 €", "1234.51 €"]
    assert_same_rows([frame], meant)
    assert means(path) == pytest.approx([meant["weight"].mean(), meant["people"].mean()])


def test_numbers_among_texts_follow_their_file(tmp_path):
    (text, train), (_, test) = semicolon_table(5), semicolon_table(6)
    (tmp_path / "train.csv").write_text(text + "trace;<0,005;1.000;below the limit\n")
    test.to_csv(tmp_path / "test.csv", index=False)
    clean(tmp_path / "out", "--train", tmp_path / "train.csv", "--test", tmp_path / "test.csv")
    frame = pandas.read_csv(tmp_path / "out/train.csv")
    assert frame["weight"].iloc[-1] == "<0,005"
    assert_same_rows([frame.iloc[:-1]], train)


def test_a_split_keeps_its_values_without_the_row_that_showed_the_decimal_comma(tmp_path):
    weights = [f"{n},273" for n in range(1, 60)] + ["0,5"]
    (tmp_path / "data.tsv").write_text("sample\tweight\n" + "".join(f"s{n}\t{w}\n" for n, w in enumerate(weights)))
    clean(tmp_path / "out", tmp_path / "data.tsv")
    assert all(0 < means(tmp_path / f"out/{name}.csv")[0] < 60 for name in ("train", "validation", "test"))


def test_numbers_that_cannot_be_misread_stay_as_they_are(tmp_path):
    rows = "".join(f's{n},"{n},5","1,{n:03}.5"\n' for n in range(30))
    (tmp_path / "data.csv").write_text("sample,weight,price\n" + rows)
    assert "decimal points" not in clean(tmp_path / "out", tmp_path / "data.csv", "--no-split")
    [path] = (path for path in (tmp_path / "out").glob("*.csv") if path.stem != "changes")
    assert path.read_text() == (tmp_path / "data.csv").read_text()


@pytest.mark.parametrize("files", [
    {"train-1.csv": "id;weight\n1;59,273\n2;1,500\n", "train-2.csv": "id,weight\n3,7\n4,8\n"},
    {"train.csv": "id;weight\n1;59,273\n2;k.A.\n3;<0,005\n", "test.csv": "id,weight\n9,7.125\n"},
], ids=["two separators in a split", "mostly text"])
def test_commas_that_stay_in_doubt_get_a_warning(files, tmp_path):
    (tmp_path / "data").mkdir()
    for name, text in files.items():
        (tmp_path / "data" / name).write_text(text)
    assert "in 'weight' of train keep their commas" in clean(tmp_path / "out", tmp_path / "data", "--no-split")
