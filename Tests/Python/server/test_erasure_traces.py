"""Places where erased data has survived, and decisions that a restore has undone."""

import hashlib
import sqlite3
import threading
from contextlib import closing

import pytest

from support.child_processes import note_children
from support.erasure import Deployment, deployment
from support.lifecycle import refusal
from support.models import ModelServer
from support.run_size import quick_or_whole
from support.webhooks import Receiver

pytestmark = pytest.mark.both_databases

TEAM = {"ann": "annotator"}


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("traces"), request.param) as running:
        yield running


@pytest.fixture(params=["sqlite", "postgres"])
def own_service(request, tmp_path):
    """For a test with much text. Indexing it is a long read, which would delay the scrubs of the other tests."""
    with deployment(tmp_path, request.param) as running:
        yield running


def filenames(service: Deployment, root: str) -> set[str]:
    return {source["filename"] for source in service.call("GET", f"{root}/sources")["sources"]}


def test_erased_texts_leave_the_unused_space_of_pages_while_others_write(own_service):
    """Deleting most rows makes SQLite move cells, and the padding makes the scrub take several steps."""
    service = own_service
    root, busy = service.project("Pages"), service.project("Busy", TEAM)
    service.load(busy, [{"id": n, "text": f"{n} {'padding ' * 1000}"} for n in range(quick_or_whole(600, 6000))])
    service.load(root, [
        {"id": n, "text": f"Nettlecombe row {n}" + "." * (n * 37 % 60), "group": "Ada"} if n % 4 else
        {"id": n, "text": f"plain row {n}" + "." * (n * 37 % 60), "group": f"g{n % 50}"} for n in range(6000)])
    stop, answered = threading.Event(), []

    def work() -> None:
        while not stop.is_set() and service.answer(busy, "ann", "cat"):
            answered.append(1)

    worker = threading.Thread(target=work)
    worker.start()
    try:
        service.quorum("erase", "--speaker", "Ada", "--project", "Pages", "--yes")
    finally:
        stop.set()
        worker.join()
    service.assert_erased("Nettlecombe")
    assert service.call("GET", f"{root}/counts")["tasks"]["open"] == 1500
    assert service.call("GET", f"{busy}/counts")["tasks"]["settled"] == len(answered) > 0
    if not service.postgres:
        assert service.sql("PRAGMA integrity_check") == [("ok",)]


def test_the_scrub_waits_for_a_long_reader(service):
    if service.postgres:
        pytest.skip("PostgreSQL has its own vacuum")
    root = service.project("Reader")
    service.load(root, [{"text": "Thistlewood", "group": "Ada"}])
    with closing(sqlite3.connect(service.data / "quorum.sqlite")) as reader:
        reader.execute("BEGIN")
        count = "SELECT COUNT(*) FROM chunk WHERE text = 'Thistlewood'"
        assert reader.execute(count).fetchall() == [(1,)]
        service.erase(root, speaker="Ada")
        assert reader.execute(count).fetchall() == [(1,)]
    service.assert_erased("Thistlewood")


def unfinished_copy(service: Deployment, name: str, speaker: str) -> str:
    """A copy that has only its first row. Archiving keeps the server from copying the rest."""
    root = service.project(name)
    service.load(root, [{"id": n, "text": f"row {n}", "group": speaker if n % 2 else "other"} for n in range(6)])
    copy = service.call("POST", f"{root}/copies", {"name": f"{name} copy", "data": True})["id"]
    service.call("PUT", f"/projects/{copy}/archival", {"archived": True})
    [[source], [original]] = service.sql("SELECT id FROM source ORDER BY id DESC LIMIT 2")
    later = f"source = {source} AND ordinal > 1"
    service.sql(f"DELETE FROM task WHERE chunk IN (SELECT id FROM chunk WHERE {later})")
    service.sql(f"DELETE FROM chunk WHERE {later}")
    service.sql(f"INSERT INTO source_copy (source, original, last_ordinal) VALUES ({source}, {original}, 1)")
    service.sql(
        "INSERT INTO operation (project, kind, subject) "
        f"SELECT {copy}, 'copy', project FROM source WHERE id = {original}")
    return f"/projects/{copy}"


def test_no_row_arrives_in_a_copy_after_its_erasure_or_a_restore(service):
    copy = unfinished_copy(service, "Copied", "Ada")
    backup = service.back_up("copy")

    def check() -> None:
        assert service.sql("SELECT 1 FROM source_copy") == []
        tasks = service.call("GET", f"{copy}/tasks")["tasks"]
        assert [task["chunk"]["text"] for task in tasks] == ["row 0", "row 2", "row 4"]

    assert service.erase(copy, speaker="Ada")["chunks"] == 3
    check()
    service.restore(backup)
    check()


def test_a_retry_gets_no_erased_text_and_is_not_run_again(service):
    root, elsewhere = service.project("Retries", TEAM), service.project("Elsewhere", {"eve": "annotator"})
    service.load(root, [{"text": "Quillfeather", "group": "Ada"}, {"text": "Another", "group": "Ben"}])
    service.load(elsewhere, [{"text": "Unrelated"}])
    key = {"Idempotency-Key": "0123456789abcdef"}
    assert "Quillfeather" in str(service.call("POST", f"{root}/assignments", by="ann", headers=key))
    unrelated = service.call("POST", f"{elsewhere}/assignments", by="eve", headers=key)
    erasure = ("POST", f"{root}/erasures", {"speaker": "Ada", "confirm": True})
    assert service.call(*erasure, headers=key) == service.call(*erasure, headers=key)
    with refusal(409, "has been erased"):
        service.call("POST", f"{root}/assignments", by="ann", headers=key)
    assert service.call("POST", f"{elsewhere}/assignments", by="eve", headers=key) == unrelated


def test_file_names_lose_erased_people_and_nobody_else(service):
    root = service.project("Names", {"ada": "annotator"})
    names = ["ada.jsonl", "Notes of ADA.2024.jsonl", "canada.jsonl"]
    for name in names:
        service.load(root, [{"text": f"text {len(name)}", "label": ["cat"]}], name, format="doccano")
    service.load(root, [{"text": "hers", "group": "Featherstone"}], "Featherstone.jsonl")
    service.load(root, [{"text": "his", "group": "7"}, {"text": "not his", "group": "8"}], "part-7.jsonl")
    ids = {source["filename"]: source["id"] for source in service.call("GET", f"{root}/sources")["sources"]}
    version = service.freeze(root)
    service.export(version)
    service.quorum("erase", "--user", "ada", "--yes")
    assert service.erase(root, speaker="Featherstone")["sources"] == 1
    service.erase(root, speaker="7")
    assert filenames(service, root) == {"canada.jsonl", "part-7.jsonl"} | {
        f"erased-{ids[name]}.jsonl" for name in names[:2]}
    service.export(version)
    exported = b"".join(content for name, content in service.files().items() if name.startswith("exports/"))
    assert b"canada.jsonl" in exported and b'"ada.jsonl' not in exported and b"ADA" not in exported


def test_an_upload_that_is_named_after_an_erased_user_keeps_its_tasks_but_not_the_name(service):
    root = service.project("Uploaded", {"quixwort": "annotator"})
    service.upload(root, b"One sentence. And another one.", "quixwort.txt")
    assert any(place.startswith("media/") for place in service.files_with("quixwort"))
    service.quorum("erase", "--user", "quixwort", "--yes")
    service.assert_erased("quixwort")
    assert service.call("GET", f"{root}/tasks")["tasks"]


def test_allocations_lose_the_values_of_erased_rows_also_after_a_restore(service):
    root = service.project("Allocated", TEAM)
    service.load(root, [
        {"text": "hers", "group": "Brightwater", "who": "bw@example.org", "topic": "law"},
        {"text": "his", "group": "Ben", "who": "ben@example.org", "topic": "law"}])
    service.upload(root, b"One sentence.", "notes.txt", group="Marchbanks")
    people = {"people": [service.ids["ann"]]}
    for terms in [
        {"basis": "column", "column": "who", "value": "bw@example.org"} | people,
        {"basis": "group", "value": "Marchbanks", "skill": "law", "permanent": True},
        {"basis": "column", "column": "topic", "value": "law"} | people,
    ]:
        service.call("POST", f"{root}/allocations", terms)
    backup = service.back_up("allocations")
    for speaker in ("Brightwater", "Marchbanks"):
        service.erase(root, speaker=speaker)

    def check() -> None:
        assert service.columns_with("Brightwater|bw@example|Marchbanks") == set()
        allocations = service.call("GET", f"{root}/allocations")["allocations"]
        assert sorted(allocation["value"] for allocation in allocations) == ["", "", "law"]

    check()
    service.restore(backup)
    check()


def test_exports_name_nobody_in_the_process_list_or_the_audit_log(service):
    root = service.project("Exported", TEAM)
    service.load(root, [{"text": "hers", "group": "Ravenscroft"}])
    service.answer(root, "ann", "cat")
    version = service.freeze(root)
    seen, stop = set(), threading.Event()
    watch = threading.Thread(target=note_children, args=(service.server.process.pid, seen, stop))
    watch.start()
    try:
        service.load(root, [{"Ravenscroft": "more"}], text_column="Ravenscroft")
        job = service.export(version, groups=["Ravenscroft"], reason="Ravenscroft reads each line twice")
    finally:
        stop.set()
        watch.join()
    assert job["state"] == "done"
    assert {line.split("\0")[1] for line in seen} == {"import", "export"}
    assert not any("Ravenscroft" in line for line in seen)
    events = service.call("GET", "/audit", limit=20)["events"]
    assert "export.accepted" in [event["action"] for event in events] and "Ravenscroft" not in str(events)


def log_as_older_release(service: Deployment, action: str, subject: str, detail: str) -> None:
    [[last, previous]] = service.sql("SELECT sequence, hash FROM audit_head")
    sequence = int(last) + 1
    fields = [previous, str(sequence), "1", "", action, subject, detail]
    digest = hashlib.sha256("".join(f"{len(field)}:{field}," for field in fields).encode()).hexdigest()
    values = f"{sequence}, 1, NULL, '{action}', '{subject}', '{detail}', '{digest}'"
    service.sql(f"INSERT INTO audit_event VALUES ({values})")
    service.sql(f"UPDATE audit_head SET sequence = {sequence}, hash = '{digest}'")


def test_free_text_of_older_audit_events_is_redacted(service):
    root = service.project("Older", TEAM)
    service.load(root, [{"text": "hers", "group": "Ada"}])
    service.answer(root, "ann", "cat")
    job = service.export(service.freeze(root))
    log_as_older_release(service, "export.accepted", f"job {job['id']}", "Oakhurst agreed")
    log_as_older_release(service, "project.created", f"project {root.rpartition('/')[2]}", "1/1 Pemberton")
    assert service.call("GET", "/audit/verification")["is_intact"]
    service.erase(root, speaker="Ada")
    assert (service.columns_with("Oakhurst"), service.columns_with("Pemberton")) == (set(), {"audit_event.detail"})
    service.purge(root)
    service.assert_erased("Oakhurst|Pemberton")


def test_a_restore_keeps_webhooks_deleted_models_disconnected_and_people_paused(service):
    people = {name: "annotator" for name in ("paused", "resumed", "careless", "untouched")}
    root = service.project("Decided", people, policy="2/2", gold={"rate": 1, "min_accuracy": 1, "min_answers": 1})
    service.load(root, [{"id": 1, "text": "known", "label": "cat"}], content="gold")
    pause = {name: f"{root}/members/{service.ids[name]}/pause" for name in people}
    with Receiver() as receiver, ModelServer(lambda _: {}) as model:
        deleted, paused, kept = (
            service.call("POST", f"{root}/webhooks", {"url": receiver.url, "events": ["version.frozen"]})["id"]
            for _ in range(3))
        service.call("PUT", f"{root}/model", {"api": "chat", "url": model.url, "name": "tiny", "automatic": False})
        service.call("POST", pause["resumed"])
        backup = service.back_up("decisions")
        service.call("DELETE", f"{root}/webhooks/{deleted}")
        service.call("PATCH", f"{root}/webhooks/{paused}", {"paused": True})
        service.call("DELETE", f"{root}/model")
        service.call("POST", pause["paused"])
        service.call("DELETE", pause["resumed"])
        service.answer(root, "careless", "dog")
        service.restore(backup)
    webhooks = service.call("GET", f"{root}/webhooks")["webhooks"]
    assert {webhook["id"]: webhook["paused"] for webhook in webhooks} == {paused: True, kept: False}
    assert service.sql(f"SELECT 1 FROM model WHERE project = {root.rpartition('/')[2]}") == []
    for name in ("paused", "careless"):
        with refusal(403, "paused"):
            service.call("POST", f"{root}/assignments", by=name)
    for name in ("resumed", "untouched"):
        assert service.call("POST", f"{root}/assignments", by=name)
