"""The worked example in docs/explanation/quorum.md shows what the server reports after each answer."""

import json
import re
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

import pytest
import yaml

from support.program import REPOSITORY
from support.server import PASSWORD, Client, Server, set_up_token, wait_for

PAGE = REPOSITORY / "docs/explanation/quorum.md"
TEXT = PAGE.read_text()
EXAMPLES = REPOSITORY / "examples"
ANNOTATORS = ["Ann", "Ben", "Cy"]
TABLE_HEADER = "| who | answer | state | label | Quorum's explanation |\n|---|---|---|---|---|\n"


class Step(NamedTuple):
    who: str
    answer: str
    state: str
    label: str
    reason: str


class Example(NamedTuple):
    """A table of the page, and the ticket's text or the recording's name from the paragraph above the table."""

    subject: str
    steps: list[Step]

    @property
    def is_recording(self) -> bool:
        return self.subject.endswith(".mp3")


def examples_on_page() -> list[Example]:
    pattern = rf'(?:ticket reads "([^"]+)"|recording `(\S+\.mp3)`[^|]+?)\n\n{re.escape(TABLE_HEADER)}((?:\|.*\n)+)'
    examples = [
        Example(ticket or recording, [
            Step(*(cell.strip(" `") for cell in row.strip("|").split("|"))) for row in rows.splitlines()])
        for ticket, recording, rows in re.findall(pattern, TEXT)]
    assert examples and len(examples) == TEXT.count(TABLE_HEADER)
    return examples


@pytest.fixture(scope="module")
def people(tmp_path_factory):
    """A client for each person on the page. The reviewer is also the admin."""
    data = tmp_path_factory.mktemp("quorum-example") / "data"
    with Server(data) as visitor:
        visitor.call("POST", "/api/v1/setup", {"token": set_up_token(data), "name": "Reviewer", "password": PASSWORD})
        reviewer = visitor.log_in("Reviewer")
        for name in ANNOTATORS:
            reviewer.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
        yield {"Reviewer": reviewer} | {name: visitor.log_in(name) for name in ANNOTATORS}


def create_project(admin: Client, example: Example) -> str:
    """Creates a project whose only task is the example's subject, and returns the project's path."""
    if example.is_recording:
        question = {"kind": "transcription"}
        upload, content = f"sources?filename={example.subject}", (EXAMPLES / "asr" / example.subject).read_bytes()
    else:
        assert example.subject in (EXAMPLES / "tickets.csv").read_text()
        question = {"kind": "classification", "labels": ["billing", "delivery", "product"]}
        upload, content = "imports?filename=ticket.jsonl&as=items", json.dumps({"text": example.subject}).encode()
    project = admin.call("POST", "/api/v1/projects", {"name": example.subject, "policy": "2/3"} | question)
    path = f"/api/v1/projects/{project['id']}"
    for name in ANNOTATORS:
        admin.call("POST", f"{path}/members", {"name": name, "role": "annotator"})
    admin.call("POST", f"{path}/{upload}", content, "application/octet-stream")
    return path


@pytest.mark.parametrize("example", examples_on_page(), ids=lambda example: Path(example.subject).stem[:20])
def test_each_answer_has_the_outcome_on_the_page(people, example):
    reviewer = people["Reviewer"]
    project = create_project(reviewer, example)
    (task,) = wait_for(lambda: reviewer.call("GET", f"{project}/tasks")["tasks"], "the task")
    for step in example.steps:
        if step.who == "Reviewer":
            decision = {"action": "decide", "label": step.answer}
            reviewer.call("POST", f"/api/v1/tasks/{task['id']}/adjudication", decision)
        else:
            assignment = people[step.who].call("POST", f"{project}/assignments")["assignment"]
            people[step.who].call("POST", f"/api/v1/assignments/{assignment['id']}/annotation", {"answer": step.answer})
        task = reviewer.call("GET", f"/api/v1/tasks/{task['id']}")
        label = task["consensus"]["label"] if task["consensus"] else ""
        assert Step(step.who, step.answer, task["state"], label, task["reason"]) == step
    assert [name for name in ANNOTATORS if people[name].call("POST", f"{project}/assignments")] == []


def test_the_defaults_are_those_on_the_page(people):
    def create(kind: str) -> dict:
        return people["Reviewer"].call("POST", "/api/v1/projects", {"name": kind, "kind": kind, "policy": "2/3"})

    transcription = create("transcription")
    assert transcription["match"] == "word"
    assert set(transcription["normalisation"]) == {"case", "punctuation", "white_space", "spelling"}
    assert transcription["adjudication"]["experts"] == 1
    assert create("rating")["tolerance"] == 0


def test_the_project_file_changes_the_defaults(people):
    settings = yaml.safe_load(re.search(r"```yaml\n(.*?)```", TEXT, re.DOTALL)[1])
    project = people["Reviewer"].call("POST", "/api/v1/projects", settings)
    assert {name: project[name] for name in settings} == settings


def test_the_picture_has_the_answers_and_labels_of_the_settled_examples():
    picture = ElementTree.parse(PAGE.with_suffix(".svg")).getroot()
    words = " ".join(picture.itertext()).split()
    labels = [text.text for text in picture.find(".//*[@class='on-label']")]
    settled = [example.steps for example in examples_on_page() if example.steps[-1].state == "settled"]
    assert labels == [steps[-1].label for steps in settled]
    assert {word for steps in settled for step in steps for word in step.answer.split()} <= set(words)


def test_the_controls_in_bold_exist():
    controls = json.loads((REPOSITORY / "static/locales/en.json").read_text()).values()
    assert set(re.findall(r"\*\*(.+?)\*\*", TEXT)) <= set(controls)
