"""Faults of single records that need no model: offsets, choices, control tokens, identifiers and times."""

import datetime
from random import Random

import pytest

from support.measure import measure
from support.shapes import save, sentence


def question(random, is_faulty):
    lead, answer = sentence(random) + " Für ", sentence(random, 2)
    answers = {"text": [answer], "answer_start": [len(lead) + is_faulty]}
    return {"context": f"{lead}{answer} {sentence(random)}", "question": sentence(random), "answers": answers}


def choice_past_the_end(random, is_faulty):
    choices = [sentence(random, 2) for _ in range(3 if is_faulty else 4)]
    return {"question": sentence(random), "choices": choices, "answer": 3 if is_faulty else random.randrange(4)}


def choice_twice(random, is_faulty):
    row = choice_past_the_end(random, False)
    return row | {"choices": row["choices"][:3] + row["choices"][:1]} if is_faulty else row


def chat(random, is_faulty):
    reply = sentence(random) + ("<|im_end|>" if is_faulty else " It ends with `<|im_end|>`.")
    return {"messages": [{"role": "user", "content": sentence(random)}, {"role": "assistant", "content": reply}]}


def translation(random, is_faulty):
    source = sentence(random, 8 if is_faulty else random.choice([2, 8]))
    return {"translation": {"en": source, "de": source if is_faulty or source.count(" ") < 2 else sentence(random)}}


def check(rows, folder, name, *options):
    return measure(save(rows, folder / "a.jsonl"), "--checks", name, *options)["checks"][0]


@pytest.mark.parametrize("make, kind", [
    (question, "answer_offset"), (choice_past_the_end, "no_such_choice"), (choice_twice, "repeated_choice"),
    (chat, "template_tokens"), (translation, "untranslated"),
])
def test_exactly_the_faulty_examples_are_counted(make, kind, tmp_path):
    random = Random(1)
    found = check([make(random, index < 3) for index in range(40)], tmp_path, "integrity.examples")
    assert [(fault["kind"], fault["rows"]) for fault in found["values"]["faults"]] == [(kind, 3)]


def test_an_answer_that_is_mostly_in_one_place_is_a_shortcut(tmp_path):
    random = Random(1)
    rows = [choice_past_the_end(random, False) for _ in range(200)]
    assert check(rows, tmp_path, "leakage.shortcuts")["verdict"] == "pass"
    rows = [row | {"answer": 1} for row in rows[:100]] + rows[100:]
    assert check(rows, tmp_path, "leakage.shortcuts")["summary"].startswith("'answer' is '1' in ")


def test_a_stretch_without_tags_is_named(tmp_path):
    random = Random(1)
    rows = [{"tokens": sentence(random, 4).split(), "tags": random.choices(["O", "O", "B-X"], k=4)} for _ in range(400)]
    assert check(rows, tmp_path, "labels.alignment")["verdict"] == "pass"
    abandoned = rows[:250] + [row | {"tags": ["O"] * 4} for row in rows[250:]]
    [found] = check(abandoned, tmp_path, "labels.alignment")["findings"]
    [stretch] = found["values"]["parts"]
    assert found["kind"] == "untagged" and 240 <= stretch["first_row"] <= 250 and stretch["last_row"] == 399


def test_an_identifier_that_a_join_repeated_is_found(tmp_path):
    rows = [{"member_id": f"M{index}", "town": "Ash", "fee": index % 7} for index in range(100)]
    found = check(rows + [rows[4] | {"town": "Elm"}], tmp_path, "duplicates.identifiers")
    assert found["verdict"] == "warn" and [example["value"] for example in found["examples"]] == ["M4"]


def test_a_gap_in_a_series_stands_out_from_weekends(tmp_path):
    random = Random(1)
    days = [datetime.date(2024, 1, 1) + datetime.timedelta(day) for day in range(400)]
    rows = [{"date": str(day), "sales": random.random()} for day in days if day.weekday() < 5]
    assert check(rows, tmp_path, "integrity.series")["verdict"] == "pass"
    found = check(rows[:100] + rows[120:] + rows[-1:], tmp_path, "integrity.series")
    assert found["summary"] == "'date' in data has a gap of 30 steps; 'date' in data repeats a time in 1 row"
