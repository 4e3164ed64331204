"""Server-sent events: across servers, until somebody may not listen any more or the server stops; in a real page."""

import json
import re
import signal
import urllib.request
from pathlib import Path

import pytest
from playwright.sync_api import expect

from support.browser import PATIENCE, log_in, wait_until_ready
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, wait_for

TEXT = "\n\n".join(f"Passage {n} is about the weather, which was as it was. " * 4 for n in range(3))
DEBUG_LOG = ["--log-level", "debug"]
NOTE_EVENTS = """{
  const Original = EventSource;
  window.EventSource = class extends Original {
    constructor(url) {
      super(url);
      this.addEventListener("progress", ({ data }) => (window.announcedAnswers = JSON.parse(data).annotations));
    }
  };
}"""


class Listener:
    """An open stream of a project's events, until the block ends or the server ends it."""

    def __init__(self, client: Client, project: int, last_id: str | None = None):
        self.request = urllib.request.Request(f"{client.base}/api/v1/projects/{project}/events")
        self.request.add_header("Authorization", "Bearer " + client.token)
        if last_id:
            self.request.add_header("Last-Event-ID", last_id)

    def __enter__(self) -> "Listener":
        self.response = urllib.request.urlopen(self.request, timeout=PATIENCE_SECONDS)
        return self

    def __exit__(self, *_):
        self.response.close()

    def next(self) -> dict | None:
        """The next event: `id`, `event` and `data`; None at the end of the stream."""
        event = {}
        for line in self.response:
            text = line.decode().rstrip("\n")
            if not text and "event" in event:
                return event | {"data": json.loads(event["data"])}
            name, _, value = text.partition(": ")
            if name:
                event[name] = value
        return None

    def next_of(self, name: str, fits) -> dict:
        """The next event of a name whose data fits."""
        while event := self.next():
            if event["event"] == name and fits(event["data"]):
                return event
        raise AssertionError(f"the stream ended before such an event: {name}")


def mood(admin: Client) -> int:
    """A project with tasks of which one answer settles each."""
    project = admin.call("POST", "/api/v1/projects", {
        "name": "Mood", "kind": "classification", "labels": ["glad", "sad"], "policy": "1/1"})["id"]
    admin.call("POST", f"/api/v1/projects/{project}/sources?filename=a.txt", TEXT.encode(), "text/plain")
    return project


def answer(client: Client, project: int) -> None:
    served = client.call("POST", f"/api/v1/projects/{project}/assignments")
    client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": "glad"})


def test_what_one_server_takes_another_tells(tmp_path, database):
    data = tmp_path / "data"
    first = Server(data, [*database, *DEBUG_LOG])
    with first as visitor:
        token = (data / "setup-token").read_text().strip()
        account = {"token": token, "name": "lead", "password": PASSWORD}
        admin = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        # SQLite has one server.
        other = Server(data, [*database, *DEBUG_LOG]) if database else None
        far = Client(other.__enter__().base, admin.token) if other else admin
        try:
            project = mood(admin)
            viewer = person(admin, "vera", "viewer", project)
            with Listener(admin, project) as listener, Listener(viewer, project) as dismissed:
                assert listener.response.headers["Content-Type"] == "text/event-stream"
                ready = listener.next_of("progress", lambda it: it["sources"]["ready"] == 1 and it["tasks"]["open"] > 0)
                answer(far, project)
                told = listener.next_of("progress", lambda it: it["annotations"] == 1)
                assert told["data"]["tasks"]["settled"] == 1 and told["id"] != ready["id"]
                dismissed.next_of("progress", lambda it: it["annotations"] == 1)

                member = viewer.call("GET", "/api/v1/session")["user"]["id"]
                far.call("DELETE", f"/api/v1/projects/{project}/members/{member}")
                assert dismissed.next() is None
                answer(far, project)
                last = listener.next_of("progress", lambda it: it["annotations"] == 2)
            with Listener(far, project, last["id"]) as again:
                # What the first server told, the other does not tell anew.
                answer(admin, project)
                assert again.next()["data"]["annotations"] == 3
                ends_with_its_server(other or first, again)
        finally:
            if other:
                other.__exit__()


@pytest.mark.slow
def test_a_job_that_begins_and_ends_between_two_looks_is_told(site):
    site.add_annotator("liv")
    project = site.create_project("Quick", kind="classification", labels=["glad", "sad"], policy="1/1")
    site.upload(project, "a.txt", TEXT.encode())
    while site.answer("liv", project, "glad"):
        pass
    versions = f"/api/v1/projects/{project['id']}/versions"
    version = site.lead.call("POST", versions, {"ratios": {"train": 1, "validation": 0, "test": 0}, "seed": 0})["name"]
    with Listener(site.lead, project["id"]) as listener:
        known = listener.next_of("jobs", lambda it: not it["running"] and it["queued"] == 0)
    job = site.lead.call("POST", f"{versions}/{version}/report")
    jobs = f"/api/v1/projects/{project['id']}/jobs?state=done"
    wait_for(lambda: any(one["id"] == job["id"] for one in site.lead.call("GET", jobs)["jobs"]), "the report")
    with Listener(site.lead, project["id"], known["id"]) as listener:
        told = listener.next_of("jobs", lambda it: not it["running"] and it["queued"] == 0)
    assert told["data"]["newest"] == job["id"]


@pytest.mark.slow
def test_a_stream_ends_when_its_project_is_deleted(site):
    project = site.create_project("Doomed")["id"]
    with Listener(site.lead, project) as listener:
        listener.next_of("progress", lambda it: it["annotations"] == 0)
        site.lead.call("POST", f"/api/v1/projects/{project}/deletion", {"name": "Doomed"})
        heartbeats = 0
        for line in listener.response:
            heartbeats += line == b":\n"
            assert heartbeats < 2, "the stream is still open"


def ends_with_its_server(server: Server, listener: Listener) -> None:
    """A stop waits for no stream: each is ended as a whole answer is, and the process goes before its deadline."""
    server.process.send_signal(signal.SIGTERM)
    assert listener.next() is None
    assert server.process.wait(timeout=PATIENCE_SECONDS) == 0
    assert "shutdown took longer than allowed" not in Path(server.log.name).read_text()


def person(admin: Client, name: str, role: str, project: int) -> Client:
    admin.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": role, "projects": [project]})
    return admin.log_in(name)


def watching(site, new_page, name: str, annotator: str):
    """A project with three open tasks, and its page, which hears of changes and whose clock can be moved."""
    site.add_annotator(annotator)
    project = site.create_project(name, kind="classification", labels=["glad", "sad"], policy="1/1")
    site.upload(project, "a.txt", TEXT.encode())
    page = new_page(site.base, is_fresh=True)
    page.clock.install()
    page.add_init_script(NOTE_EVENTS)
    log_in(page, "lead", f"/projects/{project['id']}")
    with page.expect_response(lambda response: response.url.endswith("/events?language=en")):
        page.reload()
    expect(page.get_by_role("link", name="Settled 0")).to_be_visible()
    return project, page


@pytest.mark.slow
def test_a_page_changes_by_itself_when_somebody_answers(site, new_page):
    project, page = watching(site, new_page, "Watched", "ines")
    looks = []
    page.on("request", lambda request: looks.append(request.url))

    def stays_quiet() -> bool:
        page.wait_for_timeout(1_500)
        looks.clear()
        # A page that hears of nothing looks every eight seconds; one that hears of changes, once a minute.
        page.clock.run_for(9_000)
        page.wait_for_timeout(200)
        return not looks

    # The first events of the stream cause a refresh, however late they arrive.
    wait_for(stays_quiet, "the page to stop polling")
    site.answer("ines", project, "glad")
    expect(page.get_by_role("link", name="Settled 1")).to_be_visible()


@pytest.mark.slow(release=True)
def test_a_page_sees_what_happens_while_it_looks(site, new_page):
    project, page = watching(site, new_page, "Seen", "jon")
    # This page does not request the progress, so it cannot use up the route below.
    page.get_by_role("link", name="Settings", exact=True).click()
    expect(page).to_have_url(re.compile("/settings$"))
    wait_until_ready(page)
    page.clock.pause_at(page.evaluate("Date.now()") + PATIENCE)

    def answer_meanwhile(route):
        response = route.fetch()
        site.answer("jon", project, "glad")
        # The page hears of it before it has what it asked for.
        wait_for(lambda: page.evaluate("window.announcedAnswers"), "the page to hear of the answer")
        route.fulfill(response=response)

    page.route("**/timeline?*", answer_meanwhile, times=1)
    with page.expect_response("**/timeline?*"):
        page.get_by_role("link", name="Overview").click()
    expect(page.get_by_role("link", name="Settled 0")).to_be_visible()

    steps = iter(range(450))

    def shows_the_answer() -> bool:
        # The page's clock stops before the minute after which it would look without having heard.
        if next(steps, None) is not None:
            page.clock.run_for(100)
        return page.get_by_role("link", name="Settled 1").is_visible()

    wait_for(shows_the_answer, "the page to refresh")


@pytest.mark.slow
def test_closed_event_streams_do_not_count_towards_the_limit(site):
    project = site.create_project("Quiet")["id"]
    # A user may have 20 streams. Nothing changes in the project, so no failed write shows that a client has gone.
    for _ in range(50):
        with Listener(site.lead, project) as listener:
            assert {listener.next()["event"], listener.next()["event"]} == {"jobs", "progress"}
