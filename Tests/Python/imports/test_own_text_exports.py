"""An export of texts comes back through `import` with the same examples, labels and splits."""

import json
import shutil
import subprocess
import uuid

import pytest

from support.program import quorum_binary
from support.text_projects import CLASSES, ENTITIES, exported

SETTINGS = {
    "classification": {"labels": CLASSES},
    "multilabel": {"labels": CLASSES},
    "rating": {"scale": {"lowest": 1, "highest": 5}},
    "span": {"labels": ENTITIES},
    "pairwise": {},
}
KEPT = ("text", "a", "b", "label", "labels", "rating", "spans", "group")
QUICK = list(zip(SETTINGS, ["csv", "parquet", "jsonl", "conll", "csv"], strict=True))
OTHERS = [(kind, format) for kind in SETTINGS for format in ("jsonl", "parquet", "csv", "arrow")]
CASES = QUICK + [pytest.param(*case, marks=pytest.mark.slow(release=True)) for case in OTHERS if case not in QUICK]


class Copy:
    """A new project for the same question."""

    def __init__(self, site, kind: str):
        draft = {"name": uuid.uuid4().hex, "kind": kind, "policy": "1/1"} | SETTINGS[kind]
        self.site, self.id = site, site.lead.call("POST", "/api/v1/projects", draft)["id"]

    def run(self, *arguments, expect: int = 0) -> str:
        command = [quorum_binary(), *map(str, arguments), "--data", self.site.data, "--project", str(self.id)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        assert done.returncode == expect, done.stdout + done.stderr
        return done.stdout + done.stderr

    def export(self, out):
        version = self.site.lead.call("POST", f"/api/v1/projects/{self.id}/versions", {"keep_splits": True})
        self.run("export", "--version", version["name"], "--format", "jsonl", "--fail-on", "none", "--out", out)
        return out

    def tasks(self) -> list[dict]:
        return self.site.lead.call("GET", f"/api/v1/projects/{self.id}/tasks?limit=200")["tasks"]


def examples(folder) -> list[dict]:
    found = []
    for file in (folder / "data").glob("*.jsonl"):
        for row in map(json.loads, file.read_bytes().splitlines()):
            metadata = json.loads(row.get("metadata") or "{}") | {"split": file.stem}
            found.append({name: row[name] for name in KEPT if name in row} | {"metadata": metadata})
    return sorted(found, key=lambda example: example["group"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(("kind", "format"), CASES)
def test_the_folder_comes_back_once(site, text_projects, tmp_path, kind, format):
    folder, copy = exported(text_projects[kind], format, tmp_path / "export"), Copy(site, kind)
    assert "a Quorum export" in copy.run("import", folder)
    copy.run("import", shutil.make_archive(tmp_path / "again", "zip", tmp_path, "export"))
    original = exported(text_projects[kind], "jsonl", tmp_path / "first")
    assert examples(copy.export(tmp_path / "copy")) == examples(original)


@pytest.mark.slow
@pytest.mark.parametrize(("format", "files"), [("parquet", "data/*"), ("csv", "spreadsheets/*")])
def test_single_files_are_uploaded_with_the_split_of_their_name(site, text_projects, tmp_path, format, files):
    project, copy = text_projects["classification"], Copy(site, "classification")
    folder = exported(project, format, tmp_path / "export", "--columns", "soft-labels,weight,annotators")
    for file in folder.glob(files):
        path = f"/api/v1/projects/{copy.id}/imports?filename={file.name}"
        site.lead.call("POST", path, file.read_bytes(), "application/octet-stream")
    assert examples(copy.export(tmp_path / "copy")) == examples(exported(project, "jsonl", tmp_path / "first"))


@pytest.mark.slow
def test_the_preview_describes_the_question(site, text_projects, tmp_path):
    folder = exported(text_projects["rating"], "csv", tmp_path / "export")
    [question] = json.loads(Copy(site, "rating").run("import", folder, "--preview"))["questions"]
    assert (question["kinds"], question["scale"]) == (["rating"], {"min": 1, "max": 5})


@pytest.mark.slow
def test_the_project_that_exported_it_gains_nothing(site, text_projects, tmp_path):
    copy = Copy(site, "span")
    copy.run("import", exported(text_projects["span"], "jsonl", tmp_path / "export"))
    before = copy.tasks()
    assert "already settled" in copy.run("import", copy.export(tmp_path / "own"))
    assert copy.tasks() == before


@pytest.mark.slow
def test_labels_of_another_question_are_left_out_with_a_word(site, text_projects, tmp_path):
    copy = Copy(site, "span")
    said = copy.run("import", exported(text_projects["rating"], "jsonl", tmp_path / "export"))
    assert '"rating" left out: it answers a rating question' in said
    assert [task["state"] for task in copy.tasks()] == ["open"] * len(text_projects["rating"].items)


@pytest.mark.slow
def test_an_export_that_cannot_come_back_whole_is_refused(site, text_projects, tmp_path):
    copy, project = Copy(site, "pairwise"), text_projects["pairwise"]
    pairs = exported(project, "preference", tmp_path / "pairs")
    assert "export the version as jsonl" in copy.run("import", pairs, expect=2)
    (exported(project, "jsonl", tmp_path / "export") / "data/test.jsonl").unlink()
    assert "test.jsonl" in copy.run("import", tmp_path / "export", expect=2)
    assert copy.tasks() == []
