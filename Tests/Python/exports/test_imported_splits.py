"""A version can keep the splits that its items were imported with."""

import json
import subprocess
from collections import Counter

import pytest

from support.gate import Project, sentence
from support.program import quorum_binary

SPELLED = {"train": "train", "Training": "train", "dev": "validation", "val": "validation", "TEST": "test",
           "test-clean": "test"}


def labeled(site, rows: list[dict]) -> Project:
    return Project(site.lead, site.data).add_items(
        [{"text": sentence(index), "label": ["no", "yes"][index % 2]} | row for index, row in enumerate(rows)])


def quorum(site, project: Project, *arguments):
    command = [quorum_binary(), *map(str, arguments), "--data", site.data, "--project", str(project.id), *site.options]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def splits_of(site, project: Project, version: str, out) -> dict[str, str]:
    """The split in which each text is exported."""
    done = quorum(site, project, "export", "--version", version, "--format", "jsonl", "--fail-on", "none", "--out", out)
    assert done.returncode == 0, done.stderr
    files = (out / "data").iterdir()
    return {json.loads(line)["text"]: file.stem for file in files for line in file.read_text().splitlines()}


def test_imported_splits_decide_and_the_ratios_divide_the_rest(site_on_each_database, tmp_path):
    site = site_on_each_database
    project = labeled(site, [{"split": name} for name in SPELLED] + [{"split": "fold 3"}] + [{}] * 9)
    assert project.call("GET", "imported-splits") == {"train": 2, "validation": 2, "test": 2, "other": 1}

    ratios = {"train": 0.5, "validation": 0, "test": 0.5}
    ignoring = project.call("POST", "versions", {"ratios": ratios})
    assert not ignoring["keep_splits"] and "6 of the examples came with one" in ignoring["notes"][0]

    kept = project.call("POST", "versions", {"ratios": ratios, "keep_splits": True})
    assert kept["keep_splits"] and [note.split(": ")[1] for note in kept["notes"]] == ["10.", "1."]
    splits = splits_of(site, project, kept["name"], tmp_path / "out")
    assert [splits[sentence(index)] for index in range(6)] == list(SPELLED.values())
    assert Counter(splits[sentence(index)] for index in range(6, 16)) == {"train": 5, "test": 5}

    assert project.call("POST", "versions", {"ratios": ratios})["name"] == ignoring["name"]
    assert [version["keep_splits"] for version in project.call("GET", "versions")["versions"]] == [False, True]


@pytest.mark.slow
def test_the_command_says_when_it_ignores_them(site):
    project = labeled(site, [{"split": "test"}] * 4)
    assert "--keep-splits" in quorum(site, project, "version", "freeze", "--by", "lead").stdout
    kept = json.loads(quorum(site, project, "version", "freeze", "--by", "lead", "--keep-splits", "--json").stdout)
    assert kept["keep_splits"] and "notes" not in kept
    assert "notes" not in labeled(site, [{}] * 2).call("POST", "versions", {})


@pytest.mark.slow
def test_the_gate_finds_a_group_that_they_divide_and_a_tie_repairs_it(site_on_each_database, tmp_path):
    site = site_on_each_database
    rows = [("ada", "train"), ("ada", "test"), ("ada", None), ("ben", "test"), ("ben", None), ("cy", "train")]
    project = labeled(site, [{"group": group, "split": split} for group, split in rows])
    assert "imported splits divide: 1." in project.call("POST", "versions", {"keep_splits": True})["notes"][1]
    splits = splits_of(site, project, "v1", tmp_path / "v1")
    assert [splits[sentence(index)] for index in range(6)] == ["train", "test", "train", "test", "test", "train"]
    gated = quorum(site, project, "export", "--version", "v1", "--format", "jsonl", "--out", tmp_path / "gated")
    assert gated.returncode == 1 and "leakage.group" in gated.stdout + gated.stderr

    tasks = sorted(task["id"] for task in project.call("GET", "task-search")["tasks"])
    project.call("POST", "split-ties", {"sets": [tasks[:2]]})
    assert "tied to others: 1." in project.call("POST", "versions", {"keep_splits": True})["notes"][1]
    [moved] = project.call("GET", "versions/v2/diff?base=v1")["moved"]["examples"]
    assert (moved["task"], moved["before"]["split"], moved["after"]["split"]) == (tasks[1], "test", "train")


def test_the_gate_finds_a_text_in_two_of_them(site, tmp_path):
    project = labeled(site, [{"text": sentence(row % 4), "split": "train" if row < 4 else "test"} for row in range(6)])
    project.call("POST", "versions", {"keep_splits": True})
    gated = quorum(site, project, "export", "--version", "v1", "--format", "jsonl", "--out", tmp_path / "gated")
    assert gated.returncode == 1 and "leakage.exact_overlap" in gated.stdout + gated.stderr


def test_a_group_in_two_normalisation_forms_is_one_group(site_on_each_database, tmp_path):
    site = site_on_each_database
    rows = [{"group": f"{name} {number}"} for number in range(10) for name in ["caf\u00e9", "cafe\u0301"]]
    project = labeled(site, rows)
    version = project.call("POST", "versions", {"ratios": {"train": 0.5, "validation": 0, "test": 0.5}})
    exported = splits_of(site, project, version["name"], tmp_path / "out")
    splits = [exported[sentence(index)] for index in range(20)]
    assert splits[::2] == splits[1::2] and Counter(splits) == {"train": 10, "test": 10}
