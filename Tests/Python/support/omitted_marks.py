"""Projects in which answers mark the same things with different labels, and a database in which 1.2.0 settled them.

    QUORUM=PATH_OF_RELEASE_1.2.0 PYTHONPATH=Tests/Python python -m support.omitted_marks

writes that database, and the files that the release exported from its version.
"""

import gzip
import json
import sqlite3
import subprocess
import tempfile
from contextlib import closing
from pathlib import Path

from support.desk import Team
from support.forms import PEOPLE, FormTeam, choice
from support.older_data import FIXTURES
from support.program import quorum_binary
from support.site import Site, running_site

DATABASE = FIXTURES / "omitted-marks.sqlite.gz"
EXPORT = FIXTURES / "omitted-marks.export.json.gz"

TEXT = "Ada sent Jordan Lake a kite from Oslo."
LABELS = ["person", "firm", "place"]
NAMES = {"name": "names", "kind": "span", "labels": LABELS}
LINKS = {"name": "links", "kind": "relations", "on": "names", "labels": ["knows", "pays", "visits"]}


def span(words: str, label: str) -> dict:
    return {"start": TEXT.index(words), "end": TEXT.index(words) + len(words), "label": label}


def link(start: int, end: int, label: str = "knows") -> dict:
    return {"from": start, "to": end, "label": label}


ADA, OSLO = span("Ada", "person"), span("Oslo", "place")
# Everybody marks three names, and each gives the second one another label.
THREE_LABELS = [[ADA, span("Jordan Lake", label), OSLO] for label in LABELS]
ONE_STRAY = [THREE_LABELS[0], [ADA, OSLO], [ADA, OSLO]]


def import_answers(team: Team, answers_by_task: list[list]) -> None:
    rows = [
        {"task": task["id"], "annotator": name} | (answer if isinstance(answer, dict) else {"answer": answer})
        for task, answers in zip(team.tasks(), answers_by_task, strict=True)
        for name, answer in zip(PEOPLE, answers, strict=False)]
    team.import_table("".join(json.dumps(row) + "\n" for row in rows), "filename=answers.jsonl&as=annotations")


def fill(site: Site) -> None:
    """Project 1 has a form and a version, and project 2 has no form. Their first tasks lose a name in 1.2.0."""
    rows = [{"text": f"{TEXT} {number}"} for number in range(4)]
    form = FormTeam(site, [NAMES, choice("known", each="names"), LINKS | {"similarity": 0}], rows)

    def answers(marked: list[list], links: list[list]) -> list[dict]:
        return [
            {"names": names, "known": ["yes"] * len(names), "links": own}
            for names, own in zip(marked, links, strict=True)]

    # In the last task everybody links three names, but no two of the answers have the same labels at both ends.
    ends = [[span("Ada", first), THREE_LABELS[0][1], span("Oslo", last)] for first, last in [
        ("person", "firm"), ("firm", "place"), ("person", "place")]]
    import_answers(form, [
        answers(THREE_LABELS, [[]] * 3), answers(ONE_STRAY, [[]] * 3),
        answers([[ADA, OSLO]] * 3, [[link(0, 1, label)] for label in LINKS["labels"]]),
        answers([own + [span("kite", "firm"), span("sent", "firm")] for own in ends], [[link(0, 2)]] * 3)])
    form.call("lead", "POST", f"{form.path}/versions", {})
    bare = Team(site, PEOPLE, 0, "2/3", kind="span", labels=LABELS)
    bare.import_table("".join(json.dumps(row) + "\n" for row in rows[:2]), "filename=rows.jsonl")
    import_answers(bare, [THREE_LABELS, ONE_STRAY])


def exported(data: Path, database: list[str], out: Path) -> dict[str, str]:
    """The rows and the lineage of the first project's version."""
    command = [
        quorum_binary(), "export", "--data", data, *database, "--project", "1", "--version", "v1", "--format", "jsonl",
        "--columns", "annotators,soft-labels", "--fail-on", "none", "--out", out]
    subprocess.run(command, check=True, capture_output=True)
    return {str(path.relative_to(out)): path.read_text() for path in out.rglob("*.jsonl")}


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        with running_site(Path(folder, "data")) as running:
            fill(running)
        EXPORT.write_bytes(gzip.compress(json.dumps(exported(running.data, [], Path(folder, "out"))).encode(), mtime=0))
        with closing(sqlite3.connect(running.data / "quorum.sqlite")) as connection:
            connection.execute("VACUUM INTO ?", [f"{folder}/copy"])
        DATABASE.write_bytes(gzip.compress(Path(folder, "copy").read_bytes(), mtime=0))
