"""Every extension of a format gives the same result, also in capitals. The tests loop over the program's own list."""

import bz2
import gzip
import io
import json
import lzma
import subprocess
import tarfile

import pyarrow
import pyarrow.parquet
import pytest

from support.api_imports import send
from support.export_columns import freeze
from support.file_formats import content, file_formats, spellings
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.text_projects import exported

CLASSES = ["bad", "good"]
ROWS = [
    {"id": f"r{number}", "text": f"Review number {number} of the shop", "label": CLASSES[number % 2], "stars": number}
    for number in range(6)
]


def quorum(*arguments, expect=(0, 1)) -> subprocess.CompletedProcess:
    done = subprocess.run([quorum_binary(), *map(str, arguments)], capture_output=True, text=True, check=False)
    assert done.returncode in expect, (arguments, done.stderr)
    return done


def results_by_extension(tmp_path, rows, run) -> dict[str, dict]:
    """Calls `run` with the rows in a file of each extension. Checks that each format has one result, and returns it."""
    results = {}
    for table_format in file_formats()["tables"]:
        name = table_format["name"]
        for extension in spellings(table_format):
            file = tmp_path / extension / f"test.{extension}"
            file.parent.mkdir()
            file.write_bytes(content(name, rows, CLASSES))
            result = run(file)
            assert result == results.setdefault(name, result), extension
    return results


def findings(data) -> list:
    report = json.loads(quorum("measure", data, "--json", "-", *quick_or_whole(["--checks", "duplicates"], [])).stdout)
    return [(check["id"], check["verdict"], check["summary"]) for check in report["checks"]]


def test_measure_finds_the_same_under_every_extension(tmp_path):
    results = results_by_extension(tmp_path, [*ROWS, ROWS[0]], lambda file: findings(file.parent))
    assert all(("duplicates.exact", "fail") in [found[:2] for found in result] for result in results.values())


@pytest.mark.slow
def test_clean_writes_the_same_under_every_extension(tmp_path):
    def clean(file):
        out = file.parent / "out"
        done = quorum("clean", file, "--no-split", "--out", out, expect=(0,))
        # JSON keeps its extension.
        written = {path.stem: path.read_bytes() for path in out.iterdir() if path.suffix != ".md"}
        return written, [line for line in (done.stdout + done.stderr).splitlines() if "format" in line]

    results = results_by_extension(tmp_path, [*ROWS, ROWS[0]], clean)
    assert content("csv", ROWS) in results["csv"][0].values()
    assert results["parquet"][1] == []


@pytest.mark.slow
def test_evaluate_knows_the_class_names_under_every_extension(tmp_path):
    def evaluate(file):
        predictions = file.with_stem("model")
        name = next(each["name"] for each in file_formats()["tables"] if file.suffix[1:] in spellings(each))
        predictions.write_bytes(content(name, [{"id": row["id"], "prediction": row["label"]} for row in ROWS]))
        report = quorum("evaluate", predictions, "--test", file, expect=(0,)).stdout
        return report.replace(file.suffix, "").splitlines()[-1]

    assert set(results_by_extension(tmp_path, ROWS, evaluate).values()) == {"model: accuracy 100.0 %."}


@pytest.mark.slow
def test_import_and_export_keep_numbers_under_every_extension(site, tmp_path):
    project = site.create_project("Extensions", kind="classification", labels=CLASSES, policy="1/1")
    files = [(each["name"], extension) for each in file_formats()["tables"] for extension in spellings(each)]
    for number, (name, extension) in enumerate(files):
        row = {"text": f"From {extension}", "annotator": "dee", "label": "good", f"n{number}": 7, f"x{number}": 0.5}
        send(site, project, f"rows.{extension}", content(name, [row]), **{"as": "annotations"})
    out = exported(freeze(site, project), "parquet", tmp_path, "--columns", "imported")
    rows = {row["text"]: row for row in pyarrow.parquet.read_table(out / "data").to_pylist()}
    for number, (_, extension) in enumerate(files):
        row = rows[f"From {extension}"]
        assert (row[f"n{number}"], row[f"x{number}"]) == (7, 0.5), extension


@pytest.mark.slow
def test_every_compression_suffix_is_ignored_in_the_names_of_parallel_files(tmp_path):
    def zstandard(data):
        return pyarrow.compress(data, "zstd", asbytes=True)

    compressors = {
        "gz": gzip.compress, "gzip": gzip.compress, "zst": zstandard, "zstd": zstandard, "bz2": bz2.compress,
        "xz": lzma.compress,
    }
    results = []
    for suffix in file_formats()["groups"]["compressions"]:
        (folder := tmp_path / suffix).mkdir()
        for language, text in {"en": "Good day\nThank you\nGood day\n", "de": "Guten Tag\nDanke\nGuten Tag\n"}.items():
            (folder / f"train.{language}.{suffix}").write_bytes(compressors[suffix](text.encode()))
        results.append(findings(folder))
        assert results[-1] == results[0], suffix
    assert ("duplicates.exact", "fail") in [found[:2] for found in results[0]]


@pytest.mark.slow
def test_every_extension_of_a_recording_is_one_in_a_webdataset(tmp_path):
    for extension in file_formats()["groups"]["recordings"]:
        # Only recordings are refused in a compressed shard, and that needs no decoding.
        with tarfile.open(tmp_path / "train.tar", "w:gz") as shard:
            member = tarfile.TarInfo(f"0.{extension}")
            member.size = 4
            shard.addfile(member, io.BytesIO(b"RIFF"))
        assert "recordings cannot be read" in quorum("measure", tmp_path / "train.tar", expect=(2,)).stderr, extension


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["labels.pq", "labels.XLSM"])
def test_consensus_does_not_write_csv_under_the_name_of_another_format(tmp_path, name):
    (tmp_path / "votes.csv").write_text("task,worker,label\n1,ann,a\n1,bob,a\n")
    done = quorum("consensus", tmp_path / "votes.csv", "--out", tmp_path / name, expect=(2,))
    assert "would contain CSV" in done.stderr
