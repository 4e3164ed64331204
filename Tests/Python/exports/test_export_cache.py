"""`datasets` keeps exports apart in its cache, even if their folder names and their sizes are the same."""

import zipfile

import datasets
import pytest

from support.export_columns import freeze, send
from support.text_projects import exported

#: For each format, the kind of project, and a label before and after its correction.
FORMATS = {
    **dict.fromkeys(["jsonl", "csv", "parquet", "webdataset", "sklearn", "chat"], ("classification", "good", "poor")),
    "preference": ("pairwise", "a", "b"),
}


@pytest.fixture(scope="module")
def versions(site):
    """For each kind of project, two versions that differ in one label."""
    frozen = {}
    for kind, before, after in set(FORMATS.values()):
        labels = [before, after] if kind == "classification" else []
        project = site.create_project(f"Cached {kind}", kind=kind, labels=labels, policy="1/1")
        replies = {"a": "Yes, gladly.", "b": "No, not now."} if kind == "pairwise" else {}
        send(site, project, "items", [{"id": f"t{n}", "text": f"Request {n}"} | replies for n in range(4)])
        send(site, project, "annotations", [{"id": f"t{n}", "annotator": "ada", "label": before} for n in range(4)])
        first = freeze(site, project)
        root = f"/api/v1/projects/{project['id']}"
        task = site.lead.call("GET", f"{root}/tasks")["tasks"][0]["id"]
        site.lead.call("POST", f"{root}/task-actions", {"action": "label", "label": after, "tasks": [task]})
        frozen[kind] = first, freeze(site, project)
    return frozen


def rows_of(folder, cache) -> list[dict]:
    return datasets.load_dataset(str(folder), split="train", cache_dir=str(cache)).to_list()


@pytest.mark.slow_variants
@pytest.mark.parametrize("format", FORMATS)
def test_a_corrected_label_is_not_served_from_the_cache(versions, tmp_path, format):
    old, new = (exported(version, format, tmp_path / name / "dataset", "--fail-on", "none", "--version", name)
                for name, version in zip(["v1", "v2"], versions[FORMATS[format][0]], strict=True))
    before = rows_of(old, tmp_path / "cache")
    assert before != rows_of(new, tmp_path / "cache") == rows_of(new, tmp_path / "empty-cache")


@pytest.mark.slow
def test_an_archive_is_not_served_from_the_cache(versions, tmp_path):
    loaded = []
    for name, version in zip(["v1", "v2"], versions["classification"], strict=True):
        path = exported(version, "jsonl", tmp_path / f"{name}.zip", "--fail-on", "none", "--version", name)
        with zipfile.ZipFile(path) as archive:
            archive.extractall(tmp_path / name)
        [folder] = (tmp_path / name).iterdir()
        loaded.append([row["label"] for row in rows_of(folder.rename(folder.with_name("dataset")), tmp_path / "cache")])
    assert [labels.count("poor") for labels in loaded] == [0, 1]
