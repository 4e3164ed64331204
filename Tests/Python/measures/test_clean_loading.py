"""Whatever `quorum clean` writes, `datasets.load_dataset` returns the cells that Quorum has read."""

import csv
import io
import shutil
import subprocess
from random import Random

import datasets
import pytest
import yaml

from support.corpora import json_lines, write_folder
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.shapes import sentence

ROWS = [{"text": sentence(Random(number)), "label": ["yes", "no"][number % 2]} for number in range(30)]


def clean(folder, files, *options) -> str:
    """Cleans the files into `folder/clean` without dividing them, and returns the warnings."""
    write_folder(folder / "data", files)
    command = [quorum_binary(), "clean", "data", "--no-split", *options]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=True).stderr


def load(folder, cache=None) -> dict[str, list[dict]]:
    loaded = datasets.load_dataset(str(folder / "clean"), cache_dir=str(cache or folder / "cache"))
    return {name: split.to_list() for name, split in loaded.items()}


def lines(pattern: str, rows=ROWS, header: str = "text,label\n") -> str:
    return header + "".join(pattern.format(number, **row) for number, row in enumerate(rows))


def ending_in(ending: str) -> list[dict]:
    return [row | {"text": row["text"] + ending} for row in ROWS]


def table(rows: list[dict], **dialect) -> str:
    text = io.StringIO()
    csv.writer(text, **dialect).writerows([rows[0], *(row.values() for row in rows)])
    return text.getvalue()


@pytest.mark.parametrize("name", ["data.tsv", "data.jsonl"])
def test_one_cache_serves_each_cleaned_folder_its_own_rows(tmp_path, name):
    swapped = [row | {"label": other["label"]} for row, other in zip(ROWS, reversed(ROWS), strict=True)]
    for folder, rows in [("reviews", ROWS), ("tickets", swapped), ("reviews", swapped[1:])]:
        shutil.rmtree(tmp_path / folder, ignore_errors=True)
        clean(tmp_path / folder, {name: table(rows, delimiter="\t") if name == "data.tsv" else json_lines(*rows)})
        assert load(tmp_path / folder, tmp_path / "cache") == {"data": rows}


JAPANESE, KOREAN = ending_in(" 今日は良い天気です①"), ending_in(" 오늘은 날씨가 좋습니다 똠")
COPIED = {
    "cp932": (table(JAPANESE).encode("cp932"), JAPANESE),
    "cp949": (table(KOREAN).encode("cp949"), KOREAN),
    "escaped-quotes": (lines('"{text} \\"so\\", then",{label}\n'), ending_in(' "so", then')),
    "padded-names": (lines("{text},{label}\n", header="text ,label \n"), ROWS),
    "literal-quotes": (lines('"{text}\t{label}\n', header="text\tlabel\n"),
                       [row | {"text": '"' + row["text"]} for row in ROWS]),
    "row-names": (lines('"r{0}","{text}",{label}\n'), [{"column_1": f"r{n}"} | row for n, row in enumerate(ROWS)]),
    "title-of-two-lines": (lines("{text},{label}\n", header='"Harbour\nreport"\ntext,label\n'), ROWS),
    "carriage-returns": (lines("{text},{label}\r", header="text,label\r"), ROWS),
}
REWRITTEN = {
    "trailing-separators": (lines("{text},{label},\n"), ROWS),
    "other-backslashes": (lines('"{text} \\"so\\", C:\\temp",{label}\n'), ending_in(' "so", C:\\temp')),
    "text-after-quotes": (lines("{text}\t{label}\n", header='text\tlabel\n"a\nb"\tno\n"Go" on\tno\n'),
                          [{"text": "a\nb", "label": "no"}, {"text": '"Go" on', "label": "no"}, *ROWS]),
    "outer-pipes": (lines("|{text}|{label}|\n", header="|text|label|\n"), ROWS),
    "unassigned-byte": (table(ending_in(" Größe für Bäcker")).encode("cp1252") + b"caf\xe9 \x81,no\r\n",
                        [*ending_in(" Größe für Bäcker"), {"text": "café \x81", "label": "no"}]),
}


@pytest.mark.slow
@pytest.mark.parametrize("dialect", COPIED)
def test_records_are_copied_if_the_card_can_describe_them(tmp_path, dialect):
    content, rows = COPIED[dialect]
    assert not clean(tmp_path, {"train.csv": content})
    assert (tmp_path / "clean/train.csv").read_bytes() == (tmp_path / "data/train.csv").read_bytes()
    assert load(tmp_path) == {"train": rows}


@pytest.mark.parametrize("dialect", REWRITTEN)
def test_other_records_become_standard_csv_with_a_warning(tmp_path, dialect):
    content, rows = REWRITTEN[dialect]
    options = ["--encoding", "windows-1252"] * (dialect == "unassigned-byte")
    assert "written anew as standard CSV" in clean(tmp_path, {"train.csv": content}, *options)
    with (tmp_path / "clean/train.csv").open(newline="", encoding="utf-8") as file:
        assert list(csv.DictReader(file, strict=True)) == rows
    assert load(tmp_path) == {"train": rows}


@pytest.mark.slow
def test_an_ordinary_csv_file_needs_no_card(tmp_path):
    rows = [row | {"count": number, "share": number / 4} for number, row in enumerate(ROWS)]
    assert not clean(tmp_path, {"train.csv": table(rows)})
    assert sorted(path.name for path in (tmp_path / "clean").iterdir()) == ["changes.csv", "train.csv"]
    assert load(tmp_path) == {"train": rows}


def test_splits_with_different_quoting_are_written_anew(tmp_path):
    train = [row | {"text": '"' + row["text"]} for row in ROWS[:20]]
    test = ending_in("\nand more")[20:]
    files = {"train.tsv": lines("{text}\t{label}\n", train, "text\tlabel\n"), "test.tsv": table(test, delimiter="\t")}
    assert "written anew as standard TSV" in clean(tmp_path, files)
    assert load(tmp_path) == {"train": train, "test": test}


#: For each column, the cell in the file and the value that it stands for.
COLUMNS = {
    "severity": lambda chance: 2 * [chance.choice(["None", "Mild", "Severe"])],
    "region": lambda chance: 2 * [chance.choice(["EU", "null", "APAC"])],
    "zip": lambda chance: 2 * [f"0{chance.randrange(1000, 9999)}"],
    "account": lambda chance: 2 * [str(chance.randrange(10**20, 10**21))],
    "serial": lambda chance: 2 * [chance.randrange(10**17, 10**18)],
    "weight": lambda chance: 2 * [chance.random() * 10 ** chance.randrange(-9, 9)],
    "age": lambda chance: chance.choice([["N/A", None], ["", None], *([n, n] for n in range(20, 60))]),
    "sold": lambda chance: chance.choice([["TRUE", True], ["FALSE", False]]),
    "2024": lambda chance: chance.choice([["", None], 2 * ['a "b",\nc;d|e\tf'], 2 * [" spaced "], 2 * ["C:\\temp"]]),
}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(8, 100)))
def test_awkward_values_are_loaded_in_any_dialect(tmp_path, seed):
    chance = Random(seed)
    names = chance.sample(list(COLUMNS), chance.randint(1, len(COLUMNS)))
    pairs = [{"text": 2 * [row["text"]]} | {name: COLUMNS[name](chance) for name in names} for row in ROWS]
    written, rows = ([{name: pair[side] for name, pair in row.items()} for row in pairs] for side in (0, 1))
    dialect = {"delimiter": chance.choice(",\t|"), "quoting": chance.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]),
               "lineterminator": chance.choice(["\r\n", "\n"])}
    encoding = chance.choice(["utf-8", "utf-8-sig", "utf-16"])
    files = {"train.csv": table(written[:24], **dialect), "test.csv": table(written[24:], **dialect)}
    assert not clean(tmp_path, {name: text.encode(encoding) for name, text in files.items()}, "--label", "none")
    assert load(tmp_path) == {"train": rows[:24], "test": rows[24:]}


#: Names that YAML would take for another type, or that it has to escape.
YAML_NAMES = ["no", "true", "False", "y", "1.10", "null", "~", "1:30", "2024-01-01", "0x1F", "<<", "=", "a: b #c",
              "two\n---\nlines", "😀 é", "a\x01\x7f\x85\u2028\ufeffb", "long name " * 20 + "ends"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["train.csv", "train.jsonl"])
def test_column_names_stay_text_in_the_card(tmp_path, name):
    # The card declares types for codes and for keys that only a later split has, and missing values for the word None.
    codes = [dict.fromkeys(YAML_NAMES, f"0{number + 1000}") for number in range(len(ROWS))]
    rows = [row | codes[number] | {"no": "Mild" if number % 3 else "None"} for number, row in enumerate(ROWS)]
    if name == "train.csv":
        train, files = rows[:20], {name: table(rows[:20]), "test.csv": table(rows[20:])}
    else:
        train = [dict.fromkeys(YAML_NAMES) | row for row in ROWS[:20]]
        files = {name: json_lines(*ROWS[:20]), "test.jsonl": json_lines(*rows[20:])}
    clean(tmp_path, files, "--label", "label", "--text", "text")
    header = (tmp_path / "clean/README.md").read_text().split("\n---\n")[0]
    [config] = yaml.safe_load(header)["configs"]
    assert [feature["name"] for feature in config["features"]] == ["text", "label", *YAML_NAMES]
    assert load(tmp_path) == {"train": train, "test": rows[20:]}


@pytest.mark.slow
def test_types_hold_beyond_the_first_block_of_rows(tmp_path):
    rows = [{"part": str(number), "price": number % 50} for number in range(10_000)] + [{"part": "A7", "price": 0.5}]
    clean(tmp_path, {"train.csv": table(rows)}, "--id", "none")
    assert load(tmp_path) == {"train": rows}


@pytest.mark.slow_variants
@pytest.mark.parametrize("has_codes", [False, True])
def test_a_split_without_labels_is_loaded(tmp_path, has_codes):
    rows = [row | {"zip": f"0{number}" if has_codes else number} for number, row in enumerate(ROWS)]
    test = [{"text": row["text"], "zip": row["zip"]} for row in rows[20:]]
    said = clean(tmp_path, {"train.csv": table(rows[:20]), "test.csv": table(test)})
    assert ("every split has all columns" in said) == has_codes
    assert load(tmp_path) == {"train": rows[:20], "test": [row | {"label": None} for row in test]}


@pytest.mark.slow
def test_nan_and_trailing_commas_become_standard_json(tmp_path):
    rows = [row | {"note": 'NaN, ]"' if number % 3 else None} for number, row in enumerate(ROWS)]
    text = json_lines(*rows).replace("null", "NaN").replace("}\n", ",},\n")
    assert "null for NaN" in clean(tmp_path, {"train.jsonl": text})
    assert load(tmp_path) == {"train": rows}


def test_json_keys_and_fractions_that_only_a_later_split_has_are_loaded(tmp_path):
    train = [row | {"score": 1} for row in ROWS[:20]]
    test = [row | {"score": 0.5, "note": "checked"} for row in ROWS[20:]]
    assert not clean(tmp_path, {"train.jsonl": json_lines(*train), "test.jsonl": json_lines(*test)})
    assert load(tmp_path) == {"train": [row | {"note": None} for row in train], "test": test}


@pytest.mark.slow_variants
@pytest.mark.parametrize("options", [[], ["--clean-format", "standard"]])
def test_splits_with_other_nested_columns_load(tmp_path, options):
    train = [row | {"turns": [{"role": "user", "1, 2": [0.5, 1.0]}]} for row in ROWS[:20]]
    test = [{"text": row["text"], "keywords": ["oak", "fir"]} for row in ROWS[20:]]
    clean(tmp_path, {"train.jsonl": json_lines(*train), "test.jsonl": json_lines(*test)}, *options)
    nulls = dict.fromkeys(["label", "turns", "keywords"])
    assert load(tmp_path) == {"train": [nulls | row for row in train], "test": [nulls | row for row in test]}
