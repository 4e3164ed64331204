"""Small projects with a form."""

import io
import json
import zipfile

from support.desk import Team
from support.server import wait_for
from support.site import Site

PEOPLE = ["ann", "bob", "cy", "dee", "eve"]


def choice(name: str, **settings) -> dict:
    return {"name": name, "kind": "classification", "labels": ["yes", "no"]} | settings


class FormTeam(Team):
    """A project with these questions and a task for each row. The fields are those of the first row, unless given."""

    def __init__(
        self, site: Site, questions, rows=({"text": "Ada met Bo in Oslo"},), fields=None, policy="2/3", **more,
    ):
        fields = fields or [{"name": name, "list": isinstance(value, list)} for name, value in rows[0].items()]
        form = {"fields": fields, "questions": questions}
        super().__init__(site, PEOPLE, 0, policy, kind="form", labels=[], form=form, **more)
        if rows:
            self.import_rows(rows)

    def import_rows(self, rows, query: str = "") -> None:
        self.import_table("".join(json.dumps(row) + "\n" for row in rows), "filename=rows.jsonl" + query)

    def upload(self, files):
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            for name, content in files.items():
                archive.writestr(name, content)
        path = f"/api/v1{self.path}/sources?filename=rows.zip"
        self.site.lead.call("POST", path, packed.getvalue(), "application/octet-stream")
        wait_for(self.tasks, "the tasks")

    def vote(self, *answers) -> dict:
        """Lets the next people answer the first task, and returns it."""
        for name, answer in zip(PEOPLE[len(self.votes()[0]):], answers, strict=False):
            self.answer(name, answer)
        return self.tasks()[0]

    def change_form(self, **changes) -> dict:
        """Replaces the form's `fields` or `questions`, and returns the project."""
        return self.change({"form": self.call("lead", "GET", self.path)["form"] | changes})
