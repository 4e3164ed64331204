"""What `quorum measure` finds in chats, pairs, preferences, tokens, pictures and windows."""

import base64
import json
import random
import subprocess

import numpy
import pytest

from support.measure import measure, run, run_clean
from support.program import quorum_binary
from support.shapes import by_id, examples, failures, png, save, sentence, split_options, turns


def check(name, *arguments):
    return by_id(measure(*arguments, "--checks", name))[name]


@pytest.mark.parametrize(("kind", "column"), [("preference", "prompt"), ("triplets", "anchor"), ("tokens", "tokens")])
def test_an_input_with_another_target_fails(tmp_path, kind, column):
    train, test = examples(kind, 50, 1), examples(kind, 20, 2)
    for own, other in zip(train, test[:4], strict=False):
        own[column] = other[column]
    found = check("leakage.exact_overlap", *split_options(tmp_path, train, test))
    assert found["verdict"] == "fail" and found["summary"].startswith("4 of 20 test")


def test_a_pair_in_the_other_order_is_a_copy_and_one_shared_sentence_is_a_part(tmp_path):
    train, test = examples("pairs", 50, 1), examples("pairs", 20, 2)
    train += [row | {"question1": row["question2"], "question2": row["question1"]} for row in test[:3]]
    for own, other in zip(train, test[3:8], strict=False):
        own["question2"] = other["question1"]
    found = by_id(measure(*split_options(tmp_path, train, test), "--checks", "leakage"))
    assert found["leakage.exact_overlap"]["summary"] == "3 of 20 test rows are also in train"
    assert found["leakage.parts"]["verdict"] == "warn"
    assert found["leakage.parts"]["summary"].startswith("5 of 20 test rows share a part")
    example = found["leakage.parts"]["examples"][0]
    assert example["text"] == example["twin_text"] == test[3]["question1"]


def test_a_prompt_with_another_judged_completion_fails_and_is_cleaned(tmp_path):
    train, test = examples("unpaired", 50, 1), examples("unpaired", 20, 2)
    train[0]["prompt"] = test[0]["prompt"]
    options = split_options(tmp_path, train, test)
    assert check("leakage.parts", *options)["verdict"] == "fail"
    run_clean(*options, "--out", tmp_path / "clean")
    assert check("leakage.parts", tmp_path / "clean")["verdict"] == "pass"


def test_questions_about_one_passage_are_not_duplicates_but_a_reworded_one_is(tmp_path):
    generator = random.Random(1)
    passages = [sentence(generator, 120) for _ in range(15)]
    rows = [{"context": passage, "question": sentence(generator, 20), "answer": sentence(generator, 2)}
            for passage in passages for _ in range(4)]
    assert check("duplicates.near", save(rows, tmp_path / "a.jsonl"))["verdict"] == "pass"
    rows += [row | {"question": "Please, " + row["question"]} for row in rows[:20]]
    assert check("duplicates.near", save(rows, tmp_path / "b.jsonl"))["values"]["splits"][0]["surplus_rows"] == 20


def test_a_stock_system_message_hides_no_prompt(tmp_path):
    generator = random.Random(1)
    prompts = [sentence(generator) for _ in range(60)]

    def chats(prompts, system):
        return [{"messages": turns(prompt, sentence(generator), system=system)} for prompt in prompts]

    options = split_options(tmp_path, chats(prompts[:45], "Be brief."), chats(prompts[40:], "Be thorough."))
    assert check("leakage.exact_overlap", *options)["summary"] == "5 of 20 test prompts are also in train"


@pytest.mark.slow
def test_pictures_in_chats_count_by_their_bytes(tmp_path):
    def chat(number):
        url = "data:image/png;base64," + base64.b64encode(png(number)).decode()
        parts = [{"type": "text", "text": "Which colour does this picture have, in one word?"},
                 {"type": "image_url", "image_url": {"url": url}}]
        return {"messages": turns(parts, random.Random(number).choice(["red", "green"]))}

    train = [chat(number) for number in range(40)]
    assert failures(measure(*split_options(tmp_path, train, [chat(number) for number in range(40, 60)]))) == []
    found = check("leakage.exact_overlap", *split_options(tmp_path, train, [chat(number) for number in range(37, 57)]))
    assert found["verdict"] == "fail" and found["summary"].startswith("3 of 20")


@pytest.mark.slow
def test_the_lists_override_the_shape(tmp_path):
    generator = random.Random(1)
    rows = [{"left": sentence(generator), "right": sentence(generator), "note": sentence(generator)} for _ in range(60)]
    options = split_options(tmp_path, [*rows[:40], rows[50] | {"right": "other", "note": "other"}], rows[40:])
    report = measure(*options, "--input", "left", "--target", "right", "--checks", "leakage.exact_overlap")
    shape = report["settings"]["examples"]
    assert (shape["input"], shape["target"], shape["ignored"]) == (["left"], ["right"], ["note"])
    assert failures(report) == ["leakage.exact_overlap"]
    assert check("leakage.exact_overlap", *options, "--input", "left,right")["verdict"] == "pass"
    assert check("leakage.exact_overlap", *options, "--ignore", "right,note")["verdict"] == "fail"
    assert "did you mean 'left'" in run(*options, "--input", "lefts", expect=(2,)).stderr
    assert "two roles" in run(*options, "--input", "left", "--ignore", "left", expect=(2,)).stderr


@pytest.mark.slow
def test_labels_of_minus_one_are_withheld_unless_they_are_a_class(tmp_path):
    generator = random.Random(1)

    def rows(count, labels):
        return [{"text": sentence(generator), "label": generator.choice(labels)} for _ in range(count)]

    report = measure(*split_options(tmp_path, rows(80, [0, 1]), rows(40, [-1])))
    assert failures(report) == [] and any("only -1" in note for note in report["notes"])
    assert "splits.novel" in failures(measure(*split_options(tmp_path, rows(80, [0, 1]), rows(40, [-1, -1, 1]))))


@pytest.mark.slow
def test_tags_count_one_by_one(tmp_path):
    train, test = examples("multi-label", 80, 1), examples("multi-label", 40, 2)
    train += [row | {"labels": row["labels"][::-1]} for row in train[:10]]
    found = by_id(measure(*split_options(tmp_path, train, test)))
    assert [found[name]["verdict"] for name in ("labels.conflicts", "splits.novel")] == ["pass", "pass"]
    assert set(found["stats.labels"]["values"]["splits"][0]["counts"]) == set("abcdef")
    test[0]["labels"] = ["a", "z"]
    assert check("splits.novel", *split_options(tmp_path, train, test))["summary"].startswith("1 label in test")


def faults(path):
    return {entry["kind"]: entry["rows"] for entry in check("integrity.examples", path)["values"]["faults"]}


@pytest.mark.slow
def test_malformed_chats(tmp_path):
    rows = examples("openai", 40, 1)
    assert faults(save(rows + examples("tools", 5, 1), tmp_path / "sound.jsonl")) == {}
    rows += [{"messages": turns("Is anyone there?")}, {"messages": turns("Hello?", " ")},
             {"messages": turns("One", system=None) + turns("Two", "Three", system=None)}, {"messages": "no chat"}]
    assert faults(save(rows, tmp_path / "a.jsonl")) == {"no_target": 2, "role_order": 1, "no_chat": 1}
    judged = [row | {"label": index % 2 == 0} for index, row in enumerate(rows)]
    assert faults(save(judged, tmp_path / "judged.jsonl"))["no_target"] == 2


def test_malformed_preferences_and_triplets(tmp_path):
    rows = examples("preference", 40, 1)
    rows[0]["rejected"] = rows[0]["chosen"].upper()
    rows.append(rows[1] | {"chosen": rows[1]["rejected"], "rejected": rows[1]["chosen"]})
    assert faults(save(rows, tmp_path / "a.jsonl")) == {"equal_answers": 1, "reversed": 2}
    rows = [row | {"negative": [row["negative"]]} for row in examples("triplets", 40, 1)]
    rows[3]["negative"].append(rows[3]["positive"])
    assert faults(save(rows, tmp_path / "b.jsonl")) == {"positive_is_negative": 1}


def test_malformed_tags(tmp_path):
    rows = examples("tokens", 40, 1)
    in_iob1 = [row | {"ner_tags": [tag.replace("B-", "I-") for tag in row["ner_tags"]]} for row in rows]
    assert faults(save(in_iob1, tmp_path / "iob1.jsonl")) == {}
    rows[0]["ner_tags"].append("O")
    rows[1]["ner_tags"][:2] = ["B-X", "I-Y"]
    assert faults(save(rows, tmp_path / "a.csv")) == {"tag_count": 1, "tag_sequence": 1}


@pytest.mark.parametrize(("stride", "as_list"), [(1, False), (3, False), (2, True)])
def test_windows_fail_if_they_were_shuffled_before_splitting(tmp_path, stride, as_list):
    series = numpy.random.default_rng(1).normal(size=600).cumsum().round(4).tolist()
    windows = [series[start:start + 13] for start in range(0, 580, stride)]
    rows = [({"past": steps[:12]} if as_list else {f"x{step}": steps[step] for step in range(12)}) | {"y": steps[12]}
            for steps in windows]
    cut = len(rows) * 4 // 5
    in_order = check("leakage.windows", *split_options(tmp_path, rows[:cut], rows[cut:]))
    assert (in_order["verdict"], in_order["values"]["stride"]) == ("pass", stride)
    random.Random(1).shuffle(rows)
    assert check("leakage.windows", *split_options(tmp_path, rows[:cut], rows[cut:]))["verdict"] == "fail"


def test_numbered_columns_of_few_values_are_no_windows_and_a_series_may_stand_still(tmp_path):
    answers = numpy.random.default_rng(1).integers(1, 6, size=(800, 6)).tolist()
    rows = [{f"q{number}": answer for number, answer in enumerate(row)} for row in answers]
    assert check("leakage.windows", *split_options(tmp_path, rows[:600], rows[600:]))["verdict"] == "skipped"
    series = [*range(40), *[7] * 15, *range(50, 90)]
    rows = [{f"lag_{step}": series[start + step] for step in range(6)} for start in range(len(series) - 6)]
    assert faults(save(rows, tmp_path / "stuck.csv")) == {"stands_still": 10}


def test_search_finds_a_reply(tmp_path):
    rows = examples("sharegpt", 30, 1)
    command = [quorum_binary(), "search", save(rows, tmp_path / "a.jsonl"), "--json", "--for"]
    found = subprocess.run([*command, rows[17]["conversations"][1]["value"]], capture_output=True, check=True)
    assert json.loads(found.stdout)["examples"][0]["row"] == 17


def test_reordered_choices_are_the_same_question(tmp_path):
    generator = random.Random(2)
    rows = [{"question": sentence(generator), "choices": [sentence(generator, 4) for _ in range(4)], "answer": 0}
            for _ in range(60)]
    test = [row | {"choices": row["choices"][::-1], "answer": 3} for row in rows[:10]] + rows[50:]
    assert check("leakage.near_overlap", *split_options(tmp_path, rows[:50], test))["verdict"] == "fail"


@pytest.mark.slow
@pytest.mark.parametrize("column", ["video", "image_id"])
def test_one_question_about_other_media_is_another_example(column, tmp_path):
    rows = [{column: f"{number * 7919:032x}", "question": "Is there a dog in it?", "answer": ("yes", "no")[number % 2]}
            for number in range(100)]
    assert failures(measure(*split_options(tmp_path, rows[:70], rows[70:]))) == []
    assert "leakage.exact_overlap" in failures(measure(*split_options(tmp_path, rows[:70], rows[60:])))


def test_the_start_of_a_training_chat_is_a_leak_that_cleaning_repairs(tmp_path):
    generator = random.Random(3)
    rows = [{"messages": turns(*(sentence(generator) for _ in range(4)))} for _ in range(80)]
    options = split_options(tmp_path, rows[:50], rows[50:] + [{"messages": row["messages"][:3]} for row in rows[:5]])
    assert check("leakage.parts", *options)["verdict"] == "fail"
    run_clean(*options, "--out", tmp_path / "clean")
    assert check("leakage.parts", tmp_path / "clean")["verdict"] == "pass"


def test_squad_has_a_row_for_each_question(tmp_path):
    generator = random.Random(4)
    paragraphs = [{"context": sentence(generator, 60), "qas": [
        {"id": f"{number}-{index}", "question": sentence(generator), "answers": [{"text": sentence(generator, 2)}]}
        for index in range(2)]} for number in range(30)]
    for split, own in (("train", paragraphs[:20]), ("dev", paragraphs[17:])):
        article = {"title": split, "paragraphs": own}
        (tmp_path / f"{split}.json").write_text(json.dumps({"version": "1.1", "data": [article]}))
    assert check("leakage.exact_overlap", tmp_path)["summary"].startswith("6 of 26 dev")


@pytest.mark.slow
def test_many_numbered_tags_are_not_a_quantity(tmp_path):
    generator = random.Random(5)
    rows = [{"text": sentence(generator), "labels": generator.sample(range(1000, 1300), 3)} for _ in range(200)]
    report = measure(*split_options(tmp_path, rows[:150], rows[150:]))
    assert by_id(report)["leakage.exact_overlap"]["verdict"] == "pass"


def test_other_ratings_stay_and_lines_are_copied_as_they_are(tmp_path):
    generator = random.Random(6)
    rows = [{"prompt": sentence(generator), "response": sentence(generator), "helpfulness": 1, "hash": 2**63 + number}
            for number in range(40)]
    rows += [row | {"helpfulness": 4, "extra": True} for row in rows[:5]]
    path = save(rows + rows[:3], tmp_path / "rated.jsonl")
    run_clean(path, "--out", tmp_path / "clean", "--no-split")
    assert (tmp_path / "clean/data.jsonl").read_text().splitlines() == path.read_text().splitlines()[:45]


def test_a_benchmark_item_in_a_shared_system_message_is_found(tmp_path):
    generator = random.Random(7)
    items = [{"question": sentence(generator, 20)} for _ in range(5)]
    rows = [{"messages": turns(sentence(generator), sentence(generator))} for _ in range(30)]
    rows[0]["messages"][0]["content"] += " For example: " + items[0]["question"]
    reference = save(items, tmp_path / "b.jsonl")
    found = check("leakage.reference", save(rows, tmp_path / "a.jsonl"), "--reference", reference)
    assert found["summary"].startswith("1 of 30")


def test_a_pair_of_sentences_is_found_beside_its_translation(tmp_path):
    rows = [{"sentence_A_Ja": row["premise"], "sentence_B_Ja": row["hypothesis"], "image_ID": f"{number % 9}.jpg",
             "sentence_A_En": None, "sentence_B_En": None, "label": row["label"]}
            for number, row in enumerate(examples("inference", 60, 1))]
    found = measure(save(rows, tmp_path / "a.csv"), "--checks", "none")["settings"]["examples"]
    assert (found["shape"], found["input"][:2]) == ("pair", ["sentence_A_Ja", "sentence_B_Ja"])
