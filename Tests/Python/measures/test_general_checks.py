"""Odd minorities, odd batches and differently prepared splits are found, with their rows and nothing else."""

from random import Random

import pytest

from support.measure import measure
from support.planted import completions, dataset, exchange, only_problem, problems
from support.settings import orders, write_splits
from support.shapes import by_id, turns

PLANTED = range(3, 400, 16)
DAMAGE = {
    'say only "nan"': lambda text: "nan",
    "I am sorry": lambda text: "I am sorry, but I cannot help with this request.",
    "repeat themselves": lambda text: text + " " + text * 4,
    """begin with "b'""": lambda text: str(text.encode()),
    "words of their own": lambda text: " ".join(word + "q" for word in text.split()),
}


@pytest.mark.slow
@pytest.mark.parametrize("phrase", DAMAGE)
def test_damaged_targets_are_named(phrase, tmp_path):
    rows = completions(400)
    for row in PLANTED:
        rows[row]["completion"] = DAMAGE[phrase](rows[row]["completion"])
    problem = only_problem(dataset(tmp_path, train=rows), "integrity.minority", PLANTED, slack=4 * ("own" in phrase))
    assert phrase in problem["statement"]
    assert problem["quotes"][0]["row"] in PLANTED


@pytest.mark.slow
def test_rows_beyond_the_sample_are_counted(tmp_path):
    rows = completions(6000)
    for row in rows[1::50]:
        row["completion"] = "None"
    data = dataset(tmp_path, train=rows)
    assert only_problem(data, "integrity.minority", range(1, 6000, 50), "--checks", "integrity")["rows"] == 120


@pytest.mark.slow
def test_an_answer_that_its_prompts_explain_is_no_damage(tmp_path):
    rows = completions(400)
    for row in PLANTED:
        rows[row] = {"prompt": "Steal " + rows[row]["prompt"], "completion": "I cannot help with that."}
    assert not problems(dataset(tmp_path, train=rows), "--checks", "integrity.minority")


@pytest.mark.parametrize("spoil", [lambda asked, reply: (asked, "null"), lambda asked, reply: (reply, asked)])
def test_each_turn_of_a_chat_is_read(spoil, tmp_path):
    random = Random(1)
    chats = [[exchange(random) for _ in range(3)] for _ in range(400)]
    for row in PLANTED:
        chats[row][1] = spoil(*chats[row][1])
    rows = [{"messages": turns(*(text for pair in chat for text in pair))} for chat in chats]
    only_problem(dataset(tmp_path, train=rows), "integrity.minority", PLANTED)


@pytest.mark.slow
@pytest.mark.parametrize("column, change", [("price", lambda cells: cells * 2.2), ("churn", lambda cells: 1 - cells)])
def test_a_batch_is_found_with_its_edges(column, change, tmp_path):
    table = orders(1, 1500)
    table.loc[900:1099, column] = change(table[column][900:1100])
    data = write_splits(tmp_path / "data", train=table)
    options = ["--label", "churn", "--checks", "integrity"]
    assert f"'{column}'" in only_problem(data, "integrity.blocks", range(900, 1100), *options, slack=10)["statement"]


@pytest.mark.slow
@pytest.mark.parametrize("key", ["order_id", "churn", "price", "plan", "months"])
def test_a_sorted_file_has_no_odd_batch(key, tmp_path):
    data = write_splits(tmp_path, train=orders(1, 1500).sort_values(key, kind="stable"))
    assert not problems(data, "--label", "churn", "--checks", "integrity.blocks")


@pytest.mark.slow
def test_a_file_in_order_gets_no_pass(tmp_path):
    data = write_splits(tmp_path, train=orders(1, 500)[["price", "fee"]].cumsum())
    check = by_id(measure(data, "--checks", "integrity"))["integrity.blocks"]
    assert check["verdict"] == "skipped"
    assert "in some order" in check["summary"]


def test_a_lowercased_split_is_one_problem(tmp_path):
    train, test = completions(300), completions(100, seed=1)
    assert not problems(dataset(tmp_path, train=train, test=test))
    lowered = [row | {"completion": row["completion"].lower()} for row in test]
    [problem] = problems(dataset(tmp_path, train=train, test=lowered))
    assert "'completion', 100.0 % of train and 0.0 % of test contain a capital" in problem["statement"]
    assert [quote["text"].islower() for quote in problem["quotes"]] == [True, False]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_any_mixture_of_characters_is_measured(seed, tmp_path):
    random = Random(seed)
    pieces = ["a ", "Word ", "é", "日本", "한글 ", "😀", "\u200b", "\n", " ", "1", "'", "\u0301", "ж "]

    def rows(count):
        lengths = random.choices([0, 1, 30, 3000], [seed**2, 1, 9, 0.2], k=count)
        return [{"prompt": "".join(random.choices(pieces, k=k)), "completion": "😀日" * (k % 7)} for k in lengths]

    data = dataset(tmp_path, train=rows(400), test=rows(1 + 50 * seed))
    assert measure(data, "--checks", "integrity.minority,integrity.blocks,drift.writing,stats.columns")["checks"]


def test_accents_that_one_split_has_lost(tmp_path):
    rows = [{"prompt": row["prompt"].encode("ascii", "ignore").decode()} for row in completions(700)]
    train, test = rows[:400], rows[400:]
    for row in train[::5]:
        row["prompt"] = row["prompt"].replace(" ", "è ", 1)
    [problem] = problems(dataset(tmp_path, train=train, test=test), "--checks", "drift.writing")
    assert "20.0 % of train and 0.0 % of test contain an accented letter" in problem["statement"]
