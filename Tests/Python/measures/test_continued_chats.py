"""A chat and its continuation belong in one split, even if their first message is short."""

import pandas
import pytest

from support.measure import measure, run_clean
from support.search_cases import sentences
from support.shapes import by_id, save, split_options, turns

GREETING = ("Hi", "Hello! How can I help you on this fine day, and what would you like to know?")
SCRIPT = ("Hi, I need help", "Sure, I would be happy to help you. What seems to be the problem?")


def chats(count: int, seed: int, start=()) -> list[dict]:
    exchanges = zip(sentences(count, seed, words=5), sentences(count, seed + 1), strict=True)
    return [{"messages": turns(*start, *exchange)} for exchange in exchanges]


def continued(rows: list[dict]) -> list[dict]:
    more = chats(len(rows), 8)
    return [{"messages": row["messages"] + end["messages"][1:]} for row, end in zip(rows, more, strict=True)]


def parts(*arguments) -> dict:
    return by_id(measure(*arguments, "--checks", "leakage.parts"))["leakage.parts"]


@pytest.mark.parametrize("start", [(), GREETING])
def test_a_continuation_in_another_split_fails(tmp_path, start):
    train = chats(100, 0, start)
    check = parts(*split_options(tmp_path, train, chats(30, 2, start) + continued(train[:5])))
    assert (check["verdict"], check["summary"][:15]) == ("fail", "5 of 35 test ro")


@pytest.mark.parametrize(("start", "count"), [(GREETING, 4), (SCRIPT, 30)])
def test_a_greeting_or_a_script_connects_nothing(tmp_path, start, count):
    train, test = (chats(30, seed) + chats(count, seed + 4, start) for seed in (0, 2))
    assert parts(*split_options(tmp_path, train, test))["verdict"] == "pass"


def test_cleaning_keeps_continuations_together_and_divides_scripted_chats(tmp_path):
    first = chats(60, 0)
    data = save(first + continued(first) + chats(200, 2, SCRIPT), tmp_path / "data.jsonl")
    run_clean(data, "--clean-format", "standard", "--out", tmp_path / "out")
    assert parts(tmp_path / "out")["values"]["pairs"][0]["rows"] == 0
    splits = [pandas.read_parquet(path)["messages"] for path in (tmp_path / "out").glob("*.parquet")]
    assert sum(map(len, splits)) == 320
    starts = [{messages[1]["content"] for messages in rows} for rows in splits]
    assert [one & other for one, other in zip(starts, starts[1:] + starts[:1], strict=True)] == [{SCRIPT[0]}] * 3
