"""Erasure reaches all of its subject, and nothing else."""

import json
import re

import pytest

from support.erasure import Deployment, deployment
from support.program import REPOSITORY

pytestmark = pytest.mark.both_databases

TEAM = {"ann": "annotator"}
COMMENT = {"name": "remark", "kind": "text", "match": "none", "optional": True}


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("reach"), request.param) as running:
        yield running


def texts(service: Deployment, root: str) -> set[str]:
    return {task["chunk"]["text"] for task in service.call("GET", f"{root}/tasks")["tasks"]}


def exported_rows(service: Deployment, version: str, folder) -> list[dict]:
    _, _, project, _, name = version.split("/")
    service.quorum(
        "export", "--project", project, "--version", name, "--format", "jsonl", "--columns", "all", "--fail-on", "none",
        "--out", folder)
    return [json.loads(line) for line in (folder / "data/train.jsonl").read_text().splitlines()]


def damaged_versions(service: Deployment) -> list[tuple]:
    """Runs the query of the upgrade notes."""
    notes = (REPOSITORY / "docs/reference/operating/versioning.md").read_text()
    [query] = re.findall(r"```sql\n([^`]*frozen_answer[^`]*)```", notes)
    return service.sql(query)


@pytest.mark.parametrize("settings, answer", [
    ({"kind": "classification"}, "cat"),
    ({"kind": "rating", "labels": [], "scale": {"lowest": 1, "highest": 5}}, "4"),
    ({"kind": "multilabel"}, '["cat","dog"]'),
], ids=["classification", "rating", "multilabel"])
def test_erasing_a_user_keeps_the_votes_that_were_frozen_before_the_form_grew(service, settings, answer, tmp_path):
    leaver = f"leaver-{settings['kind']}"
    root = service.project(f"Grown {settings['kind']}", {leaver: "annotator"}, **settings)
    service.load(root, [{"id": n, "text": f"Row {n}"} for n in range(2)])
    service.answer(root, leaver, answer)
    earlier = service.freeze(root)
    frozen = exported_rows(service, earlier, tmp_path / "before")

    form = service.call("GET", root)["form"]
    service.call("PATCH", root, {"form": form | {"questions": [*form["questions"], COMMENT]}})
    value = answer if settings["kind"] == "classification" else json.loads(answer)
    service.answer(root, leaver, json.dumps({form["questions"][0]["name"]: value, "remark": "Written at Quillfeather"}))
    later = service.freeze(root)
    assert "Quillfeather" in json.dumps(exported_rows(service, later, tmp_path / "commented"))

    service.quorum("erase", "--user", leaver, "--yes")
    assert exported_rows(service, earlier, tmp_path / "after") == frozen
    assert len(exported_rows(service, later, tmp_path / "later")) == 2
    assert not service.columns_with("Quillfeather")


def test_the_upgrade_notes_find_a_version_whose_votes_an_earlier_release_blanked(service):
    root = service.project("Blanked", TEAM)
    service.load(root, [{"id": 1, "text": "A row"}])
    service.answer(root, "ann", "cat")
    service.freeze(root)
    assert damaged_versions(service) == []
    service.sql("UPDATE version_vote SET frozen_answer = '{}' WHERE version = (SELECT MAX(id) FROM version)")
    assert [tuple(map(str, row)) for row in damaged_versions(service)] == [("Blanked", "v1", "1")]


def test_a_speaker_is_found_under_every_name_of_their_column(service):
    root = service.project("Speaker columns")
    columns = ["speaker", "speaker_id", "Speaker ID", "SpeakerName", "speaker-no", "spk", "SPK_ID", "client_id"]
    for column in columns:
        rows = [{"text": f"{column} says {name}", column: name} for name in ("17", "18")]
        service.load(root, rows, filename=f"{len(texts(service, root))}.jsonl")
    service.load(root, [{"text": "as a number", "speaker_id": 17}], filename="numbers.jsonl")
    service.load(root, [{"text": "by both", "speaker_id": "4", "speaker_name": "17"}], filename="both.jsonl")
    spared = [
        {"text": "about a product", "product": "17"}, {"text": "to a client", "speaker": "Agent", "client_id": "17"},
        {"text": "about a loudspeaker", "loudspeaker": "17"}]
    for number, row in enumerate(spared):
        service.load(root, [row], filename=f"spared-{number}.jsonl")

    listed = [json.loads(line) for line in service.quorum("person", "--speaker", "17").splitlines()]
    assert sum(record["record"] == "chunk" for record in listed) == len(columns) + 2
    assert service.erase(root, speaker="17")["chunks"] == len(columns) + 2
    assert texts(service, root) == {f"{column} says 18" for column in columns} | {row["text"] for row in spared}
