"""`quorum mapreduce start --clean` drops and moves the rows that `quorum clean --plan` does."""

import csv
import io
from collections import Counter

import numpy
import pandas
import pytest

from support.mapreduce import Job, frames, mapreduce, write_parts
from support.measure import run_clean

DUPLICATE = "the same row is kept elsewhere"
TOGETHER = "rows that belong together are in that split"
RELATED = "it belongs together with a row of a split that is kept whole"
PARTS = 2


def clean_both_ways(folder, splits, *options, buckets=2):
    """Returns how often each destination and reason occurs, and the job."""
    arguments = [*write_parts(folder, splits, PARTS), *options]
    job = Job(folder / "job").start(*arguments, "--clean", "--buckets", buckets).finish()
    changes = [(int(line["part"]), int(line["row"]), line["to"], line["reason"])
               for path in job.records.iterdir() for header, content in frames(path) if header["channel"] == "changes"
               for line in csv.DictReader(io.StringIO(content.decode()))]
    run_clean(*arguments, "--plan", folder / "plan.csv")
    parts = [f"{name}-{part:03}.parquet" for name in splits for part in range(PARTS)]
    expected = [(parts.index(line["file"].split("/")[-1]), int(line["row"]), line["to"], line["reason"])
                for line in csv.DictReader(io.StringIO((folder / "plan.csv").read_text()))
                if line["reason"] or len(splits) == 1]
    assert sorted(changes) == sorted(expected)
    return Counter(change[2:] for change in changes), job


def reviews(rng):
    """Texts with copies, relabeled copies, chains of near duplicates, and users who wrote several."""
    words = [f"word{number}" for number in range(2000)]
    texts = [list(rng.choice(words, 70)) for _ in range(240)]
    for source in range(20):
        stream = texts[source] + list(rng.choice(words, 15))
        texts += [stream[shift:shift + 70] for shift in (5, 10, 15)]
    table = pandas.DataFrame({"text": [" ".join(text) for text in texts], "label": rng.choice(list("abc"), len(texts)),
                              "user": [f"u{n}" if n < 200 else None for n in rng.integers(0, 500, len(texts))]})
    table = pandas.concat([table, table[20:50], table[50:60].assign(text=table.text[50:60].str.upper()),
                           table[60:80].assign(label="d")])
    return table.iloc[rng.permutation(len(table))].assign(id=range(len(table)))


@pytest.mark.slow
def test_related_rows_are_dropped_or_moved(tmp_path):
    table = reviews(numpy.random.default_rng(1))
    splits = {"train": table[:200], "validation": table[200:310].assign(note="extra"), "test": table[310:]}
    counts, job = clean_both_ways(tmp_path, splits, "--label", "label", "--group", "user", "--keep", "test",
                                  "--max-loss", 1)
    assert set(counts) == {("", DUPLICATE), ("", RELATED), ("train", TOGETHER)}
    assert ([split["split"] for split in job.report()["inputs"]], job.report()["checks"]) == (list(splits), [])


@pytest.mark.slow(release=True)
def test_a_crowd_of_near_duplicates_is_dropped_for_its_first_kept_row(tmp_path):
    """They are too many for all pairs to be compared, and too small a share of the texts to be a template."""
    texts = [" ".join(f"word{text}x{word}" for word in range(8)) for text in range(2000)]
    crowd = [" ".join(f"shared{word}" for word in range(40)) + f" end{number}" for number in range(120)]
    splits = {"train": texts[10:] + crowd[2:], "test": texts[:10] + crowd[:2]}
    counts, _ = clean_both_ways(tmp_path, {name: pandas.DataFrame({"text": rows}) for name, rows in splits.items()},
                                "--text", "text", "--keep", "test", "--max-loss", 1)
    assert counts == {("", RELATED): 118}
    assert set(pandas.read_csv(tmp_path / "plan.csv").kept_position.dropna()) == {10}


@pytest.mark.slow(release=True)
def test_a_single_split_is_divided(tmp_path):
    rng = numpy.random.default_rng(2)
    rows = 4000
    table = pandas.DataFrame({
        "x": rng.normal(size=rows), "user": [f"u{user}" for user in rng.integers(0, 3 * rows, rows)],
        "price": numpy.where(rng.random(rows) < 0.7, rng.choice([0.5, 9.5, 10.5], rows), rng.random(rows).round(3)),
    })
    table = pandas.concat([table, *[table[:1]] * 300, table[:50].assign(price=None), table[:20][[]]])
    counts, _ = clean_both_ways(tmp_path, {"all": table.astype({"price": float}).sample(frac=1, random_state=1)},
                                "--label", "price", "--group", "user", buckets=3)
    assert counts["", DUPLICATE] == 300
    assert [counts[name, ""] / 4070 for name in ("train", "validation", "test")] == pytest.approx([0.8, 0.1, 0.1], 0.03)


def test_a_job_that_cannot_clean_says_why(tmp_path):
    table = pandas.DataFrame({"x": [1, 2, 3]})
    arguments = write_parts(tmp_path, {"train": table, "test": table}, 1)
    refused = mapreduce("start", *arguments, "--keep", "test", "--plan", tmp_path / "plan", expect=(2,))
    assert "--keep requires --clean" in refused.stderr
    for keep, message in ("dev", "there is no split 'dev'"), ("test", "none of the 3 distinct rows in split 'train'"):
        with pytest.raises(AssertionError, match=message):
            Job(tmp_path / keep).start(*arguments, "--clean", "--keep", keep, "--buckets", 1).finish()
