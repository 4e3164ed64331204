"""Archiving, deleting, restoring, purging and copying projects."""

import json
import re
import sqlite3
from contextlib import closing

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.lifecycle import Project, quorum, refusal, running_site
from support.server import Client, Server, files_below, wait_for
from support.webhooks import Receiver

MOODS = ["glad", "sad"]


def names(client: Client, path: str = "/api/v1/projects") -> list[str]:
    return [project["name"] for project in client.call("GET", path)["projects"]]


def deleted(client: Client) -> list[str]:
    return names(client, "/api/v1/deleted-projects")


def labeled(site, name: str) -> Project:
    project = Project.create(site, name, MOODS)
    project.add_answers(settled=["glad", "glad"], open=["sad"])
    project.freeze()
    return project


def test_an_archived_project_refuses_every_write_but_exports_and_erasures(site):
    project = labeled(site, "Shelved")
    project.add("items", [{"id": "fresh", "group": "Eve"}])
    lease = project.call("POST", "/assignments")["assignment"]["id"]
    assert project.call("PUT", "/archival", {"archived": True})["archived_at"] is not None
    assert "Shelved" not in names(site.lead) and names(site.lead, "/api/v1/projects?state=archived") == ["Shelved"]

    allowed = set()
    for path, operations in site.visitor.call("GET", "/openapi.json")["paths"].items():
        for method in operations:
            if not path.startswith("/api/v1/projects/{project}") or method in ("get", "head", "options"):
                continue
            try:
                site.lead.call(method.upper(), re.sub(r"\{\w+\}", "999", path.replace("{project}", str(project.id))))
            except AssertionError as error:
                if ": 409 " in str(error) and "is archived" in str(error):
                    continue
            allowed.add(f"{method} {path.removeprefix('/api/v1/projects/{project}/')}")
    assert allowed == {
        "put archival", "post copies", "post deletion", "post erasures", "delete sources/{source}",
        "delete uploads/{upload}", "delete members/{user}", "put members/{user}", "delete invitations/{invitation}",
        "delete webhooks/{webhook}", "post versions/{version}/report", "post versions/{version}/exports",
        "post versions/{version}/evaluation", "delete trainings/{job}/model", "delete captions/{job}",
        "delete versions/{version}/exports/{format}", "post version-preview",
        "delete jobs/{job}", "post lookups/text", "post lookups/recording", "delete model", "delete model/runs/{run}"}
    with refusal(409, "is archived"):
        site.lead.call("POST", f"/api/v1/assignments/{lease}/annotation", {"answer": "glad"})
    done = quorum(
        "version", "tag", "--data", site.data, "--project", "Shelved", "--by", "lead", "v1", "best")
    assert "is archived" in done.stderr
    assert project.call("POST", "/erasures", {"speaker": "Eve", "confirm": True})["chunks"] == 1
    project.call("POST", "/versions/v1/report")
    wait_for(lambda: project.call("GET", "/jobs")["jobs"][0]["state"] == "done", "the report")

    assert project.call("PUT", "/archival", {"archived": False})["archived_at"] is None
    assert "Shelved" in names(site.lead) and project.call("POST", "/assignments") is not None


def test_a_deleted_project_is_gone_for_everybody_and_comes_back_whole(site):
    project = labeled(site, "Doomed")
    site.lead.call("POST", "/api/v1/users", {"name": "mia", "password": "a long password of hers", "role": "member"})
    project.call("POST", "/members", {"name": "mia", "role": "manager"})
    session = site.visitor.call("POST", "/api/v1/session", {"name": "mia", "password": "a long password of hers"})
    manager = Project(Client(site.base, session["token"]), project.id)
    token = site.lead.call("POST", "/api/v1/tokens", {"name": "ci", "scopes": ["read"], "project": project.id})
    by_token = Project(Client(site.base, token["token"]), project.id)
    invitation = project.call("POST", "/invitations", {"role": "annotator"})
    tasks = project.tasks()

    with refusal(403, "Only an owner"):
        manager.call("POST", "/deletion", {"name": "Doomed"})
    with refusal(422, "not the project's name"):
        project.call("POST", "/deletion", {"name": "doomed"})
    project.call("POST", "/deletion", {"name": "Doomed"})

    for caller in (project, manager, by_token):
        assert "Doomed" not in names(caller.client)
        with refusal(404):
            caller.call("GET", "/versions")
    for call in (
        lambda: site.lead.call("GET", f"/api/v1/tasks/{tasks['open']['id']}/notes"),
        lambda: project.call("POST", "/copies", {"name": "Ghost"}),
        lambda: project.call("PUT", "/storage/quota", {"bytes": 1}),
        lambda: site.visitor.call("POST", "/api/v1/invitation", {"token": invitation["token"]}),
        lambda: manager.client.call("POST", f"/api/v1/deleted-projects/{project.id}/restoration", {}),
    ):
        with refusal(404):
            call()
    assert "no such project" in quorum("project", "show", "--data", site.data, project.id).stderr
    assert (deleted(site.lead), deleted(manager.client), deleted(by_token.client)) == (["Doomed"], [], [])

    Project.create(site, "Doomed", MOODS)
    restoration = f"/api/v1/deleted-projects/{project.id}/restoration"
    with refusal(409, "is taken"):
        site.lead.call("POST", restoration, {})
    site.lead.call("POST", restoration, {"name": "Saved"})
    assert by_token.tasks() == tasks and manager.call("GET")["name"] == "Saved"


@pytest.mark.slow
def test_jobs_and_webhooks_wait_while_a_project_is_deleted(tmp_path):
    data = tmp_path / "data"
    with Receiver() as receiver:
        with running_site(data, ["--workers", "0", "--private-webhooks"]) as site:
            waiting, active = (Project.create(site, name, MOODS) for name in ("Waiting", "Active"))
            for project in (waiting, active):
                project.call("POST", "/sources?filename=a.txt", b"It was as it was.", "text/plain")
                hook = project.call("POST", "/webhooks", {"url": receiver.url, "events": ["version.frozen"]})
                project.call("POST", f"/webhooks/{hook['id']}/test")
            waiting.call("POST", "/deletion", {"name": "Waiting"})

        # Both queues are served oldest first, so the deleted project's turn has passed once the other is done.
        with Server(data, ["--private-webhooks"]) as visitor, closing(sqlite3.connect(data / "quorum.sqlite")) as db:
            waiting.client = active.client = Client(visitor.base, site.lead.token)
            wait_for(active.tasks, "the active project's task")
            assert [json.loads(body)["project"] for *_, body in receiver.wait(1)] == [active.id]
            assert db.execute("SELECT state, attempt FROM job ORDER BY id").fetchall() == [("queued", 0), ("done", 1)]
            waiting.client.call("POST", f"/api/v1/deleted-projects/{waiting.id}/restoration", {})
            wait_for(waiting.tasks, "the restored project's task")
            assert json.loads(receiver.wait(2)[-1][-1])["project"] == waiting.id


def test_a_purge_erases_rows_and_files_but_not_those_of_a_copy(tmp_path, database):
    data, options = tmp_path / "data", [*database, "--private-webhooks"]
    with Receiver() as receiver, running_site(data, options) as site:
        original = labeled(site, "Original")
        original.call("POST", "/webhooks", {"url": receiver.url, "events": ["job.done"]})
        original.change_labels("rename", ["sad"], to="blue")
        site.upload_speech({"id": original.id})
        original.call("POST", "/versions/v1/report")
        wait_for(lambda: original.call("GET", "/jobs")["jobs"][0]["state"] == "done", "the report")
        count = len(original.call("GET", "/tasks")["tasks"])
        copy = Project(site.lead, original.call("POST", "/copies", {"name": "Copy", "data": True})["id"])
        wait_for(lambda: len(copy.call("GET", "/tasks")["tasks"]) == count, "the copied recording to be cut")
        recording = original.call("GET", "/sources")["sources"][-1]["id"]

        original.call("POST", "/deletion", {"name": "Original"})
        site.lead.call("POST", f"/api/v1/deleted-projects/{original.id}/purge", {"name": "Original"})
        assert deleted(site.lead) == []

    # A server runs its maintenance tasks when it starts.
    with Server(data, options) as visitor:
        copy.client = Client(visitor.base, site.lead.token)

        def files(folder: str) -> list:
            return files_below(data / folder)

        wait_for(lambda: not files(f"media/{recording}") and not files("reports"), "the files to be erased")
        assert "Maintenance task failed" not in (tmp_path / "data.log").read_text()
        assert len(files("blobs")) == 1 and files("media")
        assert len(copy.call("GET", "/tasks")["tasks"]) == count


@pytest.mark.slow
def test_a_purge_follows_the_grace_period_and_outlasts_a_restored_backup(tmp_path):
    data = tmp_path / "data"
    with running_site(data, []) as site:
        projects = {name: labeled(site, name) for name in ("Expired", "Recent", "Restored")}
        projects["Expired"].add("items", [{"id": "secret", "text": "Said by Eve Adams"}])
        assert quorum("backup", "--data", data, "--out", tmp_path / "backup").returncode == 0
        for name, project in projects.items():
            project.call("POST", "/deletion", {"name": name})
        site.lead.call("POST", f"/api/v1/deleted-projects/{projects['Restored'].id}/restoration", {})
    with closing(sqlite3.connect(data / "quorum.sqlite")) as db, db:
        for name, days in (("Expired", 31), ("Recent", 29)):
            db.execute(
                "UPDATE project SET deleted_at = deleted_at - ? * 86400000 WHERE deleted_name = ?", (days, name))

    def check(folder) -> None:
        with Server(folder) as visitor, closing(sqlite3.connect(folder / "quorum.sqlite")) as db:
            wait_for(lambda: db.execute("SELECT 1 FROM project WHERE purge_stage = 'done'").fetchall(), "the purge")
            lead = visitor.log_in("lead")
            assert (names(lead), deleted(lead)) == (["Restored"], ["Recent"])
            tables = db.execute(
                "SELECT m.name FROM sqlite_master m JOIN pragma_table_info(m.name) c WHERE c.name = 'project'"
            ).fetchall()
            remaining = [
                table for (table,) in tables
                if db.execute(f"SELECT 1 FROM {table} WHERE project = ?", (projects["Expired"].id,)).fetchall()]
            assert remaining == ["erasure"]
        assert [path for path in folder.rglob("*") if path.is_file() and b"Eve Adams" in path.read_bytes()] == []

    check(data)
    done = quorum("restore", "--from", tmp_path / "backup", "--data", tmp_path / "restored", "--json")
    assert json.loads(done.stdout)["revoked"]["project"] == 5
    check(tmp_path / "restored")


@pytest.mark.slow
def test_a_copy_has_the_settings_and_optionally_members_and_fresh_tasks(tmp_path, database):
    with running_site(tmp_path / "data", database) as site:
        original = labeled(site, "Original")
        original.add("items", [{"id": f"item-{number}", "topic": "rain"} for number in range(2100)])

        def settings(project: Project) -> dict:
            return project.call("GET") | dict.fromkeys(["id", "name", "created_at"])

        def roles(project: Project) -> dict:
            return {member["name"]: member["role"] for member in project.call("GET", "/members")["members"]}

        bare = Project(site.lead, original.call("POST", "/copies", {"name": "Bare"})["id"])
        assert settings(bare) == settings(original) and bare.tasks() == {} and roles(bare) == {"lead": "owner"}
        with refusal(409, "already exists"):
            original.call("POST", "/copies", {"name": "Bare"})

        everything = {"name": "Full", "members": True, "data": True}
        full = Project(site.lead, original.call("POST", "/copies", everything)["id"])
        assert roles(full) == roles(original)
        counts = full.call("GET", "/counts")
        assert (counts["tasks"]["open"], counts["tasks"]["settled"], counts["versions"]) == (2102, 0, 0)
        assert full.call("POST", "/assignments")["task"]["chunk"]["text"] == "Text of settled"
        tasks = full.tasks()
        assert tasks["settled"]["annotations"] == [] and "rain" in json.dumps(tasks["item-0"])


@pytest.mark.slow(release=True)
def test_a_project_is_copied_archived_deleted_and_restored_on_its_pages(site, new_page):
    project = labeled(site, "By hand")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/settings")
    page.get_by_role("button", name="Copy project").click()
    page.get_by_label("Also the data").check()
    page.get_by_role("dialog").get_by_role("button", name="Copy project").click()
    expect(page.locator("#project-name")).to_have_text("By hand (copy)")

    page.goto(f"/projects/{project.id}/settings")
    page.get_by_role("button", name="Archive project").click()
    expect(page.locator("#archived")).to_contain_text("It is read-only")
    expect(page.get_by_label("Guidelines")).to_be_disabled()
    page.goto("/")
    page.get_by_role("button", name="Unarchive: By hand").click()
    expect(page.locator("#projects")).to_contain_text(re.compile(r"By hand(?! \(copy)"))

    def delete() -> None:
        page.goto(f"/projects/{project.id}/settings")
        page.get_by_role("button", name="Delete project").click()
        page.get_by_label("Type the project's name").fill("By hand")
        page.keyboard.press("Enter")
        expect(page.locator(".toast")).to_contain_text("“By hand” is deleted.")

    delete()
    page.get_by_role("button", name="Undo").click()
    expect(page.locator(".toast")).to_contain_text("is restored")
    delete()
    Project.create(site, "By hand", MOODS)
    page.expected.append("409")
    page.get_by_role("button", name="Restore: By hand").click()
    page.get_by_role("dialog").get_by_label("Name").fill("By hand again")
    page.keyboard.press("Enter")
    expect(page.get_by_role("link", name="By hand again", exact=True)).to_be_visible()
