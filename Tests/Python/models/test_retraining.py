"""Exporting what people corrected since a model, and telling a trainer when enough labels are new."""

import itertools
import json
import re
from contextlib import nullcontext

import pyarrow.parquet
import pytest
from playwright.sync_api import expect
from standardwebhooks.webhooks import Webhook

from support.browser import NARROW, faults_of, log_in
from support.cuts import bursts
from support.export_page import choose_format, download_export
from support.exports import files_of, manifest_of
from support.lifecycle import Project, quorum, refusal
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.postgres import postgres_database
from support.server import Client, Server, wait_for
from support.site import running_site
from support.webhooks import Receiver

names = (f"Pets {number}" for number in itertools.count())


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def site(request, tmp_path_factory):
    with postgres_database() if request.param == "postgres" else nullcontext() as url:
        options = ["--private-webhooks", "--private-models", *(["--database", url] if url else [])]
        with running_site(tmp_path_factory.mktemp("site") / "data", options) as running:
            yield running


class Pets(Project):
    """Items named by letters, which one answer settles."""

    @classmethod
    def with_items(cls, site, items: str) -> "Pets":
        project = cls.create(site, next(names), ["cat", "dog"], policy="1/1")
        project.add("items", [{"id": item, "group": item} for item in items])
        return project

    def predict(self, model: str, items: str, label: str, score: float = 0.6) -> None:
        self.add("predictions", [{"id": item, "model": model, "label": label, "score": score} for item in items])

    def label(self, items: str, label: str) -> None:
        self.add_answers(**{item: [label] for item in items})

    def correct(self, item: str, label: str) -> dict:
        task = self.tasks()[item]
        correction = {"label": label, "replaces": task["consensus"]["label"]}
        return self.client.call("POST", f"/api/v1/tasks/{task['id']}/corrections", correction)

    def counts(self) -> tuple:
        status = self.call("GET", "/model/retraining")
        return status["model"], status["labels"], status["new_labels"]

    def subscribe(self, receiver: Receiver) -> dict:
        return self.call("POST", "/webhooks", {"url": receiver.url, "events": ["training.ready"]})


def two_rounds(site) -> Pets:
    """a precedes both models. People correct b and confirm c of `one`, and correct d and confirm e of `two`.

    f and g are accepted from `two`, and an expert corrects g. No model predicts h.
    """
    project = Pets.with_items(site, "abcdefgh")
    project.label("a", "cat")
    project.predict("one", "bcde", "cat")
    project.label("b", "dog")
    project.label("c", "cat")
    # `two` has learned b, and would be wrong about c. Neither changes what people did.
    project.predict("two", "bcde", "dog")
    project.predict("two", "fg", "dog", score=0.99)
    project.call("POST", "/acceptances", {"model": "two", "threshold": 0.9, "checked_share": 0})
    project.label("dh", "cat")
    project.label("e", "dog")
    project.correct("g", "cat")
    project.call("POST", "/versions", {"ratios": {"train": 0.5, "validation": 0, "test": 0.5}})
    return project


@pytest.fixture(scope="module")
def pets(site) -> Pets:
    return two_rounds(site)


@pytest.fixture
def export(site, tmp_path):
    """Runs `quorum export` of v1 into a new folder, which is the result's `folder`."""
    numbers = itertools.count()

    def run(project: Project, *options: str, format: str = "parquet"):
        folder = tmp_path / f"export-{next(numbers)}"
        result = quorum(
            "export", "--data", site.data, *site.options[2:], "--project", project.id, "--version", "v1", *options,
            "--format", format, "--out", folder, "--fail-on", "none")
        result.folder = folder
        return result

    return run


def rows_of(result) -> list[dict]:
    assert result.returncode == 0, result.stderr
    return [
        row | {"split": shard["split"]} for shard in manifest_of(result.folder)["shards"]
        for row in pyarrow.parquet.read_table(result.folder / shard["path"]).to_pylist()]


def items_of(result) -> str:
    return "".join(sorted(row["group"] for row in rows_of(result)))


def events_of(receiver: Receiver, count: int) -> list[dict]:
    return [json.loads(body)["data"] for _, _, body in receiver.wait(count)]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("options", "items"), [
    ("--since-model", "degh"),
    ("--since-model one", "bcdegh"),
    ("--corrected", "bdg"),
    ("--since-model --corrected", "dg"),
    ("--since-model one --corrected --group b --group c", "b"),
])
def test_the_filters_select_what_people_did(pets, export, options, items):
    assert items_of(export(pets, *options.split())) == items


def test_an_export_of_corrections_keeps_its_splits_and_names_the_model(pets, export):
    whole, corrections = export(pets), export(pets, "--since-model", "--corrected")
    # Only an export with a model's labels has that column.
    sources = [{"label_source": "people"}, {"label_source": "expert"}]
    rows = [row | source for row, source in zip(rows_of(corrections), sources, strict=True)]
    assert rows == [row for row in rows_of(whole) if row["group"] in "dg"]
    assert "options" not in manifest_of(whole.folder)
    manifest = manifest_of(corrections.folder)
    assert manifest["filtered"] == 6
    assert manifest["options"]["filter"] == {"since_model": "two", "corrected": True, "groups": [], "languages": []}
    card = (corrections.folder / "README.md").read_text()
    assert re.search(r"6 examples were removed .* since model .*two.* corrects a prediction", card)
    assert quorum("export", "verify", corrections.folder).returncode == 0


@pytest.mark.slow
def test_later_predictions_and_renamed_labels_do_not_change_an_export(site, export):
    project = two_rounds(site)
    before = export(project, "--since-model", "--corrected")
    project.predict("three", "adeh", "dog")
    project.predict("two", "h", "dog")
    project.change_labels("rename", ["dog"], to="hound")
    project.change_labels("rename", ["hound"], to="puppy")
    after = export(project, "--since-model", "--corrected")
    assert items_of(after) == "dg"
    assert files_of(after.folder) == files_of(before.folder)


@pytest.mark.slow
def test_an_unknown_model_or_an_empty_selection_lists_the_models(site, pets, export):
    unknown = export(pets, "--since-model", "three")
    assert unknown.returncode == 2 and 'choose one of "two", "one"' in unknown.stderr and not unknown.folder.exists()
    with refusal(422, "choose one of .*two.*one"):
        pets.call("POST", "/versions/v1/exports", {"format": "csv", "since_model": "three"})

    project = Pets.with_items(site, "ab")
    project.predict("right", "ab", "cat")
    project.label("a", "cat")
    project.predict("unused", "b", "dog")
    project.freeze()
    assert re.search(r'people gave no label since .*"unused", "right"', export(project, "--since-model").stderr)
    assert re.search(r'corrects a prediction.*"unused", "right"', export(project, "--corrected").stderr)

    project = Pets.with_items(site, "a")
    project.label("a", "cat")
    project.freeze()
    project.predict("late", "a", "dog")
    assert "no model had made a prediction when it was frozen" in export(project, "--corrected").stderr
    with refusal(422, "No model had made a prediction when v1 was frozen"):
        project.call("POST", "/versions/v1/exports", {"format": "csv", "corrected": True})


def test_an_export_job_records_which_model_was_the_latest(pets):
    assert pets.call("GET", "/export-options")["models"] == ["two", "one"]
    request = {"format": "jsonl", "fail_on": "none", "corrected": True}
    job = pets.call("POST", "/versions/v1/exports", request | {"since_model": "latest"})
    assert job["options"] == request | {"since_model": "two"}

    def ended():
        [found] = [each for each in pets.call("GET", "/jobs")["jobs"] if each["id"] == job["id"]]
        return found["state"] not in ("queued", "running") and found

    done = wait_for(ended, "the export")
    assert done["state"] == "done", done["failure"]
    assert pets.client.call("GET", done["result"])["rows"] == 2


def test_the_count_is_that_of_the_export(pets):
    assert pets.counts() == ("two", 4, 4)


@pytest.mark.slow
def test_a_trainer_hears_once_of_each_batch_of_new_labels(site):
    project = Pets.with_items(site, "abcdefghi")
    assert project.call("GET", "/model/retraining") == {
        "model": None, "since": None, "labels": 0, "new_labels": 0, "threshold": 100, "has_webhook": False}
    project.call("PUT", "/model/retraining", {"threshold": 2})
    project.label("ab", "cat")
    with Receiver() as receiver:
        secret = project.subscribe(receiver)["secret"]
        [(_, headers, body)] = receiver.wait(1)
        message = Webhook(secret).verify(body, headers)
        assert message["type"] == "training.ready"
        assert message["data"] == {"model": None, "labels": 2, "new_labels": 2, "threshold": 2}

        project.label("c", "cat")
        project.predict("one", "de", "cat", score=0.99)
        project.call("POST", "/acceptances", {"model": "one", "threshold": 0.9, "checked_share": 0})
        assert project.counts() == ("one", 0, 0)
        correction = project.correct("a", "dog")
        project.label("f", "dog")
        assert events_of(receiver, 2)[1] == {"model": "one", "labels": 2, "new_labels": 2, "threshold": 2}
        project.label("ghi", "dog")
        assert events_of(receiver, 3)[2:] == [{"model": "one", "labels": 5, "new_labels": 3, "threshold": 2}]
        assert project.counts() == ("one", 5, 0)

        # Later labels need not make up for one that is undone. Another project's event marks the next check.
        site.lead.call("DELETE", f"/api/v1/adjudications/{correction['adjudication']['id']}")
        other = Pets.with_items(site, "a")
        other.call("PUT", "/model/retraining", {"threshold": 1})
        other.label("a", "cat")
        other.subscribe(receiver)
        receiver.wait(4)
        project.correct("b", "dog")
        assert project.counts() == ("one", 5, 1)


def test_the_threshold_is_validated_and_copied(site):
    project = Pets.with_items(site, "a")
    for threshold in (0, 10_000_001):
        with refusal(422, "from 1 to"):
            project.call("PUT", "/model/retraining", {"threshold": threshold})
    project.call("PUT", "/model/retraining", {"threshold": 7})
    copy = Pets(site.lead, project.call("POST", "/copies", {"name": next(names)})["id"])
    assert copy.call("GET", "/model/retraining")["threshold"] == 7


@pytest.mark.slow
def test_several_servers_and_a_restart_repeat_no_event(tmp_path, database):
    data, options = tmp_path / "data", ["--private-webhooks", *database]
    with Receiver() as receiver:
        with running_site(data, options) as first, Server(data, options) if database else nullcontext():
            project = Pets.with_items(first, "abc")
            project.call("PUT", "/model/retraining", {"threshold": 1})
            hook = project.subscribe(receiver)["id"]
            for count, item in enumerate("ab", start=1):
                project.label(item, "cat")
                receiver.wait(count)
        with Server(data, options) as visitor:
            project.client = Client(visitor.base, first.lead.token)
            project.label("c", "cat")
            receiver.wait(3)
            deliveries = project.call("GET", f"/webhooks/{hook}/deliveries")["deliveries"]
    assert [json.loads(each["payload"])["data"]["labels"] for each in deliveries] == [3, 2, 1]


@pytest.mark.slow
def test_a_connected_model_goes_around_the_wheel(site, export):
    created = site.create_project(next(names), policy="1/1", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    project, model = Pets(site.lead, created["id"]), ProjectModel(site.lead, created)
    project.call("PUT", "/model/retraining", {"threshold": 2})
    site.upload(created, "tones.wav", bursts(3, rate=16_000))
    with ModelServer(transcribe_tones) as server, Receiver() as receiver:
        project.subscribe(receiver)
        model.connect(server.url, version="1")
        model.run()
        for answer in ("tone300", "a whistle"):
            assert site.answer("lead", created, answer)
        assert events_of(receiver, 1)[0]["model"] == "tiny@1"
        project.freeze()
        assert [row["text"] for row in rows_of(export(project, "--since-model", "--corrected"))] == ["a whistle"]

        model.connect(server.url, version="2")
        model.run()
    assert project.counts() == ("tiny@2", 0, 0)


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("site", ["sqlite"], indirect=True)
def test_the_model_page_leads_to_the_export_and_the_webhook(site, new_page):
    project = two_rounds(site)
    page = new_page(site.base, viewport=NARROW)
    log_in(page, "lead", f"/projects/{project.id}/model")
    section = page.locator("#retraining")
    page.get_by_text("Savings and retraining").click()
    expect(section).to_contain_text(re.compile(r"4 labels since the model .?two.? made its first suggestion"))
    section.get_by_label("New labels per webhook message").fill("10")
    section.get_by_role("button", name="Save the threshold").click()
    expect(page.get_by_text("The threshold is saved.")).to_be_visible()
    assert faults_of(page) == []

    with Receiver() as receiver:
        section.get_by_role("link", name="Add a webhook").click()
        page.locator("[name=url]").fill(receiver.url)
        page.get_by_label("Enough labels are new to train a model").check()
        page.get_by_role("button", name="Add webhook").click()
        expect(page.locator("#made")).to_contain_text("whsec_")
    page.goto(f"/projects/{project.id}/model")
    page.get_by_text("Savings and retraining").click()
    expect(section).to_contain_text("after 6 more labels")

    section.get_by_role("link", name="Export the corrections").click()
    expect(page.get_by_label("Only labels since this model")).to_have_value("two")
    page.locator("[name=fail_on]").select_option("none")
    choose_format(page, "csv")
    download_export(page)
    entry = page.locator("#export-table tbody tr").first
    expect(entry).to_contain_text("Only labels that correct a suggestion")
    expect(entry.locator("td").nth(3)).to_have_text("2")
    assert faults_of(page) == []
