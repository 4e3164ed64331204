"""Other tools' exports arrive with their answers, and every import says what it left out."""

import csv
import functools
import io
import json
import random
import zipfile

import pytest

from support import consensus
from support.measure import measure, values
from support.recordings import recording
from support.run_size import quick_or_whole
from support.tool_exports import (
    EXPORTS,
    MAJORITY,
    PEOPLE,
    TEXTS,
    Project,
    delimited,
    label_studio,
    lines,
    mechanical_turk,
    parquet,
    region,
    votes,
)

ENTITIES = {"kind": "span", "labels": ["PER", "home town"], "policy": "1/1"}
SENTENCE = "Mira Holt Ada left Old Bergen ."
MARKED = {SENTENCE: [("Mira Holt", "PER"), ("Ada", "PER"), ("Old Bergen", "home town")], "Nothing happened": []}
SCHEMES = {
    "iob2": "B-PER I-PER B-PER O B-home_town I-home_town O", "iob1": "I-PER I-PER B-PER O I-home_town I-home_town O",
    "bioes": "B-PER E-PER S-PER O B-home_town E-home_town O", "bilou": "B-PER L-PER U-PER O B-home_town L-home_town O",
}


@pytest.fixture
def new(site, tmp_path):
    return functools.partial(Project, site, tmp_path)


def voted(path, *options) -> list[dict]:
    return list(csv.DictReader(io.StringIO(consensus.run(path, "--out", "-", *options).stdout)))


def conll(scheme="iob2") -> str:
    tagged = zip(SENTENCE.split(), SCHEMES[scheme].split(), strict=True)
    first = "".join(f"{token} X _ {tag}\n" for token, tag in tagged)
    return f"-DOCSTART- -X- -X- O\n\n{first}\nNothing X _ O\nhappened X _ O\n"


def studio_task(number, data, *results, **more) -> dict:
    annotations = [{"completed_by": person, "result": result} for person, result in enumerate(results, 1)]
    return {"id": number, "data": data, "annotations": annotations} | more


@pytest.mark.slow
@pytest.mark.parametrize("name", EXPORTS)
def test_import_consensus_and_measure_read_the_same_votes(new, name):
    tool, content, reason = EXPORTS[name]
    project = new()
    done = project.load(name, content)
    assert (done["format"], done["items"], done["annotations"]) == (tool, 4, 12)
    assert project.labels() == MAJORITY
    assert [field["name"] for field in done["fields"] if field.get("taken_as") == "answers"] in (["mood"], ["accept"])
    dropped = [line for line in done["left_out"] if not line.startswith('"')]
    assert [reason in line for line in dropped] == ([True] if reason else [])

    rows = voted(project.folder / name)
    assert sorted(row["label"] for row in rows) == sorted(MAJORITY.values())
    assert [row["votes"] for row in rows] == ["3"] * 4
    workers = values(measure(project.folder / name, "--checks", "labels.workers"), "labels.workers")["workers"]
    assert [worker["answers"] for worker in workers] == [4, 4, 4]


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["studio.csv", "hub.jsonl", "forms.csv"])
def test_a_preview_has_what_it_takes_to_propose_a_project(site, name):
    tool, content, _ = EXPORTS[name]
    shown = site.lead.call("POST", f"/api/v1/table-previews?filename={name}", content.encode(), "text/plain")
    assert (shown["tool"], shown["kinds"][0], shown["labels"], shown["votes"]) == (
        tool, "classification", ["bad", "good"], 3)
    assert (shown["questions"][0]["name"], shown["media"], shown["complete"]) == ("mood", "text", True)


@pytest.mark.slow
def test_a_preview_of_plain_votes_looks_far_into_the_file(site):
    rows = [{"id": item, "text": f"Text {item}", "annotator": name, "label": 5 if item == 1999 else 1 + item % 3}
            for name in PEOPLE for item in range(2000)]
    shown = site.lead.call("POST", "/api/v1/table-previews?filename=v.csv", delimited(rows).encode(), "text/csv")
    assert (shown["subject"], shown["kinds"][0], shown["votes"], shown["records"]) == ("annotations", "rating", 3, 6000)
    assert shown["questions"][0]["scale"] == {"min": 1, "max": 5}


def test_the_api_accounts_for_an_import(new):
    project = new()
    done = project.site.lead.call("POST", f"{project.root}/imports?filename=forms.csv",
                                  EXPORTS["forms.csv"][1].encode(), "text/csv")
    assert (done["format"], done["read_as"], done["records"]) == ("mturk", "a Mechanical Turk batch", 13)
    assert {field["name"]: field.get("taken_as") for field in done["fields"]} == {
        "Input.text": "texts", "mood": "answers", "why": None}
    assert project.tasks()[0]["annotations"][0]["submitted_at"].startswith("2025-03-01T18:00")


@pytest.mark.slow
def test_one_of_several_questions_is_chosen_by_the_labels_or_by_the_user(new):
    batch = mechanical_turk(lambda label, _: {"Answer.mood": label, "Answer.size": "big", "Answer.taste": "good"})
    project = new()
    assert "mood and taste; choose the question with --label" in project.refusal("b.csv", batch)
    assert "mood, size and taste" in project.refusal("b.csv", batch, "--label", "smell")
    done = project.load("b.csv", batch, "--label", "Answer.mood")
    assert project.labels() == MAJORITY and sum("choose this one" in line for line in done["left_out"]) == 2
    assert new(labels=["big", "small"]).load("b.csv", batch)["settled"] == 4


@pytest.mark.slow
def test_a_flat_export_of_one_annotator_finds_its_control_by_the_labels(new):
    rows = [{"annotation_id": item, "annotator": 1, "id": item, "lead_time": 1, "shop": "north", "mood": label,
             "text": text} for item, (text, label) in enumerate(MAJORITY.items(), 1)]
    rows.append({"id": 9, "shop": "south", "text": "Not labeled yet."})
    project = new(policy="1/1")
    assert project.load("export.csv", delimited(rows))["left_out"][0].startswith('"shop" left out: it is kept as')
    assert project.labels() == MAJORITY | {"Not labeled yet.": None}
    assert project.tasks()[0]["chunk"]["metadata"] == {"shop": "north"}


@pytest.mark.slow
@pytest.mark.parametrize(("settings", "cell", "label"), [
    ({"kind": "multilabel"}, {"choices": ["good", "bad"]}, '["bad","good"]'),
    ({"kind": "rating", "labels": []}, [{"rating": 4}], "4"),
    ({"kind": "span"}, [{"start": 0, "end": 4, "text": "Fine", "labels": ["good"]}],
     '[{"start":0,"end":4,"label":"good"}]'),
])
def test_flat_exports_hold_every_kind_of_answer(new, settings, cell, label):
    row = {"text": "Fine tea", "id": 1, "q": json.dumps(cell), "annotator": 1, "annotation_id": 1, "lead_time": 1}
    project = new(policy="1/1", **settings)
    project.load("export.csv", delimited([row]))
    assert project.labels() == {"Fine tea": label}


@pytest.mark.slow
def test_label_studio_changes_the_white_space_in_the_text_of_spans(new):
    text = "Mira\nHolt of Old   Bergen"
    spans = [region("e", "labels", start=0, end=9, text="Mira\\nHolt", labels=["PER"]),
             region("e", "labels", start=13, end=25, text="Old Bergen", labels=["home town"])]
    project = new(**ENTITIES)
    # A storage has a file for each task.
    project.load("1.json", json.dumps(studio_task(1, {"text": text}, spans), indent=1))
    assert project.spans() == {text: [("Mira\nHolt", "PER"), ("Old   Bergen", "home town")]}


@pytest.mark.slow
def test_the_address_of_a_file_is_no_text(new):
    addresses = ["/data/upload/4/00c9a425-note.txt", "s3://notes/1.txt", "https://example.com/cat.jpg"]
    export = json.dumps([studio_task(number, {"text": address}) for number, address in enumerate(addresses)])
    assert "3 records left out: the export has only the address of a file" in new().refusal("e.json", export)


def test_exports_with_the_same_ids_are_not_confused(new):
    project = new()
    project.load("first.json", label_studio())
    second = label_studio().replace("Boils fast", "Another text").replace('"bad"', '"good"')
    done = project.load("second.json", second)
    assert (done["items"], done["items_present"]) == (1, 3)
    assert "1 of the file's IDs belong to other texts" in done["notes"][0]
    assert "5 of the answers already present differ" in done["notes"][1]
    assert project.load("second.json", second)["items"] == 0
    assert project.labels() == MAJORITY | {"Another text.": "good"}


@pytest.mark.slow
def test_answers_and_drafts_reach_recordings(new):
    clip = recording(["digits/4"], 3)
    project = new(policy="1/1")
    project.site.upload(project.created, "take 1.wav", clip)
    data = {"audio": "/data/upload/4/0f2c1a9b-take_1.wav", "room": "attic"}
    export = [studio_task(1, data, [region("q", "choices", choices=["bad"])]), studio_task(2, {"audio": "/a/b.wav"})]
    done = project.load("e.json", json.dumps(export))
    assert "upload it first" in done["left_out"][0] and "do not keep the fields room" in " ".join(done["notes"])
    assert project.labels("filename") == {"take 1.wav": "bad"}

    project = new(kind="transcription", labels=[], policy="1/1")
    project.site.upload(project.created, "take 1.wav", clip)
    draft = {"model_version": "asr", "score": 0.9, "result": [region("t", "textarea", text=["for"])]}
    assert project.load("e.json", json.dumps([studio_task(1, data, predictions=[draft])]))["predictions"] == 1
    record = {"audio": "data:audio/x-wav;base64,UklGRg==", "text": "take 1", "meta": {"file": "take 1.wav"},
              "_input_hash": 1, "transcript": "four", "answer": "accept"}
    project.load("db.jsonl", lines([record]))
    assert project.labels("filename") == {"take 1.wav": "four"}


def decision(text, answer, **more) -> dict:
    return {"text": text, "_input_hash": len(text), "answer": answer, "_annotator_id": "ann-x"} | more


@pytest.mark.slow
def test_binary_decisions_on_labels_are_joined(new):
    decided = [("A", "good", "accept"), ("Bb", "good", "reject"), ("Ccc", "good", "accept"), ("A", "bad", "accept"),
               ("Bb", "bad", "reject")]
    export = lines(decision(text, answer, label=label, _view_id="classification") for text, label, answer in decided)
    project = new(kind="multilabel", policy="1/1")
    assert "only some of the labels" in project.load("db.jsonl", export)["left_out"][0]
    assert project.labels() == {"A": '["bad","good"]', "Bb": "[]", "Ccc": None}
    assert [row["label"] for row in voted(project.folder / "db.jsonl")] == ['["bad","good"]', "[]"]
    assert [row["label"] for row in voted(project.folder / "db.jsonl", "--label", "good")] == [
        "accept", "reject", "accept"]
    project = new(policy="1/1")
    project.load("db.jsonl", export, "--label", "good")
    assert project.labels() == {"A": "good", "Bb": "bad", "Ccc": "good"}


@pytest.mark.slow
def test_binary_decisions_on_spans_are_joined(new):
    decided = [(0, 9, "accept"), (14, 18, "reject"), (10, 13, "accept")]
    project = new(**ENTITIES)
    project.load("db.jsonl", lines(
        decision(SENTENCE, answer, _view_id="ner", spans=[{"start": start, "end": end, "label": "PER"}])
        for start, end, answer in decided))
    assert project.spans() == {SENTENCE: MARKED[SENTENCE][:2]}


def test_gold_and_suggestions_keep_their_roles(new):
    project = new()
    row = {"INPUT:text": "Fine", "OUTPUT:mood": "bad", "GOLDEN:mood": "good"}
    done = project.load("a.tsv", delimited([row | {"ASSIGNMENT:worker_id": name} for name in PEOPLE], "\t"))
    assert (done["gold"], done["annotations"], done["left_out"], project.labels()) == (1, 3, [], {"Fine": "good"})
    suggested = [{"id": "r", "_server_id": "s", "text": "Tea", "mood.suggestion": 1, "mood.suggestion.agent": "m"}]
    features = {"mood.suggestion": {"names": ["good", "bad"], "_type": "ClassLabel"}}
    assert project.load("hub.parquet", parquet(suggested, features))["predictions"] == 1


@pytest.mark.slow
def test_doccano_has_a_file_for_each_annotator(new):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for person in PEOPLE:
            archive.writestr(f"{person}@example.com.jsonl", lines(
                {"id": item, "text": text, "label": [label], "Comments": []}
                for item, text, _, name, label in votes() if name == person))
    project = new()
    assert project.run("export.zip", file.getvalue()).returncode == 0
    assert project.labels() == MAJORITY
    assert [(row["label"], row["votes"]) for row in voted(project.folder / "export.zip")] == [
        (label, "3") for label in MAJORITY.values()]
    shown = project.load("export.zip", file.getvalue(), "--preview")
    assert (shown["tool"], shown["votes"]) == ("doccano", 3)


@pytest.mark.slow
def test_spacy_categories_are_answers_or_drafts(new):
    export = lines({"text": text, "cats": {name: float(name == label) for name in ("good", "bad")}}
                   for text, label in MAJORITY.items())
    project = new(policy="1/1")
    assert project.load("cats.jsonl", export, "--as", "predictions")["predictions"] == 4
    assert project.load("cats.jsonl", export)["items"] == 0
    assert project.labels() == MAJORITY


@pytest.mark.slow
@pytest.mark.parametrize(("scheme", "name", "encode"), [
    ("iob2", "train.conll", str.encode), ("iob1", "eng.testa", lambda text: text.replace("\n", "\r\n").encode()),
    ("bioes", "train.txt", lambda text: text.encode("utf-16")),
    ("bilou", "train.tsv", lambda text: text.replace(" ", "\t").replace("\n", "\r").encode("utf-8-sig")),
])
def test_conll_is_recognised_in_any_scheme_and_encoding(new, scheme, name, encode):
    project = new(**ENTITIES)
    assert project.load(name, encode(conll(scheme)))["format"] == "conll"
    assert project.spans() == MARKED


def test_the_tags_of_token_lists_may_be_class_indices(new):
    names = ["O", "B-PER", "I-PER", "B-home_town", "I-home_town"]
    rows = [{"tokens": SENTENCE.split(), "ner_tags": [names.index(tag) for tag in SCHEMES["iob2"].split()]},
            {"tokens": ["Nothing", "happened"], "ner_tags": [0, 0]}]
    project = new(**ENTITIES)
    assert "numbers that the file does not name" in project.load("t.jsonl", lines(rows))["left_out"][0]
    project.load("t.parquet", parquet(rows, {"ner_tags": {"feature": {"names": names}}}))
    assert project.spans() == MARKED


def test_token_lists_keep_their_annotators_and_their_other_labels(new):
    row = {"text": "Ada sings", "tokens": ["Ada", "sings"], "tags": ["B-PER", "O"], "label": "good"}
    table = lines(row | {"annotator": name} for name in PEOPLE)
    for project in (new(**ENTITIES), new()):
        done = project.load("t.jsonl", table, "--as", "annotations")
        assert (done["items"], done["annotations"], done["settled"]) == (1, 3, 1)


@pytest.mark.slow
def test_a_text_file_has_one_text_a_line_unless_it_is_a_table(new):
    project = new()
    done = project.load("lines.txt", ("\r\n\r\n".join(TEXTS)).encode("cp1252"))
    assert (done["format"], done["records"], list(project.labels())) == ("lines", 4, TEXTS)
    assert project.load("table.txt", "id,text\n1,Tea\n")["format"] == "csv"


@pytest.mark.slow
def test_a_plain_table_says_that_its_answers_were_not_taken(new):
    table = delimited([{"text": text, "annotator": name, "label": label} for _, text, _, name, label in votes()])
    project = new()
    said = project.run("votes.csv", table).stdout
    assert '"label" left out' in said and "--as annotations takes them" in said
    assert "12 records" in project.run("min.json", EXPORTS["min.json"][1], "--dry-run").stdout
    assert project.load("batch.csv", EXPORTS["batch.csv"][1], "--format", "csv", "--dry-run")["read_as"] == "a table"
    wrong = project.refusal("votes.csv", table.replace("bad", "poor"), "--as", "annotations")
    assert 'row 2, label: "poor" is not a label of this project; add it' in wrong


@pytest.mark.slow
def test_ratings_may_have_a_point_and_a_column_for_each_rater(new):
    project = new(kind="rating", labels=[])
    done = project.load("r.csv", "text,rater_1,rater_2\nTea,4.0,4\nMilk,,2.0\n", "--as", "annotations")
    assert (done["annotations"], project.labels()) == (3, {"Tea": "4", "Milk": None})


def test_the_majority_of_all_imported_answers_settles_a_task(site_on_each_database, tmp_path):
    def table(text, labels, first=0):
        return delimited([{"text": text, "annotator": f"p{person}", "label": label}
                          for person, label in enumerate(labels.split(), first)])

    project = Project(site_on_each_database, tmp_path)
    assert project.load("a.csv", table("Tea", "good good bad bad bad"), "--as", "annotations")["notes"] == []
    project.load("b.csv", table("Milk", "good good"), "--as", "annotations")
    late = project.load("c.csv", table("Milk", "bad bad bad", 2), "--as", "annotations")
    assert project.labels() == {"Tea": "bad", "Milk": "good"}
    assert late["notes"][0].startswith("1 of the tasks settled on their first answers")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(1, 20)))
def test_damaged_exports_are_read_or_refused(new, seed):
    source = random.Random(seed)
    junk = ["", "null", "-1", "1e999", "9" * 30, '"', "[]", "{}", "[" * 40, "\t", "\n", "NaN", "\\u0000", "true"]
    files = {name: content for name, (_, content, _) in EXPORTS.items() if isinstance(content, str)}
    project = new(**source.choice([{}, ENTITIES, {"kind": "multilabel"}]))
    for name, content in (files | {"train.conll": conll()}).items():
        words = content.split(" ")
        for _ in range(source.randint(1, 3)):
            index = source.randrange(len(words))
            words[index] = source.choice(junk) + ("," if words[index].endswith(",") else "")
        done = project.run(name, " ".join(words), source.choice(["--dry-run", "--preview"]))
        assert done.returncode in (0, 2), (name, done.stderr)
