"""Captions and trained models under the rules for stored files: the quota, erasure, verification and restores."""

import hashlib
import json
import sqlite3
import subprocess
import sys
from contextlib import closing

import pytest

from support.erasure import Deployment, deployment, inventory
from support.lifecycle import quorum, refusal
from support.older_data import older_data
from support.program import REPOSITORY, quorum_binary
from support.recordings import recording
from support.server import Server, wait_for
from support.workers import Worker

WEIGHTS = bytes(2_000_000)


@pytest.fixture(params=["sqlite", "postgres"])
def service(request, tmp_path):
    """Its captions keep waiting, because it has no worker."""
    with deployment(tmp_path, request.param, QUORUM_WORKERS="0") as running:
        yield running


def caption(service: Deployment, root: str, filename: str, content: bytes | None = None, **query) -> int:
    return service.call("POST", f"{root}/captions", content or filename.encode(), filename=filename, **query)["id"]


def names(service: Deployment, root: str) -> set[str]:
    return {file["filename"] for file in service.call("GET", f"{root}/captions")["captions"]}


def upload(service: Deployment, root: str, content: bytes, filename: str, group: str) -> int:
    return service.call("POST", f"{root}/sources", content, filename=filename, group=group)["id"]


def plant_older_model(service: Deployment, root: str) -> int:
    """What release 1.2.0 left of a training on a new version: its files, and no list of them."""
    version = service.call("GET", service.labeled_version(root))["id"]
    service.sql(f"""INSERT INTO job (project, state, created_at, kind, version, attempt)
                    VALUES ({root.rpartition("/")[2]}, 'done', 1, 'train', {version}, 1)""")
    [(job,)] = service.sql("SELECT MAX(id) FROM job")
    service.sql(f"""
        INSERT INTO training (job, base_model, epochs, learning_rate, train_clips, train_seconds, test_clips,
                              test_seconds, estimated_seconds, megabytes)
        VALUES ({job}, 'toy', 1, 0, 1, 1, 1, 1, 1, 2)""")
    service.store(f"models/{job}/1/model.safetensors", WEIGHTS)
    service.store(f"models/{job}/1/config.json", b"{}")
    return int(job)


def verify(service: Deployment, *options: str) -> dict:
    done = quorum("media", "verify", "--json", "--data", service.data, *service.database, *options)
    result = json.loads(done.stdout)
    assert done.returncode == bool(result["missing"] or result["damaged"])
    return result


def test_every_file_that_a_backup_copies_has_all_rules():
    kinds = [entry for entry in inventory().values() if entry.get("verified") is not None]
    assert len(kinds) >= 6 and all("share" in entry for entry in kinds)
    for entry in kinds:
        if entry["backup"] == "copied":
            assert entry["verified"] and {"revocation", "event", "preview"} <= entry.keys(), entry
    subprocess.run([sys.executable, REPOSITORY / "scripts/generate_files.py", quorum_binary(), "--check"], check=True)


@pytest.mark.slow
def test_uploads_for_captions_obey_the_projects_rules(service):
    root = service.project("Talks", kind="transcription", labels=[])
    service.call("PUT", f"{root}/storage/rules", {"types": ["mp4"], "needs_consent": True})
    service.call("PUT", f"{root}/storage/quota", {"bytes": 1000})
    with refusal(422, "extensions"):
        caption(service, root, "a.wav", consent="signed")
    with refusal(422, "consent"):
        caption(service, root, "a.mp4")
    first = caption(service, root, "a.mp4", bytes(600), consent="signed")
    assert service.stored(root)["caption_uploads"] == 600
    for path in ("captions", "sources"):
        with refusal(413, "uses 600 of its 1000 bytes"):
            service.call("POST", f"{root}/{path}", b"b" * 600, filename="b.mp4", consent="signed")
    service.call("DELETE", f"{root}/captions/{first}")
    caption(service, root, "b.mp4", b"b" * 600, consent="signed")


@pytest.mark.slow
def test_an_erasure_counts_the_captions_that_may_be_of_its_subject_and_keeps_the_others(service):
    root, elsewhere = (service.project(name, kind="transcription", labels=[]) for name in ("Talks", "Other"))
    sound, other_sound = recording(["agent-pass"], 1), recording(["dir-nomatch"], 1)
    interview = upload(service, root, sound, "Interview.wav", "Bo")
    upload(service, root, other_sound, "call.wav", "Ada")
    caption(service, elsewhere, "interview.wav", sound)
    caption(service, root, "renamed.wav", sound, group="Cy")
    caption(service, root, "interview.mp4", group="Cy")
    older = caption(service, root, "older.mp4", group="Cy")
    service.sql(f"UPDATE caption_file SET content_sha256 = NULL WHERE job = {older}")
    caption(service, root, "mislabeled.wav", other_sound, group="Cy")
    caption(service, root, "unknown speaker.mp4")
    caption(service, root, "hers.mp4", group="Ada")
    caption(service, root, "Cy with Ada.mp4", group="Cy")
    caption(service, root, "lecture.mp4", group="Cy")
    caption(service, root, "only here.mp4", group="Di")
    backup = service.back_up("backup")

    with refusal(404):
        service.erase(root, speaker="Adda")
    steps = [
        ({"source": interview}, {"renamed.wav", "interview.mp4", "older.mp4"}),
        ({"speaker": "Ada"}, {"mislabeled.wav", "unknown speaker.mp4", "hers.mp4", "Cy with Ada.mp4"}),
        ({"speaker": "Di"}, {"only here.mp4"}),
    ]
    assert "the captions of 3 files" in service.quorum("erase", "--source", interview, "--project", "Talks")
    for subject, lost in steps:
        before = names(service, root)
        assert service.call("POST", f"{root}/erasures", subject)["captions"] == len(lost)
        assert service.erase(root, **subject)["captions"] == len(lost)
        assert before - names(service, root) == lost
    assert [erasure["captions"] for erasure in service.call("GET", f"{root}/erasures")["erasures"]] == [1, 4, 3]

    service.restore(backup)
    assert (names(service, root), names(service, elsewhere)) == ({"lecture.mp4"}, {"interview.wav"})
    assert not verify(service)["missing"]


@pytest.mark.slow
def test_deleted_captions_and_models_stay_deleted_after_a_restore(service):
    root = service.project("Talks")
    model, kept = plant_older_model(service, root), plant_older_model(service, root)
    file = caption(service, root, "zqxmarker.mp4")
    backup = service.back_up("backup")
    service.call("DELETE", f"{root}/captions/{file}")
    service.call("DELETE", f"{root}/trainings/{model}/model")
    assert b"captions.deleted" in service.download("/audit/events.jsonl")
    service.assert_erased("zqxmarker")

    service.restore(backup)
    trainings = service.call("GET", f"{root}/trainings")["trainings"]
    assert [(training["id"], training["removed"]) for training in trainings] == [(kept, None), (model, "deleted")]
    assert not names(service, root) and service.stored(root)["models"] == len(WEIGHTS) + 2
    service.assert_erased("zqxmarker")
    assert not verify(service)["missing"]


def test_an_erasures_preview_counts_the_models_that_go(service):
    root = service.project("Talks")
    plant_older_model(service, root)
    plant_older_model(service, root)
    service.load(root, [{"text": "Never learned from."}], "later.jsonl")
    first, second, unlearned = (source["id"] for source in service.call("GET", f"{root}/sources")["sources"])
    previews = [service.call("POST", f"{root}/erasures", {"source": id}) for id in (first, second, unlearned)]
    assert [preview.get("models") for preview in previews] == [2, 1, None]
    assert "1 trained model" in service.quorum("erase", "--source", second, "--project", "Talks")
    assert service.erase(root, source=second)["models"] == 1
    trainings = service.call("GET", f"{root}/trainings")["trainings"]
    assert [training["removed"] for training in trainings] == ["erased", None]


@pytest.mark.slow
def test_an_older_model_is_checked_by_its_size_until_its_hashes_are_recorded(service):
    root = service.project("Talks")
    job = plant_older_model(service, root)
    key = f"models/{job}/1/model.safetensors"
    assert verify(service)["unrecorded"] == 2
    service.store(key, WEIGHTS[:1000])
    assert verify(service, "--record")["damaged"] == [key]
    service.store(key, WEIGHTS)
    assert not verify(service, "--record")["damaged"]

    service.store(key, b"x" + WEIGHTS[1:])
    assert verify(service)["damaged"] == [key]
    service.store(key, WEIGHTS[:-1])
    assert verify(service, "--quick")["damaged"] == [key]
    with refusal(409, "missing or damaged"):
        service.call("GET", f"{root}/trainings/{job}/model")
    (service.data / key).unlink()
    assert verify(service)["missing"] == [key]


@pytest.mark.slow
def test_a_lost_upload_is_reported_and_fails_its_captions(service):
    root = service.project("Talks")
    caption(service, root, "talk.mp4")
    digest = hashlib.sha256(b"talk.mp4").hexdigest()
    (service.data / (key := f"blobs/{digest[:2]}/{digest}")).unlink()
    assert verify(service)["missing"] == [key]
    service.restart()
    [file] = service.call("GET", f"{root}/captions")["captions"]
    assert "upload it again" in file["job"]["failure"] and not verify(service)["missing"]


@pytest.mark.slow
def test_an_erased_users_reasons_go_and_their_decision_stays(service):
    root = service.project("Notes", {"ada": "manager"})
    rows = [{"id": n, "text": f"The same words, number {n % 10}, stand here twice.", "group": f"g{n}",
             "split": "train" if n < 10 else "test"} for n in range(20)]
    service.load(root, rows)
    service.load(root, [{"id": n, "annotator": "earlier", "label": "cat"} for n in range(20)], "l.jsonl", "annotations")
    accepted, forced = service.freeze(root, keep_splits=True), service.freeze(root, keep_splits=True, seed=1)
    with Worker(service.data, service.database):
        service.finish(root, service.call("POST", f"{accepted}/report"))
        problem = service.call("GET", f"{accepted}/report.json")["problems"][0]
        decision = {"problem": problem["id"], "splits": problem["splits"], "reason": "My zqxmarker therapy"}
        service.call("POST", f"{accepted}/accepted-problems", decision, by="ada")
        service.export(accepted)
        request = {"format": "jsonl", "reason": "My zqxmarker therapy"}
        assert service.finish(root, service.call("POST", f"{forced}/exports", request, by="ada"))["state"] == "done"
        assert service.export(forced, format="csv", reason="The lead's own reason")["state"] == "done"
        wait_for(lambda: {"reports", "exports"} <= {name[:7] for name in service.files_with("zqxmarker")}, "the report")

    service.quorum("erase", "--user", "ada", "--yes")
    service.assert_erased("zqxmarker")
    assert [each["reason"] for each in service.call("GET", f"{accepted}/accepted-problems")["problems"]] == ["(erased)"]
    reasons = [export["reason"] for export in service.call("GET", f"{forced}/exports")["exports"]]
    assert reasons == ["(erased)", "The lead's own reason"]


def test_the_upgrade_removes_the_reasons_of_users_who_were_erased_before(tmp_path, database):
    accept = """INSERT INTO accepted_problem (version, problem, summary, entries, reason, created_by, created_at)
                SELECT MIN(v.id), 'p', 's', '{0}', '{0}', a.id, 0
                FROM version v, account a WHERE a.name = '{0}' GROUP BY a.id;"""
    changes = "".join(
        f"""INSERT INTO account (name, name_key, password_hash, role, created_at, erased_at)
            VALUES ('{name}', '{name}', '', 'member', 0, {erased_at});""" + accept.format(name)
        for name, erased_at in [("gone", 1), ("here", "NULL")])
    data = older_data(90, tmp_path / "data", database, changes)
    with Server(data, database):
        pass
    query = "SELECT reason FROM accepted_problem WHERE entries IN ('gone', 'here') ORDER BY entries"
    if database:
        reasons = subprocess.check_output(["psql", database[1], "-AtXc", query], text=True).split()
    else:
        with closing(sqlite3.connect(data / "quorum.sqlite")) as connection:
            reasons = [reason for (reason,) in connection.execute(query)]
    assert reasons == ["(erased)", "here"]
