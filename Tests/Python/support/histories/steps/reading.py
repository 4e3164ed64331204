"""Looking at the project, which may show labels and so keep the reader from answering."""

from support.histories import kinds
from support.histories.history import EXPERTS, History
from support.histories.steps import step
from support.histories.steps.sources import recording

READERS = ("viewer", *EXPERTS)
# A stream does not end, and this call is for model servers.
NOT_READ = {"stream_events", "get_model_audio", "get_named_model_audio"}


@step(25, "get_project")
def read_anything(history: History):
    """Any GET about the project, one of its tasks or one of its versions, including those added after this test."""
    values = {"project": [history.project], "task": history.state.tasks, "version": history.model.versions}
    name, operation = history.pick(
        (name, operation) for name, operation in history.api.operations.items()
        if operation.method == "GET" and name not in NOT_READ
        and operation.parameters and set(operation.parameters) <= values.keys())
    parameters = {key: history.pick(values[key]) for key in operation.parameters}
    history.call(history.member("annotator", *READERS), name, **parameters)


@step(10, "get_task", "get_label_history", "list_uncounted_answers")
def read_task(history: History):
    operation = history.pick(["get_task", "get_label_history", "list_uncounted_answers"])
    history.call(history.member(*READERS), operation, task=history.task().id)


@step(6, "list_tasks", "list_contested_tasks", "search_tasks", "download_tasks")
def read_tasks(history: History):
    page = {"after": history.task().id, "limit": 3}
    matches = {"source": history.task().source, "reveal": history.pick(["true", "false"])}
    compared = {"show_annotator": history.pick(history.people).id}
    operation, parameters = history.pick([
        ("list_tasks", page), ("list_contested_tasks", page), ("search_tasks", matches | compared),
        ("download_tasks", matches | {"format": history.pick(["jsonl", "table"])})])
    history.call(history.member(*READERS), operation, **parameters)


@step(2, "list_groups", "get_group")
def read_group(history: History):
    expert = history.member(*EXPERTS)
    group = history.pick(history.get(expert, "list_groups", limit=2)["groups"])["group"]
    history.call(expert, "get_group", group=group["id"])


@step(2)
def diff_versions(history: History):
    version, base = history.pick(history.model.versions), history.pick(history.model.versions)
    history.call(history.member(*READERS), "diff_versions", version=version, base=base, limit=2)


@step(1)
def evaluate_version(history: History):
    reader, version = history.member(*READERS), history.pick(history.model.versions)
    model = history.pick(history.get(reader, "list_version_models", version=version)["models"])
    history.call(reader, "evaluate_version", b"", version=version, models=model["name"], missing="skip")


@step(3)
def list_pending_work(history: History):
    history.must(history.pick(history.people), "list_pending_work")


@step(0.4)
def look_up_text(history: History):
    history.call(history.member(*READERS), "look_up_text", {"text": f"{history.pick(kinds.TEXTS)} 3."})


@step(0.2)
def look_up_recording(history: History):
    history.call(history.member(*READERS), "look_up_recording", recording(0))


@step(0.2)
def render_markdown(history: History):
    history.call(history.member(*READERS), "render_markdown", {"texts": kinds.TEXTS})
