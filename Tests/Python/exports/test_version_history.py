"""Diffs, tags and forward lineage, checked against the exported files."""

import json
import shutil
import sqlite3
from collections import Counter
from contextlib import closing, nullcontext

import pytest

from support.exports import lineage_of, sha256_of
from support.older_data import older_data
from support.postgres import postgres_database
from support.server import PASSWORD, Client, Server, wait_for
from support.version_history import ROOT, History, two_versions


@pytest.fixture
def history(database, tmp_path):
    with two_versions(tmp_path, database) as project:
        yield project


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def exported(request, tmp_path_factory):
    """A history that no test changes, the export of each version by its name, and an export of a part of v2."""
    folder = tmp_path_factory.mktemp("exported")
    with (
        postgres_database() if request.param == "postgres" else nullcontext() as url,
        two_versions(folder, ["--database", url] if url else []) as project,
    ):
        whole = {name: project.export(name, folder / name) for name in ["v1", "v2"]}
        yield project, whole, project.export("v2", folder / "part", "--group", "author-2")


def states(folder) -> dict:
    return {row["id"]: {"label": row["consensus"]["label"], "split": row["split"]} for row in lineage_of(folder)}


def test_diff_matches_the_exports(exported):
    history, whole, _ = exported
    old, new = states(whole["v1"]), states(whole["v2"])
    shared = old.keys() & new.keys()
    expected = {
        "added": new.keys() - shared,
        "removed": old.keys() - shared,
        "relabeled": {key for key in shared if old[key]["label"] != new[key]["label"]},
        "moved": {key for key in shared if old[key]["split"] != new[key]["split"]},
    }
    diff = history.get("/versions/v2/diff")
    for kind, keys in expected.items():
        assert diff[kind]["count"] == len(keys) > 0
        listed = {example["id"]: (example["before"], example["after"]) for example in diff[kind]["examples"]}
        assert listed == {key: (old.get(key), new.get(key)) for key in keys}
    assert diff["unchanged"] == sum(old[key] == new[key] for key in shared)
    assert diff["moves"] == [{"before": "train", "after": "test", "count": len(expected["moved"])}]
    assert json.loads(history.output("version", "diff", "v1", "v2", "--json")) == diff

    text = history.output("version", "diff", "v2", "--limit", "1")
    assert '"glad" -> "sad"' in text and "moved (first 1 of" in text and "\x1b" not in text
    with pytest.raises(AssertionError, match=r"422.*v1 has no parent"):
        history.get("/versions/v1/diff")


def test_seeing_a_label_in_a_diff_bars_its_task(tmp_path):
    with two_versions(tmp_path, []) as history:
        history.lead.call("POST", "/api/v1/tasks/11/adjudication", {"action": "more_votes"})
        history.lead.call("POST", "/api/v1/users", {"name": "rae", "password": PASSWORD, "role": "admin"})
        reader = Client(history.lead.base).log_in("rae")
        reader.call("GET", f"{ROOT}/versions/v2/diff?limit=0")
        assert reader.call("POST", f"{ROOT}/assignments")["task"]["id"] == 11
        reader.call("GET", f"{ROOT}/versions/v2/diff")
        assert reader.call("POST", f"{ROOT}/assignments") is None


@pytest.mark.slow
def test_tags_name_one_version_and_are_audited(history, tmp_path):
    assert "tags: prod" in history.output("version", "tag", "v1", "prod", "--by", "lead")
    assert history.lead.call("POST", f"{ROOT}/versions/prod/tags", {"tag": "prod"})["name"] == "v1"
    with pytest.raises(AssertionError, match=r"409.*v1 already has"):
        history.lead.call("POST", f"{ROOT}/versions/v2/tags", {"tag": "prod"})
    for tag in ["", "v3", "deadbeef", "a/b", "..", "é", "x" * 65]:
        with pytest.raises(AssertionError, match=r'422.*"field":"tag"'):
            history.lead.call("POST", f"{ROOT}/versions/v2/tags", {"tag": tag})

    history.output("version", "tag", "v2", "prod", "--move", "--by", "lead")
    versions = history.get("/versions")["versions"]
    assert [(version["parent"], version["tags"]) for version in versions] == [(None, []), ("v1", ["prod"])]
    assert lineage_of(history.export("prod", tmp_path / "out"))[0]["version"]["name"] == "v2"

    history.output("version", "untag", "prod", "--by", "lead")
    with pytest.raises(AssertionError, match="404"):
        history.get("/versions/prod")
    events = reversed(history.lead.call("GET", "/api/v1/audit")["events"])
    assert [(event["action"], event["detail"]) for event in events if "tagged" in event["action"]] == [
        ("version.tagged", "v1 prod"), ("version.tagged", "v2 prod moved from v1"), ("version.untagged", "v2 prod"),
    ]


def test_lineage_matches_the_exports(exported):
    history, whole, part = exported
    rows = {str(folder): lineage_of(folder) for folder in [*whole.values(), part]}
    last = lineage_of(whole["v2"])[-1]
    pseudonym = last["annotations"][0]["annotator"]
    queries = {
        "annotator=Ada": lambda row: row["id"] != last["id"],
        f"annotator={pseudonym}": lambda row: row["id"] == last["id"],
        "annotator=lead": lambda row: bool(row["adjudications"]),
        "group=author-3": lambda row: row["source"]["group"] == "author-3",
        "source=first.jsonl": lambda row: row["source"]["filename"] == "first.jsonl",
        f"source={last['source']['id']}": lambda row: row["id"] == last["id"],
        f"source={last['source']['sha256']}": lambda row: row["id"] == last["id"],
    } | {f"example={key}": lambda row, key=key: row["id"] == key for key in states(whole["v1"])}
    for query, matches in queries.items():
        found = {path: Counter(row["split"] for row in lines if matches(row)) for path, lines in rows.items()}
        versions = history.get(f"/lineage?{query}")["versions"]
        assert {version["name"]: version["splits"] for version in versions} == {
            name: found[str(folder)] for name, folder in whole.items() if found[str(folder)]
        }, query
        assert {one["export"]["destination"]: one["matches"] for version in versions for one in version["exports"]} == {
            path: splits.total() for path, splits in found.items() if splits
        }, query

    assert f"jsonl at {part}: 3 of 3 examples" in history.output("lineage", "--annotator", "ben")
    assert history.run("lineage", "--source", "typo.wav").returncode == 2
    for query, status in [("annotator=nobody", 404), ("example=7", 422), ("source=1&group=a", 422), ("", 422)]:
        with pytest.raises(AssertionError, match=f": {status} "):
            history.get(f"/lineage?{query}")


def test_exports_are_recorded_once_and_redacted_by_an_erasure(history, tmp_path):
    out = tmp_path / "out"
    shutil.rmtree(history.export("v1", out, "--group", "author-2"))
    history.export("v1", out, "--group", "author-2")
    history.lead.call("POST", f"{ROOT}/versions/v1/exports", {"format": "jsonl"})
    wait_for(lambda: history.get("/jobs?state=done")["jobs"], "the export job")
    command, job = history.get("/versions/v1/exports")["exports"]
    for record, folder, examples in [(command, out, 3), (job, history.data / job["destination"], 11)]:
        assert record["manifest_sha256"] == sha256_of((folder / "manifest.json").read_bytes())
        assert (record["examples"], record["erased"]) == (examples, 0)
    assert command["verdict"] == "not checked" and "author-2" in json.dumps(command["options"])

    history.output("erase", "--speaker", "author-2", "--yes")
    listing = history.output("version", "exports", "v1", "--json")
    assert [json.loads(line)["erased"] for line in listing.splitlines()] == [3, 3]
    assert "author-2" not in listing


@pytest.fixture
def upgraded(database, tmp_path):
    """A database of an older release, in which two jobs exported v1 as Parquet and another failed."""
    changes = """
        DELETE FROM webhook_outbox; DELETE FROM webhook_delivery; DELETE FROM webhook;
        UPDATE project SET name = 'Mood' WHERE id = 2;
        INSERT INTO job (project, kind, version, format, state, created_at, finished_at)
        VALUES (2, 'export', 1, 'parquet', 'done', 1, 2), (2, 'export', 1, 'parquet', 'done', 3, 4),
               (2, 'export', 1, 'jsonl', 'failed', 5, 6)
    """
    data = older_data(22, tmp_path / "data", database, changes)
    with Server(data, database) as visitor:
        return History(visitor, data, database)


@pytest.mark.slow
def test_export_jobs_from_before_the_upgrade_are_traced(upgraded):
    [version] = json.loads(upgraded.output("lineage", "--source", "2", "--json"))["versions"]
    [match] = version["exports"]
    assert match["export"]["destination"] == f"exports/{version['digest']}/parquet"
    assert match["matches"] == match["export"]["examples"] == 5


@pytest.mark.slow
def test_a_read_only_database_can_be_exported(upgraded, tmp_path):
    if upgraded.database:
        upgraded.database[1] += "&options=-cdefault_transaction_read_only%3Don"
    else:
        with closing(sqlite3.connect(upgraded.data / "quorum.sqlite")) as connection:
            connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        # SQLite treats a file with an unknown write version as read-only. File modes would not stop root.
        with open(upgraded.data / "quorum.sqlite", "r+b") as file:
            file.seek(18)
            file.write(b"\x03")
    out = tmp_path / "out"
    done = upgraded.run("export", "--version", "v1", "--format", "jsonl", "--fail-on", "none", "--out", out)
    assert done.returncode == 0 and "was not recorded" in done.stderr, done.stderr
    assert len(lineage_of(out)) == 5
