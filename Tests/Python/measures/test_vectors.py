"""`--vectors`: each row gets its own vector from a column or a NumPy file, or the run ends with a clear error."""

import io
import pickle
import random
import subprocess
from pathlib import Path

import numpy
import pandas
import pyarrow
import pyarrow.feather
import pytest

from support.measure import measure, run, run_clean, write
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.vectors import CHECK, PLANTED, ROWS, TEST, TRAIN, matrix, pairs

VECTORS = matrix(ROWS)
SPLITS = ["--train", "train.csv", "--test", "test.csv"]
PRINTED = {
    "numpy": str,
    "list": lambda vector: str(vector.tolist()),
    "scalars": lambda vector: str(list(vector)),
    "repr": repr,
    "batch": lambda vector: str(vector[None] / 1e6),
}


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM", str(Path(quorum_binary()).absolute()))
    monkeypatch.chdir(tmp_path)
    for name, rows in {"all": ROWS, "train": TRAIN, "test": TEST}.items():
        rows.to_csv(f"{name}.csv", index=False)
        numpy.save(f"{name}.npy", matrix(rows))


def found(*arguments):
    return pairs(measure(*arguments, *CHECK))


def refusal(*arguments):
    return run(*arguments, *CHECK, expect=(2,)).stderr


def saved(array, save=numpy.save) -> bytes:
    save(file := io.BytesIO(), array)
    return file.getvalue()


def with_cell(value, suffix):
    cells = VECTORS.tolist()
    cells[4] = value
    write(ROWS.assign(emb=cells), path := Path(f"data.{suffix}"))
    return path


@pytest.mark.slow_variants
@pytest.mark.parametrize("form", PRINTED)
def test_printed_vectors(form):
    ROWS.assign(emb=list(map(PRINTED[form], VECTORS))).to_csv("data.csv", index=False)
    assert found("data.csv", "--vectors", "emb") == PLANTED


@pytest.mark.slow_variants
@pytest.mark.parametrize("dtype", ["float16", "float32", "float64", "int16"])
def test_arrow_lists_of_fixed_size_in_several_batches(dtype):
    lists = pyarrow.FixedSizeListArray.from_arrays((VECTORS * 100).astype(dtype).ravel(), VECTORS.shape[1])
    pyarrow.feather.write_feather(pyarrow.table(ROWS).append_column("emb", lists), "data.arrow", chunksize=7)
    assert found("data.arrow", "--vectors", "emb") == PLANTED


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix", ["csv", "jsonl", "parquet"])
def test_the_column_is_hidden_from_checks_and_kept_by_cleaning(suffix):
    path = with_cell(None, suffix)
    report = measure(path, "--vectors", "emb")
    assert pairs(report) == PLANTED
    assert "'emb'" not in str([check for check in report["checks"] if "semantic" not in check["id"]])
    done = run_clean(path, "--vectors", "emb", "--clean-format", "standard", "--out", "clean")
    assert "train has no vector for 1 of 40 rows" in done.stderr
    assert found("clean", "--vectors", "emb") == PLANTED


def test_cleaning_keeps_lists_that_cannot_be_copied_verbatim():
    write(TRAIN.assign(emb=list(matrix(TRAIN))), Path("train.parquet"))
    TEST.assign(emb=list(matrix(TEST)))[:10].to_parquet("a.parquet", index=False)
    TEST.assign(emb=matrix(TEST).tolist())[10:].to_parquet("b.parquet", index=False)
    run_clean("--train", "train.parquet", "--test", "a.parquet", "b.parquet", "--vectors", "emb", "--out", "clean")
    assert numpy.allclose(numpy.stack(pandas.read_parquet("clean/test.parquet").emb), matrix(TEST))


@pytest.mark.slow_variants
@pytest.mark.parametrize("cell, suffix, message", [
    ([1.0, 2.0], "parquet", "has the size 2, but earlier ones have 48"),
    ([None] * 48, "parquet", "has a value that is NaN"),
    ([None] * 48, "jsonl", "has a value that is NaN"),
    ([1e300] * 48, "csv", "has a value that is NaN, null or too large"),
    (numpy.ones(1536), "csv", "was shortened with '...'"),
    ("[1,, 2]", "csv", "is not a list"),
    ("[[1, 2], [3, 4]]", "csv", "is not a list"),
    ("see [1, 2]", "csv", "is not a list"),
])
def test_a_bad_cell_is_named(cell, suffix, message):
    assert f"data.{suffix}: row 5 of column 'emb' {message}" in refusal(with_cell(cell, suffix), "--vectors", "emb")


@pytest.mark.parametrize("dtype, order, version", [("f2", "C", 1), ("f4", "C", 2), ("f4", "F", 3), ("f8", "F", 1)])
def test_one_file_follows_the_rows_of_a_file_with_a_split_column(dtype, order, version):
    # Wide enough to be read in two blocks.
    with open("all.npy", "wb") as file:
        numpy.lib.format.write_array(file, numpy.tile(VECTORS, 400).astype(dtype, order=order), (version, 0))
    assert found("all.csv", "--vectors", "all.npy") == PLANTED


def test_empty_rows_may_have_vectors_or_not():
    rows = ROWS.reindex([-1, *range(20), -2, *range(20, 60), -3])
    rows.to_csv("gaps.csv", index=False)
    numpy.save("gaps.npy", matrix(rows))
    assert found("gaps.csv", "--vectors", "gaps.npy") == found("gaps.csv", "--vectors", "all.npy") == PLANTED


def test_files_for_splits_and_the_reference():
    numpy.save("both.npy", matrix(pandas.concat([TRAIN, TEST])))
    each = ["--vectors", "test=test.npy", "--vectors", "train=train.npy"]
    reference = ["train.csv", "--reference", "test.csv"]
    assert found(*SPLITS) == set()
    assert found(*SPLITS, *each) == found("all.csv", *each) == found(*SPLITS, "--vectors", "both.npy") == PLANTED
    assert found(*reference, "--vectors", "train.npy", "--vectors", "reference=test.npy") == PLANTED
    assert found(*reference, "--vectors", "both.npy") == PLANTED
    assert "40 vectors for 60 rows" in refusal(*reference, "--vectors", "train.npy")
    assert "train has none" in refusal(*SPLITS, *each[:2])
    assert "no split is left for all.npy" in refusal(*SPLITS, *each, "--vectors", "dev=all.npy")
    assert "No such file" in refusal(*SPLITS, "--vectors", "none.npy")
    assert "there is no column 'emb'" in refusal(*SPLITS, "--vectors", "emb")


BAD_FILES = {
    "59 vectors for 60 rows": saved(VECTORS[1:]),
    "index 7 has a value that is NaN": saved(numpy.where(numpy.arange(60)[:, None] == 7, numpy.nan, VECTORS)),
    "all empty or zero": saved(VECTORS * 0),
    "shape is (60,)": saved(VECTORS[:, 0]),
    "type is >f4": saved(VECTORS.astype(">f4")),
    "pickled objects": saved(VECTORS.astype(object)),
    "in a pickle": pickle.dumps(VECTORS),
    "in an archive": saved(VECTORS, numpy.savez),
    "its header announces": saved(VECTORS)[:-1],
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("message", BAD_FILES)
def test_a_bad_file_is_explained(message):
    Path("bad.npy").write_bytes(BAD_FILES[message])
    assert message in refusal("all.csv", "--vectors", "bad.npy")


@pytest.mark.slow
def test_damaged_headers_and_cells_end_in_a_report_or_an_error():
    generator = random.Random(38)
    pieces = [b"", b"9" * 20, b"np.)", *(bytes([byte]) for byte in b"\0\xff[](),' -.e09")]

    def damaged(data, length):
        for _ in range(generator.randint(1, 3)):
            start = generator.randrange(length)
            data = data[:start] + generator.choice(pieces) + data[start + 1:]
        return data[:generator.randrange(length)] if generator.random() < 0.1 else data

    for _ in range(quick_or_whole(12, 500)):
        Path("bad.npy").write_bytes(damaged(saved(VECTORS), 75))
        cell = generator.choice(list(PRINTED.values()))(VECTORS[4]).encode()
        path = with_cell(damaged(cell, len(cell)).decode("latin-1"), "jsonl")
        for data, source, place in [("all.csv", "bad.npy", "bad.npy: "), (path, "emb", "row 5 of")]:
            result = run(data, "--vectors", source, "--checks", "none", expect=(0, 2))
            assert result.returncode == 0 or place in result.stderr


@pytest.mark.parametrize("option", ["--vectors", "--embed"])
def test_distributed_jobs_refuse_vectors(option):
    command = [quorum_binary(), "mapreduce", "start", "--plan", "plan", *SPLITS, option, "emb"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode != 0 and f"Unknown option '{option}'" in result.stderr
