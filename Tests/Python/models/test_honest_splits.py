"""Validation and test of a project in which a model chooses or labels tasks."""

import json
import subprocess

import pandas
import pytest

from support.active_learning import Desk, tickets
from support.planning import sqlite_team, team  # noqa: F401
from support.program import quorum_binary

# ruff: noqa: F811


def run(desk: Desk, command: str, version: str, *options) -> subprocess.CompletedProcess:
    site = desk.site
    where = ["--data", site.data, *(["--database", site.postgres] if site.postgres else [])]
    arguments = [quorum_binary(), command, *where, "--project", str(desk.id), "--version", version, *options]
    return subprocess.run(arguments, capture_output=True, text=True, check=False)


def export(desk: Desk, version: str, folder, *options) -> pandas.DataFrame:
    done = run(desk, "export", version, "--format", "parquet", "--out", folder, *options)
    assert done.returncode == 0, done.stderr
    splits = [pandas.read_parquet(path).assign(split=path.name.split("-")[0]) for path in folder.rglob("*.parquet")]
    return pandas.concat(splits)


def origin_check(desk: Desk, version: str) -> dict:
    return json.loads(run(desk, "measure", version, "--checks", "leakage.test_labels", "--json", "-").stdout)["checks"][
        0
    ]


def accept_all(desk: Desk) -> None:
    desk.call("POST", "acceptances", {"model": "m", "threshold": 0, "checked_share": 0})


def freeze(desk: Desk) -> dict:
    return desk.call("POST", "versions", {"seed": 1})


@pytest.mark.slow
@pytest.mark.both_databases
def test_they_are_the_sample_and_the_card_quotes_the_budget(team, tmp_path):
    desk = Desk(team, tickets(400), dispatch={"order": "margin"})
    desk.call("PUT", "sample", {})
    drawn = {desk.tickets[task].text for task in desk.complete_sample()}
    desk.serve(20)
    offer = desk.offer(0.1)
    desk.accept(offer)
    version = freeze(desk)
    rows = export(desk, "v1", tmp_path / "out")

    assert version["test_origin"] == "sample" and set(rows[rows.split != "train"].text) == drawn
    assert abs((rows.split == "test").sum() - (rows.split == "validation").sum()) <= 1
    assert rows[rows.split == "train"].label_source.value_counts().to_dict() == {"model": offer["tasks"], "people": 20}
    card = (tmp_path / "out/README.md").read_text()
    assert f"`m` gave {offer['tasks']} labels" in card and f"at most {offer['max_errors']} of them" in card
    assert "of the project's 400 tasks" in card and f"random sample of {len(drawn)} tasks" in card
    assert origin_check(desk, "v1")["verdict"] == "pass"
    assert "representative" not in run(desk, "evaluate", "v1", "--model", "m").stdout


def test_without_a_sample_they_have_peoples_labels_and_everything_says_so(team, tmp_path):
    desk = Desk(team, tickets(300))
    desk.label(list(desk.tickets)[:80])
    accept_all(desk)
    version = freeze(desk)
    rows = export(desk, "v1", tmp_path / "out")

    assert set(rows[rows.split != "train"].label_source) == {"people"} and (rows.split == "test").sum() >= 30
    assert version["test_origin"] == "chosen" and "not representative" in version["notes"][0]
    card = (tmp_path / "out/README.md").read_text()
    assert "not representative" in card and "No error rate is promised" in card
    assert origin_check(desk, "v1")["verdict"] == "warn"
    assert "not representative" in run(desk, "evaluate", "v1", "--model", "m").stdout


@pytest.mark.slow
def test_an_uncertain_first_order_counts_until_every_task_is_labeled(sqlite_team, tmp_path):
    desk = Desk(sqlite_team, tickets(60), dispatch={"order": "margin"})
    desk.serve(20)
    request = ({"dispatch": {"order": "random"}}, "application/merge-patch+json", {"If-Match": "*"})
    desk.site.lead.call("PATCH", f"/api/v1/projects/{desk.id}", *request)

    assert freeze(desk)["test_origin"] == "chosen" and "label_source" not in export(desk, "v1", tmp_path / "out")
    assert origin_check(desk, "v1")["verdict"] == "warn"
    desk.serve(40)
    assert freeze(desk)["test_origin"] == "any" and origin_check(desk, "v2")["verdict"] == "skipped"


def test_a_sample_that_is_only_labeled_where_the_file_begins_does_not_count(sqlite_team):
    desk = Desk(sqlite_team, tickets(600))
    desk.label(list(desk.tickets)[:300])
    desk.call("PUT", "sample", {})
    accept_all(desk)

    assert freeze(desk)["test_origin"] == "chosen"
    desk.complete_sample()
    assert freeze(desk)["test_origin"] == "sample"


@pytest.mark.slow
@pytest.mark.both_databases
def test_with_few_groups_an_offer_spares_those_that_a_version_has_set_aside(team, tmp_path):
    rows = tickets(600)
    for number, ticket in enumerate(rows):
        ticket.group = f"customer {number % 20}"
    desk = Desk(team, rows)
    assert desk.call("PUT", "sample", {})["sample"]["unit"] == "task"
    desk.complete_sample()
    acceptance = desk.accept(desk.offer(0.1))
    assert freeze(desk)["notes"][0].startswith("Validation and test are empty")

    desk.call("DELETE", f"acceptances/{acceptance['id']}")
    desk.call("POST", "versions", {"seed": 2})
    desk.accept(desk.offer(0.1))
    version = desk.call("POST", "versions", {"seed": 2})
    assert (version["test_origin"], version["omitted_model_labels"]) == ("chosen", 0)
    assert [gap["reason"] for gap in version["missing_from_sample"]] == ["train"]
    sources = export(desk, "v3", tmp_path / "out").groupby("split").label_source.agg(set).to_dict()
    assert sources == {"train": {"people", "model"}, "validation": {"people"}, "test": {"people"}}


def test_groups_keep_their_splits_and_a_models_labels_there_are_left_out(sqlite_team, tmp_path):
    rows = tickets(120)
    for number, ticket in enumerate(rows):
        ticket.group = f"customer {number % 40}"
    desk = Desk(sqlite_team, rows)
    desk.label(list(desk.tickets)[::3])
    freeze(desk)
    before = export(desk, "v1", tmp_path / "first")
    accept_all(desk)
    version = freeze(desk)
    kept = export(desk, "v2", tmp_path / "kept")
    assert (version["examples"], version["omitted_model_labels"]) == (104, 16)
    assert set(kept[kept.split != "train"].label_source) == {"people"}
    assert "leaves out 16 tasks" in (tmp_path / "kept/README.md").read_text()

    # Earlier releases froze such labels, and the gate stops those versions.
    desk.site.sql(f"UPDATE version_example SET method = 'prediction' WHERE version = {version['id']}")
    refused = run(desk, "export", "v2", "--format", "parquet", "--out", tmp_path / "refused")
    assert (
        refused.returncode == 1
        and "leakage.test_labels: 4 of 4 validation rows have a model's label" in refused.stderr
    )
    after = export(desk, "v2", tmp_path / "second", "--accept", "Only for a smoke test")
    assert set(zip(after.group, after.split, strict=True)) == set(zip(before.group, before.split, strict=True))
    files = subprocess.run(
        [quorum_binary(), "measure", tmp_path / "second", "--json", "-"], capture_output=True, check=False
    )
    verdicts = {check["id"]: check["verdict"] for check in json.loads(files.stdout)["checks"]}
    assert verdicts["leakage.test_labels"] == "fail" and verdicts["drift.columns"] != "fail"

    # As an earlier release left it.
    desk.site.sql(f"UPDATE version SET test_origin = NULL WHERE project = {desk.id}")
    assert origin_check(desk, "v2")["verdict"] == "warn" and len(export(desk, "v2", tmp_path / "older")) == 104


@pytest.mark.both_databases
def test_imported_splits_bring_no_label_of_a_model_in(team):
    options = {"keep_splits": True}
    desk = Desk(team, tickets(1), model=None)
    rows = [{"id": row.text, "text": row.text, "split": "test", "model": "m", "prediction": row.guess, "score": 1}
            for row in tickets(10, seed=2)]
    desk.send(rows, "test")
    accept_all(desk)
    with pytest.raises(AssertionError, match="409.*have people label them"):
        desk.call("POST", "versions", options)
    desk.label(desk.tickets)
    version = desk.call("POST", "versions", options)

    assert (version["examples"], version["omitted_model_labels"]) == (1, 10)


def test_the_sample_stays_whole_and_its_copies_that_a_model_labeled_are_left_out(sqlite_team, tmp_path):
    rows = tickets(400)
    for original, copy in zip(rows[1:40], rows[41:80], strict=True):
        copy.text = original.text.upper()
    desk = Desk(sqlite_team, rows)
    desk.call("PUT", "sample", {})
    desk.complete_sample()
    accept_all(desk)
    version = freeze(desk)

    assert version["test_origin"] == "sample" and version["missing_from_sample"] == []
    assert len(export(desk, "v1", tmp_path / "out")) == 400 - version["omitted_model_labels"] < 400


@pytest.mark.slow
@pytest.mark.both_databases
def test_corrections_of_the_sample_take_the_bound_from_later_cards_only(team, tmp_path):
    desk = Desk(team, tickets(300, lambda *_: 0))
    desk.call("PUT", "sample", {})
    drawn = desk.complete_sample()
    accepted = desk.accept(desk.offer(0.1))["accepted"]
    freeze(desk)
    action = desk.call("POST", "task-actions", {"action": "label", "label": "refund", "tasks": drawn[:8]})
    freeze(desk)

    assert desk.call("GET", "offers")["offers"][0]["changed_tasks"] == drawn[:8]
    with pytest.raises(AssertionError, match=f"409.*may have {accepted} errors"):
        desk.offer(0.5)
    desk.call("DELETE", f"task-actions/{action['id']}")
    assert not desk.call("GET", "offers")["offers"][0]["is_bound_lost"]
    for version, promise in [("v1", "With 95% confidence"), ("v2", "No error rate is promised")]:
        export(desk, version, tmp_path / version)
        assert promise in (tmp_path / version / "README.md").read_text()
