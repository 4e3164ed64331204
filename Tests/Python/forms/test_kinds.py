"""Every kind of task from an upload to what readers of an export see."""

import json

import datasets
import krippendorff
import pytest
from playwright.sync_api import expect

from support.answer_inputs import answers, open_desk, press
from support.exports import LabeledProject
from support.kinds import KEYS, KINDS, uploads
from support.measure import measure, values
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site

PEOPLE = ["ann", "bob", "cem"]


@pytest.fixture(scope="module")
def labeled(tmp_path_factory):
    """A project of each kind, answered by three people and frozen, on one server."""
    folder = tmp_path_factory.mktemp("kinds")
    with Server(folder / "data") as visitor:
        account = {"token": set_up_token(folder / "data"), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        site = Site(visitor, lead)
        for name in PEOPLE:
            site.add_annotator(name)
        for name, kind in KINDS.items():
            project = site.create_project(name, kind=name, **kind["project"])
            for filename, content in uploads(name):
                site.upload(project, filename, content)
            for person, answer in zip(PEOPLE, kind["answers"], strict=True):
                while site.answer(person, project, answer):
                    pass
            ratios = {"train": 0.5, "validation": 0.25, "test": 0.25}
            lead.call("POST", f"/api/v1/projects/{project['id']}/versions", {"ratios": ratios, "seed": 7})
    return {name: LabeledProject(folder / "data", name, "") for name in KINDS}, folder


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", KINDS)
def test_exports_hold_the_answers_as_values(labeled, name):
    projects, folder = labeled
    kind, folder = KINDS[name], folder / name
    for format in ("parquet", "jsonl", "webdataset"):
        done = projects[name].export(format, folder / format)
        assert done.returncode == 0, done.stderr
    data = datasets.load_dataset(str(folder / "parquet"), cache_dir=str(folder / "cache"))
    rows = [row for split in data.values() for row in split]
    assert {split.features[kind["column"]] == kind["type"] for split in data.values()} == {True}
    assert [row[kind["column"]] for row in rows] == [kind["value"]] * 6
    assert all(row["text"].startswith("Zoë saw Rome") for row in rows)
    if name == "pairwise":
        assert {row["a"][:4] + row["b"][:4] for row in rows} == {"one two "}
    lines = [line for path in (folder / "jsonl" / "data").glob("*.jsonl") for line in path.read_text().splitlines()]
    assert [json.loads(line)[kind["column"]] for line in lines] == [kind["value"]] * 6


@pytest.mark.slow
def test_a_lead_sees_how_far_ratings_agree_in_their_order(labeled):
    projects, folder = labeled
    version = ["--data", str(folder / "data"), "--project", "rating", "--version", "v1"]
    found = values(measure(*version, "--checks", "labels.agreement"), "labels.agreement")
    votes = [[2] * 6, [7] * 6, [8] * 6]
    expected = krippendorff.alpha(votes, level_of_measurement="ordinal")
    assert found["krippendorff_alpha"]["ordinal"] == pytest.approx(expected)


@pytest.mark.slow
@pytest.mark.parametrize("name", KINDS)
def test_each_kind_is_answered_by_keys_alone(site, new_page, name):
    project = site.create_project(f"Keys for {name}", kind=name, policy="1/1", **KINDS[name]["project"])
    site.upload(project, *uploads(name)[0])
    site.add_annotator(f"hand of {name}")
    keys, answer = KEYS[name]
    page = new_page(site.base)
    open_desk(page, project, f"hand of {name}")
    press(page, "Enter")
    expect(page.locator("#answer-problem")).to_be_visible()
    press(page, *keys)
    assert answers(site, project, 1) == [answer]
    tasks = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks?state=settled")["tasks"]
    assert [task["consensus"]["label"] for task in tasks] == [answer]
