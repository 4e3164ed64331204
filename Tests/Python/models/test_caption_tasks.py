"""A captioned file becomes tasks, whose labels return to its captions and reach the next training."""

import io
import json
import subprocess
import zipfile
from pathlib import Path

import pytest
import webvtt

from support.caption_studio import Studio
from support.erasure import deployment
from support.histories import speech_stand_in
from support.lifecycle import refusal
from support.recordings import recording
from support.server import wait_for
from support.training import TINY

DIGITS = [f"digits/{number}" for number in range(1, 21)]
ONE_WORD_A_TASK = {"min": 0.5, "max": 2, "pause": 0.3}


def talk(seed: int = 1) -> bytes:
    """The stand-in hears a word for each number, and misses the sentence."""
    return recording([*DIGITS[:14], "agent-pass", *DIGITS[14:]], seed)


def short_talk(seed: int) -> bytes:
    """Long enough for two tasks."""
    return recording(DIGITS[:5], seed)


def in_order_of_time(tasks: list[dict]) -> list[dict]:
    return sorted(tasks, key=lambda task: task["chunk"]["start"])


def drafted_words(tasks: list[dict]) -> list[str]:
    return [word for task in in_order_of_time(tasks) for word in task.get("suggestion", "").split()]


def with_stand_in(folder: Path, database: str):
    return deployment(folder, database, **speech_stand_in.install(folder / "python", speech_stand_in.hear_short_sounds))


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with with_stand_in(tmp_path_factory.mktemp("studio"), request.param) as running:
        yield running


def test_captions_become_drafts_and_missed_speech_comes_first(service):
    studio = Studio(service, "First")
    service.upload(studio.root, recording(DIGITS[:3], 2), "older.wav")
    job = studio.caption(talk(), keep_recording="true", group="Ada", language="en", licence="CC0-1.0", consent="signed")
    cues, [place] = studio.cues(job), studio.file(job)["places"]
    assert (studio.file(job)["source"], studio.file(job)["tasks"]) == (None, None)

    file = studio.correct(job)
    source = studio.call("GET", "sources")["sources"][-1]
    details = [source[name] for name in ("id", "filename", "group", "language", "licence", "consent")]
    assert details == [file["source"], "talk.wav", "Ada", "en", "CC0-1.0", "signed"]
    assert not file["keeps_recording"] and not service.stored(studio.root).get("caption_uploads")
    assert studio.correct(job) == studio.correct(job, talk()) == file

    served = studio.answer_all()
    tasks, older = served[: file["tasks"]["all"]], served[file["tasks"]["all"] :]
    assert older and not any({"suggestion", "no_suggestion", "places"} & task.keys() for task in older)
    doubtful = [task for task in tasks if "places" in task]
    assert doubtful and tasks == doubtful + in_order_of_time(tasks[len(doubtful) :])
    assert doubtful[0]["places"][0]["kind"] == place["kind"] == "missing_words"
    assert doubtful[0]["chunk"]["start"] + doubtful[0]["places"][0]["start"] == pytest.approx(place["start"], abs=0.002)
    assert all(task.get("no_suggestion") == (None if "suggestion" in task else "empty") for task in tasks)
    assert drafted_words(tasks) == studio.words(job) and len(studio.words(job)) == len(DIGITS)
    for task in tasks:
        assert [word["text"] for word in task.get("suggestion_times", [])] == task.get("suggestion", "").split()
    assert studio.cues(job) == cues
    assert studio.file(job)["tasks"] == {"all": len(tasks), "settled": len(tasks)}


@pytest.mark.slow
def test_a_deleted_recording_is_asked_for_and_obeys_the_rules_for_uploads(service):
    studio = Studio(service, "Rules")
    job, path = studio.caption(short_talk(3)), "captions/{}/tasks".format
    for body in (None, b""):
        with refusal(409, "recording_needed"):
            studio.call("POST", path(job), body)
    with refusal(422, "not the file that was captioned"):
        studio.call("POST", path(job), short_talk(4) + b"wrongmarker")
    assert not service.files_with("wrongmarker")
    studio.call("PUT", "storage/rules", {"needs_consent": True})
    with refusal(422, "consent"):
        studio.call("POST", path(job), short_talk(3))
    studio.call("PUT", "storage/quota", {"bytes": len(short_talk(3)) - 1})
    with refusal(413):
        studio.call("POST", path(job), short_talk(3), consent="signed")
    assert not studio.call("GET", "sources")["sources"]

    studio.call("PUT", "storage/quota", {"bytes": len(short_talk(3))})
    kept = studio.caption(short_talk(3), keep_recording="true", consent="signed")
    assert studio.correct(kept)["source"] == studio.correct(job)["source"]
    with refusal(422, "not the file that was captioned"):
        studio.call("POST", path(job), short_talk(4))

    other = Studio(service, "Sounds", kind="classification", labels=["speech", "music"])
    with refusal(409, "asks for a transcript"):
        other.correct(other.caption(short_talk(3), keep_recording="true"))


@pytest.mark.slow
def test_a_label_replaces_only_its_own_draft_in_every_download(service):
    studio = Studio(service, "Downloads")
    job = studio.caption(talk(5))
    words, cues = studio.words(job), studio.cues(job)
    studio.correct(job, talk(5))
    missed = studio.answer(lambda task: f"{task.get('suggestion', '')} Enter your password.")
    assert studio.words(job) != words == [word for word in studio.words(job) if word.startswith("zqx")]
    first = studio.answer(lambda task: task["suggestion"].replace(task["suggestion"].split()[0], "Uno", 1))
    assert studio.words(job)[0] == "Uno" and studio.cues(job)[0][0] == cues[0][0] and studio.cues(job)[-1] == cues[-1]
    [start] = [cue.start_in_seconds for cue in webvtt.from_string(studio.text(job, "vtt")) if "password" in cue.text]
    assert missed["chunk"]["start"] - 7 <= start <= missed["chunk"]["end"]
    for format in ("srt", "vtt", "txt"):
        archive = zipfile.ZipFile(io.BytesIO(studio.download(f"caption-archive?format={format}")[1]))
        assert archive.read(archive.namelist()[0]).decode() == studio.text(job, format)
        assert "Uno" in studio.text(job, format)

    # Seeing one's own answers in the captions does not lock them.
    service.call("PUT", f"/assignments/{first['assignment']}/annotation", {"answer": "[silence]"})
    spoken = [word for word in studio.words(job) if word.startswith("zqx")]
    assert spoken == words[len(first["suggestion"].split()) :] and "[silence]" not in studio.text(job)
    service.call("DELETE", f"/assignments/{first['assignment']}/annotation")
    assert studio.words(job)[0] == words[0]

    discard = service.call("POST", f"/tasks/{missed['id']}/adjudication", {"action": "discard"})
    assert studio.cues(job) == cues
    service.call("DELETE", f"/adjudications/{discard['adjudication']['id']}")
    assert "password." in studio.words(job)
    service.call("POST", f"/tasks/{first['id']}/flags", {"reason": "private"})
    assert [word for word in studio.words(job) if word.startswith("zqx")] == spoken


@pytest.mark.slow
def test_new_cuts_get_their_part_of_the_captions(service):
    studio = Studio(service, "Cuts", members={"ann": "annotator"})
    job = studio.caption(talk(6))
    words = studio.words(job)
    studio.correct(job, talk(6))
    segments = "1\n00:00:00,000 --> 00:00:02,800\nOne two.\n\n2\n00:00:02,800 --> 00:00:09,000\nThree.\n"
    studio.call("POST", "imports", segments.encode(), filename="talk.srt", cut="segments", **{"as": "predictions"})
    assert studio.file(job)["tasks"]["all"] == 2 and studio.words(job) == words
    studio.answer(lambda _: "Uno dos.")
    assert studio.words(job) == ["Uno", "dos.", *words[2:]]

    job = studio.caption(talk(7), "other.wav")
    words = studio.words(job)
    studio.correct(job, talk(7))
    task = service.call("POST", f"{studio.root}/assignments", by="ann")["task"]
    sample = round((task["chunk"]["start"] - 1.4) * 8000)
    assert service.call("POST", f"/tasks/{task['id']}/cut", {"edge": "start", "sample": sample}, by="ann")["moved"]
    tasks = [studio.answer(by="ann") for _ in range(studio.file(job)["tasks"]["all"])]
    assert "places" in tasks[0] and drafted_words(tasks) == words == studio.words(job)


@pytest.mark.slow
def test_a_teams_label_arrives_with_its_quorum_and_counts_as_seen(service):
    studio = Studio(service, "Team", members={"ann": "annotator", "bo": "annotator"}, policy="2/3")
    source = service.upload(studio.root, short_talk(8), "first name.wav")["id"]
    job = studio.caption(short_talk(8))
    assert studio.correct(job)["source"] == source
    task = studio.answer(lambda _: "Agreed.", by="ann")
    assert "Agreed." not in studio.words(job)
    second = studio.answer(lambda _: "Agreed.", by="bo")
    assert second["id"] == task["id"] and "Agreed." in studio.words(job)

    service.call("DELETE", f"/assignments/{second['assignment']}/annotation", by="bo")
    assert "Agreed." not in studio.words(job)
    others = studio.answer_all()
    assert len(others) == studio.file(job)["tasks"]["all"] - 1 and task["id"] not in [each["id"] for each in others]


@pytest.mark.slow
def test_naming_captions_leases_only_their_tasks_whatever_was_held(service):
    def take(by: str = "lead", query: str = "") -> list[int]:
        served = service.call("POST", f"{studio.root}/assignments?take=10&{query}", by=by)
        return [each["task"]["id"] for each in [served, *served["upcoming"]]] if served else []

    studio = Studio(service, "Chosen", members={"ann": "annotator"})
    first, second = (studio.caption(short_talk(seed), keep_recording="true") for seed in (14, 15))
    studio.correct(first)
    held = take()
    studio.correct(second)
    source = studio.file(second)["source"]
    own = {task["id"] for task in studio.call("GET", "tasks")["tasks"] if task["chunk"]["source"] == source}
    chosen = take(query=f"captions={second}")
    assert held and chosen and set(chosen) <= own and not own & set(held)
    assert take(query=f"captions={second}") == chosen
    assert take("ann")[0] in held
    with refusal(403, "role"):
        take("ann", f"captions={second}")
    with refusal(404, "no job"):
        take(query=f"captions={Studio(service, 'Foreign').caption(short_talk(14))}")


@pytest.mark.slow
def test_captions_say_when_they_lack_their_recordings_corrections(service):
    studio = Studio(service, "Again")
    first, again, other = (studio.caption(short_talk(seed)) for seed in (16, 16, 17))
    studio.correct(first, short_talk(16))
    assert not studio.file(again)["lacks_corrections"]
    studio.answer(lambda _: "Mended.")
    assert [studio.file(job)["lacks_corrections"] for job in (first, again, other)] == [False, True, False]
    assert not studio.correct(again)["lacks_corrections"] and "Mended." in studio.words(again)


@pytest.mark.slow
def test_the_archive_leaves_out_a_file_until_it_has_words(service):
    def archived() -> list[str]:
        archive = zipfile.ZipFile(io.BytesIO(studio.download("caption-archive?format=vtt")[1]))
        return sorted(Path(name).name for name in archive.namelist())

    studio = Studio(service, "Wordless")
    studio.caption(short_talk(18))
    unheard = studio.caption(recording(["agent-pass"], 18), "unheard.wav", keep_recording="true")
    assert archived() == ["talk.vtt"]
    studio.correct(unheard)
    studio.answer(lambda _: "Enter your password.")
    assert archived() == ["talk.vtt", "unheard.vtt"]


@pytest.mark.slow
def test_a_connected_model_leaves_the_drafts_alone_unless_it_is_asked(service):
    def runs() -> list[dict]:
        return studio.call("GET", "model/runs")["runs"]

    studio = Studio(service, "Connected")
    job = studio.caption(short_talk(9))
    studio.call("PUT", "model", {"api": "transcriptions", "name": "openai/whisper-base", "automatic": True})
    count = studio.correct(job, short_talk(9))["tasks"]["all"]
    assert not runs()
    studio.call("POST", "model/runs", {})
    wait_for(lambda: runs()[0]["state"] == "done", "the run")
    assert runs()[0]["tasks"] == count


@pytest.mark.slow
def test_the_sample_is_served_without_drafts_and_says_so(service):
    studio = Studio(service, "Sample", chunking=ONE_WORD_A_TASK)
    studio.call("PUT", "sample", {"share": 0.5, "unit": "task"})
    talks = recording([*DIGITS, *DIGITS[:5]], 10)
    studio.correct(studio.caption(talks), talks)
    tasks = studio.answer_all(lambda _: "Typed.")
    drawn = {int(task) for (task,) in service.sql("SELECT id FROM task WHERE sample = 1")}
    assert drawn and {task["id"] for task in tasks if task.get("no_suggestion") == "held_out"} == drawn
    assert all(("suggestion" in task) != (task["id"] in drawn) for task in tasks)


@pytest.mark.slow
def test_the_tasks_play_the_captions_track_on_the_captions_clock(service, tmp_path):
    (tmp_path / "short.wav").write_bytes(recording(DIGITS[:3], 11))
    (tmp_path / "talk.wav").write_bytes(talk(11))
    subprocess.run(
        ["ffmpeg", "-v", "error", "-i", "short.wav", "-i", "talk.wav", "-map", "0", "-map", "1", "-c:a", "flac",
         "-filter:a:1", "asetpts='PTS+gte(T,6.5)*20/TB'", "talk.mkv"], cwd=tmp_path, check=True)
    video = (tmp_path / "talk.mkv").read_bytes()
    studio = Studio(service, "Tracks")
    job = studio.caption(video, "talk.mkv", track=1)
    cues = studio.cues(job)
    studio.correct(job, video)
    tasks = studio.answer_all()
    assert drafted_words(tasks) == studio.words(job) and studio.cues(job) == cues
    assert max(task["chunk"]["end"] for task in tasks) > 45
    for task in tasks:
        assert all(word["end"] > word["start"] for word in task.get("suggestion_times", []))
    with refusal(409, "another audio track"):
        studio.correct(studio.caption(video, "talk.mkv", track=0))


@pytest.mark.slow
def test_captions_of_earlier_releases_are_corrected_from_their_cues(service):
    studio = Studio(service, "Earlier")
    job = studio.caption(talk(12))
    service.sql(f"UPDATE caption_file SET transcript = NULL, places = NULL, track = NULL WHERE job = {job}")
    words, cues = studio.words(job), studio.cues(job)
    studio.correct(job, talk(12))
    first = studio.answer(lambda task: "Uno " + task["suggestion"])
    assert studio.words(job) == ["Uno", *words] and studio.cues(job)[-2:] == cues[-2:]
    assert drafted_words([first, *studio.answer_all()]) == words

    unknown = studio.caption(short_talk(13))
    service.sql(f"UPDATE caption_file SET content_sha256 = NULL WHERE job = {unknown}")
    with refusal(409, "caption the file again"):
        studio.correct(unknown, short_talk(13))


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("database", ["sqlite", "postgres"])
def test_corrected_trained_and_erased_words_are_nowhere(tmp_path, database):
    with with_stand_in(tmp_path, database) as service:
        studio = Studio(service, "Erased")
        job = studio.caption(talk(), keep_recording="true")
        studio.call("POST", f"captions/{job}/tasks", b"")
        service.kill()
        # The lease of the killed worker would last a minute.
        service.sql("UPDATE job SET due_at = 0")
        service.start()
        wait_for(lambda: studio.file(job)["tasks"], "the tasks")
        tasks = studio.answer_all(lambda task: f"Mended vwkmarker {task['id']}.")
        assert len(drafted_words(tasks)) == len(DIGITS)
        training = studio.ended(studio.start(base_model=TINY, reason="A test's data."))
        snapshot = f"{studio.root}/versions/{training['job']['version']}"
        assert service.export(snapshot)["state"] == "done"
        labels = {label for (label,) in service.sql("SELECT label FROM version_example")}
        assert labels == {f"Mended vwkmarker {task['id']}." for task in tasks}
        assert "vwkmarker" in json.dumps(training["result"]) and studio.stored("models/")
        assert any(name.startswith("exports/") for name in service.files_with("vwkmarker"))
        backup = service.back_up("backup")

        erased = service.erase(studio.root, source=studio.file(job)["source"])
        assert (erased["captions"], erased["models"]) == (1, 1)
        for restore in (lambda: None, lambda: service.restore(backup)):
            restore()
            service.assert_erased("vwkmarker|zqxw")
            assert not studio.call("GET", "captions")["captions"]
            wait_for(lambda: not any(map(studio.stored, ["blobs/", "media/", "models/", "tmp/"])), "the files to go")
        assert not any(word in Path(service.server.log.name).read_text() for word in ("vwkmarker", "zqx"))


@pytest.mark.slow
@pytest.mark.parametrize("database", ["sqlite", "postgres"])
def test_captions_last_as_long_as_their_tasks_and_retention_takes_every_copy_of_the_sound(tmp_path, database):
    with with_stand_in(tmp_path, database) as service:
        studio = Studio(service, "Retention")
        job, _ = (studio.caption(talk(), keep_recording="true") for _ in range(2))
        studio.correct(job)
        studio.answer_all(lambda task: f"Mended {task['id']}.")
        training = studio.ended(studio.start(base_model=TINY, reason="A test's data."))["id"]
        studio.call("PUT", "storage/rules", {"retention": {"media_days": 0}})
        service.restart()
        wait_for(lambda: not any(map(studio.stored, ["blobs/", "media/", "models/"])), "retention")
        assert studio.training(training)["removed"]

        service.sql("UPDATE job SET finished_at = 0")
        service.restart()
        wait_for(lambda: len(studio.call("GET", "captions")["captions"]) == 1, "the other captions to expire")
        assert "Mended" in studio.words(job)
