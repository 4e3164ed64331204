"""Connected models and accepted predictions."""

import json
import zlib

from support.histories import kinds
from support.histories.history import MANAGERS, History
from support.histories.laws.judges import reason_for
from support.histories.steps import step
from support.models import Request

# It never answers, so a run lasts until it is cancelled.
BUSY_MODEL = "busy"
# There are few, so that a judge also returns to earlier ones.
INSTRUCTIONS = ["", "Be strict.", "Be kind."]


def respond(history: History, request: Request) -> dict | tuple:
    """Answers as a chat model. The receiver of webhooks is the same server."""
    if not request.path.endswith("/chat/completions"):
        return {}
    if request.json["model"] == BUSY_MODEL:
        return 503, {}
    *_, (member, schema) = request.json["response_format"]["json_schema"]["schema"]["properties"].items()
    number = zlib.crc32(json.dumps(request.json["messages"][-1]).encode())
    answer = kinds.answer(history.kind, history.state.labels, number, history.state.form)
    if history.kind == "form":
        content = {member: json.loads(kinds.chat_answer("form", list(schema["properties"]), answer))}
    else:
        content = json.loads(kinds.chat_answer(history.kind, [member], answer))
    reason = reason_for(request.json["messages"][0]["content"])
    return {"choices": [{"message": {"content": json.dumps({"reason": reason} | content)}, "finish_reason": "stop"}]}


@step(3, "connect_model", "start_model_run")
def run_model(history: History):
    manager = history.member(*MANAGERS)
    model = {"api": "chat", "url": history.peer.url, "name": "tiny", "automatic": history.chance(0.2)}
    history.get(manager, "connect_model", model | {"prompt": history.pick(INSTRUCTIONS)})
    history.call(manager, "start_model_run", {"max_tasks": 4, "tasks": history.pick(["waiting", "labeled", "all"])})


@step(2, "start_model_run", "update_project")
def change_guidelines_of_judge(history: History):
    """The edit may arrive before, during or after the run."""
    manager = history.member(*MANAGERS)
    model = history.get(manager, "get_model")["model"]
    if model and model["name"] != BUSY_MODEL:
        history.call(manager, "start_model_run", {"max_tasks": 4, "tasks": "all"}, waits=False)
    history.call(manager, "update_project", {"guidelines": history.pick(INSTRUCTIONS)})


@step(0.5)
def try_model(history: History):
    history.call(history.member(*MANAGERS), "try_model", {"api": "chat", "url": history.peer.url, "name": "tiny"})


@step(0.5)
def cancel_model_run(history: History):
    manager = history.member(*MANAGERS)
    model = {"api": "chat", "url": history.peer.url, "name": BUSY_MODEL, "automatic": False}
    history.get(manager, "connect_model", model)
    run = history.get(manager, "start_model_run", {}, waits=False)
    history.call(manager, "cancel_model_run", run=run["id"])


@step(1)
def disconnect_model(history: History):
    history.call(history.member(*MANAGERS), "disconnect_model")


@step(0.5)
def set_retraining_threshold(history: History):
    history.call(history.member(*MANAGERS), "set_retraining_threshold", {"threshold": history.pick([1, 5])})


@step(4)
def accept_predictions(history: History):
    # The judge gives no scores.
    model, threshold = history.pick([("m", 0.3), ("m", 0.7), ("m", 0.3), ("m", 0.7), ("tiny", 0)])
    rule = {"model": model, "threshold": threshold, "checked_share": history.pick([0, 0.3]), "seed": 1}
    history.call(history.member(*MANAGERS), "accept_predictions", rule)


@step(3)
def undo_acceptance(history: History):
    manager = history.member(*MANAGERS)
    acceptance = history.pick(history.get(manager, "list_acceptances")["acceptances"][:3])
    history.call(manager, "undo_acceptance", acceptance=acceptance["id"])


@step(0.5, "start_classifier", "stop_classifier")
def start_and_stop_classifier(history: History):
    manager = history.member(*MANAGERS)
    history.get(manager, "start_classifier", {"features": "words"})
    history.call(manager, "stop_classifier")
