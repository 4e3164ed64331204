"""Erasure reaches all of its subject, and nothing else."""

import json
import re

import pytest

from support import transcripts as talk
from support.erasure import Deployment, deployment
from support.lifecycle import refusal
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
    """Runs the query of the changelog."""
    notes = (REPOSITORY / "CHANGELOG.md").read_text()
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
    service.load(root, [{"text": "as a float", "speaker_id": "17.0"}], filename="floats.jsonl")
    service.load(root, [{"text": "by both", "speaker_id": "4", "speaker_name": "17"}], filename="both.jsonl")
    spared = [
        {"text": "about a product", "product": "17"}, {"text": "to a client", "speaker": "Agent", "client_id": "17"},
        {"text": "about a loudspeaker", "loudspeaker": "17"}]
    for number, row in enumerate(spared):
        service.load(root, [row], filename=f"spared-{number}.jsonl")

    listed = [json.loads(line) for line in service.quorum("person", "--speaker", "17").splitlines()]
    assert sum(record["record"] == "chunk" for record in listed) == len(columns) + 3
    assert service.erase(root, speaker="17")["chunks"] == len(columns) + 3
    assert texts(service, root) == {f"{column} says 18" for column in columns} | {row["text"] for row in spared}


def speech_project(service: Deployment, name: str, chunking=talk.A_WORD_A_TASK) -> str:
    dispatch = {"prefill": True, "holdout": 0}
    root = service.project(name, TEAM, kind="transcription", labels=[], chunking=chunking, dispatch=dispatch)
    service.upload(root, talk.TALK, "talk.wav")
    return root


def transcript(word: str) -> bytes:
    segments = [(start, end, f"{word} {word}", [(word, a, b) for _, a, b in words])
                for start, end, _, words in talk.SEGMENTS]
    return talk.whisper(segments).encode()


def suggestions(service: Deployment, root: str) -> list[str | None]:
    served = service.call("POST", f"{root}/assignments", by="ann", take=10)
    service.call("POST", f"{root}/assignments/release", {"keep": []}, by="ann")
    return [each["task"].get("suggestion") for each in [served, *served.get("upcoming", [])]]


def test_an_erased_transcript_takes_its_words_along_and_spares_the_others(service):
    root = speech_project(service, "Two transcripts")
    service.upload(root, transcript("Marigold"), "talk.json")
    wrong = service.upload(root, transcript("Thistledown"), "talk.json")
    assert service.answer(root, "ann", "Typed by hand")["task"]["suggestion"] == "Thistledown"
    service.call("POST", f"{root}/assignments", by="ann")
    service.freeze(root)
    backup = service.back_up("with-transcript")

    preview = service.call("POST", f"{root}/erasures", {"source": wrong["id"]})
    erased = service.erase(root, source=wrong["id"])
    assert [(each["sources"], each["chunks"], each["predictions"]) for each in (preview, erased)] == [(1, 0, 6)] * 2
    service.assert_erased("Thistledown")
    assert {"prediction.label", "chunk_timing.parts"} <= service.columns_with("Marigold")
    assert "consensus.label" in service.columns_with("Typed by hand")

    service.restore(backup)
    service.assert_erased("Thistledown")
    service.call("POST", f"{root}/assignments/release", {"keep": []}, by="ann")
    assert suggestions(service, root) == ["Marigold"] * 5


@pytest.mark.slow_variants
@pytest.mark.parametrize("name, content, options", [
    ("talk.srt", talk.srt([(0, 10.2, "Nightjar sings", [])]), {"cut": "segments"}),
    ("talk.txt", "Nightjar sings", {}),
    ("metadata.csv", "file_name,sentence\ntalk.wav,Nightjar sings\n", {}),
    ("run.jsonl", json.dumps({"source": "talk.wav", "start": 0, "end": 10, "label": "Nightjar sings"}), {"model": "m"}),
], ids=["captions that cut", "an untimed text", "a list of clips", "timed predictions"])
def test_so_does_every_other_kind_of_file_that_gives_suggestions(service, name, content, options):
    root = speech_project(service, f"Suggested by {name}", talk.ONE_TASK)
    source = service.upload(root, content.encode(), name, **options)
    assert suggestions(service, root) == ["Nightjar sings"]
    service.erase(root, source=source["id"])
    assert not service.columns_with("Nightjar")
    assert suggestions(service, root) == [None]


@pytest.mark.slow
def test_a_transcript_that_the_command_imported_is_erased_through_its_upload(service, tmp_path):
    """That is also the way to the words of a file that an earlier release has erased."""
    root = speech_project(service, "Imported transcript")
    (tmp_path / "talk.json").write_bytes(transcript("Bramblewick"))
    service.quorum("import", tmp_path / "talk.json", "--project", root.rpartition("/")[2])
    backup = service.back_up("before-upload")
    service.erase(root, source=service.upload(root, transcript("Bramblewick"), "talk.json")["id"])
    assert not service.columns_with("Bramblewick")
    service.restore(backup)
    assert not service.columns_with("Bramblewick")


@pytest.mark.slow_variants
@pytest.mark.parametrize("subject", ["annotations", "gold", "predictions"])
def test_a_transcript_whose_words_are_answers_or_labels_goes_only_with_its_recording(service, subject):
    root, word = speech_project(service, f"Taken as {subject}"), f"Fernhollow{subject}"
    source = service.upload(root, transcript(word), "talk.json", **{"as": subject})
    if subject == "predictions":
        service.call("POST", f"{root}/acceptances", {"model": "whisper", "threshold": 0.1, "checked_share": 0})
    with refusal(409, "erase the recordings that they belong to: talk.wav"):
        service.erase(root, source=source["id"])
    sources = {each["filename"]: each["id"] for each in service.call("GET", f"{root}/sources")["sources"]}
    assert set(sources) == {"talk.wav", "talk.json"}
    service.erase(root, source=sources["talk.wav"])
    assert not service.columns_with(word)


@pytest.mark.slow
def test_a_label_that_is_local_to_each_recording_erases_nobody_and_names_its_speakers(service):
    root = speech_project(service, "Local labels", talk.ONE_TASK)
    service.upload(root, talk.bursts(5), "other.wav")
    for name in ("talk", "other"):
        cues = f"WEBVTT\n\n00:00.000 --> 00:03.000\n<v S1>From {name}\n\n00:03.600 --> 00:06.600\n<v S10>Yes\n"
        service.upload(root, cues.encode(), f"{name}.vtt", cut="segments")
    with pytest.raises(AssertionError, match=": 404 ") as refused:
        service.erase(root, speaker="S1")
    names = {file: name for name, file in re.findall(r"(S\d+@\w+) \((\w+)\.wav\)", str(refused.value))}
    assert set(names) == {"talk", "other"} and "S10" not in str(refused.value)
    assert len(service.call("GET", f"{root}/tasks")["tasks"]) == 4
    assert service.erase(root, speaker=names["talk"])["chunks"] == 1
