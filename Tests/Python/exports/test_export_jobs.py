"""Exports through the API and the page: their options, their gate and their stored results."""

import json
import os
import shutil
import sqlite3
import subprocess
import zipfile
from contextlib import closing

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.export_page import choose_for_version, choose_format, export_row, open_version
from support.exports import files_of, manifest_of
from support.gate import REASON, Project, items
from support.older_data import older_data
from support.program import quorum_binary
from support.python_package import quorum_data
from support.server import Client, Server, files_below, wait_for
from support.stalled_exports import stalled_export


@pytest.fixture
def leaky(site):
    return Project(site.lead, site.data).add_items(items(leaks=True)).freeze()


def execute(data, statement):
    with closing(sqlite3.connect(data / "quorum.sqlite", timeout=60)) as connection, connection:
        connection.execute(statement)


def test_a_stored_export_never_bypasses_the_gate(site, leaky):
    accepted = leaky.export(reason=REASON)
    assert (accepted["state"], accepted["verdict"], accepted["export_name"]) == ("done", "fail", "jsonl")
    assert site.lead.call("GET", accepted["result"])["gate"]["reason"] == REASON
    events = site.lead.call("GET", "/api/v1/audit")["events"]
    assert ("export.accepted", "") in [(event["action"], event["detail"]) for event in events]
    assert leaky.export(fail_on="none")["verdict"] == "not checked"

    refused = leaky.export()
    assert (refused["state"], refused["attempt"], refused["result"]) == ("failed", 1, None)
    assert refused["gate"]["failures"] == accepted["gate"]["failures"]
    assert "2 of 6 test rows" in refused["failure"] and '"reason"' in refused["failure"]

    # Older releases wrote no gate result.
    stored = leaky.stored_exports / "jsonl"
    old = {name: value for name, value in manifest_of(stored).items() if name != "gate"}
    (stored / "manifest.json").write_text(json.dumps(old))
    assert leaky.export()["gate"] == refused["gate"]
    leaky.export(reason="Known copies")
    assert manifest_of(stored)["gate"]["reason"] == "Known copies"


def test_options_get_their_own_name_until_an_erasure(site, leaky):
    job = leaky.export(groups=["ada"], columns=["weight", "soft-labels"])
    stored = leaky.stored_exports / job["export_name"]
    assert job["export_name"].startswith("jsonl-")
    [shard] = site.lead.call("GET", job["result"])["shards"]
    rows = [json.loads(line) for line in (stored / shard["path"]).read_text().splitlines()]
    assert [(row["group"], "weight" in row) for row in rows] == [("ada", True)] * 6

    inode = stored.stat().st_ino
    again = leaky.export(groups=["ada", "ada"], columns=["soft-labels", "weight"], min_support=0)
    assert (again["result"], again["gate"], stored.stat().st_ino) == (job["result"], job["gate"], inode)

    erase = ["erase", "--speaker", "ada", "--project", leaky.frozen.name, "--yes", "--data", site.data]
    subprocess.run([quorum_binary(), *erase], check=True, capture_output=True)
    assert files_of(leaky.stored_exports) == {}
    assert {(each["options"], each["gate"]) for each in leaky.call("GET", "jobs")["jobs"]} == {(None, None)}


def test_a_job_that_lost_its_filters_exports_nothing(site, leaky):
    job = leaky.export(groups=["ada"])
    shutil.rmtree(leaky.stored_exports)
    execute(site.data, f"UPDATE job SET state = 'queued', due_at = 0, options = NULL WHERE id = {job['id']}")
    assert "has been erased" in leaky.ended(job)["failure"]
    assert not leaky.stored_exports.exists()


def test_a_job_stores_no_export_that_lineage_would_miss(site, leaky):
    execute(site.data, "CREATE TRIGGER refuse BEFORE INSERT ON version_export BEGIN SELECT RAISE(ABORT, 'full'); END")
    try:
        assert leaky.export(fail_on="none")["state"] == "failed"
    finally:
        execute(site.data, "DROP TRIGGER refuse")
    assert leaky.export(fail_on="none")["state"] == "done"
    assert len(leaky.call("GET", "versions/v1/exports")["exports"]) == 1


@pytest.mark.slow
def test_invalid_options_name_their_field(leaky):
    invalid = {
        "format": "conll", "reason": " ", "fail_on": "leakge", "features": "mfcc", "dtype": "float16",
        "columns": ["age"], "min_support": -1, "min_agreement": 80, "groups": ["a\0"],
    }
    for field, value in invalid.items():
        with pytest.raises(AssertionError, match=f'422 .*"field":"{field}"'):
            leaky.export(**{field: value})


@pytest.mark.slow
def test_the_client_downloads_recordings_and_features(site, tmp_path):
    project = Project(site.lead, site.data, "transcription").add_speech(leaks=False).freeze()
    client = quorum_data.Client(site.base, site.lead.token, use_proxies=False)
    job = client.export(project.id, "v1", "jsonl", fail_on="none", features="wav2vec2", dtype="float16")
    client.wait_for_jobs(project.id, [job])
    client.download_export(project.id, "v1", job, tmp_path / "out")
    assert files_of(tmp_path / "out") == files_of(project.stored_exports / job["export_name"])
    assert {".flac", ".npy"} < {path.suffix for path in tmp_path.rglob("*")}


def test_a_job_keeps_the_shards_of_a_killed_attempt(speech, tmp_path):
    data = shutil.copytree(speech.data, tmp_path / "data")
    request = {"format": "webdataset", "features": "whisper-80", "fail_on": "none"}
    with Server(data, ["--workers", "0"]) as visitor:
        lead = visitor.log_in("admin")
        job = lead.call("POST", "/api/v1/projects/1/versions/v1/exports", request)

    work = data / "tmp" / f"resumable-{job['id']}"
    options = ["--features", "whisper-80", "--fail-on", "none"]
    with stalled_export(speech, "webdataset", work / "export", 8, options):
        wait_for(lambda: files_below(work, ".journal-*/*.json"), "a finished shard")
    for path in [work, *work.rglob("*")]:
        os.utime(path, (0, 0))
    execute(data, "UPDATE job SET state = 'running', attempt = 1 WHERE state = 'queued'")

    with Server(data):
        wait_for(lambda: not any((data / "tmp").iterdir()), "the job to remove its work folder")
    shards = (data / "exports" / speech.digest / job["export_name"]).glob("*.tar")
    assert 0 in [shard.stat().st_mtime for shard in shards]


def test_the_jobs_of_an_older_release_are_migrated(database, tmp_path):
    insert = """DELETE FROM webhook;
                INSERT INTO job (project, kind, version, format, state, created_at)
                VALUES (2, 'export', 1, 'parquet', 'done', 0), (2, 'export', 1, 'jsonl', 'queued', 0)"""
    data = older_data(22, tmp_path / "data", database, insert)
    with Server(data, database) as visitor:
        session = visitor.call("POST", "/api/v1/session", {"name": "lead", "password": "fixture-password"})
        lead, path = Client(visitor.base, session["token"]), "/api/v1/projects/2/version-jobs"
        wait_for(lambda: lead.call("GET", path)["jobs"][0]["state"] in ("done", "failed"), "the queued job")
        queued, done = lead.call("GET", path)["jobs"]
    assert queued["gate"]["fail_on"] == "leakage:fail"
    assert (done["result"], done["verdict"]) == ("/api/v1/projects/2/versions/v1/exports/parquet/", None)


@pytest.mark.slow
def test_exporting_anyway_on_the_page(site, leaky, new_page):
    page = new_page(site.base)
    page.set_viewport_size({"width": 360, "height": 740})
    log_in(page, "lead", f"/projects/{leaky.id}/export")
    row = export_row(page, "v1")
    expect(row).to_contain_text("Not checked")
    choose_for_version(page, "v1", "Export v1 again")
    expect(page.get_by_label("Export format")).not_to_contain_text("Kaldi")
    choose_format(page, "csv")
    page.get_by_text("Export options").press("Enter")
    page.get_by_role("checkbox", name="weight").press("Space")
    page.get_by_role("button", name="Check and export").press("Enter")

    headline = page.get_by_role("heading", level=1)
    expect(headline).to_contain_text("Do not train on v1 yet.")
    expect(headline).to_be_focused()
    expect(row).to_contain_text("Stopped")
    page.locator("summary", has_text="Export anyway").press("Enter")
    expect(page.locator("#override")).to_contain_text("Copies across splits")
    expect(page.locator("#report")).to_contain_text("have a copy in train")
    expect(page.locator("#unreported")).to_be_empty()
    page.keyboard.press("Tab")
    with page.expect_download() as download:
        page.keyboard.type(REASON + "\n")
    expect(headline).to_contain_text("the report found a serious problem")
    assert page.evaluate("document.documentElement.scrollWidth") <= 360
    expect(open_version(page, "v1")).to_contain_text(f"Exported anyway: {REASON}")
    expect(page.locator(".verdict.pass")).to_have_count(0)
    with zipfile.ZipFile(download.value.path()) as archive:
        table = next(name for name in archive.namelist() if name.endswith(".csv"))
        assert b"weight" in archive.read(table).splitlines()[0]
