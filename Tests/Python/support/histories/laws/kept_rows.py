"""Only unanswered tasks take a judge's verdict, and an export holds exactly the rows that meet its condition."""

import json
from dataclasses import dataclass

from support.exports import files_of, lineage_of, manifest_of
from support.histories import forms
from support.histories.snapshot import Snapshot


@dataclass
class Condition:
    question: str
    # As `forms.values_in` gives them.
    values: list[str]

    def __str__(self) -> str:
        return f"{self.question}={'|'.join(self.values)}"

    def is_met_by(self, label: str) -> bool:
        return not set(self.values).isdisjoint(answers_in(label, self.question))


def answers_in(label: str, question: str) -> list[str]:
    value = forms.values_in(label).get(question)
    return [] if value is None else json.loads(value) if value.startswith("[") else [value]


def check_verdicts(examples: dict[int, list], before: Snapshot, after: Snapshot, drawn: set[int]) -> None:
    """For a version that has just been frozen with a judge."""
    for id, [example, *evidence] in examples.items():
        task = before.tasks[id]
        assert (task.state, task.label) == (after.tasks[id].state, after.tasks[id].label), f"freezing changed {task}"
        if task.state == "settled":
            assert example.method == task.method, f"{example} has not the label of {task}"
            continue
        assert (example.method, example.split, len(evidence)) == ("prediction", "train", 1), (example, evidence)
        assert task.state == "open" and not (task.gold or task.private_flags or id in drawn), f"{task} took a verdict"


def export_has_the_kept_rows(history, version: str, condition: Condition) -> None:
    """Exports twice. The step has made sure that some row meets the condition."""
    examples = {task: rows[0] for task, rows in history.model.examples[version].items() if task in history.state.tasks}
    first, second = (history.deployment.folder / history.name("export") for _ in range(2))
    for out in (first, second):
        history.deployment.quorum(
            "export", "--project", str(history.project), "--version", version, "--format", "parquet", "--keep",
            str(condition), "--fail-on", "none", "--out", out)
    assert files_of(first) == files_of(second), f"{version} has other bytes with {condition}"
    lines = {line["consensus"]["task"]: line for line in lineage_of(first)}
    wanted = {task for task, example in examples.items() if condition.is_met_by(example.label)}
    assert lines.keys() == wanted, f"{version} has {wanted} with {condition}, but the export has {set(lines)}"
    by_model = [line for line in lines.values() if "prediction" in line]
    assert all(line["split"] == "train" for line in by_model), f"validation or test has a model's label: {by_model}"
    judge = manifest_of(first).get("judge")
    assert (judge or {}).get("model") == history.model.versions[version]["judge"], judge
    if judge:
        assert judge.get("bad", 0) <= judge.get("max_bad", judge["rows"]) <= judge["rows"] <= len(by_model), judge
        is_unbounded = "Nothing bounds the bad rows" in (first / "README.md").read_text()
        assert ("max_bad" in judge) != is_unbounded or not judge["rows"], judge
