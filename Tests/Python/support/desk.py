"""Small text projects and their annotators, for the tests of the desk."""

import itertools

from support.server import PASSWORD
from support.site import Site

LABELS = ["cat", "dog"]
_numbers = itertools.count(1)


class Team:
    """A new project of texts with these people as its annotators, who are created if necessary."""

    def __init__(self, site: Site, names: list[str], tasks: int, policy: str = "1/1", **settings):
        self.site = site
        # A new annotator joins every existing project, so they are created first.
        for name in set(names) - set(site.people):
            site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "annotator"})
            site.people[name] = site.visitor.log_in(name)
        defaults = {"kind": "classification", "labels": LABELS, "policy": policy}
        self.project = site.create_project(f"Desk {next(_numbers)}", **defaults | settings)
        self.id = self.project["id"]
        self.path = f"/projects/{self.id}"
        for name in names:
            self.call("lead", "POST", f"{self.path}/members", {"name": name, "role": "annotator"})
        if tasks > 0:
            self.import_table("id,text\n" + "".join(f"{number},Text {number}\n" for number in range(tasks)))

    def call(self, name: str, method: str, path: str, body=None):
        client = self.site.lead if name == "lead" else self.site.people[name]
        return client.call(method, "/api/v1" + path, body)

    def change(self, patch: dict) -> dict:
        return self.site.lead.call(
            "PATCH", "/api/v1" + self.path, patch, "application/merge-patch+json", {"If-Match": "*"})

    def import_table(self, table: str, query: str = "filename=items.csv") -> None:
        self.site.lead.call("POST", f"/api/v1{self.path}/imports?{query}", table.encode(), "application/octet-stream")

    def take(self, name: str, count: int = 1) -> list[dict]:
        served = self.call(name, "POST", f"{self.path}/assignments?take={count}")
        return [served, *served.get("upcoming", [])] if served else []

    def send(self, name: str, method: str, served: dict, answer: str | None = None):
        """Submits (POST), corrects (PUT) or withdraws (DELETE) an answer."""
        body = None if answer is None else {"answer": answer}
        return self.call(name, method, f"/assignments/{served['assignment']['id']}/annotation", body)

    def answer(self, name: str, answer: str) -> dict:
        [served] = self.take(name)
        self.send(name, "POST", served, answer)
        return served

    def tasks(self) -> list[dict]:
        return self.call("lead", "GET", f"{self.path}/tasks?limit=100")["tasks"]

    def votes(self) -> list[list[str]]:
        return [[annotation["answer"] for annotation in task["annotations"]] for task in self.tasks()]

    def uncounted(self, task: int) -> list[tuple[str, str, str]]:
        answers = self.call("lead", "GET", f"/tasks/{task}/uncounted-answers")["answers"]
        return [(answer["annotator"], answer["answer"], answer["reason"]) for answer in answers]

    def desk(self, name: str) -> dict:
        return self.call(name, "GET", f"{self.path}/desk")

    def work(self, name: str) -> dict:
        return next(work for work in self.call(name, "GET", "/work")["projects"] if work["project"] == self.id)

    def release(self, name: str) -> None:
        self.call(name, "POST", f"{self.path}/assignments/release", {"keep": []})

    def send_back(self, annotation: dict, remark: str) -> dict:
        return self.call("lead", "POST", f"{self.path}/annotations/{annotation['id']}/return", {"remark": remark})
