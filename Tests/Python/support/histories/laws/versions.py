"""Frozen versions never change, and a group keeps its split unless a tie moves it towards train."""

import json
from collections import defaultdict

from support.histories.model import Model

SPLITS = ["train", "validation", "test"]
OF_VERSIONS = "JOIN version v ON v.id = x.version WHERE v.project = :project"
# What exports read of each example.
EXAMPLE_PARTS = {
    "examples": f"""
        SELECT v.name AS version, x.task, x.ordinal, x.group_name, g.split, x.label, x.support, x.votes, x.method,
            x.decided_at, c.text, c.first_unit, c.end_unit, c.media_key
        FROM version_example x JOIN version_group g ON g.version = x.version AND g.group_name = x.group_name
        JOIN task t ON t.id = x.task JOIN chunk c ON c.id = t.chunk {OF_VERSIONS}""",
    "votes": f"""
        SELECT v.name AS version, a.task, a.annotator, COALESCE(x.frozen_answer, a.answer) AS answer, a.submitted_at,
            COALESCE(x.frozen_knew_others, a.knew_others) AS knew_others
        FROM version_vote x JOIN annotation a ON a.id = x.annotation {OF_VERSIONS} ORDER BY a.id""",
    "decisions": f"""
        SELECT v.name AS version, o.task, o.expert, o.action, COALESCE(x.frozen_answer, o.label) AS label
        FROM version_adjudication x JOIN adjudication o ON o.id = x.adjudication {OF_VERSIONS} ORDER BY o.id""",
    "predictions": f"""
        SELECT v.name AS version, p.task, p.model, COALESCE(x.frozen_answer, p.label) AS label
        FROM version_prediction x JOIN prediction p ON p.id = x.prediction {OF_VERSIONS} ORDER BY p.id""",
}


def versions_are_unchanged(database, project: int, model: Model) -> None:
    """Remembers the examples of a new version, and compares the others with what was remembered."""
    stored = defaultdict(lambda: defaultdict(list))
    for rows in database.read(EXAMPLE_PARTS, project).values():
        for row in rows:
            stored[row.version][row.task].append(row)
    splits = {}
    for name, version in model.versions.items():
        if name not in model.examples:
            assert len(stored[name]) == version["examples"], version
            model.examples[name] = dict(stored[name])
        expected = {task: rows for task, rows in model.examples[name].items() if task in model.tasks}
        assert stored[name].keys() == expected.keys(), f"{name} has gained or lost examples"
        for task, rows in expected.items():
            assert stored[name][task] == rows, f"in {name}, {rows} became {stored[name][task]}"
            example = rows[0]
            key = (str(version["ratios"]), version["seed"], example.group_name)
            last, splits[key] = splits.get(key, example), example
            allowed = SPLITS[:SPLITS.index(last.split)] if example.group_name in model.tied_groups else []
            assert example.split in [last.split, *allowed], f"a group changed its split: {last}, {example}"


def export_is_unchanged(history, version: str, format: str) -> None:
    """Exports a version, and compares its shards with the last such export, unless something in it was erased."""
    tasks = [history.state.tasks.get(task) for task in history.model.examples[version]]
    remaining = [task.id for task in tasks if task]
    if not remaining or not all(task.has_content for task in tasks if task):
        return
    out = history.deployment.folder / history.name("export")
    options = ["--version", version, "--format", format, "--fail-on", "none", "--out", out, "--json"]
    done = history.deployment.quorum("export", "--project", str(history.project), *options, check=False)
    if format == "jsonl" and "cannot hold both recordings and texts" in done.stderr:
        return export_is_unchanged(history, version, "parquet")
    assert done.returncode == 0, done.stderr
    manifest = json.loads(done.stdout)
    assert manifest["rows"] == len(remaining), manifest
    # The name of an erased speaker is also removed from other examples.
    inputs = (remaining, history.model.erased_speakers, history.state.settings.name)
    shards = [(shard["path"], shard["sha256"]) for shard in manifest["shards"]]
    earlier_inputs, earlier_shards = history.model.exports.get((version, format), (inputs, shards))
    assert shards == earlier_shards or inputs != earlier_inputs, f"{version} has other bytes as {format}"
    history.model.exports[version, format] = inputs, shards
