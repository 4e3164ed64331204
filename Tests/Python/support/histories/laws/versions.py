"""Frozen versions never change, and a group keeps its split unless a tie or a near duplicate moves it towards train."""

from collections import defaultdict

from support.histories import kinds
from support.histories.laws import exports, samples
from support.histories.model import Model

SPLITS = ["train", "validation", "test"]
OF_VERSIONS = "JOIN version v ON v.id = x.version WHERE v.project = :project"
# What exports read of each example.
EXAMPLE_PARTS = {
    "examples": f"""
        SELECT v.name AS version, x.task, x.ordinal, x.group_name, g.split, x.label, x.support, x.votes, x.method,
            x.decided_at, x.is_verdict, c.text, c.first_unit, c.end_unit, c.media_key
        FROM version_example x JOIN version_group g ON g.version = x.version AND g.group_name = x.group_name
        JOIN task t ON t.id = x.task JOIN chunk c ON c.id = t.chunk {OF_VERSIONS}""",
    "votes": f"""
        SELECT v.name AS version, a.task, a.annotator, COALESCE(x.frozen_answer, a.answer) AS answer, a.submitted_at,
            a.id AS vote, COALESCE(x.frozen_knew_others, a.knew_others) AS knew_others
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
    parts = database.read(EXAMPLE_PARTS, project)
    for rows in parts.values():
        for row in rows:
            stored[row.version][row.task].append(row)
    splits = {}
    for name, version in model.versions.items():
        if name not in model.examples:
            assert len(stored[name]) == version["examples"], version
            model.examples[name] = dict(stored[name])
            model.frozen_informed[name] = {
                (row.task, row.annotator) for row in parts["votes"]
                if row.version == name and row.vote in model.informed}
            examples = [rows[0] for rows in stored[name].values()]
            model.tied_groups |= {row.group_name for row in examples if kinds.has_near_duplicates(row.text)}
            samples.check_evaluation_splits(version, examples, model)
        expected = {task: rows for task, rows in model.examples[name].items() if task in model.tasks}
        assert stored[name].keys() == expected.keys(), f"{name} has gained or lost examples"
        for task, rows in expected.items():
            if model.erased_users:
                exports.check_example(list(map(vars, rows)), list(map(vars, stored[name][task])), model.erased_users)
            else:
                assert stored[name][task] == rows, f"in {name}, {rows} became {stored[name][task]}"
            example = rows[0]
            key = (str(version["ratios"]), version["seed"], example.group_name)
            last, splits[key] = splits.get(key, example), example
            allowed = SPLITS[:SPLITS.index(last.split)] if example.group_name in model.tied_groups else []
            assert example.split in [last.split, *allowed], f"a group changed its split: {last}, {example}"
