"""Exporting and checking rankings, options, relations and trees."""

import mlcroissant
import pytest

from support.exports import lineage_of, manifest_of
from support.frozen_forms import Frozen, alarms
from support.gate import sentence
from support.measure import measure

FIELDS = [{"name": "prompt"}, {"name": "texts", "list": True}]
ORDER = {"name": "order", "kind": "ranking", "options": "texts"}
BEST = {"name": "best", "kind": "classification", "options": "texts"}
ORDERS = [[[2], [0, 1]], [[0, 1], [2]], [[0, 1, 2]], [[1], [0], [2]]]
SPANS = [{"start": 0, "end": 2, "label": "name"}, {"start": 4, "end": 6, "label": "name"}]
LINKS = [{"from": 0, "to": 1, "label": "knows"}]
ROWS = [{"prompt": sentence(n), "texts": [sentence((n, k)) for k in range(3)]} for n in range(8)]


@pytest.fixture(scope="module")
def ranked(site):
    questions = [
        ORDER, BEST, {"name": "names", "kind": "span", "labels": ["name"]},
        {"name": "links", "kind": "relations", "labels": ["knows"]},
        {"name": "topic", "kind": "classification", "match": "path", "labels": ["a/b", "a/c", "d"]},
    ]

    def answer(row, _person):
        topic = "d" if row else "a"
        return {"order": ORDERS[row % 4], "best": row % 3, "names": SPANS, "links": LINKS, "topic": topic}

    return Frozen(site, questions, ROWS, answer, FIELDS, people=2)


@pytest.mark.slow
def test_every_answer_has_a_typed_column_and_a_rule(ranked, tmp_path):
    row = ranked.load("parquet", tmp_path, "--columns", "all")[0]
    expected = {"order": ORDERS[0], "best": 0, "best_vote_counts": [2, 0, 0], "links": LINKS, "topic": "a"}
    assert {name: row[name] for name in expected} == expected and "best_mean" not in row
    record = next(iter(mlcroissant.Dataset(tmp_path / "croissant.json").records("train")))
    assert list(record["train/order_ranks"]) == [2, 2, 1]
    card = (tmp_path / "README.md").read_text()
    for rule in ("different tiers", "every link", "deepest labels", "0.5. The result also needed", "alpha, similarity"):
        assert rule in card


def test_each_preference_of_a_ranking_is_a_row(ranked, tmp_path):
    rows = ranked.load("preference", tmp_path, "--columns", "all")
    pairs = [(0, 2, 0), (0, 2, 1), (1, 0, 2), (1, 1, 2), (3, 1, 0), (3, 0, 2), (3, 1, 2)]
    assert [(row["prompt"], row["chosen"], row["rejected"], row["support"]) for row in rows] == [
        (ROWS[n]["prompt"], ROWS[n]["texts"][a], ROWS[n]["texts"][b], 2) for n, a, b in pairs]
    assert manifest_of(tmp_path)["skipped"] == [{"reason": "tie", "rows": 10}]
    line = lineage_of(tmp_path)[1]
    assert (line["id"], line["row"], line["part"]) == (rows[1]["id"], 1, {"a": 1, "b": 2})
    assert alarms(tmp_path) == {}


@pytest.mark.slow
def test_only_the_pairs_that_correct_a_model(site, tmp_path):
    team = Frozen(site, [ORDER], ROWS[:2], lambda *_: {"order": [0, 1, 2]}, FIELDS, predicted={"order": [0, 2, 1]})
    [row] = team.load("preference", tmp_path, "--corrected")
    assert [row["chosen"], row["rejected"]] == ROWS[0]["texts"][1:]


@pytest.mark.slow
def test_chat_takes_the_sole_winner_or_the_chosen_text(ranked, tmp_path):
    rows = ranked.load("chat", tmp_path / "order", "--question", "order")
    assert [[turn["content"] for turn in row["messages"]] for row in rows] == [
        [ROWS[n]["prompt"], ROWS[n]["texts"][best]] for n, best in [(0, 2), (3, 1)]]
    *_, asked, reply = ranked.load("chat", tmp_path / "best", "--question", "best")[1]["messages"]
    assert reply["content"] == ROWS[1]["texts"][1] and all(text in asked["content"] for text in ROWS[1]["texts"])


@pytest.mark.slow
def test_one_question_keeps_its_options_or_is_refused(ranked, tmp_path):
    assert "no classes" in ranked.export("sklearn", tmp_path, "--question", "best").stderr
    assert "whole form" in ranked.export("jsonl", tmp_path, "--question", "links").stderr
    row = ranked.load("webdataset", tmp_path, "--question", "best")[1]["json"]
    assert row["texts"][row["label"]] == ROWS[1]["texts"][1]


@pytest.mark.slow
def test_positions_are_no_classes_in_the_report(ranked):
    checks = {check["id"]: check for check in measure(*ranked.where)["checks"]}
    assert set(checks["stats.labels"]["values"]["questions"]) == {"names", "links", "topic"}
    agreement = checks["labels.agreement"]["values"]["questions"]
    assert [agreement[name]["verdict"] for name in ("order", "best", "links")] == ["pass"] * 3


@pytest.mark.slow_variants
@pytest.mark.parametrize(("question", "value", "texts", "leaks"), [
    (ORDER, [0, 1, 2], ROWS[7]["texts"], True), (BEST, 0, ROWS[7]["texts"], False),
    (BEST, 0, ROWS[0]["texts"][::-1], True),
])
def test_a_prompt_leaks_with_other_replies_but_not_with_other_choices(site, tmp_path, question, value, texts, leaks):
    rows = [*ROWS[:3], ROWS[0] | {"texts": texts}]
    rows = [row | {"group": str(n)} for n, row in enumerate(rows)]
    done = Frozen(site, [question], rows, lambda *_: {question["name"]: value}, FIELDS).export("chat", tmp_path)
    assert ("gate stopped" in done.stderr, bool(done.returncode)) == (leaks, leaks), done.stderr


@pytest.mark.slow
def test_spans_without_their_relations_say_so(ranked, tmp_path):
    assert "the relations are left out" in ranked.export("conll", tmp_path / "spans").stderr
    assert "the relations are left out" not in ranked.export("jsonl", tmp_path / "whole").stderr
