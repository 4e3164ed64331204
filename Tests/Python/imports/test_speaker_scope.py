"""Generated speaker labels are local to their recording, and names are not."""

import json
import subprocess
from collections import Counter

import pytest

from support.program import quorum_binary
from support.transcribed import Transcribed, caveat_rows, tones

GENERATED = ["SPEAKER_00", "Speaker 2", "Speaker B", "spk_0", "S1", "0", "A", "Guest-1", "Sprecher 1", "UNKNOWN"]
GLOBAL = ["Ann", "Ann B", "李", "p225", "S0002", "s01", "spk103", "19", "spk7"]


def diarised(name: str, labels: list[str]) -> dict:
    segments = [
        {"start": index / 2, "end": index / 2 + 0.4, "text": f"{name} {index}", "speaker": label}
        for index, label in enumerate(labels)]
    return {f"{name}.wav": tones(len(labels) // 3 + 1), f"{name}.json": json.dumps({"segments": segments})}


def speakers(project) -> Counter:
    return Counter(task["chunk"]["speaker"] for task in project.call("GET", "tasks?limit=100")["tasks"])


@pytest.fixture
def calls(site):
    files = diarised("monday", ["Ann", "SPEAKER_01"]) | diarised("friday", ["Ann", "SPEAKER_01"])
    return Transcribed(site).load(files, "&cut=segments")


@pytest.mark.slow
def test_only_generated_labels_differ_between_recordings(site):
    files = diarised("spk7_a", GENERATED + GLOBAL) | diarised("spk7_b", GENERATED + GLOBAL)
    project = Transcribed(site).load(files, "&cut=segments")
    hashes = [source["sha256"][:12] for source in project.call("GET", "sources")["sources"]]
    expected = Counter(GLOBAL * 2 + [f"{label}@{each}" for label in GENERATED for each in hashes])
    assert speakers(project) == expected
    assert speakers(project.load(files, "&cut=segments")) == expected


@pytest.mark.slow
@pytest.mark.parametrize("extension, declared, people", [
    ("cha", "PAR0 Participant", 2), ("cha", "MOT Mother Mother", 2), ("cha", "CHI Ida Target_Child", 1),
    ("trs", "local", 2), ("trs", "global", 1),
])
def test_a_format_can_say_that_a_name_is_local(site, extension, declared, people):
    text = {
        "cha": f"@UTF8\n@Participants:\t{declared}\n*{declared.split()[0]}:\tNAME . \x150_900\x15\n",
        "trs": f'<Trans><Speaker id="s" name="caller" scope="{declared}"/>'
               '<Turn speaker="s" startTime="0" endTime="0.9">NAME</Turn></Trans>',
    }[extension]
    files = {f"{name}.{extension}": text.replace("NAME", name) for name in ("one", "two")}
    project = Transcribed(site).load(files | {"one.wav": tones(), "two.wav": tones()}, "&cut=segments")
    assert len(speakers(project)) == people


@pytest.mark.slow
def test_a_manifest_of_turns_has_local_speakers_and_a_list_of_clips_has_not(site):
    turns = [
        {"audio_filepath": name, "offset": index, "duration": 0.5, "text": "yes", "speaker": f"speaker_{index}"}
        for name in ("a.wav", "b.wav") for index in (0, 1)]
    files = {"a.wav": tones(), "b.wav": tones(), "manifest.json": "\n".join(map(json.dumps, turns))}
    assert len(speakers(Transcribed(site).load(files))) == 4
    clips = Transcribed(site).add_clips([{"text": "yes", "speaker": "S1"} for _ in range(2)])
    clips.load({"0.json": json.dumps([{"start": 0, "end": 1.7, "text": "yes", "speaker": "S1"}])})
    assert speakers(clips) == {"S1": 2}


def test_erasure_spans_recordings_only_for_a_name(calls):
    _, first, second = sorted(speakers(calls))
    calls.call("POST", "erasures", {"speaker": first, "confirm": True})
    assert speakers(calls) == {"Ann": 2, second: 1}
    calls.call("POST", "erasures", {"speaker": "Ann", "confirm": True})
    assert speakers(calls) == {second: 1}


def test_leakage_spans_recordings_only_for_a_name(calls):
    export = calls.exported("jsonl", calls.version(test=0.5))
    assert caveat_rows(export, "also in the training split") == 1
    command = [quorum_binary(), "measure", export, "--group=speaker", "--checks=leakage.group", "--json=-"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    [check] = json.loads(done.stdout)["checks"]
    assert check["verdict"] == "fail" and "Ann" in str(check) and "SPEAKER_01" not in str(check)


@pytest.mark.slow
def test_formats_without_speakers_say_so(calls):
    for format, rows in {"ljspeech": 4, "ctm": 4, "srt": 4, "kaldi": 0}.items():
        assert caveat_rows(calls.exported(format), "cannot tell apart") == rows, format


@pytest.mark.slow
def test_one_voice_in_a_file_needs_no_warning(site):
    project = Transcribed(site).add_clips([{"text": "yes", "speaker": name} for name in ("ann", "bob")])
    assert caveat_rows(project.exported("ljspeech"), "speaker") == 2
    assert caveat_rows(project.exported("ljspeech", groups=["ann"]), "speaker") == 0
    assert caveat_rows(project.exported("srt"), "speaker") == 0
