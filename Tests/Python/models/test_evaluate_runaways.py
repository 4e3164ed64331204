"""`quorum evaluate` names transcripts that loop or go on far too long, and no verdict contradicts its figures."""

import json

import pytest

from support.lifecycle import quorum
from support.training import SENTENCES

TRUTH = list(SENTENCES.values())
LOOP = "four-" * 120
RAMBLE = (
    "Thank you all for watching this video, and please do not forget to subscribe to my channel, since next week we "
    "will travel north and look at some very old bridges.")


@pytest.fixture
def compare(tmp_path):
    def evaluate(base: list[str], tuned: list[str], truth: list[str] = TRUTH, prompts: bool = False) -> dict:
        rows = [{"id": number, "text": text} for number, text in enumerate(truth)]
        if prompts:
            rows = [{"id": row["id"], "text": f"Question {row['id']}?", "answer": row["text"]} for row in rows]
        (tmp_path / "test.jsonl").write_text("\n".join(map(json.dumps, rows)))
        for name, texts in (("base", base), ("tuned", tuned)):
            lines = [json.dumps({"id": number, "prediction": text, "model": name}) for number, text in enumerate(texts)]
            (tmp_path / f"{name}.jsonl").write_text("\n".join(lines))
        quorum(
            "evaluate", tmp_path / "base.jsonl", tmp_path / "tuned.jsonl", f"--test={tmp_path}/test.jsonl",
            f"--target={'answer' if prompts else 'text'}", "--kind=text", f"--json={tmp_path}/result.json")
        return json.loads((tmp_path / "result.json").read_text())

    return evaluate


def first_replaced(text: str, texts: list[str] = TRUTH) -> list[str]:
    return [text, *texts[1:]]


def runaway_rows(result: dict) -> list[int]:
    return [model["runaway_rows"] for model in result["models"]]


def word_errors(result: dict, subset: str) -> dict:
    return [score for score in result["scores"] if (score["subset"], score["metric"]) == (subset, "wer")][-1]


@pytest.mark.parametrize("runaway", [LOOP, "and then " * 40, "谢谢大家" * 30, f"{TRUTH[0]} {RAMBLE}"])
def test_runaway_is_named_and_the_other_rows_get_their_own_verdict(compare, runaway):
    base = [text.rpartition(" ")[0] for text in TRUTH]
    result = compare(base, first_replaced(runaway))
    assert runaway_rows(result) == [0, 1]
    assert result["models"][1]["runaways"][0]["truth"] == TRUTH[0]
    assert any("tuned repeats itself or writes far too much in 1 row" in each for each in result["conclusions"])
    assert word_errors(result, "all")["outcome"] == "unclear"
    others = word_errors(result, "without_runaways")
    assert (others["rows"], others["value"], others["outcome"]) == (7, 0, "better")


def test_runaway_of_the_baseline_is_no_clear_gain(compare):
    result = compare(first_replaced("and then " * 40), TRUTH)
    assert runaway_rows(result) == [1, 0]
    assert (word_errors(result, "all")["outcome"], word_errors(result, "all")["leaning"]) == ("unclear", "better")
    assert "tuned has fewer word errors than base, 0 against 80" in result["conclusions"][0]


def test_multiplied_rate_is_stated_without_a_runaway_too(compare):
    result = compare(first_replaced(f"Well {TRUTH[0]}"), first_replaced(""))
    assert runaway_rows(result) == [0, 0]
    assert "tuned has more word errors than base, 9 against 1" in result["conclusions"][0]
    assert "does not clearly differ" not in result["conclusions"][0]


def test_one_wrong_word_is_no_verdict(compare):
    result = compare(TRUTH, first_replaced(f"Well {TRUTH[0]}"))
    assert runaway_rows(result) == [0, 0] and not word_errors(result, "all").get("leaning")
    assert "does not clearly differ" in result["conclusions"][0]


def test_spoken_repeats_are_no_runaway_unless_they_are_multiplied(compare):
    truth = first_replaced("Row, row, row your boat. " * 8)
    result = compare(first_replaced("Row, row, row your boat. " * 7), first_replaced(truth[0] * 4), truth)
    assert runaway_rows(result) == [0, 1]


@pytest.mark.slow
def test_long_answer_to_a_question_is_no_runaway_but_a_loop_is(compare):
    assert runaway_rows(compare(first_replaced(RAMBLE), first_replaced(LOOP), prompts=True)) == [0, 1]
