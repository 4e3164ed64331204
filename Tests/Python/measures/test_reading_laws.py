"""Every line and file is accounted for, and a cleaned copy has exactly the kept records."""

import json
import re
from datetime import date
from pathlib import Path
from random import Random

import datasets
import pyarrow
import pyarrow.csv
import pyarrow.feather
import pyarrow.parquet
import pytest

from support.corpora import json_lines, write_folder
from support.corpus_layouts import LAYOUTS
from support.measure import measure, run, run_clean
from support.run_size import quick_or_whole
from support.workbooks import workbook
from support.written_files import SYNTAXES, random_file

SEEDS = range(quick_or_whole(3, 40))


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("syntax", SYNTAXES)
def test_every_line_is_a_row_or_has_a_reason(tmp_path, syntax, seed):
    chance = Random(f"{syntax} {seed}")
    file = random_file(syntax, chance)
    [source] = measure(file.save(tmp_path, chance), "--checks", "none")["reading"]["read"]
    assert source["rows"] == len(file.rows)
    assert {each["reason"]: each["numbers"] for each in source["skipped"]} == file.skipped()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("syntax", SYNTAXES)
def test_a_cleaned_file_has_the_bytes_of_the_kept_records(tmp_path, syntax, seed):
    chance = Random(f"{syntax} {seed}")
    file, out = random_file(syntax, chance), tmp_path / "out"
    run_clean(file.save(tmp_path, chance), "--no-split", "--out", out)
    kept = [number for number, row in enumerate(file.rows) if row not in file.rows[:number]]
    records = [text + file.line_break * (syntax == "conll") for kind, text in file.parts if kind == "row"]
    opening = [text for kind, text in file.parts if kind in ("comment", "title", "header")]
    assert (out / file.name).read_bytes() == "".join(opening + [records[n] for n in kept]).encode(file.encoding)
    assert measure(out, "--checks", "none")["inputs"][0]["rows"] == len(kept)
    if syntax != "conll":
        loaded = datasets.load_dataset(str(out), cache_dir=tmp_path / "cache")
        assert loaded["data"].to_list() == [file.rows[number] for number in kept]


def write_typed(rows: list[dict], path: Path) -> list[dict]:
    """Writes the rows, and returns them with columns of the further types that the format has."""
    nested = [row | {"tags": row["remark"].split()[:2], "code": f"{row['amount']:05}"} for row in rows]
    stored = [row | {"day": date(2024, 5, 1 + row["amount"] % 28)} for row in nested]
    match path.suffix:
        case ".parquet" | ".pq" | ".parq":
            pyarrow.parquet.write_table(pyarrow.Table.from_pylist(stored), path)
            return stored
        case ".arrow" | ".ipc" | ".feather":
            pyarrow.feather.write_feather(pyarrow.Table.from_pylist(stored), path)
            return stored
        case ".json" | ".jsonl" | ".ndjson":
            path.write_text(json.dumps(nested, indent=1) if path.suffix == ".json" else json_lines(*nested))
            return nested
        case ".xlsx" | ".xlsm":
            path.write_bytes(workbook(Data=[rows[0], *(row.values() for row in rows)]))
        case _:
            options = pyarrow.csv.WriteOptions(delimiter={".csv": ",", ".tsv": "\t", ".tab": "\t"}[path.suffix])
            pyarrow.csv.write_csv(pyarrow.Table.from_pylist(rows), path, options)
    return rows


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(1, 10)))
@pytest.mark.parametrize("clean_format", ["input", "standard"])
def test_cleaning_keeps_values_and_types_in_every_format_that_the_reader_lists(tmp_path, clean_format, seed):
    (tmp_path / "a.unknown").write_text("x")
    extensions = re.findall(r"\.\w+", run(tmp_path / "a.unknown", expect=(2,)).stderr.partition("one of")[2])
    assert ".xlsx" in extensions
    for extension in extensions:
        path, out = tmp_path / f"data{extension}", tmp_path / extension[1:]
        rows = write_typed(random_file("jsonl", Random(f"{extension} {seed}")).rows, path)
        done = run_clean(path, "--no-split", "--clean-format", clean_format, "--out", out, "--json", "-")
        assert json.loads(done.stdout)["reading"]["read"][0]["rows"] == len(rows)
        kept = [row for number, row in enumerate(rows) if row not in rows[:number]]
        loaded = datasets.load_dataset(str(out), cache_dir=tmp_path / "cache")["data"].to_list()
        assert list(map(repr, loaded)) == list(map(repr, kept)), extension


TABLE = "text,label\nsome words,a\nother words,b\n"
FOLDERS = LAYOUTS | {
    "tables": {"train.csv": TABLE, "test/1.csv": TABLE, "test/2.csv": TABLE},
    "plain": {"trainset.txt": TABLE, "testset.txt": TABLE},
    "parallel": {f"{split}.{language}": "a b\nc d\n" for split in ("train", "test") for language in ("en", "pl")},
    "folds": {f"fold{fold}/{split}.csv": TABLE for fold in (1, 2) for split in ("train", "test")},
    "classes": {f"{label}/{number}.txt": f"text {number}" for label in ("yes", "no") for number in range(4)},
    "card": {"README.md": "---\nconfigs:\n- config_name: a\n  data_files: a.csv\n---\n", "a.csv": TABLE, "b.csv": ""},
}
STRAYS = ["LICENSE", "score.pl", "docs/figure.png", "vectors.npy", "old.zip", "notes.md", "labels.xml", "run.sh"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("layout", FOLDERS)
def test_every_file_is_read_or_has_a_reason(tmp_path, layout):
    files = FOLDERS[layout] | dict.fromkeys(Random(layout).sample(STRAYS, 4), "x")
    report = measure(write_folder(tmp_path / "data", files), "--checks", "none")
    entries = report["reading"]["read"] + report["reading"]["left_out"]
    assert sum(entry["files"] for entry in entries) == len(files)
    assert len({entry["path"] for entry in entries if Path(entry["path"]).exists()}) == len(entries)
