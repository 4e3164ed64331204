"""The rules for choices and tags hold in every notation, and a report says where they could not be applied."""

import json
from random import Random

import pytest

from support.measure import measure
from support.shapes import save, sentence, split_options

WELL_FORMED = "all examples are well formed"
# How an answer is written, given its position and the choices.
NOTATIONS = {
    "from zero": lambda index, choices: index,
    "from one": lambda index, choices: index + 1,
    "capitals": lambda index, choices: "ABCDEF"[index],
    "brackets": lambda index, choices: f"({'abcdef'[index]})",
    "named": lambda index, choices: f"Option {'ABCDEF'[index]}",
    "texts": lambda index, choices: [*choices, "none of them", "nor this"][index],
}


def check(rows, folder):
    return measure(save(rows, folder / "a.jsonl"), "--checks", "integrity.examples")["checks"][0]


def faults(found):
    return [(fault["kind"], fault["rows"]) for fault in found["values"]["faults"]]


def questions(write, faulty):
    random, rows = Random(1), []
    for row in range(40):
        choices = [sentence(random, 2) for _ in range(4)]
        answer = write(5 if row < faulty else row % 4, choices)
        rows.append({"question": sentence(random), "choices": choices, "answer": answer})
    return rows


@pytest.mark.parametrize("notation", NOTATIONS)
def test_an_answer_past_the_last_choice_is_found_in_every_notation(notation, tmp_path):
    assert check(questions(NOTATIONS[notation], 0), tmp_path)["summary"] == WELL_FORMED
    assert faults(check(questions(NOTATIONS[notation], 3), tmp_path)) == [("no_such_choice", 3)]


@pytest.mark.parametrize("notation", ["capitals", "from zero"])
def test_mostly_faulty_answers_are_no_other_notation(notation, tmp_path):
    found = check(questions(NOTATIONS[notation], 30), tmp_path)
    assert (found["verdict"], faults(found)) == ("fail", [("no_such_choice", 30)])


@pytest.mark.parametrize("count, expected", [(3, [("no_such_choice", 3)]), (40, [])])
def test_only_a_whole_split_withholds_its_answers(count, expected, tmp_path):
    assert faults(check(questions(lambda index, _: -1 if index == 5 else index, count), tmp_path)) == expected


def test_a_placeholder_withholds_the_answers_of_a_split(tmp_path):
    splits = split_options(tmp_path, questions(NOTATIONS["texts"], 0) * 5, questions(lambda *_: "hidden", 0))
    assert measure(*splits, "--checks", "integrity.examples")["verdict"] == "pass"


def test_choices_may_have_labels_of_their_own(tmp_path):
    def relabeled(row, labels):
        choices = {"text": row["choices"], "label": list(labels)}
        return row | {"choices": choices, "answer": (labels + "YZ")[row["answer"]]}

    rows = questions(NOTATIONS["from zero"], 3)
    rows = [relabeled(row, ["ABCD", "FGHJ"][index % 2]) for index, row in enumerate(rows)]
    assert faults(check(rows, tmp_path)) == [("no_such_choice", 3)]


def test_answers_in_an_unknown_notation_are_not_called_well_formed(tmp_path):
    report = measure(save(questions(lambda index, _: ["eins", "zwei", "drei", "vier"][index], 0), tmp_path / "a.jsonl"))
    assert WELL_FORMED not in json.dumps(report)
    assert any(note.startswith("40 answers in 'answer' could not be matched") for note in report["notes"])


def tagged(tags, faulty):
    random = Random(1)
    outside, begin, inside = tags
    return [
        {"tokens": sentence(random, 4).split(), "tags": [outside, inside if row < faulty else begin, inside, outside]}
        for row in range(40)
    ]


@pytest.mark.parametrize("tags", [("O", "B-X", "I-X"), ("O", "B", "I"), ("O", "B-X", "E-X"), ("o", "b_x", "i_x")])
def test_a_span_without_a_beginning_is_found_in_typed_and_bare_tags(tags, tmp_path):
    assert check(tagged(tags, 0), tmp_path)["summary"] == WELL_FORMED
    assert faults(check(tagged(tags, 3), tmp_path)) == [("tag_sequence", 3)]


@pytest.mark.parametrize("tags, faulty, reason", [
    ((0, 1, 2), 3, "they are class numbers"), (("O", "X:start", "X:more"), 3, "their scheme is unknown"),
    (("O", "B-X", "I-X"), 40, "most spans begin with an inside tag"),
])
def test_tags_whose_order_cannot_be_checked_are_named(tags, faulty, reason, tmp_path):
    found = check(tagged(tags, faulty), tmp_path)
    assert found["verdict"] == "pass" and found["summary"].endswith(f"'tags' was not checked, because {reason}")


def test_a_tag_outside_the_scheme_is_named(tmp_path):
    rows = tagged(("O", "B-X", "I-X"), 0) + tagged(("0", "B-X", "I-X"), 0)[:2]
    assert check(rows[2:], tmp_path)["summary"].endswith("'tags' has 4 tags outside its scheme, such as '0'")
