"""What each reader of timed transcripts takes for speech, times and speakers, and what it asks about."""

import json
import subprocess

import pytest

from support import transcripts as talk
from support.corpora import Project, clip, encoded, write_folder
from support.cuts import bursts, current_tasks
from support.predict import import_file
from support.program import quorum_binary
from support.workbooks import workbook

SAID = [(0.5, 3, "Well, hello."), (4, 6.5, "Good bye.")]


@pytest.fixture(scope="module")
def project(site):
    project = Project(site)
    site.upload({"id": project.id}, "talk.wav", talk.TALK)
    return project


def segments(project: Project, name: str, content: str | bytes) -> list[tuple]:
    """The start, end, text and speaker of the first segments, as the preview shows them."""
    rows = project.post(f"import-previews?filename={name}", encoded(content))["rows"]
    return [(float(start), float(end), text, speaker) for start, end, speaker, text in rows]


def beside_speech(name: str, *texts: str) -> str:
    other = [(start, end, text) for (start, end, _), text in zip(SAID, texts, strict=True)]
    return talk.textgrid({name: other, "Ann": SAID})


SAME_SPEECH = {
    "more.csv": 'id,start_time,end_time,text,remark\n1,0.5,3,"Well, hello.",ok\n2,4,6.5,Good bye.,ok\n',
    "titled.csv": "sep=;\nInterview;;\n\nBegin Time;End Time;Transcript\n0,5;3;Well, hello.\n4;6,5;Good bye.\n;;\n",
    "clock.tsv": "Sentence\tFrom\tTo\nWell, hello.\t00:00:00,500\t0:03\nGood bye.\t0:04\t0:06.5\n",
    "units.txt": "Onset (ms)\tDuration (ms)\tText\n500\t2,500\tWell, hello.\n4,000\t2,500\tGood bye.\n",
    "unquoted.csv": "start,end,text\n0.5,3,Well, hello.\n4,6.5,Good bye.\n",
    "headless.csv": '0.5,3.0,"Well, hello."\n4.0,6.5,Good bye.\n',
    "praat.tsv": "tmin\ttier\ttext\ttmax\n0.5\tAnn\tWell, hello.\t3\n0.5\tphones\tw\t0.6\n4\tAnn\tGood bye.\t6.5\n",
    "sheet.xlsx": workbook(Talk=[["Interview"], ["Start", "End", "Transcript"], *SAID]),
    "rows.jsonl": "".join(json.dumps({"start": a, "end": b, "text": text}) + "\n" for a, b, text in SAID),
    "ms.json": json.dumps([{"start": talk.ms(a), "end": talk.ms(b), "text": text} for a, b, text in SAID]),
    "spaces.ctm": "take 2 1 0.5 1.0 Well,\ntake 2 1 1.5 1.5 hello.\ntake 2 1 4.0 1.0 Good\ntake 2 1 5.0 1.5 bye.\n",
    "spaces.stm": "".join(f"take 2 1 Speaker 1 {a:.1f} {b:.1f} {text}\n" for a, b, text in SAID),
    "pauses.TextGrid": beside_speech("Mary", "sounding", "silent"),
    "emotion.TextGrid": beside_speech("emotion", "happy", "sad"),
    "ids.TextGrid": beside_speech("utterance", "story.001", "story.002"),
    "layers.TextGrid": talk.textgrid({"utterance - Ann": SAID, "word - Ann": [(0.5, 2, "well"), (4, 6, "good")]}),
    "ignored.TextGrid": talk.textgrid({"Ann": [*SAID, (7, 8, "%ignore%")]}),
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", SAME_SPEECH)
def test_only_the_speech_is_read_and_at_its_times(project, name):
    assert [segment[:3] for segment in segments(project, name, SAME_SPEECH[name])] == SAID


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "content", "texts"), [
    ("a.tsv", 'start\tend\ttext\n0\t900\t"Go on,\n900\t2000\tplease."\n2000\t3000\t"No."\n',
     ['"Go on,', 'please."', '"No."']),
    ("a.csv", 'start,end,text\n0,900," Say \\"hi\\", Bo"\n', ['Say "hi", Bo']),
    ("a.csv", 'start,end,text\n0,900," Say "hi", Bo"\n', ['Say "hi", Bo']),
    ("a.csv", "Hello there,0.5,2.0\n", ["Hello there"]),
    ("a.csv", "start;end;text\n999,5;1.001,5;Late\n", ["Late"]),
    ("a.stm", "talk 1 ann 0 2 a 1.5 2.5\ntalk 1 ann 2 4 yes\n", ["a 1.5 2.5", "yes"]),
    ("a.TextGrid", talk.textgrid({"Ann": [(0, 1, "1"), (2, 3, "2")]}), ["1", "2"]),
    ("a.eaf",
     talk.eaf().replace("ref@ann", "A").replace("words@", "gloss@").replace('"tx@ann"', '"Komi" PARENT_REF="A"'),
     talk.SENTENCES),
    ("a.cha", talk.chat("*BOB:\t+< <I want> [/] &-uh (be)cause (1.5) 0is no:t ice+cream@c xxx &=laughs +//? •0_900•\n"),
     ["I want uh because not ice cream [unintelligible]?"]),
    ("a.trs", talk.trs('<Turn startTime="0" endTime="1">śą</Turn>', "ISO-8859-2").encode("iso-8859-2"), ["śą"]),
], ids=range(10))
def test_texts_arrive_as_they_were_said(project, name, content, texts):
    assert [segment[2] for segment in segments(project, name, content)] == texts


@pytest.mark.parametrize(("name", "content", "speakers"), [
    ("a.json", talk.amazon(), ["spk_0", "spk_1"]),
    ("a.json", talk.deepgram(), ["Speaker 0", "Speaker 1"]),
    ("a.json", talk.deepgram(by_channel=True), ["Speaker 0", "Speaker 1"]),
    ("a.json", talk.assemblyai(), ["Speaker A", "Speaker B"]),
    ("a.cha", talk.chat(), ["Ann Lee", "BOB"]),
    ("a.trs", talk.trs(), ["Ann", "Speaker 2"]),
    ("a.ass", talk.ass(), ["ann", "bob"]),
    ("a.rttm", talk.TURNS.replace("talk", "take 2 3"), ["ann", "bob"]),
], ids=range(8))
def test_speakers(project, name, content, speakers):
    by_start = {start: speaker for start, _, _, speaker in segments(project, name, content)}
    assert [by_start[0], by_start[3.6], by_start[7.2]] == [*speakers, speakers[0]]


@pytest.mark.slow
@pytest.mark.parametrize("write", [talk.amazon, talk.deepgram, talk.assemblyai])
def test_the_channels_of_a_call(tmp_path, write):
    write_folder(tmp_path, {"a.wav": clip(11, channels=2), "a.json": write(by_channel=True)})
    command = [quorum_binary(), "chunk", "a.wav", "--at=a.json", "--channels=split", "--out=out"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)
    chunks = [json.loads(line) for line in (tmp_path / "out/chunks.jsonl").read_text().splitlines()]
    assert [chunk["channel"] for chunk in sorted(chunks, key=lambda chunk: chunk["start"])] == [0, 0, 1, 1, 0, 0]


@pytest.mark.slow
def test_people_who_speak_at_once(project):
    turn = '<Turn speaker="bob ann" startTime="1" endTime="2"><Sync time="1"/><Who nb="1"/>no<Who nb="2"/>yes</Turn>'
    assert segments(project, "a.trs", talk.trs(turn)) == [(1, 2, "no", "Speaker 2"), (1, 2, "yes", "Ann")]
    listener = talk.textgrid({"Ann": SAID, "Bo": [(1, 1.4, "mhm"), (5, 5.4, "mhm")]})
    assert [segment[3] for segment in segments(project, "a.TextGrid", listener)] == ["Ann", "Bo", "Ann", "Bo"]


@pytest.mark.slow
def test_chat_without_times_is_placed_or_reported(project, tmp_path):
    text = talk.chat("*BOB:\tone . •0_1000•\n*BOB:\tand two .\n*BOB:\tthree . •3000_4000•\n*BOB:\tfour .\n")
    assert segments(project, "a.cha", text)[1] == (1, 3, "and two.", "BOB")
    result = project.load(write_folder(tmp_path, {"a.cha": text}) / "a.cha", "--dry-run")
    assert "from line 9 on" in result["left_out"][0] and "placed by their neighbours" in str(result["notes"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "content", "option", "unread"), [
    ("talk.TextGrid", beside_speech("Deutsch", "Na, hallo.", "Tschüss."), "--tier=Ann", "Deutsch"),
    ("talk.TextGrid", talk.textgrid({"Ann": SAID, "scene": [(0, 8, "at the door")]}), "--tier=Ann", "scene"),
    ("talk.ass", talk.ass() + talk.ass().replace("Default", "JP").replace("\\N", "の"), "--tier=Default", "JP"),
    ("talk.csv", "start,end,Komi,Russian\n0.5,3,a b,c d\n", "--text=Komi", "Russian"),
], ids=range(4))
def test_an_unclear_role_is_asked_about(project, tmp_path, name, content, option, unread):
    path = write_folder(tmp_path, {name: content}) / name
    question = project.run(path, "--dry-run")
    assert question.returncode == 2 and option.split("=")[0] in question.stderr
    assert unread in str(project.load(path, "--dry-run", option)["notes"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "content", "problem"), [
    ("talk.xml", '<?xml version="1.0"?><tt xmlns="http://www.w3.org/ns/ttml"/>', "(TTML), which Quorum does not read"),
    ("talk.json", '{"results": [{"alternatives": [{"words": [{"startTime": "1s"}]}]}]}', "(Google Cloud"),
    ("talk.csv", "episode,start,end,text\n1,0,2,a\n2,0,2,b\n", "several transcripts"),
    ("talk.json", talk.deepgram()[:-9], "not valid JSON"),
    ("talk.json", talk.amazon().replace('"1.2"', '"soon"'), '"Grüße," has no valid times'),
    ("talk.json", talk.assemblyai().replace("1200", "null"), '"Grüße," has no valid times'),
    ("talk.cha", talk.chat("*BOB:\thello .\n"), "have no times"),
    ("talk.trs", talk.trs().replace('time="3.0"', 'time="x"'), "has no valid times"),
], ids=range(8))
def test_a_refusal_names_its_cause(project, tmp_path, name, content, problem):
    assert problem in project.run(write_folder(tmp_path, {name: content}) / name, "--dry-run").stderr


@pytest.mark.slow
def test_an_uploaded_transcript_is_imported_or_named(site):
    project = talk.talk_project(site)
    site.upload(project, "talk.cha", talk.chat().encode())
    assert talk.drafts(site, project) == talk.WORDS
    with pytest.raises(AssertionError, match=r"\(LRC\), which Quorum does not read"):
        site.upload(project, "talk.lrc", b"[00:01.00]Hello\n")


@pytest.mark.slow
@pytest.mark.parametrize(("subject", "texts"), [
    ("predictions", talk.drafts), pytest.param("annotations", talk.labels, marks=pytest.mark.slow(release=True))])
def test_an_overlong_segment_leaves_its_neighbours(site, tmp_path, subject, texts):
    project = talk.talk_project(site, {"min": 6, "max": 12, "pause": 0.2}, recording=None)
    import_file(site, project, write_folder(tmp_path, {"talk.wav": bursts(37)}) / "talk.wav", "--whole")
    (tmp_path / "talk.rttm").write_text("".join(f"SPEAKER talk 1 {11 * n} 11 <NA> <NA> ann\n" for n in range(6)))
    assert import_file(site, project, tmp_path / "talk.rttm")["items"] == 6
    (tmp_path / "talk.csv").write_text("start,end,text\n0,1.2,Before\n1.8,64.2,and so on\n64.8,66,After\n")
    result = import_file(site, project, tmp_path / "talk.csv", f"--as={subject}")
    assert list(filter(None, texts(site, project))) == ["Before", "After"]
    assert current_tasks(site.lead, project)[0]["chunk"]["end"] == pytest.approx(1.5)
    assert "--cut segments" in str(result["left_out"])
