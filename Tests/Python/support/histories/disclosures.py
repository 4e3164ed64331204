"""Finds the labels, and other people's answers, that a reply shows.

Objects are recognised by their fields, so a new call that returns them is covered as well.
"""

import csv
import json

from support.histories import forms
from support.histories.event import Event
from support.histories.snapshot import vote_of

# These show every example of a version.
WHOLE_VERSION = {
    "evaluate_version", "get_export_archive", "get_export_file", "get_findings", "get_report", "get_report_html"}


def disclosed_answers(event: Event) -> list[tuple[int, str]]:
    """Each with its task."""
    if not (event.reply.ok and event.person):
        return []
    answers = [answer for node in _objects(event.reply.json) for answer in _shown_by(node, event)]
    return answers + list(_shown_by_operation(event))


def _objects(value):
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for element in value:
            yield from _objects(element)


def _shown_by(node: dict, event: Event):
    name = event.person.name
    if "consensus" in node and node.keys() & {"annotations", "leading"}:
        yield from ((node["id"], answer) for answer in _shown_by_task(node, event))
    elif node.get("label") and node.get("expert", name) != name:
        if "task" in node:
            yield node["task"], node["label"]
        else:
            decisions = event.before.rows["decisions"]
            yield from ((row.task, node["label"]) for row in decisions if row.group_act == node["id"])
    elif "task" in node and {"before", "after"} <= node.keys():
        # A difference between versions has examples, and the preview of a spelling has their texts.
        sides = filter(None, [node["before"], node["after"]])
        yield from ((node["task"], side if isinstance(side, str) else side["label"]) for side in sides)


def _shown_by_task(task: dict, event: Event):
    if task["consensus"]:
        yield task["consensus"]["label"]
    yield from (vote["answer"] for vote in task.get("annotations", []) if vote["annotator"] != event.person.name)
    if task.get("leading") and not vote_of(event.before.tasks[task["id"]], event.person.id):
        yield task["leading"]["answer"]
    if task.get("answer") and task["answer"]["answer"] != task["own_answer"]:
        yield task["answer"]["answer"]


def _shown_by_operation(event: Event):
    reply, task = event.reply.json, event.parameters.get("task")
    match event.operation:
        case "get_label_history" if reply["label"]:
            yield task, reply["label"]["label"]
        case "list_uncounted_answers":
            entries = reply["answers"] + reply["returns"]
            yield from ((task, entry["answer"]) for entry in entries if entry["annotator"] != event.person.name)
        case "adjudicate_task" if "annotation" in event.body:
            yield from _vote_of_another(event.body["annotation"], event)
        case "return_answer":
            yield from _vote_of_another(event.parameters["annotation"], event)
        case "submit_answer" if reply.get("feedback"):
            [task] = [row.task for row in event.before.rows["assignments"] if row.id == event.parameters["assignment"]]
            yield task, event.before.tasks[task].label
        case "download_tasks" if event.parameters.get("format") == "jsonl":
            for row in map(json.loads, event.reply.content.splitlines()):
                yield int(row["task"]), _label_in(row, event)
        case "download_tasks" if event.parameters.get("format") == "table":
            tasks = {task.item: task.id for task in event.before.tasks.values() if task.item}
            for row in csv.DictReader(event.reply.content.decode("utf-8-sig").splitlines()):
                if row.get("item") in tasks:
                    yield tasks[row["item"]], _label_in(row, event)


def _vote_of_another(annotation: int, event: Event):
    for vote in event.before.rows["votes"]:
        if vote.id == annotation and vote.annotator != event.person.id:
            yield vote.task, vote.answer


def _label_in(row: dict, event: Event) -> str:
    """A download has a column for each question."""
    return json.dumps({name: row[name] for name in forms.names(event.before.form) if row.get(name) not in (None, "")})
