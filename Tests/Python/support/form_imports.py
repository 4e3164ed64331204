"""A project with a form, and ways to bring files into it."""

import io
import json
import subprocess
import zipfile

from support.forms import FormTeam, choice
from support.program import quorum_binary
from support.site import Site


def lines(*rows) -> str:
    return "".join(json.dumps(row) + "\n" for row in rows)


def zipped(files: dict) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, member in files.items():
            archive.writestr(name, member)
    return content.getvalue()


def fields_of(**types: str) -> list[dict]:
    """A type that ends in `[]` is a list."""
    return [
        {"name": name, "type": kind.removesuffix("[]"), "list": kind.endswith("[]")} for name, kind in types.items()
    ]


class EmptyForm(FormTeam):
    def __init__(self, site: Site, questions=None, settings: dict | None = None, **types: str):
        self.questions = questions or [choice("good")]
        super().__init__(site, self.questions, (), fields_of(**types), "1/3", **settings or {})

    def load(self, content: str | bytes, name: str = "rows.jsonl", subject: str = "items", to: str = "imports") -> dict:
        query = "" if subject == "items" else f"&as={subject}"
        body = content.encode() if isinstance(content, str) else content
        path = f"/api/v1{self.path}/{to}?filename={name}{query}"
        return self.site.lead.call("POST", path, body, "application/octet-stream")

    def fields(self) -> list[dict]:
        return [task["chunk"]["fields"] for task in self.tasks()]

    def answers(self) -> list[dict]:
        return [json.loads(answer) for votes in self.votes() for answer in votes]

    def edit(self, questions=None, **types: str) -> None:
        form = {"fields": fields_of(**types), "questions": questions or self.questions}
        path = f"/api/v1{self.path}"
        self.site.lead.call("PATCH", path, {"form": form}, "application/merge-patch+json", {"If-Match": "*"})

    def exported(self, folder, *formats: str) -> list:
        """Freezes a version, and returns the folder of each format."""
        self.call("lead", "POST", f"{self.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
        for name in formats:
            self.run("export", "--version", "v1", "--format", name, "--fail-on", "none", "--out", folder / name)
        return [folder / name for name in formats]

    def run(self, *arguments) -> str:
        where = ["--data", str(self.site.data), "--project", str(self.id), *self.site.options]
        done = subprocess.run([quorum_binary(), *arguments, *where], capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout
