"""`--reference` finds the items of benchmarks, and cleaning drops their rows."""

import random

import pandas

from support.measure import measure, run, run_clean
from support.shapes import by_id, examples, save, sentence, turns


def contamination(*arguments):
    return by_id(measure(*arguments, "--checks", "leakage.reference"))["leakage.reference"]


def test_benchmarks_of_different_shapes_are_found_in_chats_and_dropped(tmp_path):
    generator = random.Random(1)
    problems = [{"problem": sentence(generator, 25), "answer": 4} for _ in range(20)]
    questions = [{"Frage": sentence(generator, 6), "A": "yes", "B": "no"} for _ in range(20)]
    reworded = problems[1]["problem"].split()
    reworded[12] = "changed"
    rows = examples("openai", 60, 1) + [
        {"messages": turns(f"{sentence(generator, 200)} {problems[0]['problem']}", sentence(generator))},
        {"messages": turns(sentence(generator), " ".join(reworded))},
        {"messages": turns(questions[0]["Frage"].upper(), sentence(generator))},
    ]
    options = [save(rows, tmp_path / "train.jsonl"), "--reference", save(problems, tmp_path / "problems.parquet"),
               "--reference", save(questions, tmp_path / "questions.csv")]
    found = contamination(*options)
    assert found["verdict"] == "fail" and found["summary"].startswith("3 of 63 data rows hold an item of")
    assert "problems.parquet" in found["summary"] and "questions.csv" in found["summary"]
    late = next(example for example in found["examples"] if example["row"] == 60)
    assert problems[0]["problem"][:40] in late["text"] and late["twin_text"][:40] == problems[0]["problem"][:40]
    run_clean(*options, "--no-split", "--out", tmp_path / "clean")
    changes = pandas.read_csv(tmp_path / "clean" / "changes.csv")
    assert list(changes["row"]) == [60, 61, 62] and set(changes["reason"]) == {"it holds an item of the reference"}
    assert contamination(tmp_path / "clean", *options[1:])["verdict"] == "pass"


def test_an_item_in_many_rows_is_found_but_a_benchmarks_instruction_is_not(tmp_path):
    generator = random.Random(1)
    instruction = "Answer the following question with a single letter and nothing else."
    benchmark = [{"task": instruction, "question": f"{instruction} {sentence(generator)}"} for _ in range(30)]
    reference = ["--reference", save(benchmark, tmp_path / "benchmark.jsonl")]
    rows = [{"text": f"{instruction} {sentence(generator)}"} for _ in range(50)]
    assert contamination(save(rows, tmp_path / "a.jsonl"), *reference)["verdict"] == "pass"
    rows += [{"text": f"{sentence(generator)} {benchmark[0]['question']}"} for _ in range(25)]
    assert contamination(save(rows, tmp_path / "b.jsonl"), *reference)["values"]["splits"][0]["rows"] == 25


def test_a_reference_that_cannot_be_used_is_an_error(tmp_path):
    data = save(examples("text", 30, 1), tmp_path / "data.jsonl")
    usable = save(examples("alpaca", 5, 1), tmp_path / "usable.jsonl")
    numbers = save([{"score": row, "label": "a"} for row in range(5)], tmp_path / "numbers.csv")
    for references in ([numbers], [usable, numbers]):
        error = run(data, *(word for path in references for word in ("--reference", path)), expect=(2,)).stderr
        assert "numbers.csv" in error and "no text of 5 or more words" in error


def test_a_gate_whose_checks_do_not_run_is_an_error(tmp_path):
    data = save(examples("text", 30, 1), tmp_path / "data.jsonl")
    assert "none of its checks" in run(data, "--checks", "duplicates", "--fail-on", "leakage", expect=(2,)).stderr
