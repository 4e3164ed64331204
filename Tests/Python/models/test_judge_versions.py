"""A judge's versions and reasons, and its runs on labeled tasks."""

import json
import math
import re

import pytest

from support.erasure import Deployment, deployment
from support.models import ModelServer, ProjectModel
from support.predict import Predict, asked, chat_answer

VERDICT = {"name": "verdict", "kind": "classification", "labels": ["cat", "dog"]}


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("judges"), request.param) as running:
        yield running


def instructions(request) -> str:
    return request.json["messages"][0]["content"]


def members(request) -> list[str]:
    return list(request.json["response_format"]["json_schema"]["schema"]["properties"])


def explain(request) -> dict:
    """Answers "cat". The reason repeats the rules in the instructions, which are words such as `rule1`."""
    reason = " ".join(["Because", *re.findall(r"rule\d", instructions(request))])
    return chat_answer(reason=reason, label="cat", answer={"verdict": "cat"})


@pytest.fixture
def server():
    with ModelServer(explain) as running:
        yield running


class Judge(ProjectModel):
    """A project with the texts `Pet 0`, `Pet 1` and so on, and a connected judge."""

    def __init__(self, service: Deployment, server: ModelServer, count: int = 3, **settings):
        self.service, self.server = service, server
        self.path = service.project(f"Pets {server.port}", {"ann": "annotator"}, **settings)
        super().__init__(service.client(), {"id": self.path.rpartition("/")[2]})
        service.load(self.path, [{"id": f"t{n}", "text": f"Pet {n}"} for n in range(count)])
        self.instruct(None)

    def instruct(self, prompt: str | None, **settings) -> None:
        self.connect(self.server.url, "chat", prompt=prompt, **settings)

    def edit(self, **changes) -> None:
        self.service.call("PATCH", self.path, changes)

    def versions(self) -> list[tuple]:
        versions = self.service.call("GET", f"{self.path}/model/versions")["versions"]
        return [(each["model"], each["is_in_use"], each["created_at"] is not None) for each in versions]

    def stored(self) -> list[tuple]:
        """The model, item and reason of each prediction."""
        rows = self.service.sql(f"""
            SELECT p.model, t.item, COALESCE(p.reason, '-') FROM prediction p JOIN task t ON t.id = p.task
            WHERE t.project = {self.project["id"]} ORDER BY 1, 2""")
        return [tuple(row) for row in rows]

    def label(self, items, label: str = "dog") -> None:
        rows = [{"id": item, "annotator": "ann", "label": label} for item in items]
        self.service.load(self.path, rows, content="annotations")


@pytest.mark.both_databases
def test_new_instructions_make_a_version_and_earlier_ones_return_to_theirs(service, server):
    judge = Judge(service, server, 1)
    judge.instruct("rule1")
    assert judge.versions() == [("tiny", True, False)]
    judge.run()
    judge.instruct("rule2")
    assert judge.versions() == [("tiny#2", True, False), ("tiny", False, True)]
    judge.run()
    for change in ({"guidelines": "rule3"}, {"label_descriptions": {"cat": "rule4"}}, {"question": "rule5?"}):
        judge.edit(**change)
        judge.run()
    assert [(model, reason) for model, _, reason in judge.stored()] == [
        ("tiny", "Because rule1"), ("tiny#2", "Because rule2"), ("tiny#3", "Because rule3 rule2"),
        ("tiny#4", "Because rule4 rule3 rule2"), ("tiny#5", "Because rule5 rule4 rule3 rule2")]
    listed = service.call("GET", f"{judge.path}/model/versions")["versions"]
    assert [each["instructions"] for each in reversed(listed)] == [instructions(each) for each in server.requests]

    judge.edit(guidelines="", question="", label_descriptions={"cat": None}, policy="2/2")
    judge.instruct("rule1", limits={"concurrency": 2})
    run = judge.run()
    assert (run["model"], run["tasks"]) == ("tiny", 0)
    assert [model for model, is_in_use, _ in judge.versions() if is_in_use] == ["tiny"]


@pytest.mark.slow
def test_an_edit_of_the_guidelines_sends_only_new_tasks(service, server):
    judge = Judge(service, server)
    judge.run()
    judge.edit(guidelines="rule1")
    service.load(judge.path, [{"id": "t3", "text": "Pet 3"}], "more.jsonl")
    judge.wait(lambda run: run["automatic"] and run["state"] == "done")
    assert judge.stored()[3:] == [("tiny#2", "t3", "Because rule1")] and len(server.requests) == 4


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_run_whose_instructions_change_goes_on_with_the_tasks_that_it_had_left(service, server):
    judge = Judge(service, server, 4)
    judge.instruct("rule1", key="paid")
    judge.run(max_tasks=1)
    server.faults = ["slow"]
    judge.start()
    server.wait(2)
    judge.instruct("rule2")
    server.release()
    assert judge.wait()["predicted"] == 3 and len(server.requests) == 4
    assert judge.stored() == [
        ("tiny", "t0", "Because rule1"), ("tiny", "t1", "Because rule1"),
        ("tiny#2", "t2", "Because rule2"), ("tiny#2", "t3", "Because rule2")]
    assert judge.run()["predicted"] == 2


@pytest.mark.slow
def test_a_run_that_resumes_after_a_restart_takes_the_version_of_the_edited_guidelines(tmp_path, server):
    with deployment(tmp_path, "sqlite") as service:
        judge = Judge(service, server, guidelines="rule1")
        server.faults = [None, "slow"]
        judge.start()
        server.wait(2)
        judge.edit(guidelines="rule2")
        service.kill()
        service.sql("UPDATE model_run SET leased_until = 0")
        service.start()
        judge.client = service.client()
        judge.wait()
        assert judge.stored() == [
            ("tiny", "t0", "Because rule1"), ("tiny#2", "t1", "Because rule2"), ("tiny#2", "t2", "Because rule2")]


@pytest.mark.slow
def test_predictions_with_unknown_instructions_keep_their_name(service, server):
    """Imported predictions and those of earlier releases have no version."""
    judge = Judge(service, server, 2)
    service.load(judge.path, [{"id": "t0", "label": "dog"}], content="predictions", model="tiny")
    judge.run()
    assert judge.stored() == [("tiny", "t0", "-"), ("tiny#2", "t0", "Because"), ("tiny#2", "t1", "Because")]


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_judge_is_tested_on_labeled_tasks_without_changing_a_label(service, server):
    judge = Judge(service, server, 5)
    judge.label(["t0", "t1"])
    service.load(judge.path, [{"id": "t2", "label": "dog"}], content="predictions", model="other")
    service.call("POST", f"{judge.path}/acceptances", {"model": "other", "threshold": 0, "checked_share": 0})
    tasks = service.call("GET", f"{judge.path}/tasks")["tasks"]
    server.faults = [(200, {"choices": [{"message": {"refusal": "No."}}]})]
    run = judge.run(tasks="labeled")
    assert (run["scope"], run["predicted"], run["failed"]) == ("labeled", 1, 1)
    assert [failure["task"] for failure in judge.failures()] == [tasks[0]["id"]]
    assert judge.run(tasks="all", retry_failed=True)["predicted"] == 4
    after = service.call("GET", f"{judge.path}/tasks")["tasks"]
    assert [(task["state"], task["consensus"]) for task in after] == [(it["state"], it["consensus"]) for it in tasks]
    accuracy = service.call("GET", f"{judge.path}/model/report")["models"][0]["accuracy"]["labels"]
    assert (accuracy["compared"], accuracy["matched"]) == (2, 0)
    with pytest.raises(AssertionError, match="4.*tasks"):
        judge.start(tasks="some")


@pytest.mark.slow
def test_the_sample_is_sent_first_and_no_task_twice(service, server):
    judge = Judge(service, server, 40)
    drawn = service.call("PUT", f"{judge.path}/sample", {"share": 0.3})["sample"]["undecided"]
    texts = {task["id"]: task["chunk"]["text"] for task in service.call("GET", f"{judge.path}/tasks")["tasks"]}
    judge.run(tasks="all")
    sent = [asked(request) for request in server.requests]
    assert set(sent[:len(drawn)]) == {texts[task] for task in drawn} and sorted(sent) == sorted(texts.values())


@pytest.mark.slow
def test_the_reason_comes_first_and_does_not_count_in_the_score(service, server):
    def respond(request):
        reply = chat_answer(reason='Not {"label": "dog"}.', label="cat")
        words = re.findall(r"\w+|\W", reply["choices"][0]["message"]["content"])
        tokens = [{"token": word, "logprob": math.log(0.8 if word == "cat" else 0.5)} for word in words]
        reply["choices"][0]["logprobs"] = {"content": tokens}
        return reply

    server.respond = respond
    judge = Judge(service, server, 1)
    judge.run()
    assert members(server.requests[0]) == ["reason", "label"]
    assert judge.stored() == [("tiny", "t0", 'Not {"label": "dog"}.')]
    day = service.call("GET", f"{judge.path}/quality")["models"][0]["days"][0]
    assert day["mean_score"] == pytest.approx(0.8)


@pytest.mark.slow
def test_a_missing_or_odd_reason_does_not_cost_the_verdict(service, server):
    reasons = [{}, {"reason": None}, {"reason": ["a"]}, {"reason": " a\0b\n"}, {"reason": "é" * 5000}]
    server.respond = lambda request: chat_answer(**reasons[int(asked(request)[-1])], label="cat")
    judge = Judge(service, server, len(reasons))
    judge.run()
    assert [reason for *_, reason in judge.stored()] == ["-", "-", "-", "ab", "é" * 3999 + "…"]


@pytest.mark.slow
@pytest.mark.parametrize("settings", [{"reasons": False}, {"limits": {"max_tokens": 20}}])
def test_a_judge_without_reasons_is_asked_only_for_its_verdict(service, server, settings):
    judge = Judge(service, server, 1)
    judge.instruct(None, **settings)
    # A later change that does not mention reasons leaves them off.
    judge.instruct(None)
    judge.run()
    assert members(server.requests[0]) == ["label"] and judge.stored() == [("tiny", "t0", "-")]


@pytest.mark.slow
def test_annotators_get_the_suggestion_without_its_reason(service, server):
    comment = {"name": "why", "kind": "text", "match": "none", "optional": True, "title": "What tells you?"}
    form = {"fields": [{"name": "text"}], "questions": [VERDICT, comment]}
    judge = Judge(service, server, kind="form", labels=[], form=form)
    judge.run()
    judge.turn_off_holdout()
    served = service.call("POST", f"{judge.path}/assignments", by="ann")
    assert "cat" in json.dumps(served["task"]["suggestion"]) and "Because" not in json.dumps(served)
    assert "What tells you?" in instructions(server.requests[0]) and judge.stored()[0][2] == "Because"


@pytest.mark.slow
def test_a_reason_about_a_swapped_pair_says_so(server, tmp_path):
    server.respond = lambda request: chat_answer(reason="Text a is kinder.", better="a")
    (table := tmp_path / "pairs.csv").write_text("a,b\n" + "".join(f"Yes {n},No {n}\n" for n in range(8)))
    predict = Predict(server, tmp_path)
    predict(table, "--kind", "pairwise")
    assert {(row["label"], row["reason"]) for row in predict.rows} == {
        ("a", "Text a is kinder."), ("b", "[The model saw the options in reverse order.] Text a is kinder.")}


@pytest.mark.slow
@pytest.mark.parametrize("comment, column", [("why", "reason"), ("reason", "model_reason")])
def test_predict_writes_reasons_under_the_projects_version_and_an_import_reads_them(
    service, server, tmp_path, comment, column,
):
    questions = [VERDICT, {"name": comment, "kind": "text", "match": "none", "optional": True}]
    form = {"fields": [{"name": "text"}], "questions": questions}
    judge = Judge(service, server, 1, kind="form", labels=[], form=form)
    for prompt in ("rule1", "rule2"):
        judge.instruct(prompt)
        judge.run()
    (table := tmp_path / "new.csv").write_text("id,text\nt9,Pet 9\n")
    predict, project = Predict(server, tmp_path), ["--project", judge.project["id"]]
    for prompt in ("rule2", "rule3"):
        predict.out = tmp_path / f"{prompt}.jsonl"
        predict(table, "--prompt", prompt, *project, "--data", service.data, *service.database)
        assert predict.rows[0][column] == f"Because {prompt}"
        service.quorum("import", predict.out, "--as", "predictions", *project)
    [(same, reason), (other, _)] = sorted((model, reason) for model, item, reason in judge.stored() if item == "t9")
    assert (same, reason) == ("tiny#2", "Because rule2") and other.startswith("tiny#x")
    assert service.columns_with("Because rule3") <= {"prediction.reason"}


@pytest.mark.slow
def test_predict_continues_an_output_only_with_its_instructions(server, tmp_path):
    (table := tmp_path / "pets.csv").write_text("text\nPet 0\n")
    predict, options = Predict(server, tmp_path), [table, "--labels", "cat,dog"]
    predict(*options, "--no-reasons")
    table.write_text("text\nPet 0\nPet 1\n")
    assert "different choice of reasons" in predict.run(*options, "--reasons").stderr
    assert "different prompt" in predict.run(*options, "--prompt", "rule1").stderr
    predict(*options)
    assert len(predict.rows) == 2 and not any("reason" in row for row in predict.rows)
    predict.out.unlink()
    predict(*options)
    assert "different choice of reasons" in predict.run(*options, "--no-reasons").stderr


@pytest.mark.slow
def test_importing_a_verdict_again_adds_its_reason_and_no_second_verdict(service, server):
    judge = Judge(service, server, 1)
    for reason in ({}, {"reason": "It purrs."}, {}):
        service.load(judge.path, [{"id": "t0", "label": "cat"} | reason], content="predictions", model="mine")
    assert judge.stored() == [("mine", "t0", "It purrs.")]


@pytest.mark.slow
def test_the_judge_sees_a_chats_calls_and_results(service, server):
    call = {"id": "c1", "type": "function", "function": {"name": "find_pet", "arguments": '{"name": "Rex"}'}}
    chat = [
        {"role": "user", "content": "Where is Rex?"}, {"role": "assistant", "content": None, "tool_calls": [call]},
        {"role": "tool", "tool_call_id": "c1", "content": "in the garden"}, {"role": "assistant", "content": "Out."}]
    form = {"fields": [{"name": "messages", "type": "chat"}], "questions": [VERDICT]}
    root = service.project("Agents", kind="form", labels=[], form=form)
    service.load(root, [{"messages": chat}])
    model = ProjectModel(service.client(), {"id": root.rpartition("/")[2]})
    model.connect(server.url, "chat")
    model.run()
    _, calling, result, _ = json.loads(asked(server.requests[0]))["messages"]
    assert calling["tool_calls"][0]["function"]["name"] == "find_pet" and "Rex" in json.dumps(calling)
    assert (result["tool_call_id"], result["content"]) == ("c1", "in the garden")
