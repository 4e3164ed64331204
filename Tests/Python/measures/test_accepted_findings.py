"""An accepted finding stays visible, passes the gate, and hides no other."""

import re
from random import Random

import pandas
import pytest

from support.measure import run
from support.settings import orders, outcome, settings_file, write_splits

PRICES = {"check": "drift.columns", "column": "price", "reason": "Prices rose in March."}


def gate(folder, change, *accept, checks="drift.columns,drift.multivariate"):
    data = write_splits(folder / "data", train=orders(1, 600), test=change(orders(2, 300, 1000)))
    return outcome(
        data, "--settings", settings_file(folder, {"accept": list(accept)}), "--checks", checks, "--fail-on", "warn"
    )


def dearer(table, by=10):
    return table.assign(price=table["price"] + by)


def test_an_accepted_finding_stays_visible(tmp_path):
    checks, failures = gate(tmp_path, dearer, PRICES | {"until": "2999-06-30"})
    [finding] = [each for each in checks["drift.columns"]["findings"] if each["verdict"] != "pass"]
    assert not failures and (finding["accepted"], finding["verdict"], finding["reason"]) == (
        True,
        "fail",
        PRICES["reason"],
    )
    # The alarm that only repeats it is accepted with it.
    assert checks["drift.multivariate"]["findings"][0]["accepted"]
    pages = [tmp_path / "report.html", tmp_path / "report.md"]
    text = run(
        tmp_path / "data",
        "--settings",
        tmp_path / "quorum.yaml",
        "--checks",
        "drift",
        "--html",
        pages[0],
        "--markdown",
        pages[1],
        expect=(0,),
    ).stdout
    for report in (text, *(page.read_text() for page in pages)):
        assert "1 finding accepted" in report and "until 2999-06-30): Prices rose in March." in report


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "terms", "reason"),
    [
        (lambda table: dearer(table).assign(fee=table["fee"] + 1), {}, "not accepted: 'fee' is higher in test"),
        (lambda table: table.assign(price=None), {}, "'price' is nearly empty"),
        (dearer, {"until": "2020-01-01"}, "was accepted only until 2020-01-01"),
        (dearer, {"size": 0.3}, "has outgrown its accepted size of 0.3"),
        (dearer, {"size": "90%"}, "has outgrown its accepted size of 90%"),
        (dearer, {"splits": ["train", "validation"]}, "'price'"),
        (dearer, {"column": "prize"}, "'price'"),
    ],
    ids=["other column", "other fault", "expired", "outgrown", "no rows", "other splits", "typo"],
)
def test_what_an_acceptance_does_not_cover(tmp_path, change, terms, reason):
    assert reason in gate(tmp_path, change, PRICES | terms)[1]["drift.columns"]


@pytest.mark.slow
def test_accepted_leakage_returns_when_it_grows(tmp_path):
    def failures(copies, size):
        accept = {"check": "leakage.exact_overlap", "size": size, "reason": "Both splits have the sample orders."}
        leaking = lambda table: pandas.concat([table, orders(1, 600)[:copies]])  # noqa: E731
        return gate(tmp_path, leaking, accept, checks="leakage.exact_overlap,leakage.neighbours")[1]

    assert not failures(20, 20) and not failures(20, "7%")
    assert "outgrown its accepted size of 20: 21 rows" in failures(21, 20)["leakage.exact_overlap"]
    assert failures(25, "7%")


def test_accepted_copies_hide_no_edited_ones(tmp_path):
    random = Random(1)
    texts = [" ".join(f"w{random.randrange(9000)}" for _ in range(60)) for _ in range(300)]
    accept = {"check": "leakage.exact_overlap", "size": 20, "reason": "Known."}

    def failures(test):
        data = write_splits(
            tmp_path / "data", train=pandas.DataFrame({"text": texts[:200]}), test=pandas.DataFrame({"text": test})
        )
        return outcome(data, "--settings", settings_file(tmp_path, {"accept": [accept]}), "--checks", "leakage")[1]

    assert not failures(texts[180:])
    assert "leakage.near_overlap" in failures([*texts[180:], texts[0] + " edited", texts[1] + " edited"])


@pytest.mark.slow
def test_the_printed_lines_accept_everything_that_was_found(tmp_path):
    train, test = orders(1, 500), dearer(orders(2, 200, 400))
    test = pandas.concat([test, train[:30]]).assign(note="write to ann.lee@mailbox.org")
    train = pandas.concat([train, train[:9]]).assign(note="none", **{'odd: "one"': lambda table: table["churn"]})
    train.iloc[3, 1] = -999
    data = write_splits(tmp_path / "data", train=train, test=test)
    rules = "columns:\n  age: {min: 0}\nrules:\n  - {name: 'a, b', sql: price < 70}\nrows: {max: 5}\naccept:\n"
    arguments = [data, "--settings", settings_file(tmp_path, rules), "--fail-on", "warn"]
    lines = re.findall(r"^  - \{check: .*\}$", run(*arguments, "--all", expect=(1,)).stdout, re.MULTILINE)
    assert {"rules", "leakage", "drift", "duplicates", "privacy"} <= {
        re.search(r"check: (\w+)", line)[1] for line in lines
    }
    settings_file(tmp_path, rules + "\n".join(lines).replace('reason: ""', "reason: Known."))
    text = run(*arguments, expect=(0,)).stdout
    assert f"{len(lines)} findings accepted" in text and "did not make" not in text


@pytest.mark.slow
def test_an_acceptance_without_a_finding_is_pointed_out(tmp_path):
    gate(tmp_path, lambda table: table, PRICES)
    text = run(tmp_path / "data", "--settings", tmp_path / "quorum.yaml", "--checks", "drift.columns").stdout
    assert "accepts a finding that drift.columns did not make; remove it" in text
