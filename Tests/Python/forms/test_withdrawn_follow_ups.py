"""A task that was opened again for an added question is settled again once that question is no longer asked of it."""

import json

import pytest

from support.forms import FormTeam, choice


def test_a_corrected_model_label_returns_when_the_added_question_stays_blank(site):
    rows = [{"id": "a", "text": "One"}]
    team = FormTeam(site, [choice("safe")], rows, [{"name": "text"}], "2/2", adjudication={"experts": 2})
    prediction = {"id": "a", "label": {"safe": "yes"}, "score": 0.99}
    team.import_table(json.dumps(prediction) + "\n", "filename=p.jsonl&as=predictions&model=m")
    team.call("lead", "POST", f"{team.path}/acceptances", {"model": "m", "threshold": 0.5, "checked_share": 0})
    [task] = team.tasks()
    correction = {"label": json.dumps({"safe": "no"}), "replaces": task["consensus"]["label"]}
    team.call("lead", "POST", f"/tasks/{task['id']}/corrections", correction)
    [safe] = team.call("lead", "GET", team.path)["form"]["questions"]

    states = []
    for earlier_tasks in ("ask", "blank"):
        team.change_form(questions=[safe, {"name": "size", "kind": "rating", "earlier_tasks": earlier_tasks}])
        states.append(team.tasks()[0]["state"])
    assert states == ["open", "settled"]


@pytest.mark.parametrize("sizes, state", [((3, 3), "settled"), ((1, 5), "contested")])
def test_a_reviewers_label_is_not_asked_again_when_the_added_question_already_has_an_answer(site, sizes, state):
    team = FormTeam(site, [choice("safe")], policy="2/2")
    [task] = (task["id"] for task in team.tasks())
    action = {"action": "label", "label": json.dumps({"safe": "no"}), "tasks": [task]}
    team.call("lead", "POST", f"{team.path}/task-actions", action)
    [safe] = team.call("lead", "GET", team.path)["form"]["questions"]

    for name, size, earlier_tasks in zip(("ann", "bob"), sizes, ("ask", "blank"), strict=True):
        team.change_form(questions=[safe, {"name": "size", "kind": "rating", "earlier_tasks": earlier_tasks}])
        [served] = team.take(name)
        assert served["task"]["questions"] == ["size"]
        team.send(name, "POST", served, json.dumps({"size": size}))
    assert team.tasks()[0]["state"] == state

    if state == "contested":
        chosen = team.tasks()[0]["annotations"][0]["id"]
        team.call("lead", "POST", f"/tasks/{task}/adjudication", {"action": "decide", "annotation": chosen})
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == {"safe": "no", "size": sizes[0]}
