"""`leakage.semantic` and `duplicates.semantic` find texts that stand out as alike, and no others."""

import random
import string

import numpy
import pandas
import pytest
from sklearn.feature_extraction.text import TfidfVectorizer

from support.measure import measure, run
from support.rewordings import TEST, TRAIN, VOCABULARY, reworded, texts


@pytest.fixture
def check(tmp_path_factory):
    """Returns the check, with its flagged rows under `rows`."""

    def measured(*options, name="leakage.semantic", vectors=None, **tables):
        folder = tmp_path_factory.mktemp("rewordings")
        for split, table in tables.items():
            path = folder / f"{split}.parquet"
            pandas.DataFrame(table if isinstance(table, dict) else {"text": table}).to_parquet(path)
            options += (f"--{split}", path)
        if vectors is not None:
            numpy.save(folder / "vectors.npy", vectors.astype("float32"))
            options += ("--vectors", folder / "vectors.npy")
        [found] = measure(*options, "--checks", name, "--rows", folder / "rows", "--examples", 1000)["checks"]
        listed = folder / "rows" / f"{name}.csv"
        return found | {"rows": pandas.read_csv(listed) if listed.exists() else None}

    return measured


def pairs(found) -> list[tuple[int, int]]:
    return sorted((example["row"], example["twin_row"]) for example in found["examples"])


def test_rewordings_are_found_with_the_similarity_of_scikit_learn(check):
    train = [reworded(text) for text in TEST[:10]] + TRAIN
    found = check(train=train, test=TEST)
    assert (found["verdict"], pairs(found)) == ("warn", [(row, row) for row in range(10)])
    weights = TfidfVectorizer(sublinear_tf=True).fit(train + TEST)
    expected = (weights.transform(TEST) @ weights.transform(train).T).diagonal()
    for example in found["examples"]:
        assert example["similarity"] == pytest.approx(expected[example["row"]], abs=0.001)
        assert train[example["twin_row"]].startswith(example["twin_text"][:50])
    rows = found["rows"]
    assert rows.groupby("group").position.agg(tuple).tolist().count((3, 3)) == 1
    assert set(rows[rows.surplus].split) == {"test"} and len(rows) == 20


@pytest.mark.slow
def test_texts_that_all_resemble_their_class_are_no_rewordings(check):
    intents = [texts(40, intent, VOCABULARY[20 * intent :][:20], words=25) for intent in range(5)]
    train, test = ([text for each in intents for text in each[part]] for part in (slice(30), slice(30, None)))
    assert check(train=train, test=test)["verdict"] == "pass"
    assert pairs(check(train=[reworded(TEST[0]), *train], test=[TEST[0], *test])) == [(0, 0)]


@pytest.mark.slow
def test_numbers_must_agree(check):
    numbers = [("12 and 1,500", "twelve 1500"), ("2.5 30", "2,5 ٣٠"), ("17,000 48", "17k"), ("12 30 7", "14 25 7")]
    test = [f"{text} {own}" for text, (own, _) in zip(TEST, numbers, strict=False)]
    train = [f"{reworded(text)} {other}" for text, (_, other) in zip(TEST, numbers, strict=False)]
    assert pairs(check(train=train + TRAIN, test=test)) == [(0, 0), (1, 1), (2, 2)]


@pytest.mark.slow
def test_several_rewordings_and_their_copies_do_not_hide_each_other(check):
    train = [reworded(TEST[0], seed) for seed in range(4)] * 5 + TRAIN
    rows = check(train=train, test=TEST)["rows"]
    assert rows[rows.split == "train"].position.tolist() == list(range(20)) and rows.group.nunique() == 1


@pytest.mark.slow
def test_copies_are_left_to_the_checks_that_fail_them(check):
    tables = {"train": [TEST[0], TEST[1] + " indeed", reworded(TEST[2]), *TRAIN], "test": TEST}
    assert pairs(check(**tables)) == [(2, 2)]
    assert pairs(check(name="leakage.near_overlap", **tables)) == [(0, 0), (1, 1)]


@pytest.mark.slow
def test_another_question_about_a_passage_is_no_rewording(check):
    questions = texts(300, "questions", words=30)
    train = {"context": [TEST[0], reworded(TEST[1]), *TRAIN], "question": questions[50:252]}
    train["question"][1] = reworded(questions[1])
    found = check("--input", "context,question", train=train, test={"context": TEST, "question": questions[:50]})
    assert pairs(found) == [(1, 1)]


@pytest.mark.slow
def test_the_prompts_of_chats_are_compared_with_a_benchmark(check):
    chats = [[{"role": "user", "content": text}, {"role": "assistant", "content": "Gladly."}]
             for text in [TEST[0], reworded(TEST[7]), *TRAIN]]
    found = check(train={"messages": chats}, reference={"question": TEST, "answer": texts(50, "answers", words=60)})
    assert (found["verdict"], pairs(found)) == ("warn", [(1, 7)])


@pytest.mark.slow
def test_texts_without_spaces(check):
    letters = {ord(letter): 0x4E00 + 7 * ord(letter) for letter in string.ascii_lowercase} | {ord(" "): None}
    train, test = ([text.translate(letters) for text in each] for each in ([reworded(TEST[0]), *TRAIN], TEST))
    assert pairs(check("--text", "text", train=train, test=test)) == [(0, 0)]


@pytest.mark.slow
def test_duplicates_do_not_depend_on_the_order_or_the_threads(check):
    train = TRAIN + [reworded(text, seed) for text in TRAIN[:5] for seed in range(2)]
    found = []
    for threads in (1, 3):
        random.Random(threads).shuffle(train)
        result = check("--threads", threads, name="duplicates.semantic", train=train)
        assert (result["verdict"], result["rows"].surplus.sum(), result["rows"].group.nunique()) == ("warn", 10, 5)
        found.append([(each["text"], each["twin_text"], each["similarity"]) for each in result["examples"]])
    assert found[0] == found[1]


@pytest.mark.slow
def test_too_few_texts_are_no_pass(check):
    assert check(train=TRAIN[:4], test=TEST[:4])["verdict"] == "skipped"


@pytest.mark.slow
@pytest.mark.parametrize("offset", [0, 3], ids=["spread", "close together"])
def test_vectors_find_pairs_without_common_words(check, offset):
    dice = numpy.random.default_rng(1)
    vectors = dice.normal(size=(250, 100)) + offset
    vectors[200:210] = vectors[:10] + dice.normal(0, 0.4, (10, 100))
    found = check(train=TRAIN, test=TEST, vectors=vectors)
    assert pairs(found) == [(row, row) for row in range(10)]
    unit = vectors / numpy.linalg.norm(vectors, axis=1, keepdims=True)
    for example in found["examples"]:
        assert example["similarity"] == pytest.approx(unit[example["row"]] @ unit[200 + example["row"]], abs=0.001)


@pytest.mark.slow(release=True)
def test_the_approximate_search_finds_planted_pairs(check):
    dice = numpy.random.default_rng(2)
    vectors = dice.normal(size=(51_000, 64))
    vectors[200:400] = vectors[:200] + dice.normal(0, 0.4, (200, 64))
    result = check(name="duplicates.semantic", train={"x": range(len(vectors))}, vectors=vectors)
    found = pairs(result)
    assert "the search is approximate" in result["summary"]
    assert len(found) >= 196 and {abs(row - twin) for row, twin in found} == {200}


@pytest.mark.slow
def test_a_table_without_texts_is_measured_without_the_model(tmp_path):
    (tmp_path / "a.csv").write_text("x,y\n1,2\n3,4\n")
    assert "--embed is not used" in run(tmp_path / "a.csv", "--embed", "some/model").stderr


@pytest.mark.slow
def test_texts_that_are_equally_alike_count_once_each(check):
    vectors = numpy.random.default_rng(3).normal(size=(300, 64))
    for family in range(10):
        # The corners of a simplex have six pairs, all of them nearest neighbours.
        rows = slice(4 * family, 4 * family + 4)
        vectors[rows] = numpy.eye(64)[40 + family] * 4 + numpy.eye(64)[rows]
    found = check(name="duplicates.semantic", train={"x": range(300)}, vectors=vectors)
    assert len(pairs(found)) == 60 and "30 of 300 rows" in found["summary"]
