"""Before anything is frozen, a preview gives the rows and splits, and the rows that would change their split."""

import json

import pytest

from support.gate import Project, sentence

pytestmark = pytest.mark.both_databases
HALVES = {"ratios": {"train": 0.5, "validation": 0, "test": 0.5}}


def text(number: int) -> str:
    return " ".join(sentence((number, part)) for part in range(3))


def labeled(texts) -> list[dict]:
    return [{"text": each, "label": "yes"} for each in texts]


@pytest.fixture
def project(site_on_each_database) -> Project:
    return Project(site_on_each_database.lead, site_on_each_database.data).add_items(labeled(map(text, range(40))))


def add(project: Project, texts: list[str]) -> None:
    rows = [row | {"id": sentence(row["text"]), "annotator": "cy"} for row in labeled(texts)]
    lines = "\n".join(map(json.dumps, rows)).encode()
    path = f"{project.root}/imports?filename=more.jsonl&as=annotations"
    project.lead.call("POST", path, lines, "application/octet-stream")


def assert_freezing_agrees(project: Project, draft: dict) -> dict:
    preview = project.call("POST", "version-preview", draft)
    version = project.call("POST", "versions", draft)
    assert (preview["name"], preview["examples"]) == (version["name"], version["examples"])
    assert preview["splits"] == project.call("GET", f"versions/{version['name']}/splits")["splits"]
    if comparison := preview["comparison"]:
        diff = project.call("GET", f"versions/{version['name']}/diff?base={comparison['version']}&limit=100")
        for change in ("added", "removed", "moved"):
            assert comparison[change] == diff[change]["count"]
        assert {row["task"] for row in comparison["moved_tasks"]} == {row["task"] for row in diff["moved"]["examples"]}
    return preview


def test_it_stores_nothing_and_knows_a_version_that_exists(project):
    assert project.call("POST", "version-preview", {})["is_frozen"] is False
    assert project.call("GET", "versions")["versions"] == []
    assert assert_freezing_agrees(project, {})["comparison"] is None
    again = assert_freezing_agrees(project, {})
    assert (again["name"], again["is_frozen"], again["comparison"]["cause"]) == ("v1", True, None)


@pytest.mark.slow
def test_a_project_without_labels_has_no_rows(site_on_each_database):
    preview = Project(site_on_each_database.lead, site_on_each_database.data).call("POST", "version-preview", {})
    assert (preview["examples"], preview["splits"]) == (0, {"train": 0, "validation": 0, "test": 0})


@pytest.mark.slow
def test_it_compares_with_the_last_export_and_names_other_shares_as_the_cause(project):
    project.freeze().export()
    add(project, [text(40)])
    assert assert_freezing_agrees(project, HALVES)["comparison"]["moved"] == 0
    comparison = assert_freezing_agrees(project, {})["comparison"]
    assert (comparison["version"], comparison["is_exported"], comparison["cause"]) == ("v1", True, "settings")
    assert sum(move["examples"] for move in comparison["moves"]) == comparison["moved"] > 0
    assert comparison["moved_tasks"][0]["old_split"] == "test"
    assert project.call("POST", "version-preview?since=v3", {})["comparison"]["moved"] == 0


def test_new_copies_that_connect_splits_are_named(project):
    project.freeze()
    add(project, [f"{text(number)} {text(number + 1)}" for number in range(0, 16, 2)] + [text(40)])
    comparison = assert_freezing_agrees(project, HALVES)["comparison"]
    assert (comparison["cause"], comparison["added"]) == ("copies", 9)
    assert comparison["moves"] == [
        {"old_split": "test", "new_split": "train", "examples": len(comparison["copies"])}]


@pytest.mark.slow
def test_leaving_out_the_named_copies_moves_no_row(project):
    project.freeze()
    add(project, [f"{text(number)} {text(number + 1)}" for number in range(0, 16, 2)])
    copies = project.call("POST", "version-preview", HALVES)["comparison"]["copies"]
    project.call("POST", "task-actions", {"action": "discard", "tasks": copies})
    comparison = assert_freezing_agrees(project, HALVES)["comparison"]
    assert (comparison["moved"], comparison["added"]) == (0, 8 - len(copies)) and copies
