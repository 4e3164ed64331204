"""Timed transcripts as drafts, answers and gold, and how they cut their recordings."""

import io
import json
import random
import subprocess

import numpy
import pytest
import soundfile

from support import transcripts as talk
from support.cuts import bursts, current_tasks
from support.predict import desk, import_file, project_options
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.transcripts import ONE_TASK, SEGMENTS, SENTENCES, WORDS, drafts, labels, talk_project

FILES = talk.WITH_WORD_TIMES | talk.WITHOUT_WORD_TIMES


@pytest.fixture
def load(site, tmp_path):
    def load(project, name: str, content: str | bytes, *options: str) -> dict:
        path = tmp_path / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return import_file(site, project, path, *options)

    return load


@pytest.fixture(scope="module")
def shared(site):
    """A project that is not cut again, because it has drafts."""
    project = talk_project(site)
    site.lead.call(
        "POST", f"/api/v1/projects/{project['id']}/imports?filename=talk.json&model=first", talk.whisper().encode(),
        "application/octet-stream")
    return project


def said(result: dict) -> str:
    return " ".join(result["notes"] + result["left_out"])


@pytest.mark.slow_variants("talk.json", "talk.de.srt")
@pytest.mark.parametrize("name", FILES)
def test_each_task_gets_the_words_spoken_in_it(site, shared, load, name):
    result = load(shared, name, FILES[name], f"--model={name}")
    assert (result["predictions"], result["left_out"]) == (6, [])
    assert drafts(site, shared) == WORDS
    assert ("placed by an estimate" in said(result)) == (name in talk.WITHOUT_WORD_TIMES)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "encoding", "line_end"), [
    ("talk_words.TextGrid", "utf-16", "\r\n"), ("talk.TextGrid", "utf-16-be", "\r"), ("talk.tsv", "cp1252", "\r"),
    ("all.ctm", "utf-8-sig", "\r\n"), ("interview.eaf", "utf-16", "\n"), ("talk.json", "utf-16", "\n"),
])
def test_other_encodings_and_line_ends(site, shared, load, name, encoding, line_end):
    content = FILES[name].replace("\n", line_end).encode(encoding)
    assert load(shared, name, content, f"--model={name} in {encoding}")["predictions"] == 6
    assert drafts(site, shared) == WORDS


@pytest.mark.slow
def test_text_without_spaces_is_divided_at_its_words(site, shared, load):
    spoken = ["今日", "は、", "「晴れ」", "です。", "明日", "も"]
    words = [(word, *time) for word, time in zip(spoken, talk.TIMES, strict=True)]
    load(shared, "talk.json", talk.whisper([(0, 10.2, "".join(spoken), words)]), "--model=ja")
    assert drafts(site, shared) == spoken


@pytest.mark.slow
def test_cuts_move_to_the_ends_of_segments_without_word_times(site, load):
    project = talk_project(site)
    assert load(project, "talk.srt", talk.srt(SEGMENTS[:2]), "--dry-run")["rows"] == 2
    assert len(drafts(site, project)) == 6
    assert "moved cuts" in said(load(project, "talk.srt", talk.srt(SEGMENTS[:2])))
    assert drafts(site, project) == [*SENTENCES[:2], None, None]
    chunks = [task["chunk"] for task in current_tasks(site.lead, project)]
    assert [0, *(chunk["end"] for chunk in chunks)] == [*(chunk["start"] for chunk in chunks), pytest.approx(10.8)]


def test_half_a_transcript_settles_only_the_half_that_it_covers(site, load):
    project = talk_project(site, ONE_TASK)
    result = load(project, "talk.json", talk.whisper(SEGMENTS[:2]), "--as=annotations", "--author=ann")
    assert result["settled"] == 1
    assert labels(site, project) == [" ".join(SENTENCES[:2]), None]

    result = load(project, "talk.json", talk.whisper(SEGMENTS[:1]), "--as=gold")
    assert "sound that no segment covers" in result["error"]["message"]


@pytest.mark.slow
def test_with_answers_present_a_segment_that_spans_tasks_is_no_answer(site, load):
    project = talk_project(site)
    assert site.answer("lead", project, "mine")
    refusal = load(project, "talk.srt", talk.srt(), "--as=annotations")["error"]["message"]
    assert "cannot be cut again" in refusal
    assert "cannot be cut again" in load(project, "talk.srt", talk.srt(), "--cut=segments")["error"]["message"]
    assert load(project, "talk.json", talk.whisper(), "--as=gold")["gold"] == 6


def test_a_second_or_corrected_transcript_says_what_it_changed(site, load):
    project = talk_project(site, ONE_TASK)
    corrected = talk.whisper().replace("Fifth", "Filth")
    assert 'the model "whisper"' in json.dumps(load(project, "talk.json", talk.whisper())["fields"]).replace("\\", "")
    assert load(project, "talk.json", talk.whisper())["predictions_present"] == 1
    assert 'replaced 1 earlier suggestion of "whisper"' in said(load(project, "talk.json", corrected))
    other = load(project, "talk.large-v3.json", talk.whisper())
    assert "whisper-large-v3" in json.dumps(other["fields"]) and '"whisper" are kept' in said(other)

    assert load(project, "talk.json", talk.whisper(), "--as=annotations")["settled"] == 1
    assert load(project, "talk.json", talk.whisper(), "--as=annotations")["annotations_present"] == 1
    assert "another answer" in load(project, "talk.json", corrected, "--as=annotations")["error"]["message"]


@pytest.mark.slow
def test_the_language_is_recorded_and_translations_are_refused(site, load):
    project = talk_project(site, ONE_TASK)
    english = talk.whisper([(0, 10, "It is not what you think, and the rest of it is to come.", [])], language="de")
    for content in (talk.whisper_cpp(translate=True), talk.whisper(task="translate"), english):
        assert "translation into English" in load(project, "talk.json", content)["error"]["message"]
    assert "recorded the language de" in said(load(project, "talk.json", talk.openai()))
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"][0]["language"] == "de"
    assert "is in de" in load(project, "talk.fra.srt", talk.srt())["error"]["message"]
    assert load(project, "talk.fra.srt", talk.srt(), "--translation")["predictions"] == 1


@pytest.mark.slow
def test_a_name_is_never_guessed(site, load):
    project = talk_project(site, ONE_TASK, "day 1/Talk (new).wav")
    site.upload(project, "day 2/Talk (new).wav", bursts(5))
    for name, problem in [("Talk (new).srt", "several recordings"), ("day 1/Talk (new) 2.srt", "no recording")]:
        assert problem in load(project, name, talk.srt())["error"]["message"]
    assert load(project, "day 1/talk_new.srt", talk.srt())["predictions"] == 1
    assert drafts(site, project) == [" ".join(SENTENCES), None]
    url = "/data/local-files/?d=day%202%5CTalk%20%28new%29.wav"
    assert load(project, "a.srt", talk.srt(SEGMENTS[:1]), f"--recording={url}")["predictions"] == 1
    assert drafts(site, project)[1] == SENTENCES[0]


@pytest.mark.slow
def test_a_recording_and_its_transcript_come_together_in_any_order(site, tmp_path):
    project = talk_project(site, recording=None)
    (tmp_path / "talk.json").write_text(talk.whisperx())
    (tmp_path / "talk.wav").write_bytes(talk.TALK)
    command = [quorum_binary(), "import", "talk.json", "talk.wav", *project_options(site, project)]
    for options in (["--dry-run"], []):
        subprocess.run(command + options, cwd=tmp_path, check=True, capture_output=True)
    assert drafts(site, project) == WORDS
    assert [task["chunk"]["speaker"] for task in current_tasks(site.lead, project)][::2] == talk.SPEAKERS


@pytest.mark.slow
def test_a_call_is_cut_at_its_turns_and_each_speaker_gets_their_words(site, load):
    samples, rate = soundfile.read(io.BytesIO(talk.TALK))
    is_second = (numpy.arange(samples.size) // int(3.6 * rate)) == 1
    call = io.BytesIO()
    soundfile.write(call, numpy.stack([samples * ~is_second, samples * is_second], axis=1), rate, format="WAV")
    project = talk_project(site, recording=None)
    site.upload(project, "talk.wav", call.getvalue())
    assert load(project, "turns.rttm", talk.TURNS)["items"] == 3
    assert load(project, "turns.rttm", talk.TURNS)["items_present"] == 3
    chunks = [task["chunk"] for task in current_tasks(site.lead, project)]
    assert [(chunk["start"], chunk["speaker"], chunk["channel"]) for chunk in chunks] == [
        (0, "ann", 0), (3.6, "bob", 1), (7.2, "ann", 0)]
    assert load(project, "talk.json", talk.whisper(), "--as=annotations")["settled"] == 3
    assert labels(site, project) == SENTENCES


@pytest.mark.slow
def test_speakers_who_talk_at_once_keep_their_own_words(site, load):
    project = talk_project(site)
    grid = talk.textgrid({"ann": [(0, 3, "So I said"), (3.2, 4.8, "no")], "bob": [(1.8, 3, "Really")]})
    load(project, "talk.TextGrid", grid, "--cut=speakers")
    assert drafts(site, project) == ["So I said", "Really", "no"]
    assert 'no tier "eve"' in load(project, "talk.TextGrid", grid, "--tier=eve")["error"]["message"]
    assert "--tier" in load(project, "talk.TextGrid", talk.textgrid({"phones": [(0, 1, "G")]}))["error"]["message"]


@pytest.mark.slow
def test_a_project_of_texts_takes_rows_with_times_as_items(site, load):
    project = site.create_project("Topics", kind="classification", labels=["a", "b"])
    result = load(project, "talk.segments.json", FILES["talk.segments.json"])
    assert (result["items"], result["read_as"]) == (3, "a table")


@pytest.mark.slow
def test_rows_need_not_cover_pauses(site, load):
    project = talk_project(site, ONE_TASK)
    rows = [{"source": "talk.wav", "start": start, "end": end, "label": word} for start, end, word in talk.WORD_TIER]
    lines = [json.dumps(row) + "\n" for row in rows]
    options = ("--as=predictions", "--model=m")
    assert "cover only a part" in load(project, "a.jsonl", "".join(lines[:3] + lines[4:]), *options)["error"]["message"]
    assert load(project, "a.jsonl", "".join(reversed(lines)), *options)["left_out"] == []
    assert desk(site, project)[0]["suggestion"] == " ".join(WORDS)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "content", "problem"), [
    ("talk.json", talk.whisper([(5, 2, "Backwards", [])]), "segment 1 has no valid times"),
    ("talk.json", talk.whisper()[:-40], "not valid JSON"),
    ("talk.json", talk.whisper([(50, 52, "Late", [])]), "no task at that time"),
    ("talk.tsv", "start\tend\ttext\n0\t900\ta\nsoon\t2000\tb\n", "line 3"),
    ("talk.ctm", "talk 1 0 1 a\ntalk 1 nan 1 b\n", "line 2"),
    ("talk.TextGrid", FILES["talk.TextGrid"][:200], "the TextGrid is damaged"),
    ("talk.eaf", talk.eaf()[:-9], "save it again in ELAN"),
], ids=lambda value: value[:12])
def test_damage_is_named(shared, load, name, content, problem):
    assert problem in load(shared, name, content)["error"]["message"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(1, 40)))
def test_mutated_files_are_imported_or_refused(site, shared, tmp_path, seed):
    rng = random.Random(seed)
    odd = [b"1e999", b"-1", b"NaN", b"null", b'"', b"[", b"{", b"\0", b"\xff", b"\n", b"9" * 30, "。「".encode()]
    for name, content in [*FILES.items(), ("talk.rttm", talk.TURNS)] * 2:
        data = bytearray(content.encode())
        digits = [index for index, byte in enumerate(data) if chr(byte).isdigit()]
        for _ in range(rng.randint(1, 3)):
            at = rng.choice(digits) if rng.random() < 0.6 else rng.randrange(len(data))
            data[at : at + rng.choice([0, 1, 1, 9])] = rng.choice([*odd, *(b"%d" % n for n in range(10))])
        (tmp_path / name).write_bytes(data)
        options = rng.choice([[], ["--as=annotations"], ["--cut=segments"], ["--cut=speakers"]])
        result = import_file(site, shared, tmp_path / name, "--dry-run", *options)
        assert result["error"]["message"] if "error" in result else result["records"] > 0, (name, bytes(data))


@pytest.mark.slow
def test_one_transcript_in_several_formats_is_one_vote(site, load):
    project = site.create_project("Three formats", policy="2/3", chunking=ONE_TASK)
    site.upload(project, "talk.wav", talk.TALK)
    names = ["talk.json", "talk.vtt", "talk.tsv"]
    assert [load(project, name, FILES[name], "--as=annotations")["annotations"] for name in names] == [1, 0, 0]
    assert labels(site, project) == [None]
    assert load(project, "talk.vtt", FILES["talk.vtt"], "--as=annotations", "--author=bea")["settled"] == 1


@pytest.mark.slow
@pytest.mark.parametrize("is_corrected", [False, True])
def test_whispers_output_folder_arrives_once_and_a_corrected_text_with_it(site, tmp_path, is_corrected):
    project, words = talk_project(site, recording=None), [*WORDS[:4], "FIFTH" if is_corrected else WORDS[4], WORDS[5]]
    (tmp_path / "talk.wav").write_bytes(talk.TALK)
    (tmp_path / "talk.txt").write_text(" ".join(words))
    for name in ("talk.json", "talk.tsv", "talk.vtt"):
        (tmp_path / name).write_text(FILES[name])
    result = import_file(site, project, tmp_path)
    assert result["predictions"] == (12 if is_corrected else 6) and "from another format" in said(result)
    assert drafts(site, project) == words
    assert import_file(site, project, tmp_path)["predictions"] == 0
