"""A random share of tasks is served without its draft."""

import pytest
from scipy.stats import binomtest

from support.erasure import deployment
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.planning import Project, team  # noqa: F401
from support.savings import import_reviews, reviews, take, work
from support.site import running_site

# ruff: noqa: F811


def drafted(team, count: int, holdout: float, **settings) -> tuple[Project, dict]:
    project, items = Project(team, dispatch={"prefill": True, "holdout": holdout}, **settings), reviews(count)
    import_reviews(project, items)
    return project, items


def edit(project: Project, **dispatch) -> dict:
    path, patch = f"/api/v1/projects/{project.id}", {"dispatch": dispatch}
    return project.site.lead.call("PATCH", path, patch, "application/merge-patch+json", {"If-Match": "*"})["dispatch"]


def sees_drafts(project: Project, name: str) -> dict[str, bool]:
    return {served["task"]["chunk"]["text"]: "suggestion" in served["task"] for served in take(project, name)}


def test_a_share_is_held_out_for_all_annotators_alike_even_if_the_setting_changes(team):
    project, items = drafted(team, 60, 0.4, policy="2/2")
    work(project, "ann", items, 60)
    assert edit(project, holdout=0)["holdout"] == 0
    work(project, "ben", items, 60)

    assert all(len({saw for _, saw, _ in item.answers}) == 1 for item in items.values())
    held_out = {text for text, item in items.items() if item.is_held_out}
    assert binomtest(len(held_out), 60, 0.4).pvalue > 1e-6
    for task in project.call("GET", "tasks?limit=100")["tasks"]:
        assert {answer["suggestion"] is None for answer in task["annotations"]} == {task["chunk"]["text"] in held_out}


def test_reloading_the_desk_does_not_reveal_a_draft(team):
    project, _ = drafted(team, 10, 1)
    first = sees_drafts(project, "ann")
    project.client("ann").call("POST", f"/api/v1/projects/{project.id}/assignments/release", {"keep": []})
    edit(project, holdout=0)

    assert sees_drafts(project, "ann") == first and set(first.values()) == {False}


def test_a_speaker_with_withheld_drafts_can_be_erased(team):
    project, items = drafted(team, 6, 1)
    work(project, "ann", items, 6)
    erased = project.call("POST", "erasures", {"speaker": "author 0", "confirm": True})

    assert (erased["erased"], erased["predictions"]) == (True, 2)
    speakers = project.call("GET", "model/report")["models"][0]["speakers"]["largest"]
    assert [speaker["name"] for speaker in speakers] == ["author 1", "author 2"]


@pytest.mark.slow
def test_the_setting_is_copied_and_does_not_change_a_version(team):
    project, items = drafted(team, 6, 0)
    work(project, "ann", items, 6)
    digest = project.call("POST", "versions", {"seed": 1})["digest"]
    edit(project, holdout=0.25)

    assert project.call("POST", "versions", {"seed": 1})["digest"] == digest
    assert project.call("POST", "copies", {"name": f"Copy of {project.id}"})["dispatch"]["holdout"] == 0.25
    for share in (-0.1, 1.5):
        with pytest.raises(AssertionError, match="422.*give a number from 0 to 1"):
            edit(project, holdout=share)


@pytest.mark.slow
def test_the_first_model_turns_the_holdout_on(tmp_path, database):
    options = ["--private-models", *database]
    with running_site(tmp_path / "data", options) as site, ModelServer(transcribe_tones) as server:
        for before, after in [(None, 0.1), (0.3, 0.3)]:
            project = site.create_project(f"Speech {after}", dispatch={"holdout": before})
            ProjectModel(site.lead, project).connect(server.url)

            assert project["dispatch"]["holdout"] == (before or 0)
            assert site.lead.call("GET", f"/api/v1/projects/{project['id']}")["dispatch"]["holdout"] == after


@pytest.mark.slow
def test_the_first_models_holdout_waits_for_a_team_and_a_hundred_tasks(tmp_path, database):
    def reasons(root: str) -> set[str | None]:
        served = []
        while len(served) < 70:
            first = service.call("POST", f"{root}/assignments", take=10)
            for each in [first, *first["upcoming"]]:
                service.call("POST", f"/assignments/{each['assignment']['id']}/annotation", {"answer": "cat"})
                served.append(each)
        assert all(("suggestion" in each["task"]) != ("no_suggestion" in each["task"]) for each in served)
        return {each["task"].get("no_suggestion") for each in served}

    def project(name: str, tasks: int, members: dict[str, str], **settings) -> str:
        root = service.project(name, members, **settings)
        service.load(root, [{"text": f"Text {n}", "prediction": "cat", "model": "m"} for n in range(tasks)])
        service.call("PUT", f"{root}/model", {"api": "chat", "url": server.url, "name": "m", "automatic": False})
        # Which tasks are held out depends on this secret.
        service.sql("UPDATE project SET gold_secret = 1")
        return root

    engine = "postgres" if database else "sqlite"
    with deployment(tmp_path, engine) as service, ModelServer(transcribe_tones) as server:
        alone = project("Alone", 140, {"vi": "viewer"})
        assert reasons(alone) == {None}
        assert reasons(project("Small", 70, {"ann": "annotator"})) == {None}
        assert reasons(project("Chosen", 70, {}, dispatch={"holdout": 0.1})) == {None, "held_out"}
        service.call("POST", f"{alone}/members", {"name": "ann", "role": "annotator"})
        assert reasons(alone) == {None, "held_out"}
