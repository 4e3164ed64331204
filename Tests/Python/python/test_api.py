"""The generated methods against a real server."""

import base64
import json
import subprocess
import sys
from collections.abc import Iterator
from types import UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

import pytest

from quorum_client import Client, Refusal, Tagged
from quorum_client.api import API
from support.program import REPOSITORY
from support.recordings import recording
from support.server import PASSWORD, Server


def conforms(value, annotation) -> bool:
    """Whether a value has the annotated type. A `TypedDict` must declare every key."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if is_typeddict(annotation):
        fields = get_type_hints(annotation)
        return (
            isinstance(value, dict)
            and annotation.__required_keys__ <= value.keys() <= fields.keys()
            and all(conforms(item, fields[key]) for key, item in value.items())
        )
    if origin in (Union, UnionType):
        return any(conforms(value, variant) for variant in arguments)
    if origin is Literal:
        return value in arguments
    if origin is list:
        return isinstance(value, list) and all(conforms(item, arguments[0]) for item in value)
    if origin is Tagged:
        return conforms(value.value, arguments[0]) and isinstance(value.etag, str)
    return annotation is Any or isinstance(value, int | float if annotation is float else origin or annotation)


class CheckedAPI:
    """Wraps `Client.api` and checks every result against the method's return type."""

    def __init__(self, client: Client):
        self._api = client.api

    def __getattr__(self, name):
        method = getattr(self._api, name)

        def call(*arguments, **keywords):
            result = method(*arguments, **keywords)
            annotation = get_type_hints(method)["return"]
            if get_origin(annotation) is Iterator:
                result, annotation = list(result), list[get_args(annotation)]
            assert conforms(result, annotation), f"{name} returned {result}"
            return result

        return call


@pytest.fixture(scope="module")
def admin(tmp_path_factory):
    data = tmp_path_factory.mktemp("api") / "data"
    with Server(data, ["--private-webhooks"]) as visitor:
        token = (data / "setup-token").read_text().strip()
        yield Client(visitor.base, use_proxies=False).set_up(token, "admin", PASSWORD)


@pytest.fixture
def api(admin):
    return CheckedAPI(admin)


@pytest.fixture
def project(api, request):
    draft = {"name": request.node.name, "kind": "classification", "labels": ["good", "bad"], "policy": "2/2"}
    return api.create_project(draft)["id"]


def import_answers(api, project, first, second):
    """Imports two similar tasks, each with the same two answers."""
    rows = [f"{id},The weather is fine {id},{vote}" for id in (1, 2) for vote in (f"ann,{first}", f"bob,{second}")]
    table = "\n".join(["id,text,annotator,label", *rows]).encode()
    assert api.import_file(project, table, filename="answers.csv", as_="annotations")["annotations"] == 4


def test_generated_files_are_up_to_date():
    command = [sys.executable, REPOSITORY / "scripts" / "generate_api", "--check"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr


@pytest.fixture(scope="module")
def calls(admin):
    return [call for methods in CheckedAPI(admin).get_openapi()["paths"].values() for call in methods.values()]


@pytest.mark.slow
def test_every_call_has_its_own_method(calls):
    names = [call["x-name"] for call in calls]
    assert sorted(names) == [name for name in dir(API) if not name.startswith(("_", "iter_"))]


def test_every_paginated_call_has_an_iterator(calls):
    paginated = [call for call in calls if '"next"' in json.dumps(call["responses"])]
    assert len(paginated) == sum(name.startswith("iter_") for name in dir(API))


@pytest.mark.slow
def test_iterators_cross_pages(api, project):
    rows = [f"{id},Text {id},{vote}" for id in range(600) for vote in ("ann,good", "bob,bad")]
    table = "\n".join(["id,text,annotator,label", *rows]).encode()
    api.import_file(project, table, filename="answers.csv", as_="annotations")
    tasks = api.iter_tasks(project)
    assert [task["chunk"]["text"] for task in tasks] == [f"Text {id}" for id in range(600)]
    assert [item["task"] for item in api.iter_contested_tasks(project)] == tasks
    assert api.iter_tasks(project, state="open") == []


def test_service(api):
    assert api.check_health()["status"] and api.check_readiness() == {"status": "ready"}
    assert b"# TYPE" in b"".join(api.get_metrics())
    [latest] = api.list_audit_events(limit=1)["events"]
    assert api.iter_audit_events()[0] == latest
    assert api.verify_audit_log(known=latest["hash"])["is_intact"]
    assert latest["hash"].encode() in b"".join(api.export_audit_log())


def test_accounts(admin, api):
    assert api.get_setup() == {"needed": False}
    assert api.get_login_methods() == {"password": True, "provider": None}
    user = api.create_user({"name": "ada", "password": PASSWORD, "role": "member"})
    assert user in api.list_users()
    ada = CheckedAPI(admin.with_token(api.create_session({"name": "ada", "password": PASSWORD})["token"]))
    assert ada.get_session()["user"] == user
    assert ada.get_password_status()["is_set"] and ada.list_identities() == {"identities": []}
    ada.change_password({"current_password": PASSWORD, "password": "another long password"})
    ada.revoke_token(ada.create_token({"name": "nightly", "scopes": ["read"]})["id"])
    assert ada.list_tokens() == {"tokens": []}
    ada.delete_session()
    with pytest.raises(Refusal, match="401"):
        ada.get_session()


def test_members(api, project):
    api.revoke_invitation(project, api.create_invitation(project, {"role": "viewer"})["id"])
    token = api.create_invitation(project, {"role": "annotator", "hours": 1})["token"]
    assert len(api.list_invitations(project)["invitations"]) == 1
    assert api.preview_invitation({"token": token})["role"] == "annotator"
    user = api.accept_invitation_as_new_user({"token": token, "name": "cem", "password": PASSWORD})["user"]["id"]
    api.update_member(project, user, {"role": "reviewer"}, if_match=api.get_member(project, user).etag)
    assert api.get_member(project, user).value["role"] == "reviewer"
    api.pause_member(project, user)
    api.resume_member(project, user)
    api.remove_member(project, user)
    assert api.add_member(project, {"name": "cem", "role": "viewer"}) in api.list_members(project)["members"]


def test_updates_need_the_current_etag(api, project):
    etag = api.get_project(project).etag
    updated = api.update_project(project, {"policy": "3/5"}, if_match=etag).value
    assert updated["policy"] == "3/5" and updated in api.list_projects()["projects"]
    with pytest.raises(Refusal, match="412"):
        api.update_project(project, {"policy": "1/1"}, if_match=etag)
    etag = api.set_quota(project, {"bytes": 1000}, if_match=api.get_storage(project).etag).etag
    storage = api.set_storage_rules(project, {"types": ["wav"]}, if_match=etag).value
    assert (storage["quota"], storage["types"]) == (1000, ["wav"])


def test_resumable_upload_and_erasure(admin, api, project):
    assert "checksum" in api.get_upload_options(project)["Tus-Extension"]
    metadata = "filename " + base64.b64encode(b"note.txt").decode()
    location = api.create_upload(project, upload_length=12, upload_metadata=metadata)["Location"]
    upload = int(location.rpartition("/")[2])
    assert api.append_upload(project, upload, b"Hello ", upload_offset=0)["Upload-Offset"] == "6"
    api.append_upload(project, upload, b"world.", upload_offset=6)
    admin.wait_for_chunks(project)
    [source] = api.list_sources(project)["sources"]
    assert api.get_upload(project, upload)["source"] == source["id"]
    assert api.list_expired_sources(project) == {"expired": []}
    assert api.erase_data(project, {"source": source["id"], "confirm": True})["erased"]
    assert len(api.list_erasures(project)["erasures"]) == len(api.iter_erasures(project)) == 1


@pytest.mark.slow
def test_labeling(admin, api):
    project = api.create_project({"name": "Digits", "kind": "transcription", "policy": "1/1"})["id"]
    api.upload_source(project, recording(["digits/4", "digits/7"], seed=1), filename="4 & 7.wav")
    admin.wait_for_chunks(project)
    while served := api.take_task(project, take=2):
        assignment, task = served["assignment"]["id"], served["task"]["id"]
        assert b"".join(api.get_task_audio(task)).startswith(b"fLaC")
        assert api.get_task_peaks(task)["data"]
        api.renew_lease(assignment)
        api.submit_answer(assignment, {"answer": "four seven"})
    assert api.list_tasks(project, state="settled")["tasks"][0]["chunk"]["filename"] == "4 & 7.wav"
    events = {event.name: event.data for event in api.stream_events(project, limit=2)}
    assert events["progress"]["tasks"] == api.get_progress(project)["tasks"]


@pytest.mark.slow
def test_adjudication_and_groups(api, project):
    import_answers(api, project, "good", "bad")
    task = api.list_contested_tasks(project)["tasks"][0]["task"]["id"]
    assert api.adjudicate_task(task, {"action": "decide", "label": "good"})["task_state"] == "settled"
    [decision] = api.list_adjudications(project)["adjudications"]
    assert api.undo_adjudication(decision["id"])["task_state"] == "contested"
    [group] = api.propose_groups(project, {"basis": "text"})["groups"]
    revision = api.get_group(project, group)["group"]["revision"]
    api.apply_group_action(project, group, {"action": "confirm", "revision": revision})
    assert len(api.list_groups(project, state="confirmed")["groups"]) == len(api.iter_groups(project)) == 1
    assert len(api.iter_group_tasks(project, group)) == 2
    [action] = api.list_group_actions(project)["acts"]
    assert api.undo_group_action(project, action["id"])["group"]["state"] == "proposed"


def test_quality_and_predictions(api, project):
    import_answers(api, project, "good", "good")
    api.import_file(project, b"id,text,prediction,score\n3,Rain,bad,0.99", filename="items.csv", model="small")
    assert api.get_quality(project)["agreement"]["percent"]["value"] == 1
    acceptance = api.accept_predictions(project, {"model": "small", "threshold": 0.9, "checked_share": 0})
    assert api.list_acceptances(project)["acceptances"] == [acceptance]
    assert api.undo_acceptance(project, acceptance["id"])["undone_at"]


@pytest.mark.slow
def test_versions(admin, api, project):
    import_answers(api, project, "good", "good")
    version = api.freeze_version(project, {"ratios": {"train": 1, "validation": 0, "test": 0}})
    assert api.list_versions(project)["versions"] == [version]
    jobs = [api.measure_version(project, "v1"), api.export_version(project, "v1", {"format": "jsonl"})]
    admin.wait_for_jobs(project, jobs)
    assert len(api.list_jobs(project, state="done")["jobs"]) == 2
    first = api.list_jobs(project, limit=1)
    second = api.list_jobs(project, before=first["next"])
    assert first["jobs"] + second["jobs"] == api.iter_jobs(project) and second["next"] is None
    assert api.get_report(project, "v1")["checks"]
    assert b"<html" in b"".join(api.get_report_html(project, "v1"))
    [shard] = api.get_export_manifest(project, "v1", "jsonl")["shards"]
    rows = b"".join(api.get_export_file(project, "v1", "jsonl", shard["path"])).splitlines()
    assert [json.loads(row)["label"] for row in rows] == ["good", "good"]
    with pytest.raises(Refusal, match="404"):
        list(api.get_report_html(project, "v1/report.html?"))


def test_webhooks(admin, api, project):
    # The server is its own receiver: only the delivery log matters here.
    webhook = api.create_webhook(project, {"url": f"{admin.address}/healthz", "events": ["job.done"]})["id"]
    delivery = api.test_webhook(project, webhook)["id"]
    assert [entry["id"] for entry in api.list_deliveries(project, webhook)["deliveries"]] == [delivery]
    assert [entry["id"] for entry in api.iter_deliveries(project, webhook)] == [delivery]
    etag = api.get_webhook(project, webhook).etag
    assert api.update_webhook(project, webhook, {"paused": True}, if_match=etag).value["paused"]
    api.delete_webhook(project, webhook)
    assert api.list_webhooks(project) == {"webhooks": []}
