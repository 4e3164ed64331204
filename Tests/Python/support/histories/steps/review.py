"""What experts do: decisions, corrections, spot checks, returned answers, flags and groups."""

from support.histories.history import EXPERTS, LABELERS, MANAGERS, History
from support.histories.steps import step


@step(50)
def adjudicate_task(history: History):
    task = history.task("contested")
    match history.pick(["label", "label", "annotation", "more_votes", "discard"]):
        case "label":
            body = {"action": "decide", "label": history.answer(task.id)}
        case "annotation":
            body = {"action": "decide", "annotation": history.pick(task.votes).id}
        case "more_votes":
            body = {"action": "more_votes"} | history.pick([{}, {"votes": 1}, {"votes": 3}])
        case "discard":
            body, task = {"action": "discard"}, history.task("contested", "open", "settled")
    history.call(history.member(*EXPERTS), "adjudicate_task", body, task=task.id)


@step(25)
def undo_adjudication(history: History):
    decisions = [row for row in history.state.rows["decisions"] if not row.undone_at or history.chance(0.05)]
    decision = history.pick_about(decisions)
    history.call(history.member(*EXPERTS), "undo_adjudication", adjudication=decision.id)


@step(16)
def act_on_tasks(history: History):
    task = history.task()
    body = history.pick([
        {"action": "discard"}, {"action": "label", "label": history.answer(task.id)}, {"action": "more_votes"},
        {"action": "more_votes", "votes": history.pick([1, 2])}, {"action": "serve_again"}])
    if history.chance(0.1):
        body["filter"] = {"source": task.source, "state": task.state}
    else:
        body["tasks"] = [task.id, history.task().id]
    history.call(history.member(*EXPERTS), "act_on_tasks", body)


@step(4, "preview_spelling", "act_on_tasks")
def replace_spelling(history: History):
    expert = history.member(*EXPERTS)
    words = ["green", "white", "red"]
    spelling = {"find": history.pick(words), "replacement": history.pick([*words, "pink"])}
    history.call(expert, "preview_spelling", spelling)
    selection = history.pick([{"filter": {}}, {"tasks": [history.task("settled").id]}])
    action = history.get(expert, "act_on_tasks", {"action": "replace_spelling", "spelling": spelling} | selection)
    if history.chance(0.3):
        history.call(expert, "undo_task_action", action=action["id"])


@step(12, "list_task_actions", "get_task_action", "undo_task_action")
def undo_task_action(history: History):
    expert = history.member(*EXPERTS)
    action = history.pick(history.get(expert, "list_task_actions", limit=history.pick([1, 4]))["actions"])["id"]
    history.call(expert, "undo_task_action", action=action)
    history.call(expert, "get_task_action", action=action)


@step(10)
def correct_label(history: History):
    expert, task = history.member(*EXPERTS), history.task("settled").id
    seen = history.get(expert, "get_label_history", task=task)["label"]
    replaces = seen["label"] if seen and history.chance(0.9) else history.answer(task)
    history.call(expert, "correct_label", {"label": history.answer(task, 0.1), "replaces": replaces}, task=task)


@step(2)
def set_spot_check_share(history: History):
    history.call(history.member(*MANAGERS), "set_spot_check_share", {"share": history.pick([0, 0.3, 1, 1])})


@step(12, "lease_spot_checks", "record_spot_check")
def spot_check(history: History):
    expert = history.member(*EXPERTS)
    skipped = [history.task("settled").id] if history.chance(0.3) else []
    for check in history.get(expert, "lease_spot_checks", {"skip": skipped})["checks"]:
        task = check["task"]
        correction = {"correction": {"label": history.answer(task["id"], 0)}} if history.chance(0.3) else {}
        if history.chance(0.7):
            history.call(expert, "record_spot_check", {"label": task["consensus"]["label"]} | correction,
                         task=task["id"])


@step(4)
def undo_spot_check(history: History):
    history.call(history.member(*EXPERTS), "undo_spot_check", task=history.pick(history.state.rows["checks"]).task)


@step(14)
def return_answer(history: History):
    vote = history.pick_about(history.state.rows["votes"])
    history.call(history.member(*EXPERTS), "return_answer", {"remark": history.name("Remark ")}, annotation=vote.id)


@step(4, "comment_on_flag", "resolve_flag", "reopen_flag")
def handle_flag(history: History):
    person = history.member(*(EXPERTS if history.chance(0.8) else LABELERS))
    flag = history.pick(history.get(person, "list_flags")["flags"])["id"]
    history.call(person, "comment_on_flag", {"text": "Noted.", "shared": history.chance(0.3)}, flag=flag)
    history.call(person, "resolve_flag", flag=flag)
    if history.chance(0.5):
        history.call(person, "reopen_flag", flag=flag)


@step(5)
def propose_groups(history: History):
    body = {"basis": history.pick(["text", "answer"]), "likeness": history.pick([0.8, 1])}
    history.call(history.member(*EXPERTS), "propose_groups", body)


@step(16)
def apply_group_action(history: History):
    """Reads the groups from the database, as an expert who knows their IDs and has not been shown their tasks."""
    rows = history.deployment.database.read({
        "groups": "SELECT id, state, revision FROM task_group WHERE project = :project AND state <> 'dissolved' "
                  "ORDER BY id",
        "members": "SELECT task, task_group FROM task_group_member ORDER BY task",
    }, history.project)
    group = history.pick(rows["groups"][-4:])
    tasks = [row.task for row in rows["members"] if row.task_group == group.id]
    usual = "settle" if group.state == "confirmed" else "confirm"
    action = usual if history.chance(0.7) else history.pick(["settle", "dissolve", "remove", "split", "merge"])
    body = {"action": action, "revision": group.revision}
    if action == "settle":
        body["label"] = history.answer(group.id)
    elif action in ("remove", "split"):
        body["tasks"] = history.some(tasks, 2)
    elif action == "merge":
        body["groups"] = [history.pick(rows["groups"]).id]
    history.call(history.member(*EXPERTS), "apply_group_action", body, group=group.id)


@step(7, "list_group_actions", "undo_group_action")
def undo_group_action(history: History):
    acts = history.get(history.member(*EXPERTS), "list_group_actions", limit=history.pick([1, 5]))["acts"]
    history.call(history.member(*EXPERTS), "undo_group_action", act=history.pick(acts)["id"])
