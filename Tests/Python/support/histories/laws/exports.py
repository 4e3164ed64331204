"""A frozen version's export changes only by what an erasure names."""

import json
from dataclasses import dataclass
from pathlib import Path

from support.histories import forms
from support.histories.laws import blindness

# These depend on the other examples: weights are estimated from them, and `label_source` needs a model's label.
VERSION_WIDE_COLUMNS = {"weight", "label_source"}


@dataclass
class Export:
    # While this stays the same, so do the checksums of the shards.
    inputs: tuple
    shards: list[tuple[str, str]]
    # By task: its `lineage`, and its columns if the format is JSON Lines.
    examples: dict[int, dict]


def export_changes_only_by_erasure(history, version: str, format: str = "jsonl") -> None:
    """Exports a version, and compares it with the last such export."""
    model = history.model
    remaining = model.examples[version].keys() & history.state.tasks.keys()
    if not remaining or not all(history.state.tasks[task].has_content for task in remaining):
        return
    out = history.deployment.folder / history.name("export")
    options = ["--version", version, "--format", format, "--columns", "all", "--fail-on", "none", "--out", out]
    done = history.deployment.quorum("export", "--project", str(history.project), *options, "--json", check=False)
    if format == "jsonl" and "cannot hold both recordings and texts" in done.stderr:
        return export_changes_only_by_erasure(history, version, "parquet")
    assert done.returncode == 0, done.stderr
    manifest = json.loads(done.stdout)
    export = Export(
        # The name of an erased speaker is also removed from other examples.
        inputs=(remaining, model.erased_speakers, len(model.erased_users), history.state.settings.name),
        shards=[(shard["path"], shard["sha256"]) for shard in manifest["shards"]],
        examples=_examples(out))
    assert manifest["rows"] == len(remaining) and export.examples.keys() == remaining, manifest
    earlier = model.exports.get((version, format), export)
    assert export.shards == earlier.shards or export.inputs != earlier.inputs, f"{version} has other bytes as {format}"
    ignored = dict.fromkeys(VERSION_WIDE_COLUMNS) if earlier.examples.keys() != remaining else {}
    for task in remaining:
        before, after = (each.examples[task] for each in (earlier, export))
        check_example(before | ignored, after | ignored, model.erased_users)
    informed = sum(task in remaining for task, _ in model.frozen_informed[version])
    blindness.check_card((out / "README.md").read_text(), informed)
    model.exports[version, format] = export


def check_example(earlier, later, erased_users: set[int]) -> None:
    """It has lost the comments of the erased users, and nothing else."""
    comments = [forms.comment_by(user) for user in erased_users]
    assert not any(comment in json.dumps(later) for comment in comments), f"an erased comment is still in {later}"
    assert _without(comments, earlier) == _without(comments, later), f"the frozen {earlier} became {later}"


def _without(comments: list[str], value):
    """Also looks into answers that are JSON in a string. A blank value is the same as none."""
    if isinstance(value, str) and value.startswith("{"):
        value = json.loads(value)
    if isinstance(value, list):
        rest = [_without(comments, element) for element in value]
        return [element for element in rest if element is not None] or None
    if isinstance(value, dict):
        rest = {name: _without(comments, member) for name, member in value.items()}
        return {name: member for name, member in rest.items() if member is not None}
    return None if value in comments else value


def _examples(folder: Path) -> dict[int, dict]:
    rows = {row["id"]: row for file in folder.glob("data/**/*.jsonl") for row in _lines(file)}
    # An example moves up if an earlier one is erased, so the number of its row is left out.
    return {
        lineage["consensus"]["task"]: rows.get(lineage["id"], {}) | {"lineage": lineage | {"row": None}}
        for lineage in _lines(folder / "lineage.jsonl")}


def _lines(file: Path) -> list[dict]:
    return [json.loads(line) for line in file.read_text().splitlines()]
