"""`quorum_data.measure` with `vectors=` and `embed=`."""

import subprocess
import venv

import numpy
import pandas
import pytest

from support.models import ModelServer
from support.python_package import environment, quorum_data
from support.vectors import PLANTED, ROWS, TEST, TRAIN, embeddings_response, matrix, pairs


def found(*data, **options):
    return pairs(quorum_data.measure(*data, checks="leakage.semantic", thorough=True, **options).to_dict())


def test_vectors_as_a_column_a_file_or_arrays(tmp_path):
    numpy.save(path := tmp_path / "all.npy", vectors := matrix(ROWS))
    for each in (path, vectors, vectors.tolist(), pandas.Series(list(vectors)), pandas.DataFrame(vectors)):
        assert found(ROWS, vectors=each) == PLANTED
    assert found(ROWS.assign(emb=list(vectors)), vectors="emb") == PLANTED
    assert found({"test": TEST, "train": TRAIN}, vectors=(matrix(TEST), matrix(TRAIN))) == PLANTED
    assert found(train=TRAIN, reference=TEST, vectors={"train": matrix(TRAIN), "reference": matrix(TEST)}) == PLANTED


@pytest.mark.slow
def test_arrays_that_do_not_fit():
    with pytest.raises(quorum_data.CommandError, match=r"^vectors: it has 20 vectors for 60 rows"):
        found(ROWS, vectors=matrix(TEST))
    with pytest.raises(ValueError, match="for each split"):
        found(TRAIN, TEST, vectors=matrix(ROWS))
    with pytest.raises(ValueError, match="equally many numbers"):
        found(ROWS, vectors=[[1, 2], [3]])


@pytest.mark.slow
def test_a_server(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_CACHE", str(tmp_path))
    with ModelServer(embeddings_response) as server:
        assert found(TRAIN, reference=TEST, embed="tiny", embed_endpoint=server.url) == PLANTED


@pytest.mark.slow
def test_models_run_in_the_callers_interpreter(tmp_path):
    venv.create(tmp_path, symlinks=True)
    command = [tmp_path / "bin/python", "-c", f"import quorum_data; quorum_data.measure({list(TEST.text)}, embed='x')"]
    result = subprocess.run(command, env=environment(QUORUM_CACHE=tmp_path), capture_output=True, check=False)
    assert f"{command[0]} -m pip install" in result.stderr.decode()
