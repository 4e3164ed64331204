"""Models are compared on a version through the API, the command and the page."""

import json
import sqlite3
from contextlib import closing

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.evaluations import BASE, TUNED, add, answers, as_csv, create_evaluated_project, freeze
from support.lifecycle import Project, quorum, refusal
from support.recordings import recording


@pytest.fixture(scope="module")
def project(site):
    return create_evaluated_project(site, "Pets")


def evaluate(project, query, body=None, version="v1"):
    return project.call("POST", f"/versions/{version}/evaluation?{query}", body)


def accuracies(result, subset="all"):
    return [row["value"] for row in result["scores"] if (row["subset"], row["metric"]) == (subset, "accuracy")]


def test_the_projects_models_are_compared_by_their_latest_predictions(site_on_each_database):
    project = create_evaluated_project(site_on_each_database, "Pets")
    add(project, "predictions", answers()[:2], model="base")
    assert project.call("GET", "/versions/v1/models")["models"] == [
        {"name": "base", "examples": 100}, {"name": "tuned", "examples": 100}]
    result = evaluate(project, "models=base,tuned&slices=channel")
    assert accuracies(result) == pytest.approx([0.52, 0.85])
    assert accuracies(result, "not_leaked") == pytest.approx([50 / 95, 80 / 95])
    assert {row["column"] for row in result["slices"]} == {"channel", "speaker", "language"}
    assert [(row["column"], row["slice"]) for row in result["slices"] if row["worse"]] == [("language", "de")]

    project.change_labels("rename", ["cat"], to="feline")
    with refusal(422, "labels have changed since v1"):
        evaluate(project, "models=base")


@pytest.mark.slow
def test_an_upload_scores_as_on_the_command_line_and_is_not_kept(site, project, tmp_path):
    (tmp_path / "new.csv").write_bytes(as_csv(TUNED[::-1]))
    done = quorum("evaluate", tmp_path / "new.csv", "--model", "base", "--json", "-",
                  "--data", site.data, "--project", "Pets", "--version", "v1")
    result = evaluate(project, "models=base&filename=new.csv", as_csv(TUNED))
    assert accuracies(result) == pytest.approx([0.5, 0.85])
    assert all(result[part] == json.loads(done.stdout)[part] for part in ("scores", "slices", "conclusions"))
    assert str(site.data) not in json.dumps(result) and not list(site.data.glob("tmp/*evaluation*"))


@pytest.mark.slow
@pytest.mark.parametrize("query, body, message", [
    ("", None, "from 1 to 10 models"),
    ("models=" + ",".join("abcdefghijk"), None, "from 1 to 10 models"),
    ("models=other", None, "predicted nothing"),
    ("models=base&slices=age", None, "no column 'age'.*channel"),
    ("models=base", b"id,label", "file name is missing"),
    ("filename=runs/a.csv", b"id,label", "without folders"),
    ("filename=a.parquet", b"PAR1 and no more", '"a.parquet: '),
    pytest.param("filename=a.csv", as_csv(BASE[3:]), '"a.csv: .*3 rows.*missing=skip', id="incomplete"),
])
def test_bad_input_is_refused_with_advice(project, query, body, message):
    with refusal(422, message):
        evaluate(project, query, body)


@pytest.mark.slow
def test_accepted_labels_are_pointed_out_and_erased_examples_are_gone(site):
    project = create_evaluated_project(site, "Accepted", labeled=90)
    project.call("POST", "/acceptances", {"model": "tuned", "threshold": 0.5, "checked_share": 0})
    freeze(project)
    project.call("POST", "/erasures", {"speaker": "group-7", "confirm": True})
    result = evaluate(project, "models=tuned", version="v2")
    assert result["rows"] == 89
    [origin] = result["warnings"]
    assert origin.startswith("Validation and test are not representative") and origin[-1] != "."

    # Earlier releases froze such labels into test.
    with closing(sqlite3.connect(site.data / "quorum.sqlite", timeout=30)) as database, database:
        database.execute(
            "UPDATE version_example SET method = 'prediction' WHERE task IN (SELECT id FROM task WHERE project = ?)",
            [project.id])
    accepted = evaluate(project, "models=tuned", version="v2")["warnings"][-1]
    assert accepted == "Labels that were accepted from a model, and so favour it: 89"


@pytest.mark.slow
def test_whoever_saw_a_comparison_no_longer_answers_its_tasks(site):
    project = create_evaluated_project(site, "Blind", labeled=119)
    acceptance = project.call("POST", "/acceptances", {"model": "tuned", "threshold": 0.5, "checked_share": 0})
    freeze(project)
    project.call("DELETE", f"/acceptances/{acceptance['id']}")
    project.call("GET", "/versions/v2/models")
    assert project.call("POST", "/assignments") is not None
    evaluate(project, "models=base", version="v2")
    assert project.call("POST", "/assignments") is None


@pytest.mark.slow
def test_transcripts_of_recordings_get_a_word_error_rate(site):
    speech = site.create_project("Talks", policy="1/1")
    for seed in (1, 2):
        site.upload(speech, f"{seed}.wav", recording([f"digits/{seed}", "digits/7"], seed))
    while site.answer("lead", speech, "one two three four"):
        pass
    project = Project(site.lead, speech["id"])
    project.call("POST", "/versions", {"ratios": {"train": 0.5, "validation": 0, "test": 0.5}})
    result = evaluate(project, "filename=heard.jsonl", b'{"prediction": "One, two, three."}\n')
    assert (result["scores"][0]["metric"], result["scores"][0]["value"]) == ("wer", 0.25)


@pytest.mark.slow
def test_the_page_compares_dropped_files_with_the_chosen_baseline(site, project, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/model?version=v1#compare")
    page.get_by_role("checkbox", name="base").uncheck()
    page.locator("input[type=file]").set_input_files(
        [{"name": "run.csv", "mimeType": "text/csv", "buffer": as_csv(rows)} for rows in (BASE[1:], BASE)])
    page.get_by_label("Compare the others with").select_option("run.csv")
    page.get_by_role("button", name="Compare").click()
    expect(page.locator("#conclusion")).to_contain_text(
        "tuned is better than run.csv. 2-run.csv does not clearly differ")
    expect(page.locator("#result")).to_contain_text("run.csv has no suggestion for 1 row, left out for all models")
    expect(page.get_by_role("group", name="language: de").locator("tbody tr")).to_have_count(5)


@pytest.mark.slow
def test_ratings_can_be_compared_as_classes(site):
    project = Project.create(site, "Stars", [], kind="rating", policy="1/1", scale={"lowest": 1, "highest": 5})
    add(project, "items", [{}] * 4)
    add(project, "annotations", [{"label": 4}] * 4, annotator="voter-of-stars")
    add(project, "predictions", [{"label": 4}] * 3 + [{"label": 2}], model="m")
    freeze(project)
    assert evaluate(project, "models=m")["metric"] == "mae"
    as_classes = evaluate(project, "models=m&kind=class")
    assert (as_classes["metric"], accuracies(as_classes)) == ("accuracy", [0.75])
    with refusal(422, "kind"):
        evaluate(project, "models=m&kind=stars")


@pytest.mark.slow
@pytest.mark.parametrize("kind, labels, settings, right, wrong", [
    ("multilabel", ["x", "y"], {}, ["x", "y"], ["y"]),
    ("rating", [], {"scale": {"lowest": 1, "highest": 5}}, 4, 2),
    ("span", ["x"], {}, [{"start": 0, "end": 6, "label": "x"}], [{"start": 7, "end": 13, "label": "x"}]),
    ("pairwise", [], {}, "a", "tie"),
])
def test_every_kind_of_answer_is_scored(site, kind, labels, settings, right, wrong):
    project = Project.create(site, kind, labels, kind=kind, policy="1/1", **settings)
    pair = {"a": "Yes", "b": "No"} if kind == "pairwise" else {}
    add(project, "items", [pair] * 4)
    add(project, "annotations", [{"label": right}] * 4, annotator=f"voter-{kind}", **pair)
    add(project, "predictions", [{"label": right}] * 3 + [{"label": wrong}], model="m", **pair)
    freeze(project)
    upload = "".join(json.dumps({"id": f"item-{n}", "label": [right, wrong][n % 2]}) + "\n" for n in range(4))
    assert accuracies(evaluate(project, "models=m&filename=a.jsonl", upload.encode())) == [0.75, 0.5]
