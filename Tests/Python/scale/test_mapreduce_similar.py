"""Near duplicates, contained texts and conflicting labels, measured in parts."""

import random

import pandas
import pytest

from support.mapreduce import measure_both_ways
from support.similar_texts import corpus

CHECKS = "duplicates.near,leakage.near_overlap,labels.conflicts"


def split_randomly(table, names, seed):
    generator = random.Random(seed)
    chosen = pandas.Series([generator.choice(names) for _ in range(len(table))])
    return {name: table[chosen == name] for name in dict.fromkeys(names)}


def test_copies_edits_and_quotations(tmp_path):
    generator = random.Random(1)
    texts = corpus(5, 700)
    # A prompt that is boilerplate: these texts are near duplicates only if it is not removed.
    prompt = " ".join(f"instruction{number}" for number in range(80))
    texts += [f"{prompt} question{number} about{number}" for number in range(150)]
    texts += [None, "", "  "] * 5 + [texts[3]] * 40
    generator.shuffle(texts)
    table = pandas.DataFrame({"text": texts, "label": [generator.choice(["a", "b", "c", None]) for _ in texts]})
    splits = split_randomly(table, ["train", "train", "dev", "test"], seed=2)
    checks, _ = measure_both_ways(tmp_path, splits, "--text", "text", "--label", "label", "--checks", CHECKS,
                                  "--examples", 400, parts=2)

    within = checks["duplicates.near"]["values"]["splits"][0]
    assert within["surplus_rows"] > within["equal_surplus_rows"] > 0
    assert within["contained_rows"] > 0 and within["conflicting_groups"] > 0
    assert checks["duplicates.near"]["values"]["method"]["all_pairs_verified"]
    for pair in checks["leakage.near_overlap"]["values"]["pairs"]:
        assert pair["rows"] > pair["equal_rows"] > 0 and pair["conflicting_labels"] > 0
    for check in ("duplicates.near", "leakage.near_overlap"):
        examples = checks[check]["examples"]
        assert {example["kind"] for example in examples} == {"near", "contained", "equal"}
        assert not any(example["text"].startswith("instruction") for example in examples)
    conflicts = checks["labels.conflicts"]
    assert all(entry["groups"] > 0 for entry in conflicts["values"]["splits"])
    assert "near" in {entry["variant"] for entry in conflicts["values"]["splits"]} and conflicts["examples"]


@pytest.mark.slow(release=True)
def test_a_crowd_of_similar_texts_stays_spread_out(tmp_path):
    """Far more texts share each band than leaders are chosen from, and only two of them are in the test split."""
    generator = random.Random(8)
    base = [f"word{number}" for number in range(120)]
    crowd = []
    for row in range(2000):
        position = generator.randrange(len(base))
        crowd.append(" ".join([*base[:position], f"edit{row}", *base[position + 1:]]))
    splits = {"train": pandas.DataFrame({"text": crowd[2:] + ["the same short text"] * 5000}),
              "test": pandas.DataFrame({"text": crowd[:2]})}
    checks, job = measure_both_ways(tmp_path, splits, "--text", "text", "--checks", CHECKS, parts=2)

    train, test = checks["duplicates.near"]["values"]["splits"]
    assert (train["groups"], train["rows"], train["pairs"]) == (2, 6998, None)
    assert (test["groups"], test["rows"]) == (1, 2)
    from_train, from_test = checks["leakage.near_overlap"]["values"]["pairs"]
    assert from_train["rows"] > 1500 and from_test["rows"] == 2
    sizes = job.bytes_by_bucket()
    assert max(sizes["similar.texts"].values()) < 1.2 * min(sizes["similar.texts"].values())
    # A text has 25 bands of 16 bytes, but each shard sends only 256 texts of a crowded band.
    assert sum(sizes["similar.bands"].values()) < 0.8 * 2000 * 25 * 16
    # Only 256 of them, at 24 bytes each, are gathered to choose its leaders.
    assert sum(sizes["similar.pools"].values()) < 0.25 * 2000 * 25 * 24


@pytest.mark.slow(release=True)
def test_conflicts_in_a_table_with_an_unlabeled_split(tmp_path):
    generator = random.Random(3)
    rows = [(generator.random(), f"name{generator.randrange(10**6)}") for _ in range(150)] + [(None, None)]
    table = pandas.DataFrame(generator.choices(rows, k=500), columns=["x", "name"])
    table["label"] = [generator.choice([0, 1, 2]) for _ in range(len(table))]
    splits = split_randomly(table, ["test", "train", "dev"], seed=4)
    splits["test"] = splits["test"].drop(columns="label")
    checks, _ = measure_both_ways(tmp_path, splits, "--label", "label", "--checks", "labels.conflicts",
                                  parts=2, buckets=2)

    labeled = pandas.concat([splits["train"], splits["dev"]]).groupby(["x", "name"])["label"]
    everywhere = checks["labels.conflicts"]["values"]["splits"][0]
    assert everywhere["rows"] == labeled.size()[labeled.nunique() > 1].sum() > 0
    assert checks["labels.conflicts"]["examples"]
