"""Files and cells that were once read as something else."""

import json
from random import Random

import pyarrow
import pyarrow.parquet
import pytest

from support.measure import measure, run, run_clean
from support.shapes import by_id, examples, save, sentence, split_options


def chats(count, seed, speaker, text):
    random = Random(seed)
    return [
        {"messages": [{speaker: role, text: sentence(random)} for role in ("user", "assistant")]} for _ in range(count)
    ]


def test_a_turn_with_its_text_under_an_unknown_key_is_reported(tmp_path):
    rows = chats(40, 1, "role", "content") + chats(2, 2, "role", "said")
    found = by_id(measure(save(rows, tmp_path / "a.jsonl"), "--checks", "integrity.examples"))["integrity.examples"]
    assert found["summary"].startswith("2 rows of data that cannot be read as a chat, such as ")
    assert '"said"' in found["summary"]


@pytest.mark.parametrize("names", [("ClimateTrain", "ClimateTest"), ("datatraining", "datatest")])
def test_splits_are_found_at_the_end_of_a_name(names, tmp_path):
    for seed, name in enumerate(names):
        save(examples("text", 20, seed), tmp_path / f"{name}.csv")
    assert len(measure(tmp_path, "--checks", "none")["inputs"]) == 2


def test_two_files_that_name_no_split_are_not_joined(tmp_path):
    for seed, name in enumerate(["earliest", "latest"]):
        save(examples("text", 20, seed), tmp_path / f"{name}.csv")
    report = measure(tmp_path, "--checks", "none")
    assert list(report["subsets"]) == ["earliest", "latest"]
    assert "Are earliest.csv and latest.csv datasets of their own?" in report["doubts"][0]["question"]


@pytest.mark.parametrize("column", ["patientid", "spk_id", "speaker_name", "PatientNo"])
def test_six_people_in_both_splits_are_groups(column, tmp_path):
    train, test = (
        [row | {column: f"p{index % 6}"} for index, row in enumerate(examples("text", 30, seed))] for seed in (1, 2))
    found = by_id(measure(*split_options(tmp_path, train, test), "--checks", "leakage.group"))["leakage.group"]
    assert found["verdict"] == "warn" and f"'{column}'" in found["summary"]


@pytest.mark.parametrize("person, are_votes", [("user_id", False), ("rater_id", True)])
def test_ratings_are_votes_only_from_annotators(person, are_votes, tmp_path):
    random = Random(1)
    rows = [{person: user, "item_id": item, "rating": random.randint(1, 5)} for user in range(8) for item in range(30)]
    report = measure(save(rows, tmp_path / "a.csv"), "--checks", "labels.agreement")
    assert (report["checks"][0]["verdict"] != "skipped") == are_votes


def test_parallel_files_may_have_any_language_and_their_clean_copy_is_measurable(tmp_path):
    random = Random(1)
    (tmp_path / "data").mkdir()
    for split, languages in (("train", "en gl cs"), ("test_2020", "en gl cs"), ("test_2021", "en gl")):
        for language in languages.split():
            (tmp_path / f"data/{split}.{language}").write_text("".join(sentence(random) + "\n" for _ in range(30)))
    before = measure(tmp_path / "data", "--checks", "none")
    run_clean(tmp_path / "data", "--clean-format", "standard", "--out", tmp_path / "clean")
    assert before["inputs"][0]["columns"] == ["cs", "en", "gl"] and before["settings"]["left_out"] == []
    after = measure(tmp_path / "clean", "--checks", "none")
    assert [each["split"] for each in after["inputs"]] == ["train", "test_2020", "test_2021"]


def test_files_that_number_their_classes_differently_are_refused(tmp_path):
    for split, names in (("train", ["high", "low"]), ("test", ["low", "high"])):
        features = {"info": {"features": {"label": {"names": names, "_type": "ClassLabel"}}}}
        table = pyarrow.table({"text": [f"{split} {row}" for row in range(4)], "label": [0, 1, 0, 1]})
        table = table.replace_schema_metadata({"huggingface": json.dumps(features)})
        pyarrow.parquet.write_table(table, tmp_path / f"{split}.parquet")
    assert "0 in column 'label' means 'low' here, but 'high' in" in run(tmp_path, expect=(2,)).stderr


def test_a_decorator_after_an_escaped_line_break_is_no_address(tmp_path):
    def verdict(text):
        rows = [{"messages": [{"role": "user", "content": "How?"}, {"role": "assistant", "content": text}]}]
        return measure(save(rows, tmp_path / "a.jsonl"), "--checks", "privacy.pii")["verdict"]

    assert verdict("Like this:\n@app.route('/')") == "pass"
    assert verdict("Write to\nnora.quist@posteo.de") != "pass"
