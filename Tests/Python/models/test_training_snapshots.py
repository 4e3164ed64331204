"""A training learns from a snapshot, which respects the project's splits and changes nothing else. No job runs here."""

import pytest

from support.dictation import Dictation
from support.erasure import deployment
from support.lifecycle import refusal

pytestmark = pytest.mark.both_databases


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(tmp_path_factory, request):
    with deployment(tmp_path_factory.mktemp("snapshots"), request.param, QUORUM_WORKERS="0") as service:
        yield service


def add_clips(project: Dictation, count: int) -> list[int]:
    return project.add(*([f"sentence {project.clips + number}"] for number in range(count)))


def train(project: Dictation) -> dict:
    training = project.call("POST", "trainings", {})
    project.call("DELETE", f"jobs/{training['id']}")
    return training | {"snapshot": training["job"]["version"]}


def names(project: Dictation, **query) -> list[str]:
    return [version["name"] for version in project.call("GET", "versions", **query)["versions"]]


def test_training_has_new_labels_and_the_splits_of_the_next_version(service):
    project = Dictation(service, clips_per_speaker=2)
    add_clips(project, 20)
    settings = {"seed": 7, "ratios": {"train": 0.6, "validation": 0.2, "test": 0.2}}
    first = project.splits(project.freeze(**settings)["name"])
    add_clips(project, 10)
    training = train(project)
    learned = project.splits(training["snapshot"])
    assert len(learned) == 30 and first.items() <= learned.items()
    assert set(learned.values()) == {"train", "validation", "test"} and training["long_clips"] == 0

    assert names(project) == ["v1"] and names(project, include="snapshots") == ["v1", "v2"]
    assert "v2" not in service.quorum("version", "list", "--project", "Dictation")
    assert "snapshot of a training" in service.quorum("version", "list", "--project", "Dictation", "--snapshots")
    second = project.freeze(**settings)
    assert (second["name"], second["parent"], second["is_snapshot"]) == ("v3", "v1", False)
    assert project.splits("v3") == learned


@pytest.mark.slow
def test_training_holds_out_the_test_rows_of_filtered_versions_and_despite_later_ties(service):
    project = Dictation(service, "Filtered")
    tasks = add_clips(project, 10)
    project.freeze()
    for_testing = {"train": 0.01, "validation": 0, "test": 0.99}
    project.freeze(filter={"group": "speaker 0"}, ratios=for_testing)
    project.call("POST", "split-ties", {"sets": [tasks]})
    held_out = {id for version in ("v1", "v2") for id, split in project.splits(version).items() if split != "train"}
    learned = project.splits(train(project)["snapshot"])
    assert {id for id, split in learned.items() if split != "train"} == held_out

    for speaker in range(1, 10):
        project.freeze(filter={"group": f"speaker {speaker}"}, ratios=for_testing)
    with refusal(409, "nothing to learn from"):
        train(project)


@pytest.mark.slow
def test_snapshot_starts_no_retention_and_passes_on_no_splits(service):
    project, twin = Dictation(service, "Retained"), Dictation(service, "Twin")
    for each in (project, twin):
        add_clips(each, 5)
    project.call("PUT", "storage/rules", {"retention": {"media_days": 0, "media_after": "frozen"}})
    training = train(project)
    assert training["test_seconds"] > 0
    assert project.call("GET", "storage/retention")["expired"] == [] and names(project) == []

    snapshot = project.call("GET", f"versions/{training['snapshot']}")
    settings = {"seed": snapshot["seed"], "ratios": snapshot["ratios"]}
    for each in (project, twin):
        add_clips(each, 10)
    version = project.freeze(**settings)
    assert version["parent"] is None
    assert project.splits(version["name"]) == twin.splits(twin.freeze(**settings)["name"])
    assert len(project.call("GET", "storage/retention")["expired"]) == 15


@pytest.mark.slow
def test_one_speaker_is_divided_although_the_project_has_a_version(service):
    project = Dictation(service, "One speaker", clips_per_speaker=10)
    add_clips(project, 10)
    assert set(project.splits(project.freeze()["name"]).values()) == {"train"}
    assert list(project.splits(train(project)["snapshot"]).values()).count("test") == 2
