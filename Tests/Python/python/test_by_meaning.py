"""Search and cleaning by meaning."""

import subprocess

import pandas
import pytest
from sklearn.feature_extraction.text import TfidfVectorizer

from support import vectors
from support.models import ModelServer
from support.pictures import encoded, scene
from support.program import quorum_binary
from support.python_package import quorum_data
from support.rewordings import TEST, TRAIN, reworded

TWINS = [reworded(text) for text in TEST[:10]]


def leaks(splits, check="leakage.semantic", **options) -> int:
    found = quorum_data.measure(**splits, checks=check, **options)[check]
    return sum(pair["rows"] for pair in found.values["pairs"])


def test_search_by_words_equals_scikit_learn():
    weights = TfidfVectorizer(sublinear_tf=True).fit_transform([*TEST, TWINS[3]])
    expected = pandas.Series((weights[:-1] @ weights[-1].T).toarray()[:, 0]).nlargest(10)
    found = quorum_data.search(pandas.DataFrame({"text": TEST}), TWINS[3], by_meaning=True)
    assert found.similarity.to_dict() == pytest.approx(expected.to_dict(), abs=1e-4)
    found = quorum_data.search(pandas.DataFrame({"text": TWINS + TEST}), row=3, by_meaning=True, limit=1)
    assert found.text.tolist() == [TEST[3]]


@pytest.mark.slow
def test_search_by_vectors(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_CACHE", str(tmp_path))
    rows, matrix = vectors.ROWS, vectors.matrix(vectors.ROWS)
    assert quorum_data.search(rows.assign(own=list(matrix)), row=3, vectors="own").index[0] == 50
    with ModelServer(vectors.embeddings_response) as server:
        query = {"text": rows.text[3][:4], "embed": "tiny", "embed_endpoint": server.url, "limit": 2}
        for stored in (matrix, None):
            assert set(quorum_data.search(rows, vectors=stored, **query).index) == {3, 50}
        with pytest.raises(quorum_data.CommandError, match="have 8 numbers"):
            quorum_data.search(rows, vectors=matrix[:, :8], **query)


@pytest.mark.slow
def test_cleaning_joins_rewordings_only_on_request():
    assert leaks(quorum_data.clean(TWINS + TRAIN, TEST).splits) == 10
    train, test = quorum_data.clean(TWINS + TRAIN, TEST, join_similar=True)
    assert (train, test) == (TWINS + TRAIN + TEST[:10], TEST[10:])
    assert list(quorum_data.clean(TWINS + TRAIN, TEST, join_similar=True, keep="test")) == [TRAIN, TEST]
    benchmark = pandas.DataFrame({"text": TEST})
    assert list(quorum_data.clean(TWINS + TRAIN, reference=benchmark, divide=False, join_similar=True)) == [TRAIN]


@pytest.mark.slow
def test_cleaning_finds_the_pairs_that_its_own_changes_reveal():
    train = [reworded(TEST[0], seed) for seed in range(5)] + TRAIN
    assert quorum_data.clean(train, TEST, join_similar=True, keep="test")["train"] == TRAIN
    whole = TRAIN + [reworded(text, seed) for text in TEST for seed in range(4)]
    assert leaks(quorum_data.clean(whole).splits) > 10
    assert leaks(quorum_data.clean(whole, join_similar=True).splits) == 0


@pytest.mark.slow
def test_cleaning_by_vectors():
    cleaned = quorum_data.clean(vectors.ROWS, vectors=vectors.matrix(vectors.ROWS), join_similar=True)
    assert cleaned.changes.index.tolist() == [3, 30, 57]


@pytest.mark.slow
def test_cleaning_joins_altered_pictures():
    pictures = [*map(scene, range(10)), scene(0).reduce(2)]
    rows = pandas.DataFrame({"image": [{"bytes": encoded(each), "path": None} for each in pictures]})
    assert leaks(quorum_data.clean(rows[:7], rows[7:]).splits, "leakage.pictures") == 1
    assert quorum_data.clean(rows[:7], rows[7:], join_similar=True).changes.to.to_dict() == {10: "train"}
    assert quorum_data.clean(rows[:7], rows[7:], join_similar=True, keep="test").changes.index.tolist() == [0]


@pytest.mark.slow
def test_cleaning_says_when_it_cannot_compare(tmp_path):
    with pytest.warns(quorum_data.QuorumWarning, match="did not look for paraphrases"):
        quorum_data.clean(TRAIN[:3], TEST[:3], join_similar=True)
    command = [quorum_binary(), "mapreduce", "start", "--plan", tmp_path / "plan", "--clean", "--join-similar"]
    assert "on one machine; clean" in subprocess.run(command, capture_output=True, text=True, check=False).stderr


@pytest.mark.slow
def test_summaries_name_parameters_and_count_rows_without_a_vector():
    report = quorum_data.measure(train=TWINS + TRAIN, test=TEST, checks="leakage.semantic", fail_on="leakage")
    for text in (report["leakage.semantic"].summary, report.failures["leakage.semantic"], report.to_html()):
        assert "embed= also" in text and "--embed" not in text
    matrix = vectors.matrix(vectors.ROWS)
    matrix[:2] = 0
    with pytest.warns(quorum_data.QuorumWarning):
        report = quorum_data.measure(vectors.ROWS, vectors=matrix, checks="leakage.semantic")
    assert "2 rows without a vector" in report["leakage.semantic"].summary
