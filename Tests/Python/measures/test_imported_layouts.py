"""Test rows that were copied into train fail in every layout that `quorum import` accepts."""

import json
from random import Random

import pytest

from support.chat_layouts import CHAT_LAYOUTS, with_keys
from support.measure import measure
from support.run_size import quick_or_whole
from support.shapes import failures, save, sentence, split_options

CHECKS = ["--checks", "leakage.exact_overlap,integrity.examples"]
TEST_ROWS = 20
COPIES = quick_or_whole([0, 1], [0, 1, 5, TEST_ROWS])


def exchanges(seed):
    random = Random(seed)
    rows = [(sentence(random), sentence(random)) for _ in range(60 + TEST_ROWS)]
    return rows[TEST_ROWS:], rows[:TEST_ROWS]


def assert_only_copies_fail(options, copied):
    assert failures(measure(*options, *CHECKS)) == (["leakage.exact_overlap"] if copied else []), copied


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", [*CHAT_LAYOUTS, "named speakers"])
def test_chats(name, tmp_path):
    layout = CHAT_LAYOUTS.get(name, with_keys("speaker", "text", ("A", "B")))
    train, test = ([{"messages": layout(*texts)} for texts in split] for split in exchanges(name))
    for suffix in quick_or_whole([Random(name).choice([".jsonl", ".csv", ".parquet"])], [".jsonl", ".csv", ".parquet"]):
        for copied in COPIES:
            assert_only_copies_fail(split_options(tmp_path, train + test[:copied], test, suffix), copied)


@pytest.mark.slow
def test_a_chat_that_was_converted_to_another_layout_is_still_a_copy(tmp_path):
    train, test = exchanges(1)
    train = [{"messages": CHAT_LAYOUTS["sharegpt"](*texts)} for texts in train + test[:1]]
    test = [{"messages": CHAT_LAYOUTS["utterances"](*texts)} for texts in test]
    assert_only_copies_fail(split_options(tmp_path, train, test), 1)


def label_studio(rows, path):
    def task(number, text, label):
        result = {"from_name": "mood", "to_name": "text", "type": "choices", "value": {"choices": [label]}}
        annotation = {"id": number, "completed_by": 1, "result": [result]}
        return {"id": number, "data": {"text": text}, "annotations": [annotation]}

    path.write_text(json.dumps([task(*row) for row in rows]))


def conll(rows, path):
    path.write_text("".join("".join(f"{word} O\n" for word in text.split()) + "\n" for _, text, _ in rows))


FILES = {
    "lines.txt": lambda rows, path: path.write_text("".join(text + "\n" for _, text, _ in rows)),
    "tokens.conll": conll,
    "label-studio.json": label_studio,
    "prodigy.jsonl": lambda rows, path: save(
        [{"text": text, "_input_hash": number, "_task_hash": -number, "accept": [label], "answer": "accept"}
         for number, text, label in rows], path),
    "doccano.jsonl": lambda rows, path: save(
        [{"id": number, "text": text, "label": [label], "Comments": []} for number, text, label in rows], path),
    "spacy.jsonl": lambda rows, path: save(
        [{"text": text, "cats": {each: float(each == label) for each in "ab"}} for _, text, label in rows], path),
    "turk.csv": lambda rows, path: save(
        [{"HITId": f"H{number}", "AssignmentId": f"A{number}", "WorkerId": f"W{number % 3}", "Input.text": text,
          "Answer.label": label} for number, text, label in rows], path),
    "toloka.csv": lambda rows, path: save(
        [{"INPUT:text": text, "OUTPUT:label": label, "ASSIGNMENT:task_id": f"t{number}",
          "ASSIGNMENT:worker_id": f"w{number % 3}"} for number, text, label in rows], path),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", FILES)
def test_files_of_other_tools(name, tmp_path):
    train, test = ([text for text, _ in split] for split in exchanges(name))
    for copied in COPIES:
        options = []
        for split, texts, first in (("train", train + test[:copied], 1), ("test", test, 1000)):
            path = tmp_path / f"{split}-{name}"
            FILES[name]([(number, text, "ab"[ord(text[0]) % 2]) for number, text in enumerate(texts, first)], path)
            options += [f"--{split}", path]
        assert_only_copies_fail(options, copied)
