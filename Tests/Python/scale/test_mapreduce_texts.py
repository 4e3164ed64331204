"""The checks of texts and cell contents give the same findings in parts as on one machine."""

import random
from collections import Counter

import pandas
import pytest

from support.mapreduce import measure_both_ways

WORDS = [f"w{number}" for number in range(3000)]
ZIPF = [1 / rank for rank in range(1, len(WORDS) + 1)]
GERMAN = "Die Straße war gestern Abend sehr ruhig, und wir gingen früh nach Hause zurück"


def prose(generator, rows, weights=ZIPF):
    return [" ".join(generator.choices(WORDS, weights, k=generator.randint(6, 14))) for _ in range(rows)]


def top(texts, length):
    counts = Counter(" ".join(words[start:start + length]) for words in (text.split() for text in texts)
                     for start in range(len(words) - length + 1))
    ranked = sorted(counts.items(), key=lambda item: (-item[1], item[0]))
    return [{"text": text, "count": count} for text, count in ranked[:20]]


def luhn(prefix):
    digits = [int(digit) for digit in reversed(str(prefix))]
    total = sum(sum(divmod(2 * digit, 10)) for digit in digits[::2]) + sum(digits[1::2])
    return f"{prefix}{-total % 10}"


def test_words_and_n_grams_are_counted_exactly(tmp_path):
    generator = random.Random(1)
    train = prose(generator, 2200)
    # Each of these is too rare in the first part to be listed there, and reaches the top only with that part's count.
    for number in range(5):
        train[number] += f" zy zz{number}"
        train[-1 - number] += f" zy zz{number}" * 40
    texts = {"train": train, "test": prose(generator, 900, weights=None)}
    splits = {name: pandas.DataFrame({"text": [*rows, None, " ", ""]}) for name, rows in texts.items()}
    checks, job = measure_both_ways(tmp_path, splits, "--text", "text", "--checks", "stats.text", parts=2, buckets=2)

    for found, rows in zip(checks["stats.text"]["values"]["splits"], texts.values(), strict=True):
        words = Counter(" ".join(rows).split())
        assert (found["missing"], found["empty"], found["vocabulary"]) == (1, 2, len(words))
        assert found["hapaxes"] == sum(count == 1 for count in words.values())
        assert found["top"] == {str(length): top(rows, length) for length in (1, 2, 3)}
        lengths = pandas.Series([*map(len, rows), 1, 0])
        assert found["length"]["characters"]["std"] == pytest.approx(lengths.std())
        assert found["languages"]["texts"] == min(2000, len(lengths))
    assert {"text": "zy zz0", "count": 41} in top(train, 2)
    # Only random text, in which no n-gram stands out, is shuffled in full.
    channels = job.bytes_by_bucket()
    assert "stats.text.0.2-grams.all" not in channels
    assert "stats.text.1.3-grams.all" in channels


@pytest.mark.slow(release=True)
def test_checks_of_sampled_texts(tmp_path):
    generator = random.Random(2)
    train = [f"{text} {generator.choice(['he engineer', 'she nurse'])}"
             for text in prose(generator, 500, ZIPF[:40] + [0] * 2960)]
    train[300] = "qz xv jk pq zx vq kj xq"
    train[10:40] = [train[0]] * 29 + [None]
    splits = {
        "train": pandas.DataFrame({"text": train, "lang": ["en", "en", None, "fr"] * 125}),
        "test": pandas.DataFrame({"text": [GERMAN] * 30, "lang": "de"}),
        "validation": pandas.DataFrame({"text": train[:1], "lang": "en"}),
        "reference": pandas.DataFrame({"text": prose(generator, 60), "lang": "en"}),
    }
    checks, _ = measure_both_ways(tmp_path, splits, "--text", "text", "--label", "lang", "--checks",
                                  "stats.text,stats.perplexity,drift.vocabulary,bias.npmi", parts=2, buckets=2)

    statistics = checks["stats.text"]["values"]
    assert statistics["splits"][0]["stated_languages"] == {"en": 250, "fr": 125}
    assert statistics["language_shifts"][0]["language"] == "de"
    assert "qz xv jk pq zx vq kj xq" in [example["text"] for example in checks["stats.perplexity"]["examples"]]
    assert checks["drift.vocabulary"]["verdict"] == "fail"
    assert len(checks["drift.vocabulary"]["values"]["pairs"]) == 5
    assert {example["word"] for example in checks["bias.npmi"]["examples"]} == {"engineer", "nurse"}


def customers(generator, rows):
    return pandas.DataFrame({
        "text": prose(generator, rows),
        "label": generator.choices(["fine", "other"], k=rows),
        "city": generator.choices(["Paris", "New York", "Rome"], k=rows),
        "size": generator.choices(["small", "large"], k=rows),
        "order": [str(generator.randrange(4 * 10**15, 5 * 10**15)) for _ in range(rows)],
        "card": [luhn(4 * 10**14 + generator.randrange(40)) for _ in range(rows)],
        "change": [f"+4915{generator.randrange(10**7, 10**8)}" for _ in range(rows)],
        "phone": [f"+4915{generator.randrange(10**7, 10**8)}" for _ in range(rows)],
        "plan": "basic",
        # Constant within each part, but not in the dataset.
        "batch": rows,
    })


@pytest.mark.slow(release=True)
def test_checks_of_cell_contents(tmp_path):
    generator = random.Random(3)
    train, test = customers(generator, 400), customers(generator, 100)
    train.loc[[5, 200, 390], "text"] = ["shit", "write to ann@example.com, you bastard", "shit, I want to die"]
    train.loc[[7, 300], "text"] = ["caf\u00c3\u00a9 w1 w2 w3 w4 w5 w6 w7", "w1 " * 3000]
    train.loc[[3, 150, 151, 399], "city"] = ["paris", "n/a", None, "new-york"]
    train.loc[[20, 350], "size"] = ["42", "!!"]
    test.loc[[1, 90], "city"] = ["PARIS", "NULL"]
    test.loc[99, ["label", "change"]] = ["toxic", "-5"]
    checks, job = measure_both_ways(tmp_path, {"train": train, "test": test}, "--text", "text", "--label", "label",
                                    "--checks", "privacy.pii,content.unsafe,integrity.values", parts=2, buckets=2)

    found = {(column["split"], column["column"]): column["found"]
             for column in checks["privacy.pii"]["values"]["columns"]}
    assert set(found) == {("train", "text"), ("train", "card"), ("train", "phone"), ("test", "card"), ("test", "phone")}
    cards = found["train", "card"][0]
    assert (cards["rows"], cards["numbers"]) == (400, train["card"].nunique())

    unsafe = checks["content.unsafe"]
    assert unsafe["summary"].endswith("as expected for a dataset with the label 'toxic'")
    assert [example["words"] for example in unsafe["examples"]] == [2, 1, 1]

    columns = {column["column"]: column for column in checks["integrity.values"]["values"]["columns"]}
    assert set(columns) == {"text", "city", "size", "plan"}
    assert (columns["text"]["damaged"], columns["text"]["length"]) == (1, 1)
    assert [[spelling["value"] for spelling in group] for group in columns["city"]["variants"]] == [
        ["New York", "new-york"], ["Paris", "PARIS", "paris"]]
    assert [spelling["spelling"] for spelling in columns["city"]["null_spellings"]] == ["(null)", "NULL", "n/a"]
    assert (columns["size"]["mixed_types"], columns["size"]["punctuation"]) == (1, 1)
    assert columns["plan"]["single_value"]
    # A card number is sent once per part, however many rows have it.
    assert sum(job.bytes_by_bucket()["privacy.pii.checksums"].values()) < 64 * (500 + 4 * 40) + 1000
