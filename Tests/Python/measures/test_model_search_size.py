"""The searches that use models look at every row of a large file, or say what they have left out."""

import json

import numpy
import pandas
import pytest

from support.lifecycle import quorum
from support.mapreduce import Job, write_parts
from support.measure import measure, run, write
from support.rewordings import VOCABULARY, reworded, texts
from support.shapes import by_id

WORDS = numpy.array(VOCABULARY)


def sentences(count: int, seed=0, words=12, first=100) -> list[str]:
    return [" ".join(row) for row in numpy.random.default_rng(seed).choice(WORDS[first:], (count, words))]


def readings(count: int, classes=2) -> pandas.DataFrame:
    dice = numpy.random.default_rng(0)
    labels = dice.integers(classes, size=count)
    return pandas.DataFrame({
        "level": dice.normal(labels, 0.1), "noise": dice.random(count), "label": [f"class {label}" for label in labels],
    })


def topics(count: int, classes=4) -> pandas.DataFrame:
    """Three words of each text belong to its label."""
    dice = numpy.random.default_rng(0)
    labels = dice.integers(classes, size=count)
    telling = WORDS[10 * labels[:, None] + dice.integers(10, size=(count, 3))]
    own = [f"{' '.join(words)} {rest}" for words, rest in zip(telling, sentences(count, words=6), strict=True)]
    return pandas.DataFrame({"text": own, "label": [f"class {label}" for label in labels]})


def limited(folder, check: str, **limits) -> list:
    (folder / "thresholds.yaml").write_text(json.dumps({check: limits}))
    return ["--thresholds", folder / "thresholds.yaml"]


@pytest.fixture
def check(tmp_path_factory):
    """Returns a check's result, with its flagged rows under `rows` and the first paragraph under `headline`."""

    def measured(name, *options, **splits):
        folder = tmp_path_factory.mktemp("size")
        for split, table in splits.items():
            options += (f"--{split}", write(table.reset_index(drop=True), folder / f"{split}.parquet"))
        text = run(*options, "--checks", name, "--json", folder / "report.json", "--rows", folder / "rows").stdout
        listed = folder / "rows" / f"{name}.csv"
        return by_id(json.loads((folder / "report.json").read_text()))[name] | {
            "rows": pandas.read_csv(listed) if listed.exists() else pandas.DataFrame(columns=["split", "position"]),
            "headline": " ".join(text.split("\n\n")[0].split()),
        }

    return measured


def assert_lists(found, wanted, split="train", share=0.9):
    listed = set(found["rows"].position[found["rows"].split == split])
    assert len(listed & set(wanted)) >= share * max(len(wanted), len(listed))


# Wrong labels

def with_wrong_last_labels(table: pandas.DataFrame, count: int) -> pandas.DataFrame:
    names, codes = numpy.unique(table.label, return_inverse=True)
    codes[-count:] += numpy.random.default_rng(1).integers(1, len(names), count)
    return table.assign(label=names[codes % len(names)])


@pytest.mark.slow_variants
@pytest.mark.parametrize(("generate", "rows", "classes"), [
    (readings, 20_000, 2), (readings, 14_000, 12), (topics, 52_000, 4),
    pytest.param(readings, 200_000, 2, marks=pytest.mark.slow(release=True)),
    pytest.param(topics, 200_000, 4, marks=pytest.mark.slow(release=True)),
])
def test_wrong_labels_are_found_beyond_the_training_sample(check, generate, rows, classes):
    table = generate(rows, classes)
    found = check("labels.errors", train=with_wrong_last_labels(table, rows // 50))
    assert (found["verdict"], found["not_searched"]) == ("warn", [])
    assert found["values"]["model"]["training_rows"] < found["values"]["rows"] == rows
    assert_lists(found, range(rows - rows // 50, rows))


@pytest.mark.slow
def test_a_class_that_a_random_sample_would_miss_is_not_doubted(check):
    table = readings(60_000)
    table.loc[:29, ["level", "label"]] = [[5 + row / 100, "rare"] for row in range(30)]
    found = check("labels.errors", train=table)
    assert found["verdict"] == "pass" and not (found["rows"].position < 30).any()


@pytest.mark.slow
def test_the_training_sample_depends_on_neither_order_nor_threads(check):
    table = with_wrong_last_labels(readings(15_000), 300)
    first = check("labels.errors", "--threads", 1, train=table)
    second = check("labels.errors", "--threads", 3, train=table.sample(frac=1, random_state=0))
    assert first["values"] == second["values"]


def test_thorough_trains_on_all_rows(check):
    found = check("labels.errors", "--thorough", train=readings(10_100))
    assert found["values"]["model"]["training_rows"] == 10_100


def test_labels_beyond_the_limit_are_named_and_the_test_split_is_complete(check, tmp_path):
    table = with_wrong_last_labels(readings(3000), 40)
    options = limited(tmp_path, "labels.errors", max_predictions=2000)
    found = check("labels.errors", *options, train=table[:2500], test=table[2500:])
    assert "wrong labels in 2,000 of 3,000 rows" in found["headline"]
    assert_lists(found, range(460, 500), "test")


@pytest.mark.slow
def test_cleaning_drops_wrong_labels_beyond_the_training_sample(tmp_path):
    path = write(with_wrong_last_labels(readings(12_000), 200), tmp_path / "data.csv")
    quorum("clean", path, "--no-split", "--drop", "labels.errors", "--out", tmp_path / "clean").check_returncode()
    assert 190 <= len(pandas.read_csv(tmp_path / "clean/changes.csv")) <= 210


def test_wrong_labels_are_new_against_a_baseline_that_skipped_the_check(tmp_path):
    path = write(with_wrong_last_labels(readings(1000), 50), tmp_path / "data.csv")
    options = [path, "--checks", "labels.errors"]
    run(*options, *limited(tmp_path, "labels.errors", max_predictions=10), "--write-baseline", tmp_path / "before.json")
    compared = run(*options, "--compare", tmp_path / "before.json", "--fail-on", "new")
    assert compared.returncode == 1 and "skipped → warn" in compared.stdout


# Paraphrases

@pytest.mark.slow
@pytest.mark.parametrize("rows", [6000, pytest.param(210_000, marks=pytest.mark.slow(release=True))])
def test_paraphrases_are_found_in_the_last_rows(check, rows):
    train, test = sentences(rows, words=40), sentences(200, 1, words=40)
    train += [reworded(text) for text in test[:30] + train[:200]]
    splits = {"train": pandas.DataFrame({"text": train}), "test": pandas.DataFrame({"text": test})}
    leak, duplicates = check("leakage.semantic", **splits), check("duplicates.semantic", **splits)
    assert_lists(leak, range(30), "test")
    # The new words of these paraphrases are far rarer than all others, which is the hardest case for the index.
    assert_lists(duplicates, [*range(200), *range(rows + 30, rows + 230)], share=0.8)
    for found in (leak, duplicates):
        assert found["values"]["is_approximate"] and "approximate" in found["summary"] and not found["not_searched"]


@pytest.mark.slow
def test_paraphrases_are_found_among_texts_without_rare_words(check):
    train = sentences(20_000, words=36, first=len(WORDS) - 300)
    train += [" ".join(reversed(text.split()[1:])) for text in train[:50]]
    found = check("duplicates.semantic", train=pandas.DataFrame({"text": train}))
    assert_lists(found, [*range(50), *range(20_000, 20_050)])


@pytest.mark.slow
def test_the_index_of_paraphrases_depends_on_neither_order_nor_threads(check):
    train = texts(6000, "train", words=20)
    table = pandas.DataFrame({"text": train + [reworded(text) for text in train[:500]]})
    first = check("duplicates.semantic", "--threads", 1, train=table)
    second = check("duplicates.semantic", "--threads", 3, train=table[::-1])
    assert len(first["rows"]) > 100
    assert sorted(first["rows"].position) == sorted(len(table) - 1 - second["rows"].position)


@pytest.mark.slow
def test_texts_beyond_the_limit_are_named_and_the_others_are_searched(check, tmp_path):
    test = sentences(100, 1, words=40)
    train = sentences(900, words=40) + [reworded(text) for text in test]
    splits = {"train": pandas.DataFrame({"text": train}), "test": pandas.DataFrame({"text": test})}
    options = limited(tmp_path, "leakage.semantic", max_bytes=600 * len(test[0]))
    found = check("leakage.semantic", *options, **splits)
    [gap] = found["not_searched"]
    assert 400 < gap["rows"] < 600 and f"paraphrases across splits in {gap['rows']} of 1,100 rows" in found["headline"]
    pairs = [(example["row"], example["twin_row"]) for example in found["examples"]]
    assert 30 < found["values"]["pairs"][0]["rows"] < 70 and all(twin == 900 + row for row, twin in pairs)
    assert_lists(check("leakage.semantic", *options, "--thorough", **splits), range(100), "test")


@pytest.mark.slow
def test_cleaning_joins_paraphrases_that_the_index_finds(tmp_path):
    test = sentences(100, 1, words=40)
    train = sentences(6000, words=40) + [reworded(text) for text in test]
    files = [write(pandas.DataFrame({"text": rows}), tmp_path / f"{len(rows)}.csv") for rows in (train, test)]
    quorum("clean", "--train", files[0], "--test", files[1], "--join-similar", "--keep", "test", "--out",
           tmp_path / "clean").check_returncode()
    assert 6000 <= len(pandas.read_csv(tmp_path / "clean/train.csv")) <= 6003


def test_the_summary_counts_texts_whose_end_is_not_compared(check):
    table = pandas.DataFrame({"text": sentences(30) + sentences(2, words=600)})
    assert "the first 512 words of 2 longer texts" in check("duplicates.semantic", train=table)["summary"]


# Shifted targets

def amounts(count: int) -> pandas.DataFrame:
    table = readings(count)
    return table.assign(label=table.level + table.noise)


def checkered(count: int) -> pandas.DataFrame:
    """Neither column alone says anything about the label."""
    table = pandas.DataFrame(numpy.random.default_rng(0).normal(size=(count, 2)), columns=["a", "b"])
    return table.assign(label=numpy.where(table.a * table.b > 0, "even", "odd"))


def answers(count: int) -> pandas.DataFrame:
    prompts = sentences(count)
    replies = [f"{rest} {prompt[:27]}" for prompt, rest in zip(prompts, sentences(count, 1), strict=True)]
    return pandas.DataFrame({"prompt": prompts, "completion": replies})


def with_shifted_targets(table: pandas.DataFrame, rows: range) -> pandas.DataFrame:
    target = table.columns[-1]
    return table.assign(**{target: table[target].mask(table.index.isin(rows), table[target].shift())})


def shifted_stretch(check) -> dict:
    [finding] = check["findings"]
    [stretch] = finding["values"]["parts"]
    assert finding["kind"] == "shifted"
    return stretch


@pytest.mark.slow
@pytest.mark.parametrize("rows", [20_000, pytest.param(200_000, marks=pytest.mark.slow(release=True))])
@pytest.mark.parametrize("generate", [readings, amounts, checkered, topics, answers])
def test_a_shift_in_the_last_rows_is_found(check, generate, rows):
    table, last = generate(rows), range(rows - 300, rows)
    sound = check("labels.alignment", train=table)
    assert (sound["verdict"], sound["not_searched"]) == ("pass", []) and "sample" not in sound["summary"]
    found = check("labels.alignment", train=with_shifted_targets(table, last))
    assert shifted_stretch(found)["offset"] == 1
    assert_lists(found, last)


@pytest.mark.slow
def test_the_ends_of_a_long_shift_are_found_between_the_sampled_blocks(check):
    found = check("labels.alignment", train=with_shifted_targets(readings(80_000), range(21_500, 68_500)))
    stretch = shifted_stretch(found)
    assert (stretch["first_row"], stretch["last_row"]) == pytest.approx((21_500, 68_500), abs=30)


@pytest.mark.slow
def test_untagged_last_rows_are_found(check):
    tags = numpy.random.default_rng(0).choice(["O", "O", "B-X"], (20_000, 4))
    tags[-150:] = "O"
    table = pandas.DataFrame({"tokens": [text.split() for text in sentences(20_000, words=4)], "tags": tags.tolist()})
    assert_lists(check("labels.alignment", train=table), range(19_850, 20_000))


def test_shifts_beyond_the_limit_are_named(check, tmp_path):
    found = check("labels.alignment", *limited(tmp_path, "labels.alignment", max_rows=5000), train=readings(20_000))
    assert "shifted targets in 15,000 of 20,000 rows" in found["headline"]


@pytest.mark.slow
def test_a_job_finds_a_shift_in_the_last_rows(tmp_path):
    table = with_shifted_targets(readings(20_000), range(19_700, 20_000))
    arguments = [*write_parts(tmp_path, {"train": table}, 2), "--checks", "labels.alignment"]
    [found] = Job(tmp_path / "job").start(*arguments).finish().report()["checks"]
    stretch, expected = shifted_stretch(found), shifted_stretch(measure(*arguments)["checks"][0])
    assert stretch["offset"] == 1 and stretch["rows"] == pytest.approx(expected["rows"], abs=10)


# Perplexity

@pytest.mark.slow
def test_gibberish_is_listed_beyond_the_sample(check):
    dice = numpy.random.default_rng(0)
    phrases = numpy.array(sentences(300, words=4))
    fluent = [" ".join(row) for row in dice.choice(phrases, (15_000, 4))]
    gibberish = [" ".join(map("".join, words)) for words in dice.choice(list("qxzjkvw"), (60, 16, 7))]
    found = check("stats.perplexity", train=pandas.DataFrame({"text": fluent + gibberish}))
    assert found["verdict"] == "warn" and found["values"]["odd"] < 55
    assert_lists(found, range(15_000, 15_060))
    scores = found["rows"].set_index("position").score
    for example in found["examples"]:
        assert scores[example["row"]] == pytest.approx(example["perplexity"], rel=1e-4)
