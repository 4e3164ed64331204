"""Every feature with every type of question, in a form that also has a comment box."""

import csv
import io
import json
import random
import urllib.request

import pytest

from support import consensus
from support.forms import PEOPLE, FormTeam
from support.frozen_forms import Frozen
from support.lifecycle import quorum
from support.measure import measure
from support.question_types import TYPES, UNSCORED_MATCHES, QuestionType
from support.run_size import quick_or_whole

ROWS = quick_or_whole(12, 48)
NOTE = {"name": "note", "kind": "text", "match": "none", "optional": True}
FORMATS_OF_EVERY_FORM = {"jsonl", "csv", "parquet", "arrow", "webdataset", "mds"}


class Project(Frozen):
    """Cy and the model `m` have made one error in every other task, and nobody else has made any."""

    def __init__(self, site, type: QuestionType):
        self.type = type
        chance = random.Random(1)
        self.truths = [type.truth(chance) for _ in range(ROWS)]
        self.flawed = range(1, ROWS, 2)
        self.guesses = [type.errors[n // 2 % len(type.errors)](truth) if n % 2 else truth
                        for n, truth in enumerate(self.truths)]
        FormTeam.__init__(self, site, [*type.questions, NOTE], (), type.fields, "3/5")
        rows = [type.row(n) | {"split": "train" if 3 * n < ROWS else "test"} for n in range(ROWS)]
        if files := type.files(ROWS):
            self.upload(files | {"metadata.jsonl": "".join(json.dumps(row) + "\n" for row in rows)})
        else:
            self.import_rows(rows)
        self.ids = [task["id"] for task in self.tasks()]

    def rows(self, values: list, **columns) -> list[dict]:
        """A row to import for each task."""
        return [
            {"task": id, "q": value} | self.type.given | columns for id, value in zip(self.ids, values, strict=True)]

    def add(self, subject: str, rows: list[dict]) -> None:
        self.import_rows(rows, f"&as={subject}")

    def label(self) -> "Project":
        self.add("predictions", self.rows(self.guesses, model="m", score=0.9))
        self.add("annotations", [
            *self.rows(self.guesses, annotator="cy", note="I am not sure"),
            *self.rows(self.truths, annotator="ann"), *self.rows(self.truths, annotator="bob")])
        if open_ids := {task["id"] for task in self.tasks() if task["state"] == "open"}:
            self.add("annotations", [row for row in self.rows(self.truths, annotator="dee") if row["task"] in open_ids])
        self.call("lead", "POST", f"{self.path}/versions", {"keep_splits": True})
        self.where = ["--data", self.site.data, "--project", self.id, "--version", "v1"]
        return self

    def get(self, path: str):
        return self.call("lead", "GET", self.path + path)

    def quality(self) -> dict:
        return next(each for each in self.get("/quality")["questions"] if each["name"] == "q")

    def write(self, format: str, out, *options):
        return quorum("export", *self.where, "--format", format, "--out", out, "--fail-on", "none", *options)

    def exported_rows(self, out, *options) -> list[dict]:
        self.write("jsonl", out, *options).check_returncode()
        return rows_in(out)


@pytest.fixture(scope="module", params=TYPES)
def project(site, request):
    return Project(site, TYPES[request.param]).label()


@pytest.fixture(scope="module")
def export(project, tmp_path_factory):
    """The folder of the project's export as JSONL."""
    out = tmp_path_factory.mktemp("export") / "out"
    project.write("jsonl", out).check_returncode()
    return out


@pytest.fixture(scope="module")
def api(site):
    return site.lead.call("GET", "/openapi.json")


def rows_in(export) -> list[dict]:
    return [json.loads(line) for file in (export / "data").rglob("*.jsonl") for line in file.read_text().splitlines()]


def counts(share: dict) -> tuple[int, int]:
    return share["matched"], share["compared"]


def test_every_kind_and_match_has_a_type(site, api):
    stored = [
        FormTeam(site, type.questions, (), type.fields).project["form"]["questions"][-1] for type in TYPES.values()]
    question = api["components"]["schemas"]["FormQuestion"]["properties"]
    assert {each["kind"] for each in stored} == set(question["kind"]["enum"])
    assert {each.get("match", "answer") for each in stored} | UNSCORED_MATCHES == set(
        question["match"]["anyOf"][0]["enum"]
    )


@pytest.mark.slow
def test_the_majority_decides(project):
    assert [json.loads(task["consensus"]["label"])["q"] for task in project.tasks()] == project.truths


@pytest.mark.slow_variants
def test_a_prediction_with_one_error_is_not_correct(project):
    assert counts(project.get("/quality")["models"][0]["labels"]) == (ROWS // 2, ROWS)
    differing = project.get("/task-search?differs_from_model=m&limit=100")["tasks"]
    assert [task["id"] for task in differing] == [project.ids[n] for n in project.flawed]


@pytest.mark.slow
def test_a_label_that_mends_one_error_is_a_correction(project, tmp_path):
    corrected = [row["q"] for row in project.exported_rows(tmp_path / "out", "--corrected")]
    assert sorted(corrected, key=str) == sorted((project.truths[n] for n in project.flawed), key=str)


@pytest.mark.slow
@pytest.mark.parametrize("name", TYPES)
def test_an_answer_with_one_error_fails_gold(site, name):
    project = Project(site, TYPES[name])
    project.add("gold", project.rows(project.truths))
    votes = project.rows(project.guesses, annotator="cy") + project.rows(project.truths, annotator="ann")
    project.add("annotations", votes)
    gold = {each["name"]: counts(each["gold"]) for each in project.get("/quality")["annotators"]}
    assert gold == {"cy": (ROWS // 2, ROWS), "ann": (ROWS, ROWS)}


@pytest.mark.slow_variants
def test_errors_lower_a_persons_reliability(project):
    names = {each["id"]: each["name"] for each in project.get("/quality")["annotators"]}
    scores = {names[each["id"]]: each["score"]["value"] for each in project.quality()["annotators"]}
    assert 0.5 <= scores["cy"] < scores["ann"] == 1


@pytest.mark.slow_variants
def test_votes_from_a_file_give_the_same_labels_and_agreement(project, tmp_path):
    with (tmp_path / "votes.csv").open("w") as file:
        writer = csv.writer(file)
        writer.writerow(consensus.COLUMNS)
        for task in project.tasks():
            for vote in task["annotations"]:
                value = json.loads(vote["answer"])["q"]
                writer.writerow([task["id"], vote["annotator"], value if isinstance(value, str) else json.dumps(value)])
    done = consensus.run(
        tmp_path / "votes.csv", "--out", tmp_path / "labels.csv", "--json", "-", *project.type.voting.split())
    by_task = {int(row["task"]): row["label"] for row in csv.DictReader((tmp_path / "labels.csv").open())}
    labels = [by_task[id] for id in project.ids]
    assert [each if isinstance(project.truths[0], str) else json.loads(each) for each in labels] == project.truths
    agreement, expected = json.loads(done.stdout)["agreement"], project.quality()["agreement"]
    assert (agreement["metric"], agreement["value"]) == (
        expected["metric"],
        pytest.approx(expected["overall"]["value"]),
    )


@pytest.mark.slow
def test_the_page_the_report_and_the_card_give_one_agreement(project, export):
    alpha = project.quality()["agreement"]["overall"]["value"]
    [check] = measure(*project.where, "--checks", "labels.agreement")["checks"]
    assert f"{alpha:.3f}" in json.dumps(check) or alpha == pytest.approx(check["values"]["questions"]["q"]["value"])
    assert f"| {round(alpha, 3):g} |" in (export / "README.md").read_text()


@pytest.mark.slow
def test_evaluation_prefers_the_model_without_errors(project):
    project.add("predictions", project.rows(project.truths, model="perfect"))
    done = quorum("evaluate", *project.where, "--question", "q", "--model", "m", "--model", "perfect", "--json", "-")
    result = json.loads(done.stdout)
    flawed, perfect = (
        each["value"] for each in result["scores"] if (each["subset"], each["metric"]) == ("all", result["metric"]))
    assert perfect == (0 if result["metric"] in ("wer", "mae", "der") else 1) != flawed


def test_every_format_has_a_type(api):
    formats = api["components"]["schemas"]["ExportVersionRequest"]["properties"]["format"]["enum"]
    assert set(formats) == FORMATS_OF_EVERY_FORM.union(*(type.formats.split() for type in TYPES.values()))


@pytest.mark.slow
def test_each_format_that_is_offered_takes_the_question(project, tmp_path):
    offered = {each["name"] for each in project.get("/export-options")["formats"] if "q" in each["questions"]}
    assert offered - FORMATS_OF_EVERY_FORM == set(project.type.formats.split())
    for format in [*quick_or_whole(["parquet"], FORMATS_OF_EVERY_FORM), *project.type.formats.split()]:
        options = [] if format in FORMATS_OF_EVERY_FORM else ["--question", "q"]
        options += ["--style", "alternative-answers"] if format == "squad" else []
        done = project.write(format, tmp_path / format, *options, "--json")
        assert done.returncode == 0 and json.loads(done.stdout)["rows"] >= ROWS, (format, done.stderr)


@pytest.mark.slow
def test_comments_reach_the_export_and_the_spreadsheet(project, export):
    assert [row["note"] for row in rows_in(export)] == [["I am not sure"]] * ROWS
    request = urllib.request.Request(
        f"{project.site.base}/api/v1{project.path}/task-search/download?format=csv",
        headers={"Authorization": f"Bearer {project.site.lead.token}"})
    with urllib.request.urlopen(request) as response:
        rows = list(csv.DictReader(io.StringIO(response.read().decode("utf-8-sig"))))
    assert [row["note"] for row in rows] == ["I am not sure"] * ROWS and all(row["q"] for row in rows)


@pytest.mark.slow_variants
def test_every_view_of_a_project_answers(project, api):
    """A new call is tried here without an entry."""
    prefix = "/api/v1/projects/{project}"
    for path, calls in api["paths"].items():
        required = [each["name"] for each in calls.get("get", {}).get("parameters", []) if each.get("required")]
        is_json = "application/json" in calls.get("get", {}).get("responses", {}).get("200", {}).get("content", {})
        if path.startswith(prefix) and required == ["project"] and is_json and path not in (prefix + "/model",):
            project.get(path.removeprefix(prefix))


@pytest.mark.slow
@pytest.mark.parametrize("name", TYPES)
def test_a_question_can_be_added_and_asked_of_earlier_tasks(site, name):
    type, pilot = TYPES[name], {"name": "usable", "kind": "classification", "labels": ["yes", "no"]}
    team = Frozen(site, [pilot], [type.row(0)], lambda *_: {"usable": "yes"}, type.fields, 2, type.files(1))
    team.change_form(questions=[pilot, *(each | {"earlier_tasks": "ask"} for each in type.questions)])
    answer = type.given | {"q": type.truth(random.Random(2))}
    for person in PEOPLE[1:3]:
        assert team.answer(person, answer)["task"]["questions"] == list(answer)
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == answer | {"usable": "yes"}


@pytest.mark.slow
def test_an_edge_within_the_collar_is_correct_but_changed(site, tmp_path):
    project = Project(site, TYPES["speakers"])
    project.guesses = [[first | {"start": 200}, second] for first, second in project.truths]
    project.label()
    assert counts(project.get("/quality")["models"][0]["labels"]) == (ROWS, ROWS)
    assert len(project.exported_rows(tmp_path / "out", "--corrected")) == ROWS
