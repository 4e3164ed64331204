"""A project of one kind loses no way of importing when it gets a comment box."""

import json

import pytest

from support.crew import Project, running_crew
from support.cuts import bursts
from support.form_imports import lines, zipped

COMMENT = {"name": "remark", "kind": "text", "match": "none", "optional": True}
PETS = {"kind": "classification", "labels": ["cat", "dog"]}
SPEECH = {"kind": "transcription", "chunking": {"min": 1, "max": 2.5, "pause": 0.3}}
PAIRS = {"kind": "pairwise", "labels": []}
PAIR_ROWS = "prompt,a,b,annotator,label\nWhich?,Apples,Pears,old,a\n,Figs,Plums,old,b\n"
RECORDING = ("talk.wav", bursts(1), None)
WORDS = [{"word": "Good", "confidence": 0.2}, {"word": "day", "confidence": 0.9}]
CASES = {
    "usual column names": (PETS, [("a.csv", "sentence,worker,category\nIt purrs.,old,cat\n", "annotations")]),
    "class folders": (PETS, [("a.zip", zipped({"cat/1.txt": "It purrs.", "dog/2.txt": "It barks."}), "annotations")]),
    "a rejection in Prodigy": (PETS, [("a.jsonl", lines(
        {"text": "It barks.", "label": "cat", "answer": "reject", "_input_hash": 1, "_task_hash": 2,
         "_view_id": "classification", "_annotator_id": "old"}), "items")]),
    "Label Studio's own names": (PETS, [("a.json", json.dumps([{
        "id": 1, "data": {"review": "It purrs."}, "annotations": [
        {"completed_by": 1, "result": [
            {"from_name": "pet", "to_name": "t", "type": "choices", "value": {"choices": ["cat"]}}]}]}]), "items")]),
    "pairs": (PAIRS, [("a.csv", PAIR_ROWS, "annotations")]),
    "subtitles": (SPEECH, [RECORDING, ("talk.srt", "1\n00:00:00,100 --> 00:00:01,000\nGood day\n", "annotations")]),
    "a corpus": (SPEECH, [
        ("a.zip", zipped({"1.wav": bursts(1), "metadata.csv": "file_name,sentence\n1.wav,Good day\n"}),
         "annotations")]),
    "timed predictions": (SPEECH | {"dispatch": {"prefill": True, "holdout": 0}}, [RECORDING, ("a.jsonl", lines(
        {"source": "talk.wav", "start": 0.1, "end": 1, "label": "Good day", "model": "m", "words": WORDS}),
        "predictions")]),
}


@pytest.fixture(scope="module")
def crew(tmp_path_factory):
    with running_crew(tmp_path_factory.mktemp("comment-box"), "sqlite") as running:
        yield running


def add_question(project: Project, question: dict) -> str:
    """Returns the name of the first question."""
    form = project.call("lead", "GET", "")["form"]
    form = {"fields": form["fields"], "questions": [*form["questions"], question]}
    options = {"content_type": "application/merge-patch+json", "headers": {"If-Match": "*"}}
    return project.call("lead", "PATCH", "", {"form": form}, **options)["form"]["questions"][0]["name"]


def send(project: Project, name: str, content: str | bytes, subject: str | None):
    if subject is None:
        return project.crew.site.upload({"id": project.id}, name, content)
    body = content.encode() if isinstance(content, str) else content
    path = f"/imports?filename={name}&as={subject}"
    return project.call("lead", "POST", path, body, content_type="application/octet-stream")


def outcome(project: Project, question: str | None) -> list:
    def value(answer: str) -> str:
        return json.loads(answer)[question] if question else answer

    if served := project.take("ann"):
        return [value(served["task"]["suggestion"]), served["task"]["suggestion_words"]]
    return [
        ([task["chunk"].get(key) for key in ("text", "a", "b", "metadata")], value(task["consensus"]["label"]))
        for task in project.tasks()]


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_an_import_gives_the_same_tasks_and_answers(crew, case):
    settings, files = CASES[case]
    plain, grown = (Project(crew, policy="1/1", **settings) for _ in range(2))
    question = add_question(grown, COMMENT)
    for project in (plain, grown):
        for file in files:
            send(project, *file)
    assert outcome(grown, question) == outcome(plain, None) != []


@pytest.mark.slow
def test_comparisons_with_answers_can_grow(crew):
    project = Project(crew, policy="1/1", **PAIRS)
    send(project, "a.csv", PAIR_ROWS, "annotations")
    digest = project.call("lead", "POST", "/versions", {})["digest"]
    add_question(project, {"name": "fruit", "kind": "span", "labels": ["fruit"], "on": "b", "earlier_tasks": "ask"})
    send(project, "a.csv", PAIR_ROWS, "items")
    assert len(project.tasks()) == 2
    assert len(project.call("lead", "GET", "/task-search?q=Plums")["tasks"]) == 1
    served = project.take("ann")
    assert served["task"]["chunk"]["fields"] == {"text": "Which?", "a": "Apples", "b": "Pears"}
    with pytest.raises(AssertionError, match=": 422 "):
        project.send("ann", "POST", served, {"fruit": [{"start": 0, "end": 6, "label": "fruit"}]})
    marked = [{"start": 0, "end": 5, "label": "fruit"}]
    project.send("ann", "POST", served, {"fruit": marked})
    assert json.loads(project.tasks()[0]["consensus"]["label"]) == {"label": "a", "fruit": marked}
    assert project.call("lead", "GET", "/versions/v1")["digest"] == digest


def test_a_comment_box_relabels_nothing(crew):
    project = crew.texts(2, "1/1")
    _, second = (project.answer("ann", "cat")["task"]["id"] for _ in range(2))
    project.freeze()
    project.call("lead", "POST", "/task-actions", {"action": "label", "label": "dog", "tasks": [second]})
    add_question(project, COMMENT)
    diff = project.call("lead", "GET", f"/versions/{project.freeze()}/diff")
    assert (diff["unchanged"], diff["relabeled"]["count"]) == (1, 1)
