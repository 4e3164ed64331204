"""Lists of replies and choices: items that are objects, answers that name an option, and equal options."""

import json

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from support.exports import manifest_of
from support.form_imports import EmptyForm, lines
from support.review import refused

BEST = {"name": "best", "kind": "classification", "options": "choices"}
ORDER = {"name": "order", "kind": "ranking", "options": "choices"}


def asking(site, *questions) -> EmptyForm:
    return EmptyForm(site, list(questions), question="text", choices="text[]")


def rows_of(folder) -> list[dict]:
    return [json.loads(line) for line in (folder / "data" / "train.jsonl").read_text().splitlines()]


def test_an_object_shows_and_exports_only_its_text(site, tmp_path):
    form = asking(site, ORDER)
    replies = [{"model": "x", "response": "No"}, {"model": "y", "response": "Yes"}]
    report = form.load(lines({"id": "a", "question": "Well?", "choices": replies}))
    assert "set aside as metadata: choices.model" in str(report)
    assert form.tasks()[0]["chunk"]["metadata"] == {"choices.model": ["x", "y"]}
    form.load("id,annotator,order\na,ann,B > No\n", "votes.csv", "annotations")
    [row] = rows_of(*form.exported(tmp_path, "preference"))
    assert (row["chosen"], row["rejected"]) == ("Yes", "No")
    unclear = [{"question": "Why?", "answer": "So"}, {"body": "a", "reply": "b"}]
    assert "exported as JSON" in str(form.load(lines({"question": "And?", "choices": unclear})))
    assert [json.loads(item) for item in form.fields()[1]["choices"]] == unclear


@pytest.mark.slow
def test_equal_replies_give_no_empty_repeated_or_contradictory_pair(site, tmp_path):
    form = asking(site, ORDER)
    row = {"choices": ["Hi", "Hi", "Go"], "annotator": "ann"}
    form.load(lines(*(row | {"question": each, "order": each} for each in ("0>1>2", "0>2>1"))), subject="annotations")
    [folder] = form.exported(tmp_path, "preference")
    assert [(row["prompt"], row["chosen"], row["rejected"]) for row in rows_of(folder)] == [("0>1>2", "Hi", "Go")]
    assert {each["reason"]: each["rows"] for each in manifest_of(folder)["skipped"]} == {
        "identical responses": 2, "repeated pair": 1, "ranked both ways": 2}


@pytest.mark.slow
def test_an_answer_is_a_position_a_letter_or_a_text(site, tmp_path):
    form = asking(site, BEST)
    choices = {"city": ["Rome", "Paris"], "sum": ["1", "2", "30"], "blood": ["B", "A"]}
    form.load(lines(*({"id": name, "question": name, "choices": texts} for name, texts in choices.items())))

    def answer(item, *values) -> str:
        votes = ({"id": item, "annotator": f"by-{value}", "best": value} for value in values)
        return str(form.load(lines(*votes), subject="annotations"))

    assert "another option" not in answer("city", "paris", "B", "1")
    assert "also the text of another option" in answer("sum", "2", "30")
    assert [each["best"] for each in form.answers()] == [1, 1, 1, 2, 2]
    for value, message in [("A", "several options"), ("C", "no option"), ("2", "no option")]:
        with refused(422, message):
            answer("blood", value)
    *_, asked, reply = rows_of(*form.exported(tmp_path, "chat"))[0]["messages"]
    assert (asked["content"], reply["content"]) == ("question: city\n\nchoices:\nA. Rome\nB. Paris", "Paris")


@pytest.mark.slow
def test_arcs_options_go_by_their_own_labels(site, tmp_path):
    rows = [
        {"question": keys, "choices": {"text": list("xyz"), "label": list(keys)}, "best": keys[1], "annotator": "a"}
        for keys in ("ABC", "123")]
    pq.write_table(pa.Table.from_pylist(rows), tmp_path / "arc.parquet")
    for name, content in {"arc.jsonl": lines(*rows), "arc.parquet": (tmp_path / "arc.parquet").read_bytes()}.items():
        form = asking(site, BEST)
        form.load(content, name, "annotations")
        assert form.answers() == [{"best": 1}] * 2 and form.fields()[0]["choices"] == list("xyz")
