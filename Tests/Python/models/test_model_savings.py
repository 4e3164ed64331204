"""What a model saves and how good it is, with simulated annotators, against jiwer, SciPy and statsmodels."""

import jiwer
import numpy
import pytest
from pytest import approx
from scipy import stats
from statsmodels.stats.proportion import confint_proportions_2indep, proportion_confint

from support.cuts import bursts
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.planning import Project, sqlite_team, team  # noqa: F401
from support.savings import ONE_TONE_A_CHUNK, Item, import_reviews, import_speech, reviews, work
from support.site import running_site

# ruff: noqa: F811


def report(project: Project, query: str = "") -> dict:
    return project.call("GET", f"model/report{query}")["models"][0]


def bounds(estimate: dict) -> tuple[float, float]:
    return estimate["interval"]["low"], estimate["interval"]["high"]


def answered(items: dict, is_held_out: bool | None = None) -> list[Item]:
    return [item for item in items.values() if item.answers and is_held_out in (None, item.is_held_out)]


def kept(items: list[Item]) -> int:
    return sum(item.answers[0][0] == item.draft for item in items)


def import_labels(project: Project, items: dict[str, Item]) -> None:
    rows = [{"id": text, "annotator": "ann", "label": item.truth} for text, item in items.items()]
    project.send(rows, "answers", {"as": "annotations"})


def label_sample(project: Project, items: dict[str, Item]) -> dict[str, Item]:
    """Draws half of the tasks, and returns them once they have their true labels."""
    project.site.sql(f"UPDATE project SET gold_secret = 1 WHERE id = {project.id}")
    project.call("PUT", "sample", {"share": 0.5, "unit": "task"})
    by_task, drawn = dict(enumerate(items, project.call("GET", "task-search?limit=1")["tasks"][0]["id"])), {}
    while tasks := project.call("GET", "sample")["sample"]["undecided"]:
        import_labels(project, part := {by_task[task]: items[by_task[task]] for task in tasks})
        drawn |= part
    return drawn


@pytest.fixture(scope="module")
def trusting(team):
    """260 of 300 reviews are answered by somebody who keeps nine in ten drafts unseen, and takes breaks."""
    project, items = Project(team, dispatch={"prefill": True, "holdout": 0.55}), reviews(300)
    import_reviews(project, items)
    work(project, "ann", items, 260, trust=0.9, breaks=40)
    return project, items


def test_trusting_drafts_shows_as_a_difference_to_the_holdout(trusting):
    project, items = trusting
    model, shown, held_out = report(project), answered(items, False), answered(items, True)
    counts = (kept(shown), len(shown), kept(held_out), len(held_out))

    assert model["drafts"] == {"shown": len(shown), "kept": kept(shown), "words": None}
    assert bounds(model["accuracy"]["labels"]["share"]) == approx(
        proportion_confint(kept(answered(items)), 260, method="wilson"))
    assert (model["holdout"]["suggested"]["tasks"], model["holdout"]["held_out"]["tasks"]) == counts[1::2]
    difference = model["holdout"]["difference"]["accuracy"]
    assert bounds(difference) == approx(confint_proportions_2indep(*counts, method="newcomb"))
    assert difference["value"] > 0 and model["cost_per_task"] is None
    for group in model["speakers"]["largest"]:
        own = [item for item in answered(items) if item.speaker == group["name"]]
        labels = group["accuracy"]["labels"]
        assert (labels["matched"], labels["compared"]) == (kept(own), len(own))


def test_time_leaves_out_breaks_and_the_wait_of_prefetched_tasks(trusting):
    project, items = trusting
    time, means = report(project)["time"], {}
    for name, is_held_out in [("with_draft", False), ("without_draft", True)]:
        seconds = [item.answers[0][2] for item in answered(items, is_held_out) if item.answers[0][2] < 400]
        means[name] = numpy.mean(seconds)
        assert (time[name]["answers"], time[name]["seconds"]) == (len(seconds), approx(means[name]))
        assert bounds(time[name]["pace"]) == approx(tuple(stats.ttest_1samp(seconds, 0).confidence_interval()))

    assert time["basis"] == "holdout" and not time["is_per_audio_second"]
    assert time["saved"]["value"] == approx(means["without_draft"] - means["with_draft"])
    assert time["saved_in_total"]["value"] == approx(time["saved"]["value"] * len(answered(items, False)))


@pytest.mark.slow
def test_accepted_labels_never_count_towards_accuracy(team):
    project, items = Project(team), reviews(120)
    import_reviews(project, items)
    drawn = label_sample(project, items)
    before = report(project)
    batch = project.call("POST", "acceptances", {"model": "m1", "threshold": 0.8, "checked_share": 0.1})
    after = report(project)

    waiting = [item for text, item in items.items() if text not in drawn and item.score >= 0.8]
    assert batch["accepted"] + batch["checked"] == len(waiting) > 0
    assert before["accuracy"]["labels"]["compared"] == len(drawn)
    assert (after["accuracy"], after["speakers"]) == (before["accuracy"], before["speakers"])


@pytest.mark.slow
def test_word_errors_match_jiwer_by_language_speaker_and_arm(team):
    dispatch = {"prefill": True, "holdout": 0.5}
    project = Project(team, kind="transcription", labels=[], chunking=ONE_TONE_A_CHUNK, dispatch=dispatch)
    items = import_speech(project, 40)
    work(project, "ann", items, len(items), trust=0.7)
    model, shown = report(project), answered(items, False)

    def wer(part: list[Item]) -> float:
        return jiwer.wer([item.answers[0][0] for item in part], [item.draft for item in part])

    assert model["accuracy"]["word_error_rate"]["value"] == approx(wer(answered(items)))
    rates = {name: approx(wer([item for item in items.values() if item.speaker == name])) for name in ("Ada", "Bruno")}
    for kind, expected in [("speakers", rates), ("languages", {"en": rates["Ada"], "de": rates["Bruno"]})]:
        groups = model[kind]["largest"]
        assert {group["name"]: group["accuracy"]["word_error_rate"]["value"] for group in groups} == expected
    assert model["holdout"]["difference"]["word_error_rate"]["value"] == approx(wer(shown) - wer(answered(items, True)))
    words = model["drafts"]["words"]
    assert (words["replaced"] + words["deleted"] + words["inserted"]) / words["total"] == approx(
        jiwer.wer([item.draft for item in shown], [item.answers[0][0] for item in shown]))

    tasks = project.call("GET", "tasks?limit=500")["tasks"]
    audio = sum(task["chunk"]["end"] - task["chunk"]["start"] for task in tasks if not items[task["id"]].is_held_out)
    assert model["time"]["is_per_audio_second"]
    assert model["time"]["with_draft"]["pace"]["value"] == approx(sum(i.answers[0][2] for i in shown) / audio, rel=1e-3)


@pytest.mark.slow
def test_drafts_make_annotators_agree_and_tasks_without_one_are_in_neither_arm(sqlite_team):
    project = Project(sqlite_team, policy="2/2", dispatch={"prefill": True, "holdout": 0.5})
    items = reviews(70)
    project.send([{"id": text, "text": text} for text in list(items)[:10]], "early")
    import_reviews(project, dict(list(items.items())[10:]))
    work(project, "ann", items, 70, trust=1)
    for item in items.values():
        item.truth = "bad" if item.truth == "good" else "good"
    work(project, "ben", items, 70, trust=1)
    holdout = report(project)["holdout"]

    assert holdout["suggested"]["tasks"] + holdout["held_out"]["tasks"] == 60
    assert holdout["difference"]["agreement"]["value"] == 1 and bounds(holdout["difference"]["agreement"])[0] > 0.5


@pytest.mark.slow
def test_too_little_data_gives_no_estimate_and_labels_from_drafts_are_not_representative(sqlite_team):
    project, items = Project(sqlite_team, dispatch={"prefill": True}), reviews(60)
    assert project.call("GET", "model/report") == {"tasks": 0, "is_sample": False, "models": []}
    import_reviews(project, items)
    work(project, "ann", items, 5, trust=1)
    model = report(project)
    assert model["holdout"] is None and model["time"]["saved"] == {"value": None, "interval": None}

    work(project, "ann", items, 35, trust=1)
    assert not report(project)["is_representative"]


@pytest.mark.slow
def test_items_without_a_group_have_no_speaker(sqlite_team):
    project, items = Project(sqlite_team), reviews(3)
    project.send([{"id": text, "text": text, "prediction": "good"} for text in items], "plain", {"model": "m1"})
    import_labels(project, items)
    model = report(project)

    assert model["accuracy"]["labels"]["compared"] == 3 and model["speakers"] == {"total": 0, "largest": []}


@pytest.mark.slow
def test_each_model_is_measured_apart_and_the_latest_comes_first(sqlite_team):
    project, items = Project(sqlite_team), reviews(60)
    import_reviews(project, items)
    rows = [{"id": text, "model": "m2", "label": "good"} for text in items]
    project.send(rows, "second", {"as": "predictions"})
    drawn = label_sample(project, items).values()
    models = project.call("GET", "model/report")["models"]

    assert [(model["model"], model["accuracy"]["labels"]["matched"]) for model in models] == [
        ("m2", sum(item.truth == "good" for item in drawn)), ("m1", sum(item.truth == item.draft for item in drawn))]


@pytest.mark.slow
def test_a_large_project_is_sampled_on_request_and_not_cached_past_an_acceptance(sqlite_team):
    project, items = Project(sqlite_team), reviews(10_100)
    import_reviews(project, items)
    sample = project.call("GET", "model/report?extent=sample")

    assert (sample["tasks"], sample["is_sample"], sample["models"][0]["questions"]) == (2000, True, None)
    assert report(project)["predictions"] == 10_100

    # In a project of this size, a new prediction alone leaves the cached report in use for a while.
    project.send([{"id": "late", "text": "A late review", "prediction": "good"}], "late", {"model": "m1"})
    project.call("POST", "acceptances", {"model": "m1", "threshold": 0.999, "checked_share": 0})
    assert report(project)["predictions"] == 10_101


@pytest.mark.slow
def test_each_version_of_a_connected_model_has_its_own_cost(tmp_path, database):
    options = ["--private-models", *database]
    with running_site(tmp_path / "data", options) as site, ModelServer(transcribe_tones) as server:
        model = ProjectModel(site.lead, site.create_project("Tones", chunking=ONE_TONE_A_CHUNK))
        site.upload(model.project, "tones.wav", bursts(3))
        for version, price in [("1", 0.02), ("2", 0.05)]:
            model.connect(server.url, version=version, prices={"request": price}, limits={"window": 0})
            model.run()
        models = site.lead.call("GET", f"{model.root}/report")["models"]

    assert [(entry["model"], entry["cost_per_task"]) for entry in models] == [
        ("tiny@2", approx(0.05)), ("tiny@1", approx(0.02))]
