"""The bytes of a project by kind, and deleting exports by hand and by a retention rule."""

import shutil

import pytest

from support.erasure import Deployment, deployment
from support.lifecycle import refusal
from support.recordings import recording
from support.server import wait_for


@pytest.fixture(params=["sqlite", "postgres"])
def service(request, tmp_path):
    with deployment(tmp_path, request.param) as running:
        yield running


def files_under(service: Deployment, prefix: str) -> dict[str, bytes]:
    return {name: content for name, content in service.files().items() if name.startswith(prefix)}


def listed(service: Deployment, root: str) -> list[tuple[str, str]]:
    return [(export["version"], export["name"]) for export in service.call("GET", f"{root}/exports")["exports"]]


def test_a_project_shows_its_bytes_and_only_uploads_fill_its_quota(service):
    root, other = service.project("Calls"), service.project("Other")
    sound = recording(["agent-pass"], 1)
    service.call("PUT", f"{root}/storage/quota", {"bytes": 2 * len(sound)})
    source = service.upload(root, sound, "a.wav")
    service.answer(root, "lead", "cat")
    version = service.freeze(root)
    service.export(version)
    service.finish(root, service.call("POST", f"{version}/report"))

    folders = {"uploads": "blobs/", "chunks": "media/", "reports": "reports/", "exports": "exports/"}
    on_disk = {kind: sum(map(len, files_under(service, prefix).values())) for kind, prefix in folders.items()}
    stored = service.stored(root)
    assert on_disk.items() <= stored.items() and all(on_disk.values())
    assert stored["tasks"] and stored["answers"] and stored["versions"]
    assert not any(service.stored(other).values())
    assert {kind: service.gauges()[f'quorum_stored_bytes{{kind="{kind}"}}'] for kind in stored} == stored
    assert not service.undeclared_files()

    assert sum(stored.values()) > 2 * len(sound) and service.call("GET", f"{root}/storage")["bytes"] == len(sound)
    service.upload(root, b"There is room for this.", "b.txt")
    service.erase(root, source=source["id"])
    assert [service.stored(root)[kind] for kind in ("reports", "exports")] == [0, 0]
    assert service.stored(root)["chunks"] == sum(map(len, files_under(service, "media/").values()))


def test_a_deleted_export_keeps_its_version_and_record_and_comes_back_the_same(service):
    root = service.project("Notes", {"reader": "viewer"})
    version = service.labeled_version(root)
    name, kept = (service.export(version, format=each, fail_on="none")["export_name"] for each in ("parquet", "csv"))
    before = files_under(service, "exports/")
    assert listed(service, root) == [("v1", kept), ("v1", name)]

    with refusal(403):
        service.call("DELETE", f"{version}/exports/{name}", by="reader")
    service.call("DELETE", f"{version}/exports/{name}")
    assert files_under(service, "exports/") == {key: value for key, value in before.items() if f"/{kept}/" in key}
    assert listed(service, root) == [("v1", kept)]
    assert [bool(job["result"]) for job in service.call("GET", f"{root}/jobs")["jobs"]] == [True, False]
    assert [job["export_name"] for job in service.call("GET", f"{root}/version-jobs")["jobs"]] == [kept]
    assert len(service.call("GET", f"{version}/exports")["exports"]) == 2
    assert b"export.deleted" in service.download("/audit/events.jsonl")
    for method in ("GET", "DELETE"):
        with refusal(404):
            service.call(method, f"{version}/exports/{name}")

    service.labeled_version(root)
    service.call("POST", f"{version}/tags", {"tag": "release"})
    service.restart()
    service.export(version, format="parquet", fail_on="none")
    assert files_under(service, "exports/") == before
    assert len(service.call("GET", f"{version}/exports")["exports"]) == 2


@pytest.mark.slow
def test_retention_deletes_only_old_exports_and_is_off_by_default(service):
    root, other = service.project("Nightly"), service.project("Other")
    for project in (other, root, root):
        service.export(service.labeled_version(project))
    [(second,)] = service.sql("SELECT MAX(id) FROM job")
    service.sql(f"UPDATE job SET finished_at = finished_at - 31 * CAST(86400000 AS BIGINT) WHERE id < {second}")
    assert service.call("GET", f"{root}/storage")["retention"]["export_days"] is None
    service.call("PUT", f"{root}/storage/rules", {"retention": {"export_days": 30}})
    service.restart()
    wait_for(lambda: len(manifests(service)) == 2, "retention")
    assert [version for version, _ in listed(service, root)] == ["v2"]
    assert len(listed(service, other)) == 1
    assert len(service.call("GET", f"{root}/versions")["versions"]) == 2


def manifests(service: Deployment) -> set[str]:
    return {name for name in service.files() if name.endswith("/manifest.json")}


@pytest.mark.slow
def test_an_export_that_is_being_written_is_not_deleted(service):
    root = service.project("Notes")
    version = service.labeled_version(root)
    name = service.export(version)["export_name"]
    service.environment["QUORUM_WORKERS"] = "0"
    service.restart()
    service.call("POST", f"{version}/exports", {"format": "jsonl", "fail_on": "none"})
    with refusal(409, "writing this export"):
        service.call("DELETE", f"{version}/exports/{name}")


@pytest.mark.slow
def test_the_figures_follow_exports_that_were_deleted_by_hand(service):
    root = service.project("Notes")
    service.export(service.labeled_version(root))
    assert service.stored(root)["exports"]
    shutil.rmtree(service.data / "exports")
    service.restart()
    assert service.stored(root)["exports"] == 0 and not listed(service, root)
