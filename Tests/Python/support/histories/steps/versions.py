"""Freezing, tagging, measuring and exporting."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

from support.histories import forms
from support.histories.history import EXPERTS, MANAGERS, History, NothingToDo
from support.histories.laws import exports, kept_rows
from support.histories.steps import step

RATIOS = [{"train": 0.5, "validation": 0.25, "test": 0.25}] * 3 + [{"train": 0.8, "validation": 0.1, "test": 0.1}]
TAGS = ["best", "production"]


@step(6, "freeze_version", "preview_version")
def freeze_version(history: History):
    body = {"ratios": history.pick(RATIOS), "seed": history.pick([1, 1, 1, 2]), "include_gold": history.chance(0.3)}
    if history.chance(0.4):
        body["filter"] = {"source": history.task("settled").source}
    manager = history.member(*MANAGERS)
    preview = history.call(manager, "preview_version", body)
    version = history.call(manager, "freeze_version", body)
    if preview.ok and version.ok:
        assert (preview.json["name"], preview.json["examples"]) == (version.json["name"], version.json["examples"])


@step(0.3, "freeze_version")
def crash_while_freezing(history: History):
    """The manager then freezes again, so the history goes on in the same way even if the crash came too late."""
    body = {"ratios": RATIOS[0], "seed": 1}
    unfinished = {"versions": "SELECT id FROM version WHERE project = :project AND unfinished = 1"}
    with ThreadPoolExecutor(1) as pool:
        request = pool.submit(history.api.call, history.admin, "freeze_version", body, project=history.project)
        while not request.done() and not history.deployment.database.read(unfinished, history.project)["versions"]:
            pass
        history.deployment.server.process.kill()
    history.restart()
    # Until its lease runs out, the freeze could be that of another server.
    history.pass_time(timedelta(seconds=40))
    history.call(history.admin, "freeze_version", body)


@step(0.3, "freeze_version")
def freeze_and_export(history: History):
    """The end of the history exports the version again."""
    version = history.get(history.member(*MANAGERS), "freeze_version", {"ratios": RATIOS[0], "seed": 1})
    exports.export_changes_only_by_erasure(history, version["name"])


@step(1.5, "freeze_version")
def freeze_with_and_without_predictions(history: History):
    """Groups drop out of one version and are back in the next."""
    manager, body = history.member(*MANAGERS), {"ratios": RATIOS[0], "seed": 1}
    for threshold in (0.5, 0):
        acceptance = history.get(manager, "accept_predictions", {"model": "m", "threshold": threshold})
        history.call(manager, "freeze_version", body)
        history.call(manager, "undo_acceptance", acceptance=acceptance["id"])
        history.call(manager, "freeze_version", body)


@step(2.5, "freeze_version")
def freeze_with_judge(history: History):
    """The judge is an imported or a connected model. The preview must have foreseen the version."""
    manager = history.member(*MANAGERS)
    models = ["m"] + [model["model"] for model in history.get(history.admin, "get_model_report")["models"]]
    body = {"ratios": history.pick(RATIOS), "seed": history.pick([1, 1, 2]), "judge": history.pick(models)}
    known, before = set(history.model.versions), history.state
    preview = history.get(history.admin, "preview_version", body)
    version = history.get(manager, "freeze_version", body)
    assert (preview["name"], preview["examples"]) == (version["name"], version["examples"]), (preview, version)
    if version["name"] not in known:
        examples = history.model.examples[version["name"]]
        kept_rows.check_verdicts(examples, before, history.state, history.model.draw.tasks)
    if history.chance(0.3):
        export_kept_rows(history, version["name"])


@step(0.5, "freeze_version")
def export_kept_rows(history: History, version: str | None = None):
    """An earlier version may have lost rows to erasure, and its labels may have been renamed."""
    version, tasks = version or history.pick(history.model.versions), history.state.tasks
    examples = [rows[0] for task, rows in history.model.examples[version].items() if task in tasks]
    if history.kind in ("transcription", "span") or not all(tasks[row.task].has_content for row in examples):
        raise NothingToDo
    question = forms.RELABELED if history.kind == "form" else forms.ONLY_QUESTION
    answers = {answer for row in examples for answer in kept_rows.answers_in(row.label, question)}
    condition = kept_rows.Condition(question, history.some(sorted(answers), 2))
    kept_rows.export_has_the_kept_rows(history, version, condition)


@step(1, "create_split_tie", "delete_split_tie")
def tie_tasks(history: History):
    manager, version = history.member(*MANAGERS), history.pick(history.model.examples)
    examples = history.model.examples[version]
    tasks = history.some(examples, 3)
    tie = history.get(manager, "create_split_tie", {"sets": [tasks]})
    history.model.tied_groups |= {examples[task][0].group_name for task in tasks}
    history.call(manager, "freeze_version", {"ratios": RATIOS[0], "seed": 1})
    if history.chance(0.5):
        history.call(manager, "delete_split_tie", tie=tie["id"])


@step(1, "tag_version", "delete_tag")
def tag_version(history: History):
    manager, version = history.member(*MANAGERS), history.pick(history.model.versions)
    history.call(manager, "tag_version", {"tag": history.pick(TAGS), "move": history.chance(0.5)}, version=version)
    history.call(manager, "delete_tag", tag=history.pick(TAGS))


@step(0.3, "measure_version", "get_report", "accept_problem", "reopen_problem")
def measure_version(history: History):
    version = history.pick(history.model.versions)
    history.call(history.member(*MANAGERS), "measure_version", version=version)
    report = history.get(history.member(*EXPERTS), "get_report", version=version)
    for problem in report["problems"][:1]:
        decision = {"problem": problem["id"], "splits": problem["splits"], "reason": "A history's data."}
        accepted = history.get(history.admin, "accept_problem", decision, version=version)
        # The version's exports are then as they were.
        history.must(history.admin, "reopen_problem", version=version, decision=accepted["id"])


@step(0.3)
def cancel_job(history: History):
    manager, version = history.member(*MANAGERS), history.pick(history.model.versions)
    job = history.get(manager, "measure_version", version=version, waits=False)
    history.call(manager, "cancel_job", job=job["id"])
