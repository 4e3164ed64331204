"""Caption files are named after their recordings, by exports and by `quorum predict`."""

import io
import json
import subprocess
import zipfile
from urllib.parse import quote

import pytest
import webvtt

from support.corpora import Project, write_folder
from support.cuts import bursts, download
from support.models import ModelServer, transcribe_tones
from support.predict import Predict, import_predictions, project_options
from support.program import REPOSITORY, quorum_binary
from support.python_package import quorum_data
from support.server import wait_for
from support.timed_talks import Talk, cues_of

NAMES = {
    "Übung 2.wav": "Übung 2.srt", "講義 #1 100%.v2.wav": "講義 #1 100%.v2.srt", "../up: why?.wav": "up_ why_.srt",
    "nul.wav": "_nul.srt", "intro.wav": "intro.wav.srt", "Intro.flac": "Intro.flac.srt", "talk.wav": "talk (2).srt"}


def files_in(folder, pattern: str = "*.*") -> set[str]:
    return {str(path.relative_to(folder)) for path in folder.rglob(pattern)}


@pytest.mark.slow
def test_an_export_has_safe_names_and_no_gate(site, tmp_path):
    talk = Talk(site, tmp_path, bursts(1))
    for number, name in enumerate(NAMES):
        site.upload(talk.project, name, bursts(2 + number), group="Ann")
    wait_for(lambda: len(talk.tasks) == len(NAMES) + 1, "both files named talk.wav to be cut")
    talk.correct(*["Hello."] * (len(NAMES) + 1))
    version = talk.freeze()["name"]
    command = [quorum_binary(), "export", *project_options(site, talk.project), "--version", version, "--json"]
    for number, (options, rules) in enumerate([
            (["--format=srt"], "none"), (["--format=srt", "--fail-on=leakage:fail"], "leakage:fail"),
            (["--format=srt", "--accept=known"], "leakage:fail"), (["--format=jsonl"], "leakage:fail")]):
        manifest = json.loads(subprocess.check_output([*command, *options, "--out", tmp_path / str(number)]))
        assert manifest["gate"]["fail_on"] == rules
    assert files_in(tmp_path / "0/captions") == {"talk.srt", *NAMES.values()}
    subprocess.run([quorum_binary(), "export", "verify", tmp_path / "0"], check=True)

    assert site.lead.call("GET", talk.export_on_server(format="vtt", fail_on="leakage:fail"))["gate"]["checks"]
    path = talk.export_on_server(format="srt")
    assert site.lead.call("GET", path)["gate"]["fail_on"] == "none"
    with zipfile.ZipFile(io.BytesIO(download(site.lead, path.replace("/exports/", "/archives/")))) as archive:
        for name in NAMES.values():
            [member] = (member for member in archive.namelist() if member.endswith(f"captions/{name}"))
            assert archive.read(member) == download(site.lead, f"{path}/captions/{quote(name)}")


@pytest.mark.slow_variants
@pytest.mark.parametrize("format", ["srt", "vtt"])
def test_captions_are_whole_although_their_speakers_are_in_several_splits(site, tmp_path, format):
    rows = [
        {"audio_filepath": "talk.wav", "offset": n, "duration": 1, "text": f"Turn {n}.", "speaker": f"P{n % 2}x",
         "split": ["train", "test"][n % 2]} for n in range(4)]
    files = {"talk.wav": bursts(3), "manifest.jsonl": "\n".join(map(json.dumps, rows))}
    project = Project(site)
    project.load(write_folder(tmp_path / "in", files), "--as", "annotations")
    out = project.export(format, tmp_path / "out")
    assert len(files_in(out, f"talk-*.{format}")) == 2
    read = webvtt.from_srt if format == "srt" else webvtt.read
    cues = read(str(out / f"captions/talk.{format}"))
    assert [(cue.start, cue.text) for cue in cues] == [(f"00:00:0{n}.000", f"Turn {n}.") for n in range(4)]


def test_predict_captions_a_folder_and_keeps_what_exists(tmp_path):
    long = "я" * 124
    files = dict.fromkeys(["Übung 2.wav", "week/講義.wav", "a.wav", "a.flac", "done.wav", f"{long}.wav"], bursts(2))
    files |= {"done.srt": "corrected", "broken.mp4": b"\0" * 99}
    folder = write_folder(tmp_path / "videos", files)
    with ModelServer(transcribe_tones) as server:
        command = [quorum_binary(), "predict", folder, "--endpoint", server.url, "--model=m", "--captions=srt"]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        assert done.returncode == 1 and "broken.mp4" in done.stderr and "done.srt: it exists" in done.stdout
        written = {"Übung 2.srt", "week/講義.srt", "a.wav.srt", "a.flac.srt", f"{long}.srt"}
        assert files_in(folder) - set(files) == written

        (folder / "broken.mp4").unlink()
        subprocess.run(command, check=True)
        assert (len(server.requests), (folder / "done.srt").read_text()) == (len(written), "corrected")
        subprocess.run([*command, "--overwrite"], check=True)
    assert [text for *_, text in cues_of(folder / "done.srt")] == ["tone300 tone400"]


@pytest.mark.slow
def test_captions_in_another_folder_share_a_spending_limit(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_BIN", str(quorum_binary()))
    folder = write_folder(tmp_path / "videos", {f"{week}/talk.wav": bursts(1) for week in "abc"})
    with ModelServer(transcribe_tones) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "out"
        assert "would both get" in predict.run(folder / "a", folder / "b", "--captions=vtt").stderr
        summary = predict(folder, "--captions=vtt", "--price-per-request=1", "--spending-limit=2", status=1)
        assert (summary["stopped"]["code"], len(server.requests)) == ("spending_limit", 2)
        frame = quorum_data.predict(folder, endpoint=server.url, model="tiny", out=predict.out, captions="vtt")
    assert list(frame["out"]) == [str(predict.out / "c/talk.vtt")]
    assert files_in(predict.out) == {f"{week}/talk.vtt" for week in "abc"}


@pytest.mark.slow
def test_a_recording_may_start_before_zero(site, tmp_path):
    recording = REPOSITORY / "examples/asr/clip-1.mp3"
    with ModelServer(lambda _: {"text": "Good morning."}) as server:
        predict = Predict(server, tmp_path)
        predict(recording)
        assert predict.rows[0]["start"] == 0
        project = Talk(site, tmp_path, recording.read_bytes(), recording.name).project
        assert import_predictions(site, project, predict.out).get("predictions") == 1
        predict.out = tmp_path / "clip.srt"
        predict(recording)
    assert [text for *_, text in cues_of(predict.out)] == ["Good morning."]
