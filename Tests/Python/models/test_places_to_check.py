"""A model's words are compared with the speech: loops are cut or listed, and missed speech is found or listed."""

import base64
import io
import json
import os
import subprocess
import sys
from pathlib import Path

import numpy
import pytest
import soundfile

from support.models import ModelServer, ProjectModel
from support.paused_speech import RATE, SENTENCES, TEXT, paused_speech
from support.predict import Predict, desk, import_predictions, prefilled_project
from support.program import quorum_binary
from support.recordings import SOUNDS, recording
from support.server import PATIENCE_SECONDS
from support.site import running_site
from support.timed_talks import cues_of

FIRST, SECOND, THIRD = SENTENCES.values()
SECONDS = {text: soundfile.info(SOUNDS / f"{name}.wav").duration - 0.3 for name, text in SENTENCES.items()}
WHOLE = {"min": 10, "max": 30, "pause": 0.5}
LOOP = "and then we fold the dough"
# Takes the place of the Python that runs Whisper. It gives the replies in turn, and keeps the audio that it gets.
SCRIPTED_WHISPER = """
import json, pathlib, sys
folder = pathlib.Path(__file__).parent
replies = json.loads((folder / "replies.json").read_text())
def send(value): print(json.dumps({"value": value}), flush=True)
send({"hasRuntime": True})
if sys.stdin.readline():
    send({})
    for request in map(json.loads, sys.stdin):
        if request.get("task") == "detect":
            send({"language": "en", "probability": 1.0})
            continue
        if request.get("task") == "listen":
            send({"probability": json.loads((folder / "speech.json").read_text())})
            continue
        with (folder / "requests.txt").open("a") as log:
            print(request["wav"], file=log)
        send(replies.pop(0))
"""


def spread(text: str, start: float, seconds: float | None = None, probability: float = 0.9) -> list[dict]:
    words = text.split()
    step = (SECONDS[text] if seconds is None else seconds) / len(words)
    return [
        {"word": word, "start": start + index * step, "end": start + (index + 1) * step, "probability": probability}
        for index, word in enumerate(words)]


def reply_of(*sentences: list[dict]) -> dict:
    words = [word for sentence in sentences for word in sentence]
    return {"text": " ".join(word["word"] for word in words), "words": words}


def cues_in(path: Path) -> list[tuple[float, str]]:
    """The start of each cue, and its text on one line."""
    return [(start, " ".join(text.split())) for start, _, text in cues_of(path)] if path.read_text().strip() else []


def captioned(folder: Path, audio: bytes, reply: dict, *options: str) -> tuple[dict, str]:
    """The summary and the text of the captions, from a server that always gives this reply."""
    (folder / "talk.wav").write_bytes(audio)
    with ModelServer(lambda _: reply) as server:
        predict = Predict(server, folder)
        predict.out = folder / "talk.srt"
        summary = predict(folder / "talk.wav", "--overwrite", *options)
    return summary, " ".join(text for _, text in cues_in(predict.out))


def captioned_by_whisper(
    folder: Path, audio: bytes, replies: list[dict], *options: str, speech: float | None = 0.05,
) -> tuple[dict, list, list]:
    """The summary, the cues and the samples of each request, from a built-in Whisper that gives these replies.

    `speech` is its probability that somebody speaks in whatever it listens to.
    """
    (folder / "speech.json").write_text(json.dumps(speech))
    (folder / "talk.wav").write_bytes(audio)
    (folder / "replies.json").write_text(json.dumps(replies))
    (folder / "requests.txt").write_text("")
    (folder / "whisper.py").write_text(SCRIPTED_WHISPER)
    python = folder / "python"
    python.write_text(f'#!/bin/sh\nexec "{sys.executable}" -I -S "{folder}/whisper.py"\n')
    python.chmod(0o755)
    done = subprocess.run(
        [quorum_binary(), "predict", "talk.wav", "--model=openai/whisper-tiny", "--out=talk.srt", "--overwrite",
         "--json", *options],
        cwd=folder, env=os.environ | {"QUORUM_PYTHON": str(python)}, capture_output=True, text=True,
        timeout=PATIENCE_SECONDS, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    requests = (folder / "requests.txt").read_text().split()
    sent = [soundfile.read(io.BytesIO(base64.b64decode(wav)))[0] for wav in requests]
    return json.loads(done.stdout), cues_in(folder / "talk.srt"), sent


def kinds(summary: dict) -> list[str]:
    return [place["kind"] for place in summary["places"]]


def quiet_guest() -> tuple[bytes, list[float]]:
    """Three sentences, of which the second is 24 dB quieter."""
    audio, starts = paused_speech(1, 0.8, 0.8)
    samples = soundfile.read(io.BytesIO(audio))[0]
    samples[int((starts[1] - 0.4) * RATE):int((starts[2] - 0.4) * RATE)] *= 10 ** (-24 / 20)
    soundfile.write(file := io.BytesIO(), samples, RATE, format="WAV")
    return file.getvalue(), starts


def without_the_guest(starts: list[float]) -> dict:
    """Whisper leaves no gaps between words, so the host's last word lasts until the host speaks again."""
    first = spread(FIRST, starts[0])
    first[-1]["end"] = starts[2]
    return reply_of(first, spread(THIRD, starts[2]))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("phrase", "separator"), [
    (LOOP, " "), ("Thank you.", " "), ("four", "-"), ("请订阅我的频道。", ""), ("ขอบคุณครับ", "")])
def test_loop_that_cannot_have_been_spoken_is_cut_and_listed(tmp_path, phrase, separator):
    audio, [start] = paused_speech(1)
    summary, text = captioned(tmp_path, audio, {"text": f"Well, {separator.join([phrase] * 60)} bye."})
    assert text.count(phrase) == 1 and text.startswith("Well,") and text.endswith("bye.")
    [place] = summary["places"]
    assert (place["recording"], place["kind"]) == ("talk.wav", "repeats")
    assert (place["start"], place["end"]) == pytest.approx((start, start + SECONDS[FIRST]), abs=0.4)


@pytest.mark.slow
def test_timed_loop_is_listed_at_its_own_time(tmp_path):
    audio, starts = paused_speech(1, 1, 1)
    loop = spread(" ".join([LOOP] * 20), starts[1], SECONDS[SECOND])
    summary, text = captioned(tmp_path, audio, reply_of(spread(FIRST, starts[0]), loop, spread(THIRD, starts[2])))
    assert text == f"{FIRST} {LOOP} {THIRD}"
    [place] = summary["places"]
    assert (place["start"], place["end"]) == pytest.approx((starts[1], starts[1] + SECONDS[SECOND]), abs=0.4)


@pytest.mark.slow
def test_loop_across_short_chunks_is_one_place(tmp_path):
    audio, starts = paused_speech(1, 1, 1)
    (tmp_path / "talk.wav").write_bytes(audio)
    command = [quorum_binary(), "chunk", "talk.wav", "--out=chunks", "--min=1", "--max=5"]
    subprocess.run(command, cwd=tmp_path, check=True)
    reply = reply_of(*(spread(f"{LOOP} {LOOP}", start, 2) for start in starts))
    with ModelServer(lambda _: reply) as server:
        predict = Predict(server, tmp_path)
        assert kinds(predict(tmp_path / "chunks")) == ["repeats"]
    spoken = [row for row in predict.rows if row["label"]]
    assert [(row["score"], kinds(row)) for row in spoken] == [(0, ["repeats"])] * 3


@pytest.mark.slow
@pytest.mark.parametrize(("words", "text", "listed"), [
    (["digits/4"] * 6, "Four, four, four, four, four, four.", []),
    ([f"digits/{n}" for n in range(1, 13)], "1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12.", []),
    ([f"letters/{letter}" for letter in "abcdefghij"], "A B C D E F G H I J", []),
    (["conf-leaderhasleft"] * 5, " ".join([SECOND] * 5), ["repeats"]),
], ids=["a few repeats", "counting", "spelling", "a chant"])
def test_spoken_repeats_stay(tmp_path, words, text, listed):
    summary, captions = captioned(tmp_path, recording(words, seed=1), {"text": text})
    assert (captions, kinds(summary)) == (text, listed)


@pytest.mark.slow
@pytest.mark.parametrize("text", [
    TEXT, f"{TEXT} Somebody who talks twice as fast says all of this as well, and has time for some further words.",
    "请输入您的密码然后按井号键。主持人已经离开会议。没有符合搜索条件的条目。"], ids=["true", "fast", "Chinese"])
def test_ordinary_transcript_has_no_place(tmp_path, text):
    assert captioned(tmp_path, paused_speech(1, 1, 1)[0], {"text": text})[0]["places"] == []


@pytest.mark.slow
def test_too_many_words_are_kept_and_listed(tmp_path):
    text = " ".join(map(str, range(1, 150)))
    summary, captions = captioned(tmp_path, paused_speech(1)[0], {"text": text})
    assert (captions, kinds(summary)) == (text, ["too_many_words"])


@pytest.mark.slow
@pytest.mark.parametrize(("text", "listed"), [("Thank you.", [("too_many_words", 1, 3)]), ("(soft music)", [])])
def test_words_over_the_opening_music_are_listed(tmp_path, text, listed):
    audio, [start] = paused_speech(1, music=6)
    summary, _ = captioned(tmp_path, audio, reply_of(spread(text, 1, 2), spread(FIRST, start)))
    assert [(place["kind"], place["start"], place["end"]) for place in summary["places"]] == listed


@pytest.mark.slow
@pytest.mark.parametrize("text", ["Please enter", ""])
def test_speech_with_too_few_words_is_listed(tmp_path, text):
    audio, starts = paused_speech(2, 1, 1)
    [place] = captioned(tmp_path, audio, {"text": text})[0]["places"]
    assert place["kind"] == "missing_words"
    assert (place["start"], place["end"]) == pytest.approx((starts[0], starts[2] + SECONDS[THIRD]), abs=0.4)


@pytest.mark.slow
def test_missed_sentence_is_listed_and_not_sent_to_a_server_again(tmp_path):
    audio, starts = quiet_guest()
    summary, _ = captioned(tmp_path, audio, without_the_guest(starts))
    [place] = summary["places"]
    assert (place["kind"], summary["usage"]["requests"]) == ("missing_words", 1)
    assert (place["start"], place["end"]) == pytest.approx((starts[1], starts[1] + SECONDS[SECOND]), abs=0.4)
    assert [text for start, text in cues_in(tmp_path / "talk.srt") if start < starts[1] - 0.5] == [FIRST]


@pytest.mark.slow
def test_built_in_whisper_hears_a_missed_sentence_again(tmp_path):
    audio, starts = quiet_guest()
    replies = [without_the_guest(starts), reply_of(spread(SECOND, 0.9))]
    summary, cues, [_, again] = captioned_by_whisper(tmp_path, audio, replies)
    assert (" ".join(text for _, text in cues), summary["places"]) == (TEXT, [])
    assert [start for start, *_ in cues] == pytest.approx(starts, abs=0.3)
    assert SECONDS[SECOND] < len(again) / 16000 < starts[2] - starts[0] - SECONDS[FIRST] + 0.2
    assert numpy.abs(again).max() > 0.4


@pytest.mark.slow
def test_hosts_words_on_the_guests_speech_stay_with_their_sentences(tmp_path):
    audio, starts = quiet_guest()
    first, third = spread(FIRST, starts[0]), spread(THIRD, starts[2])
    first[-1] |= {"start": starts[1] + 0.1, "end": starts[1] + 0.2}
    third[0] |= {"start": starts[1] + 1.7, "end": starts[1] + 1.8}
    _, cues, _ = captioned_by_whisper(tmp_path, audio, [reply_of(first, third), reply_of(spread(SECOND, 0.9, 1.5))])
    assert " ".join(text for _, text in cues) == TEXT


@pytest.mark.slow
@pytest.mark.parametrize("second", [
    spread(SECOND, 0.9, probability=0.1), spread(" ".join([LOOP] * 9), 0.9, 1.5), [],
], ids=["a guess", "a loop", "nothing"])
def test_implausible_second_attempt_is_left_out(tmp_path, second):
    audio, starts = quiet_guest()
    summary, cues, sent = captioned_by_whisper(tmp_path, audio, [without_the_guest(starts), reply_of(second)])
    assert ([text for *_, text in cues], kinds(summary), len(sent)) == ([FIRST, THIRD], ["missing_words"], 2)


def unnoticed_guest(pause: float) -> tuple[bytes, list[float]]:
    """Three sentences, with a faint sound in place of the second, which the chunker does not take for speech."""
    audio, starts = paused_speech(1, pause, pause)
    samples = soundfile.read(io.BytesIO(audio))[0]
    samples[int((starts[1] - 0.4) * RATE):int((starts[2] - 0.4) * RATE)] = 0
    time = numpy.arange(int(SECONDS[SECOND] * RATE)) / RATE
    samples[int(starts[1] * RATE):][:len(time)] = 0.005 * numpy.sin(2 * numpy.pi * 440 * time)
    soundfile.write(file := io.BytesIO(), samples, RATE, format="WAV")
    return file.getvalue(), starts


@pytest.mark.slow
@pytest.mark.parametrize(("second", "texts"), [
    (spread(SECOND, 0.9), [FIRST, SECOND, THIRD]), ([], [FIRST, THIRD])], ids=["found", "not understood"])
def test_voice_that_the_chunker_missed_is_heard_again_and_listed(tmp_path, second, texts):
    audio, starts = unnoticed_guest(1.2)
    replies = [without_the_guest(starts), reply_of(second)]
    summary, cues, [_, again] = captioned_by_whisper(tmp_path, audio, replies, speech=0.8)
    assert [text for _, text in cues] == texts
    [place] = summary["places"]
    assert place["kind"] == "missing_words"
    assert (place["start"], place["end"]) == pytest.approx((starts[1], starts[1] + SECONDS[SECOND]), abs=0.4)
    assert numpy.abs(again).max() > 0.4


@pytest.mark.slow
def test_voice_that_only_the_chunker_missed_keeps_its_words_and_its_time(tmp_path):
    audio, starts = unnoticed_guest(1.2)
    reply = reply_of(*map(spread, SENTENCES.values(), starts))
    summary, cues, [_] = captioned_by_whisper(tmp_path, audio, [reply], speech=0.8)
    assert ([text for _, text in cues], summary["places"]) == ([FIRST, SECOND, THIRD], [])
    assert [start for start, _ in cues] == pytest.approx(starts, abs=0.3)


@pytest.mark.slow
@pytest.mark.parametrize("speech", [0.3, None], ids=["doubtful", "a tuned model"])
def test_other_sound_in_a_pause_is_not_transcribed(tmp_path, speech):
    audio, starts = unnoticed_guest(1.2)
    summary, cues, [_] = captioned_by_whisper(tmp_path, audio, [without_the_guest(starts)], speech=speech)
    assert ([text for _, text in cues], summary["places"]) == ([FIRST, THIRD], [])


@pytest.mark.slow
@pytest.mark.parametrize(("speech", "silent"), [(0.05, 1), (0.8, 0)])
def test_chunk_without_speech_is_transcribed_only_if_the_model_hears_a_voice(tmp_path, speech, silent):
    audio, _ = paused_speech(1, music=30)
    replies = [reply_of(spread(FIRST, 1))] * 9
    summary, _, sent = captioned_by_whisper(tmp_path, audio, replies, speech=speech)
    assert summary["silent"] == silent
    assert (sum(map(len, sent)) / 16000 < soundfile.info(io.BytesIO(audio)).duration - 1) == bool(silent)


@pytest.mark.slow
@pytest.mark.parametrize(("speech", "listed"), [(0.05, []), (0.3, ["missing_words"]), (None, ["missing_words"])])
def test_scattered_notes_are_listed_unless_the_model_is_sure_that_nobody_speaks(tmp_path, speech, listed):
    audio, [start] = paused_speech(0.5)
    syllable = soundfile.read(io.BytesIO(audio))[0][int(start * RATE):int((start + 0.4) * RATE)]
    notes = numpy.tile(numpy.concatenate([numpy.zeros(3 * RATE), syllable]), 5)
    samples = numpy.concatenate([notes, numpy.zeros(2 * RATE), soundfile.read(io.BytesIO(audio))[0]])
    soundfile.write(file := io.BytesIO(), samples, RATE, format="WAV")
    replies = [reply_of(spread(FIRST, len(notes) / RATE + 2 + start)), reply_of()]
    summary, cues, _ = captioned_by_whisper(tmp_path, file.getvalue(), replies, speech=speech)
    assert ([text for _, text in cues], sorted(set(kinds(summary)))) == ([FIRST], listed)


@pytest.mark.slow
def test_loop_that_whisper_has_cut_itself_is_listed(tmp_path):
    audio, [start] = paused_speech(1)
    reply = reply_of(spread(FIRST, start)) | {"repeats": [{"start": 2, "end": 3.5}]}
    summary, _, _ = captioned_by_whisper(tmp_path, audio, [reply])
    assert summary["places"] == [{"recording": "talk.wav", "kind": "repeats", "start": 2, "end": 3.5}]


@pytest.mark.slow
def test_built_in_whisper_gets_music_only_on_request(tmp_path):
    audio, replies = paused_speech(music=8)[0], [reply_of(spread("We sing.", 1, 2))]
    summary, cues, sent = captioned_by_whisper(tmp_path, audio, replies)
    [warning] = summary["warnings"]
    assert (cues, sent, warning["code"]) == ([], [], "no_speech") and "--all-chunks" in warning["message"]
    summary, cues, _ = captioned_by_whisper(tmp_path, audio, replies, "--all-chunks")
    assert ([text for *_, text in cues], summary["warnings"], summary["places"]) == (["We sing."], [], [])


@pytest.mark.slow
@pytest.mark.parametrize("text", ["Thank you.", "you " * 40])
def test_words_that_a_server_invents_for_music_are_left_out(tmp_path, text):
    summary, captions = captioned(tmp_path, paused_speech(music=12)[0], {"text": text})
    assert (captions, [warning["code"] for warning in summary["warnings"]]) == ("", ["no_speech"])


@pytest.mark.slow
def test_words_that_fill_a_song_are_kept_and_listed(tmp_path):
    summary, captions = captioned(tmp_path, paused_speech(music=12)[0], {"text": TEXT})
    assert (captions, kinds(summary)) == (TEXT, ["too_many_words"])


@pytest.mark.slow
def test_places_are_printed_with_a_limit_and_survive_a_resumed_run(tmp_path):
    (tmp_path / "talks").mkdir()
    for number in range(22):
        (tmp_path / f"talks/{number:02}.wav").write_bytes(paused_speech(1 + number / 100)[0])
    with ModelServer(lambda _: {"text": ""}) as server:
        predict = Predict(server, tmp_path)
        first = predict(tmp_path / "talks")
        printed = predict.run(tmp_path / "talks").stdout
        assert predict(tmp_path / "talks")["places"] == first["places"] and len(server.requests) == 22
    assert "Places to check: 22\n  00.wav 0:00:01-0:00:05: speech with too few words or none\n" in printed
    assert "19.wav" in printed and "20.wav" not in printed and "and 2 more" in printed


@pytest.mark.slow
def test_each_file_of_a_folder_has_its_own_places_and_warnings(tmp_path):
    (tmp_path / "talks").mkdir()
    (tmp_path / "talks/music.wav").write_bytes(paused_speech(music=12)[0])
    (tmp_path / "talks/speech.wav").write_bytes(paused_speech(1, 1, 1)[0])
    with ModelServer(lambda _: reply_of(spread("Please.", 1, 0.5))) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "captions"
        music, speech = predict(tmp_path / "talks", "--captions=srt")["files"]
    assert (kinds(music), [warning["code"] for warning in music["warnings"]]) == ([], ["no_speech"])
    assert (kinds(speech), speech["warnings"]) == (["missing_words"], [])


@pytest.mark.slow
def test_implausible_suggestion_has_the_score_zero(tmp_path, database):
    audio, [start] = paused_speech(1)
    looping = reply_of(spread(" ".join([LOOP] * 20), start, SECONDS[FIRST], probability=0.99))
    with (running_site(tmp_path / "data", database, {"QUORUM_PRIVATE_MODELS": "1"}) as site,
          ModelServer(lambda _: looping) as server):
        connected, imported = (prefilled_project(site, name, chunking=WHOLE) for name in ("Connected", "Imported"))
        for project in (connected, imported):
            site.upload(project, "talk.wav", audio)
        model = ProjectModel(site.lead, connected)
        model.connect(server.url, automatic=False)
        model.run()
        (tmp_path / "talk.wav").write_bytes(audio)
        predict = Predict(server, tmp_path)
        predict(tmp_path / "talk.wav")
        import_predictions(site, imported, predict.out)
        for project in (connected, imported):
            [task] = desk(site, project)
            assert task["suggestion"] == LOOP
            [measured] = site.lead.call("GET", f"/api/v1/projects/{project['id']}/quality")["models"]
            assert measured["days"][0]["mean_score"] == 0


@pytest.mark.slow
def test_project_transcribes_a_song_on_request(tmp_path, database):
    with (running_site(tmp_path / "data", database, {"QUORUM_PRIVATE_MODELS": "1"}) as site,
          ModelServer(lambda _: {"text": "La."}) as server):
        project = prefilled_project(site, "Songs", chunking=WHOLE)
        site.upload(project, "song.wav", paused_speech(music=8)[0])
        model = ProjectModel(site.lead, project)
        assert not model.connect(server.url, automatic=False)["model"]["all_chunks"]
        assert model.run()["silent"] == 1
        model.connect(server.url, automatic=False, all_chunks=True)
        assert model.connect(server.url, automatic=False, prompt="A song.")["model"]["all_chunks"]
        assert model.run()["silent"] == 0
        assert [task["suggestion"] for task in desk(site, project)] == ["La."]
