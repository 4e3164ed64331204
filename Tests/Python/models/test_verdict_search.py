"""Searching and downloading tasks by a judge's verdict, which stays hidden from people who may still vote."""

import csv
import json

import pytest

from support.erasure import deployment
from support.graded_replies import Graded, replies
from support.models import ModelServer


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("verdicts"), request.param) as running:
        yield running


def still_asked(project: Graded) -> set[str]:
    return {text.split()[1] for text in project.search.served_texts()}


@pytest.mark.both_databases
def test_verdicts_and_reasons_are_hidden_until_revealed_and_then_bar_the_reader(service):
    project = Graded(service, "Hidden", replies(4))
    project.label(["r0"])
    project.figures()
    rows = {task["item"]: task for task in project.tasks(model="judge")}
    verdict = project.rows["r0"]["verdict"]["label"]

    assert rows["r0"]["prediction"].items() >= {"model": "judge", "label": verdict, "reason": "Reason r0"}.items()
    assert [(rows[item]["prediction"], rows[item]["hidden"]) for item in ("r1", "r2", "r3")] == [(None, True)] * 3
    assert "Reason r1" not in project.search.download(model="judge")
    assert "reason" not in project.search.row("r1", show_model="judge")["prediction"]

    assert project.search.row("r2", model="judge", reveal=True)["prediction"]["reason"] == "Reason r2"
    assert project.search.row("r2", model="judge")["prediction"] and still_asked(project) == {"r1", "r3"}


@pytest.mark.slow
@pytest.mark.both_databases
def test_filter_by_verdict_tells_nothing_about_the_waiting_sample(service):
    project = Graded(service, "Filter", replies(30))
    drawn = project.draw(0.4)
    project.label(drawn[:4])

    def passed(items) -> list[str]:
        return [item for item in project.rows if item in items and project.rows[item]["verdict"]["label"] == "pass"]

    query = {"model": "judge", "verdict": "pass"}
    assert project.items(**query) == passed(drawn[:4]) and project.search.get("/counts", **query)["counts"]["open"] == 0
    assert project.search.row(drawn[5], show_model="judge")["prediction"] is None
    others = project.items(sample=False)
    assert sorted(others + drawn) == sorted(project.rows)

    assert project.items(**query, reveal=True) == passed(drawn[:4] + others)
    assert project.search.get("/counts", **query, reveal=True)["counts"]["open"] == len(passed(others))
    # The other tasks that did not match have given their verdicts away too.
    assert still_asked(project) == set(drawn[4:])
    with pytest.raises(AssertionError, match="422.*name the model"):
        project.items(verdict="pass")


@pytest.mark.slow
@pytest.mark.both_databases
def test_nothing_acts_on_a_part_of_a_verdict(service):
    project = Graded(service, "Partial", replies(30))
    drawn = project.draw(0.4)
    project.label(drawn[:4])
    query = {"model": "judge", "verdict": "pass"}
    passed = {item for item, row in project.rows.items() if row["verdict"]["label"] == "pass"}

    def discard(**more) -> int:
        return project.call("POST", "task-actions", {"action": "discard", "filter": query | more})["changed"]

    # The numbers do not depend on the verdicts, so they give none away.
    for more, message in [({}, r"422.*tasks \(26\).*reveal"), ({"reveal": True}, rf"422.*\({len(drawn) - 4}\)")]:
        with pytest.raises(AssertionError, match=message):
            discard(**more)
        with pytest.raises(AssertionError, match=message):
            project.call("GET", "task-search/download", **query, **dict.fromkeys(more, "true"))
    with pytest.raises(AssertionError, match="422.*only a verdict"):
        project.call("POST", "versions", {"judge": "judge", "filter": query})
    assert project.items(state="discarded") == []

    assert len(project.search.download(**query, label="pass", format="jsonl").splitlines()) == len(
        project.items(**query, label="pass"))
    assert discard(state="settled") == len(passed & set(drawn[:4]))
    assert discard(reveal=True, sample=False) == len(passed - set(drawn))


@pytest.mark.slow
@pytest.mark.both_databases
def test_run_over_labeled_tasks_does_not_give_gold_away(service):
    settings = {"policy": "2/2", "dispatch": {"prefill": True}, "gold": {"rate": 0.5}}
    project = Graded(service, "Gold", replies(6), model=None, **settings)
    gold = [{"id": f"r{n}", "truth": {"label": "pass"}, "verdict": {"label": "pass"}} for n in range(6, 12)]
    project.rows |= {row["id"]: row for row in gold}
    known = [{"id": row["id"], "text": f"Reply {row['id']}", "label": "pass"} for row in gold]
    service.load(project.root, known, content="gold")

    def prefilled(by: str) -> dict[bool, set[bool]]:
        """Whether the gold tasks and the others came with a suggestion."""
        found = {True: set(), False: set()}
        for task in project.serve(12, by):
            found[int(task["chunk"]["text"].split()[1][1:]) >= 6].add("suggestion" in task)
        return found

    with ModelServer(project.answer_as_judge) as server:
        project.run_judge(server, "Be exact.", tasks="labeled")
        assert prefilled("ann") == {True: {False}, False: {False}}
        project.run_judge(server, "Be exact.", tasks="all")
        # A few tasks of either kind are held out.
        assert all(True in found for found in prefilled("ben").values())


@pytest.mark.slow
def test_download_has_the_verdict_and_the_reason(service):
    safe = {"name": "safe", "kind": "classification", "labels": ["yes", "no"]}
    form = {"fields": [{"name": "text", "type": "text"}], "questions": [safe, {"name": "tone", "kind": "rating"}]}
    answer = {"safe": "no", "tone": 2}
    project = Graded(service, "Form download", [{"id": "r0", "truth": answer, "verdict": answer}], form=form)
    line = json.loads(project.search.download(model="judge", reveal=True, format="jsonl"))
    assert (line["prediction.safe"], line["prediction.tone"], line["prediction_reason"]) == ("no", 2, "Reason r0")
    assert "prediction" not in project.search.download()

    project = Graded(service, "Download", [row | {"prediction_reason": "ours"} for row in replies(1)])
    for layout in ("csv", "table"):
        [row] = csv.DictReader(project.search.download(model="judge", reveal=True, format=layout).splitlines())
        assert row["prediction"] == project.rows["r0"]["verdict"]["label"]
        assert (row["prediction_reason"], row["new_prediction_reason"]) == ("ours", "Reason r0")
