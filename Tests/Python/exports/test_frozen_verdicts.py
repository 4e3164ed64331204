"""A judge's verdicts stand in where people gave no answer, and an export bounds the bad rows among them."""

import json
import random
import subprocess
import uuid
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import pytest
from scipy.stats import hypergeom

from support.active_learning import Desk, tickets
from support.exports import files_of, lineage_of, manifest_of
from support.gate import sentence
from support.histories.database import PostgreSQL, SQLite
from support.models import ModelServer, ProjectModel
from support.planning import Project, running_team, team  # noqa: F401
from support.program import quorum_binary
from support.server import wait_for

# ruff: noqa: F811

FORM = {
    "fields": [{"name": "text"}],
    "questions": [
        {"name": "verdict", "kind": "classification", "labels": ["pass", "fail"]},
        {"name": "tone", "kind": "rating", "match": "answer"},
        {"name": "topic", "kind": "classification", "labels": ["refund", "other"]},
        {"name": "why", "kind": "text", "match": "none", "optional": True},
    ],
}
PASS = ["verdict=pass"]
JUDGED = {"judge": "grader"}
NO_GATE = ["--fail-on", "none"]


@dataclass
class Chat:
    truth: dict
    guess: dict


def made_up_chats(count: int) -> list[Chat]:
    """The judge passes two fifths of the failures, and is sometimes one point off in its rating."""
    generator, chats = random.Random(5), []
    for _ in range(count):
        passes, tone = generator.random() < 0.65, generator.randint(2, 4)
        is_passed = generator.random() < (0.93 if passes else 0.4)
        chats.append(Chat(
            {"verdict": "pass" if passes else "fail", "tone": tone, "topic": "other"},
            {"verdict": "pass" if is_passed else "fail", "tone": tone + generator.choice([0, 0, 0, 1])}))
    return chats


class Graded(Project):
    """`chats` has the chats by the ID of their task. The judge does not answer `topic`, and writes into `why`."""

    def __init__(self, site, count: int, **settings):
        super().__init__(site, **{"kind": "form", "labels": [], "form": FORM} | settings)
        # The secret decides which tasks are drawn.
        site.sql(f"UPDATE project SET gold_secret = 1 WHERE id = {self.id}")
        self.send([{"id": f"c{n}", "text": sentence(n), "group": f"g{n}"} for n in range(count)], "c")
        self.first = self.call("GET", "task-search?limit=1&q=%23c0")["tasks"][0]["id"]
        self.chats = dict(enumerate(made_up_chats(count), self.first))
        self.drawn: list[int] = []

    def judge(self, tasks=None) -> "Graded":
        rows = [
            {"task": task, "model": "grader", "why": "The judge's remark."} | self.chats[task].guess
            for task in tasks or self.chats]
        self.send(rows, "verdicts", {"as": "predictions"})
        return self

    def label(self, tasks) -> None:
        self.send([{"task": task, "annotator": "ben"} | self.chats[task].truth for task in tasks], "answers",
                  {"as": "annotations"})

    def draw(self, share: float = 0.25) -> "Graded":
        self.call("PUT", "sample", {"share": share, "unit": "task"})
        while undecided := self.call("GET", "sample")["sample"]["undecided"]:
            self.label(undecided)
            self.drawn += undecided
        return self

    @property
    def undrawn(self) -> list[int]:
        return sorted(self.chats.keys() - self.drawn)

    def passed(self, tasks) -> list[int]:
        return [task for task in tasks if self.chats[task].guess["verdict"] == "pass"]

    def bad(self, tasks) -> list[int]:
        return [task for task in self.passed(tasks) if self.chats[task].truth["verdict"] == "fail"]

    def kept(self, keep=PASS, draft=JUDGED) -> dict:
        return self.call("POST", "version-preview", draft | {"keep": keep})["kept"]

    def freeze(self, **draft) -> dict:
        return self.call("POST", "versions", JUDGED | draft)

    def erase(self, task: int) -> None:
        self.call("POST", "erasures", {"speaker": f"g{task - self.first}", "confirm": True})

    def command(self, *arguments) -> str:
        database = ["--database", self.site.postgres] if self.site.postgres else []
        options = ["--project", str(self.id), "--data", self.site.data, *database]
        done = subprocess.run([quorum_binary(), *arguments, *options], capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def export(self, keep=PASS, version: str = "v1", *options: str):
        out = self.site.data.parent / uuid.uuid4().hex
        conditions = [f"--keep={condition}" for condition in keep]
        self.command("export", "--version", version, "--format", "jsonl", "--out", out, *conditions, *options)
        return out


def rows_of(folder) -> dict[int, dict]:
    """The rows by their task, each with its line of the lineage."""
    rows = {row["id"]: row for file in folder.glob("data/**/*.jsonl") for row in map(json.loads, file.open())}
    return {line["consensus"]["task"]: rows[line["id"]] | {"lineage": line} for line in lineage_of(folder)}


def card_of(folder) -> str:
    return (folder / "README.md").read_text()


def exact_bound(bad: int, drawn: int, undrawn: int) -> int:
    """The most bad tasks outside the sample with which so few bad drawn ones have a chance of over 5 %."""
    return max(rest for rest in range(undrawn + 1) if hypergeom.cdf(bad, drawn + undrawn, bad + rest, drawn) > 0.05)


@dataclass
class Frozen:
    """A project with a judge and a sample, what it showed before it was frozen, and the export of its passing rows."""

    project: Graded
    counts: dict
    kept: dict
    figures: dict
    version: dict
    out: Path


@pytest.fixture(scope="module")
def frozen(team) -> Frozen:
    project = Graded(team, 400).judge().draw()
    return Frozen(
        project, counts=project.call("GET", "counts"), kept=project.kept(),
        figures=project.call("GET", "model/figures?model=grader&question=verdict"), version=project.freeze(),
        out=project.export())


def test_verdicts_go_to_train_and_the_sample_to_validation_and_test(frozen):
    project, version, out = frozen.project, frozen.version, frozen.out
    assert (version["judge"], version["examples"], version["test_origin"]) == ("grader", 400, "sample")
    assert project.call("GET", "counts") == frozen.counts | {"versions": 1}

    rows = rows_of(out)
    by_people = {task for task in project.drawn if project.chats[task].truth["verdict"] == "pass"}
    assert rows.keys() == by_people | set(project.passed(project.undrawn))
    for task, row in rows.items():
        if task in by_people:
            assert (row["label_source"], row["topic"]) == ("people", "other") and row["lineage"]["split"] != "train"
        else:
            assert (row["label_source"], row["topic"], row["why"]) == ("model", None, [])
            assert (row["lineage"]["split"], row["lineage"]["prediction"]["model"]) == ("train", "grader")
    assert not any(b"The judge's remark" in content for content in files_of(out).values())
    assert "| a judge's verdict |" in card_of(out) and "The judge did not answer `topic`" in card_of(out)


@pytest.mark.slow
def test_model_page_preview_card_and_manifest_give_the_exact_bound(frozen):
    project, kept, out = frozen.project, frozen.kept, frozen.out
    passed, rest = project.passed(project.drawn), project.passed(project.undrawn)
    assert kept["by_judge"] == len(rest) and kept["examples"] + kept["left_out"] == 400
    assert kept["max_bad"] == exact_bound(len(project.bad(passed)), len(passed), len(rest))
    assert kept["bad"] == round(len(rest) * len(project.bad(passed)) / len(passed))
    assert len(project.bad(rest)) <= kept["max_bad"]

    figures = {name: kept[name] for name in ("bad", "max_bad", "good_left_out")}
    assert frozen.figures["kept"][0] == {"answer": "pass", "rows": kept["examples"]} | figures
    manifest = manifest_of(out)
    assert {split["name"]: split["rows"] for split in manifest["splits"]} == kept["splits"]
    assert manifest["judge"].items() >= (figures | {"rows": len(rest), "model": "grader"}).items()
    for phrase in ("An estimated {bad} of", "at most {max_bad} are bad", "would keep about {good_left_out}."):
        assert phrase.format(**figures) in card_of(out)


@pytest.mark.slow
def test_row_is_bad_if_peoples_label_fails_any_condition_and_wrong_without_conditions(frozen):
    project = frozen.project

    def meets(answer: dict) -> bool:
        return answer["verdict"] == "pass" and answer["tone"] >= 4

    for keep, is_kept, is_good in [
        (["verdict=pass", "tone>=4"], meets, lambda chat: meets(chat.truth)),
        ([], lambda _: True, lambda chat: chat.guess.items() <= chat.truth.items()),
    ]:
        drawn, rest = ([project.chats[task] for task in tasks if is_kept(project.chats[task].guess)]
                       for tasks in (project.drawn, project.undrawn))
        bound = exact_bound(sum(not is_good(chat) for chat in drawn), len(drawn), len(rest))
        judge = manifest_of(project.export(keep, "v1", *NO_GATE))["judge"]
        assert (judge["rows"], judge["max_bad"], project.kept(keep)["max_bad"]) == (len(rest), bound, bound)


@pytest.mark.slow
def test_bound_holds_when_people_took_the_judges_correct_tasks_away(team):
    project = Graded(team, 200).judge().draw(0.4)
    bad = project.bad(project.undrawn)
    project.label([task for task in project.passed(project.undrawn) if task not in bad][20:])
    kept = project.kept()
    assert kept["by_judge"] == len(bad) + 20 and kept["max_bad"] >= len(bad)


@pytest.mark.slow
def test_evidence_is_frozen_and_only_erasure_counts_against_it_later(team):
    project = Graded(team, 160).judge().draw(0.5)
    first = project.freeze()
    before = project.export()
    project.label(project.undrawn[:50])
    for chat in project.chats.values():
        chat.guess["verdict"] = "fail"
    project.judge()
    renaming = {"action": "rename", "question": "verdict", "labels": ["pass"], "to": "good", "confirm": True}
    project.call("POST", "label-changes", renaming)
    project.call("DELETE", "sample")
    assert files_of(project.export()) == files_of(before)
    assert project.freeze()["digest"] != first["digest"]

    for task in project.drawn[:5]:
        project.erase(task)
    earlier, later = (manifest_of(out)["judge"] for out in (before, project.export(PASS, "v1", *NO_GATE)))
    assert later["sample"] == {"labeled": len(project.drawn) - 5, "unlabeled": 0, "erased": 5}
    assert later["max_bad"] > earlier["max_bad"]


@pytest.mark.slow
def test_lost_tasks_of_the_sample_count_as_bad_and_take_no_verdict(team):
    project = Graded(team, 160).judge().draw(0.5)
    passed, rest = project.passed(project.drawn), project.passed(project.undrawn)
    bad = project.bad(passed)
    discarded, reopened, private = [task for task in passed if task not in bad][:3]
    project.call("POST", "task-actions", {"action": "discard", "tasks": [discarded]})
    project.call("POST", "task-actions", {"action": "more_votes", "tasks": [reopened]})
    team.lead.call("POST", f"/api/v1/tasks/{private}/flags", {"reason": "private"})
    assert project.freeze()["examples"] == 157
    judge = manifest_of(project.export(PASS, "v1", *NO_GATE))["judge"]
    assert judge["max_bad"] == exact_bound(len(bad) + 3, len(passed), len(rest))


def test_only_unanswered_ordinary_tasks_take_a_verdict(team):
    project = Graded(team, 12, policy="2/3")
    begun, gold, discarded, private, unjudged, *others = project.chats
    project.judge(project.chats.keys() - {unjudged})
    project.label([begun])
    project.send([{"task": gold} | project.chats[gold].truth], "gold", {"as": "gold"})
    project.call("POST", "task-actions", {"action": "discard", "tasks": [discarded]})
    team.lead.call("POST", f"/api/v1/tasks/{private}/flags", {"reason": "private"})
    preview = project.call("POST", "version-preview", JUDGED)
    assert (preview["examples"], preview["withheld"], preview["unjudged"], preview["kept"]) == (7, 1, 1, None)
    assert project.kept().items() >= {"bad": None, "max_bad": None, "problem": "no_sample"}.items()

    notes = json.dumps(project.freeze()["notes"])
    assert "had no random sample" in notes and "no usable verdict: 1" in notes and "private: 1" in notes
    out = project.export([], "v1", *NO_GATE)
    assert rows_of(out).keys() == set(others)
    report = project.command("measure", "--version", "v1", "--fail-on", "none")
    assert "a model gave the labels of 7 of 7 rows" in report
    assert "Nothing bounds the bad rows" in card_of(out) and "max_bad" not in manifest_of(out)["judge"]


@pytest.mark.slow
def test_verdict_is_left_out_where_its_group_is_held_out(team):
    project = Graded(team, 40).judge()
    project.label(project.chats)
    plain = project.call("POST", "versions", {})
    splits = {task: row["lineage"]["split"] for task, row in rows_of(project.export([])).items()}
    project.send(
        [{"id": f"d{n}", "text": sentence(-n - 1), "group": f"g{n}"} for n in range(40)], "more")
    project.send([{"id": f"d{n}", "model": "grader", "verdict": "pass"} for n in range(40)], "p", {"as": "predictions"})
    version = project.freeze()
    assert version["omitted_model_labels"] == sum(split != "train" for split in splits.values()) > 0
    assert project.call("POST", "versions", {}).items() >= {"digest": plain["digest"], "judge": None}.items()
    added = project.call("GET", "versions/v2/diff?limit=100")["added"]["examples"]
    assert {(row["after"]["split"], row["after"]["label_source"]) for row in added} == {("train", "model")}
    assert "(model)" in project.command("version", "diff", "v2")
    assert "v2: " in (line := project.command("version", "freeze", "--by", "lead", "--judge", "grader"))
    assert "verdicts of grader" in line


@pytest.fixture
def team_with_local_models(tmp_path):
    with running_team(tmp_path / "data", None, "--private-models") as running:
        yield running


@pytest.mark.slow
def test_changed_instructions_promise_no_bound_before_thirty_newer_labels(team_with_local_models):
    team = team_with_local_models
    project = Graded(team, 200)

    def respond(_) -> dict:
        answer = {"reason": "Private thoughts.", "answer": {"verdict": "pass", "tone": 3, "topic": "other"}}
        return {"choices": [{"message": {"content": json.dumps(answer)}, "finish_reason": "stop"}]}

    model, changed = ProjectModel(team.lead, project.json), {"judge": "tiny#2"}
    with ModelServer(respond) as server:
        project.call("PUT", "sample", {"share": 0.2, "unit": "task"})
        model.connect(server.url, "chat", prompt="Be fair.", automatic=False)
        assert model.run(tasks="all")["state"] == "done", model.failures()
        project.draw(0.2)
        model.connect(server.url, "chat", prompt="Be strict.", automatic=False)
        assert model.run(tasks="all")["state"] == "done", model.runs() + model.failures()
    assert "newer instructions" in json.dumps(project.freeze(judge="tiny")["notes"])
    assert project.kept(draft=changed).items() >= {"flatters": True, "max_bad": None}.items()
    out = project.export(PASS, project.freeze(**changed)["name"])
    assert "it was changed" in card_of(out) and "confidence, at most" not in card_of(out)
    assert not any(b"Private thoughts" in content for content in files_of(out).values())

    older = len(project.drawn)
    project.draw(0.5)
    judge = manifest_of(project.export(PASS, project.freeze(**changed)["name"], *NO_GATE))["judge"]
    assert (judge["flatters"], judge["sample"]["labeled"]) == (False, len(project.drawn) - older)
    assert judge["max_bad"] >= sum(project.chats[task].truth["verdict"] == "fail" for task in project.undrawn)


def test_undone_acceptance_is_not_credited_with_the_verdicts(team):
    project = Project(team)
    project.add("text", 20, prediction="good", model="grader", score=0.9)
    acceptance = project.call("POST", "acceptances", {"model": "grader", "threshold": 0.5, "checked_share": 0})
    kept = project.call("POST", "version-preview", JUDGED | {"keep": ["label=good"]})["kept"]
    assert (kept["accepted"], kept["by_judge"], kept["by_people"]) == (20, 0, 0)
    project.call("DELETE", f"acceptances/{acceptance['id']}")
    project.call("POST", "versions", JUDGED)
    out = team.data.parent / uuid.uuid4().hex
    Graded.command(project, "export", "--version", "v1", "--format", "jsonl", "--fail-on", "none", "--out", out)
    assert "labeled 20 examples" in card_of(out) and "accepted" not in card_of(out)


@pytest.mark.slow
def test_built_in_model_keeps_the_predictions_that_a_version_has(team):
    desk = Desk(team, tickets(400), model=None)
    desk.call("PUT", "sample", {"share": 0.1, "unit": "task"})
    rest = sorted(desk.tickets.keys() - desk.complete_sample())
    desk.label(rest[::6])
    desk.call("PUT", "classifier", {"features": "words"})
    desk.call("POST", "versions", {"judge": desk.trained()["model"]})

    def export() -> dict:
        out = team.data.parent / uuid.uuid4().hex
        Graded.command(desk, "export", "--version", "v1", "--format", "jsonl", "--fail-on", "none", "--out", out)
        return files_of(out)

    before = export()
    for start in (1, 2, 3):
        model = desk.trained()["model"]
        desk.label(rest[start::6])
        desk.call("PUT", "classifier", {})
        wait_for(lambda earlier=model: desk.trained()["model"] != earlier, "the next model")
    assert export() == before


def test_purging_a_project_removes_the_evidence(team):
    project = Graded(team, 100).judge().draw(0.5)
    project.freeze()
    name = {"name": project.json["name"]}
    project.call("POST", "deletion", name)
    team.lead.call("POST", f"/api/v1/deleted-projects/{project.id}/purge", name)
    queries = {
        table: f"SELECT x.version FROM {table} x JOIN version v ON v.id = x.version WHERE v.project = :project"
        for table in ("version_judge", "version_judge_sample", "version_judge_tally")}
    with closing(PostgreSQL(team.postgres) if team.postgres else SQLite(team.data / "quorum.sqlite")) as database:
        wait_for(lambda: not any(database.read(queries, project.id).values()), "the purge")


def test_labels_may_contain_the_signs_of_a_condition(team):
    labels = ["a", "b", "a|b", "x=1", "<5"]
    project = Project(team, labels=labels)
    rows = [
        {"text": sentence((label, n)), "label": label} for power, label in enumerate(labels) for n in range(2**power)]
    project.send([row | {"id": row["text"], "annotator": "ben"} for row in rows], "rows", {"as": "annotations"})
    for condition, count in {"a|b": 4, "b|a": 3, "x=1|a|b": 12, "<5": 16, " a | x=1": 9}.items():
        assert project.call("POST", "version-preview", {"keep": [f"label={condition}"]})["kept"]["examples"] == count


@pytest.mark.slow_variants
@pytest.mark.parametrize(("path", "body", "message"), [
    ("version-preview", {"keep": ["verdikt=pass"]}, "choose one of verdict, tone, topic"),
    ("version-preview", {"keep": ["why=x"]}, "choose one of verdict, tone, topic"),
    ("version-preview", {"keep": ["verdict=Pass"]}, "choose from pass, fail"),
    ("version-preview", {"keep": ["tone>=6"]}, "choose from 1, 2, 3, 4, 5"),
    ("version-preview", {"keep": ["tone>3"]}, "is not a condition"),
    ("version-preview", {"keep": ["verdict>=pass"]}, "Only a rating"),
    ("versions", {"judge": "grater"}, "choose one of grader"),
    ("versions", JUDGED | {"filter": {"label": "pass", "question": "verdict"}}, "keep rows by their label"),
    ("versions", {"keep": PASS}, "keep"),
])
def test_errors_name_what_exists(frozen, path, body, message):
    with pytest.raises(AssertionError, match=f"422.*{message}"):
        frozen.project.call("POST", path, body)


def test_benchmark_has_no_training_split_and_no_verdict(team):
    project = Graded(team, 60).judge().draw()
    project.label(project.undrawn[:10])
    project.command("version", "freeze", "--by", "lead", "--ratios", "0:0:1", "--judge", "grader")
    [split] = manifest_of(project.export([]))["splits"]
    assert (split["name"], split["rows"]) == ("test", len(project.drawn) + 10)
