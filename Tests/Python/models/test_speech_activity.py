"""An ASR model gets only speech, in one language for each recording, and its words are placed on that speech."""

import json
import subprocess

import pytest

from support.models import ModelServer, ProjectModel
from support.paused_speech import SENTENCES, TEXT, paused_speech
from support.predict import Predict, chat_answer
from support.program import quorum_binary
from support.site import running_site
from support.storage import BUCKET
from support.timed_talks import Talk, cues_of


def heard(*words: tuple[str, float, float]) -> dict:
    listed = [{"word": word, "start": start, "end": end} for word, start, end in words]
    return {"text": " ".join(word for word, *_ in words), "words": listed}


def predicted(folder, audio: bytes, reply: dict, *options: str, out: str = "talk.jsonl") -> tuple[dict, list]:
    (folder / "talk.wav").write_bytes(audio)
    with ModelServer(lambda _: reply) as server:
        predict = Predict(server, folder)
        predict.out = folder / out
        return predict(folder / "talk.wav", *options), server.requests


def test_music_is_not_transcribed_unless_that_is_asked_for(tmp_path):
    audio, _ = paused_speech(1, music=70)
    summary, requests = predicted(tmp_path, audio, {"text": "music"}, "--window=0")
    assert summary["silent"] == summary["empty"] >= 2 and summary["predicted"] == len(requests) == 1
    again, requests = predicted(tmp_path, audio, {})
    assert (again["silent"], requests) == (summary["silent"], [])

    forced, _ = predicted(tmp_path, audio, {"text": "music"}, "--all-chunks", out="all.jsonl")
    labeled, _ = predicted(tmp_path, audio, chat_answer(label="jazz"), "--labels=jazz,talk", out="genres.jsonl")
    assert forced["predicted"] == labeled["predicted"] == summary["silent"] + 1


@pytest.mark.slow
@pytest.mark.parametrize(("music", "sent"), [(5, 1), (0, 0)], ids=["perhaps a song", "silence"])
def test_a_recording_without_any_speech_is_sent_if_it_has_sound(tmp_path, music, sent):
    assert len(predicted(tmp_path, paused_speech(music=music)[0], {"text": "la"})[1]) == sent


@pytest.mark.slow
def test_a_projects_run_counts_what_it_did_not_send(tmp_path, database):
    with (running_site(tmp_path / "data", database, {"QUORUM_PRIVATE_MODELS": "1"}) as site,
          ModelServer(lambda _: {"text": "music"}) as server):
        project = site.create_project("Talks", chunking={"min": 4, "max": 8, "pause": 0.5})
        site.upload(project, "talk.wav", paused_speech(1, music=20)[0])
        model = ProjectModel(site.lead, project)
        model.connect(server.url, automatic=False)
        run = model.run()
        assert run["silent"] == run["empty"] == run["tasks"] - 1 >= 2 and len(server.requests) == 1
        assert model.run()["tasks"] == 0


@pytest.mark.slow(release=True)
def test_runs_and_exports_read_the_pauses_from_remote_storage(storage, tmp_path):
    audio, starts = paused_speech(1, 3, 2, music=5)
    environment = storage.environment | {"QUORUM_PRIVATE_MODELS": "1"}
    with (running_site(tmp_path / "data", ["--media", f"s3://{BUCKET}/pauses"], environment) as site,
          ModelServer(lambda _: {"text": "music"}) as server):
        talk = Talk(site, tmp_path, audio, "Übung 2.wav").correct(TEXT)
        (tmp_path / "talk.srt").write_text(talk.job(format="srt", styles=["captions"]))
        site.upload(talk.project, "silence.wav", paused_speech()[0])
        model = ProjectModel(site.lead, talk.project)
        model.connect(server.url, automatic=False)
        assert (model.run()["silent"], server.requests) == (1, [])
    assert [start for start, *_ in cues_of(tmp_path / "talk.srt")] == pytest.approx(starts, abs=0.25)
    assert any(key.endswith("captions/Übung 2.srt") for key in storage.keys("pauses/"))


@pytest.mark.slow
def test_words_leave_the_pauses_with_their_sentence(tmp_path):
    audio, (first, second) = paused_speech(1, 8, music=4)
    reply = heard(
        ("Please", 0, first + 0.3), ("enter", first + 0.3, first + 2.5), ("it.", second - 4, second - 3.7),
        ("The", second - 3.5, second - 3.2), ("leader", second + 0.1, second + 0.5),
        ("left.", second + 0.5, second + 1))
    predicted(tmp_path, audio, reply, out="talk.srt")
    cues = cues_of(tmp_path / "talk.srt")
    assert [text for *_, text in cues] == ["Please enter it.", "The leader left."]
    assert [start for start, *_ in cues] == pytest.approx([first, second], abs=0.25)


@pytest.mark.slow
@pytest.mark.parametrize(("milliseconds", "is_speech"), [(30, False), (200, True)])
def test_a_sound_that_is_shorter_than_any_word_gets_none(tmp_path, milliseconds, is_speech):
    audio, [start] = paused_speech(1, music=6)
    (tmp_path / "talk.wav").write_bytes(audio)
    subprocess.run([quorum_binary(), "chunk", tmp_path / "talk.wav", "--out", tmp_path / "chunks"], check=True)
    [path] = (tmp_path / "chunks").glob("*.peaks.json")
    pauses = [[0, 1000], [1000 + milliseconds, round(1000 * start)]]
    path.write_text(json.dumps(json.loads(path.read_text()) | {"pauses": pauses}))
    reply = heard(("Please", 0.9, start - 0.5), ("enter", start + 0.3, start + 1), ("it.", start + 1, start + 2))
    with ModelServer(lambda _: reply) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "talk.srt"
        predict(tmp_path / "chunks/chunks.jsonl")
    assert cues_of(tmp_path / "talk.srt")[0][0] == pytest.approx(1 if is_speech else start, abs=0.25)


@pytest.mark.slow
def test_a_sentence_that_the_chunker_took_for_music_keeps_its_time(tmp_path):
    audio, [start] = paused_speech(3, music=6)
    predicted(tmp_path, audio, heard(("We", 1, 2), ("sing.", 2, 3), ("Please.", start, start + 0.3)), out="talk.srt")
    assert cues_of(tmp_path / "talk.srt")[0] == (1, 3, "We sing.")


@pytest.mark.slow
def test_captions_follow_the_speech_without_word_times(tmp_path):
    audio, starts = paused_speech(3, 0.3, 2)
    predicted(tmp_path, audio, {"text": TEXT}, out="talk.srt")
    assert [start for start, *_ in cues_of(tmp_path / "talk.srt")] == pytest.approx(starts, abs=0.25)


@pytest.mark.slow
def test_a_server_detects_the_language_of_a_recording_once(tmp_path):
    reply = {"text": SENTENCES["agent-pass"], "language": "english"}
    summary, requests = predicted(tmp_path, paused_speech(0, 31, 31)[0], reply, "--window=0")
    assert [request.form.get("language") for request in requests] == [None, ["en"], ["en"]]
    assert summary["detected_languages"] == {"en": 1}


@pytest.mark.slow
@pytest.mark.parametrize(("stated", "sent"), [
    ("deu", ["de"]), ("swh", ["sw"]), ("yue", ["yue"]), ("nb-NO", ["no"]), ("iw", ["he"]), ("mo", ["ro"]),
    ("zu", ["zu"]), ("tlh", None)])
def test_languages_are_sent_as_whisper_spells_them(tmp_path, stated, sent):
    (tmp_path / "talk.wav").write_bytes(paused_speech(0)[0])
    with ModelServer(lambda _: {"text": "yes"}) as server:
        done = Predict(server, tmp_path).run(tmp_path / "talk.wav", "--language", stated)
    assert server.requests[0].form.get("language") == sent
    assert ("does not know the language" in done.stderr) == (sent is None)
