"""The scanners give the same results with vector instructions as without."""

import json
import random

import pandas
import pytest

from support.measure import normalised, run, values, write

PIECES = ["a", "Word", "LENGTHIER_than_16_bytes", "é", "É", "Ж", "é\u0323", "e\u0301", "日本", "🚢", "1", "3.5",
          "'", ".", ",", '"', "\\", "@", "[", "`", "{", "\t", "\n", "\u00a0", "  ", *[" "] * 12]
CHECKS = "stats.columns,stats.text,duplicates.exact,duplicates.near,integrity.values"


@pytest.mark.parametrize("suffix", ["csv", "jsonl"])
def test_reports_are_equal(suffix, tmp_path, monkeypatch):
    chance = random.Random(1)
    texts = ["x" + "".join(chance.choices(PIECES, k=chance.randrange(80))) for _ in range(400)]
    texts += ["".join(chance.choices(PIECES[:9], k=200)), " ".join(chance.choices(PIECES, k=500))]
    texts += [" " * chance.randrange(20) + text.upper() for text in texts[:100]]
    amounts = [chance.choice(["3", "3.0", "+3", "-4.50", "3e0"]) for _ in texts]
    path = write(pandas.DataFrame({"text": texts, "amount": amounts}), tmp_path / f"rows.{suffix}")

    def report():
        return json.loads(run(path, "--text", "text", "--checks", CHECKS, "--json", "-").stdout) | {"seconds": 0}

    with_vectors = report()
    monkeypatch.setenv("QUORUM_SCALAR_SCANS", "1")
    assert report() == with_vectors
    assert values(with_vectors, "stats.text")["splits"][0]["characters"] == sum(map(len, texts))
    surplus = {each["variant"]: each["surplus_rows"] for each in values(with_vectors, "duplicates.exact")["splits"]}
    assert surplus["normalised"] == len(texts) - len(set(map(normalised, texts)))
