"""Real Whisper, served by examples/models, writes the drafts of real speech."""

import io
import re
import subprocess
import sys

import httpx
import jiwer
import pytest
import soundfile
from playwright.sync_api import expect

from support.browser import log_in
from support.models import ProjectModel
from support.program import REPOSITORY
from support.recordings import recording
from support.site import running_site

MODEL = "openai/whisper-tiny.en"
# From the speaker's script.
SENTENCES = {
    "agent-pass": "Please enter your password followed by the pound key.",
    "conf-leaderhasleft": "The leader has left the conference.",
    "dir-nomatch": "No directory entries match your search.",
    "tt-monkeysintro": "They have been carried away by monkeys.",
    "feature-not-avail-line": "That feature is not available on this line.",
    "vm-msgforwarded": "Your message has been successfully forwarded.",
    "queue-callswaiting": "Waiting to speak with a representative.",
    "vm-nobodyavail": "Nobody is available to take your call at the moment.",
}
ONE_SENTENCE_A_CHUNK = {"min": 1, "max": 4.5, "pause": 0.5}


@pytest.fixture(scope="module")
def whisper(tmp_path_factory):
    """The address of the example server."""
    log = tmp_path_factory.mktemp("whisper") / "log"
    command = [sys.executable, REPOSITORY / "examples/models/whisper_server.py", "--model", MODEL, "--port", "0"]
    with log.open("w") as errors, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors, text=True) as server:
        try:
            announcement = server.stdout.readline()
            if not announcement and not has_weights():
                pytest.skip(f"{MODEL} cannot be downloaded from Hugging Face: {log.read_text()[-300:]}")
            assert announcement.startswith(f"Serving {MODEL} at http://127.0.0.1:"), log.read_text()
            yield announcement.split()[-1]
        finally:
            server.terminate()


def has_weights() -> bool:
    """Tells a server that is broken from one that has no network, by downloading independently of it."""
    from huggingface_hub import hf_hub_download

    try:
        return bool(hf_hub_download(MODEL, "model.safetensors"))
    except OSError:
        return False


def transcribe(whisper: str, audio: bytes | None, **fields) -> httpx.Response:
    files = {"file" if audio is not None else "other": ("audio", audio or b"")}
    return httpx.post(f"{whisper}/audio/transcriptions", data=fields, files=files, timeout=120, trust_env=False)


def words_of(text: str) -> list[str]:
    return re.findall(r"[\w']+", text.lower())


def test_an_upload_reaches_the_desk_with_whispers_drafts(tmp_path, whisper, new_page):
    with running_site(tmp_path / "data", ["--private-models"]) as site:
        site.add_annotator("ada")
        project = site.create_project("Announcements", chunking=ONE_SENTENCE_A_CHUNK)
        model = ProjectModel(site.lead, project)
        model.connect(whisper, name=MODEL)
        site.upload(project, "announcements.wav", recording(list(SENTENCES), seed=1))

        run = model.wait()
        assert (run["state"], run["predicted"], run["usage"]["requests"]) == ("done", len(SENTENCES), 1)
        tasks = sorted(model.desk(), key=lambda task: task["chunk"]["start"])
        said = [words_of(sentence) for sentence in SENTENCES.values()]
        drafted = [words_of(task["suggestion"]) for task in tasks]
        assert jiwer.wer([" ".join(words) for words in said], [" ".join(words) for words in drafted]) < 0.1
        # A word in the wrong chunk would show at its edges.
        assert [(words[0], words[-1]) for words in drafted] == [(words[0], words[-1]) for words in said]
        for task in tasks:
            draft, words = task["suggestion"], task["suggestion_words"]
            assert [draft[word["start"] : word["end"]] for word in words] == draft.split()
        confidences = [word["confidence"] for task in tasks for word in task["suggestion_words"]]
        assert 0 < min(confidences) < 0.9 < max(confidences) <= 1

        page = new_page(site.base)
        log_in(page, "ada", f"/annotate/{project['id']}")
        expect(page.locator("#transcript")).to_have_value(tasks[0]["suggestion"])
        page.goto("about:blank")


def test_audio_beyond_thirty_seconds_keeps_its_times(whisper):
    speech, rate = soundfile.read(io.BytesIO(recording(["conf-leaderhasleft"], seed=1)))
    flac = io.BytesIO()
    soundfile.write(flac, [*speech, *[0] * (32 * rate - len(speech)), *speech], rate, format="FLAC")
    options = {"response_format": "verbose_json", "timestamp_granularities[]": "word", "prompt": "A phone call."}
    words = transcribe(whisper, flac.getvalue(), **options).json()["words"]

    assert [word["word"].lower() for word in words] == 2 * words_of(SENTENCES["conf-leaderhasleft"])
    for index, word in enumerate(words):
        offset = 32 * (index >= len(words) / 2)
        assert offset <= word["start"] < word["end"] <= offset + len(speech) / rate


def test_plain_formats_and_silence(whisper):
    text = transcribe(whisper, recording(["conf-leaderhasleft"], seed=1), response_format="text").text
    assert words_of(text) == words_of(SENTENCES["conf-leaderhasleft"])
    assert transcribe(whisper, recording(["silence/2"], seed=1)).json() == {"text": ""}


@pytest.mark.parametrize(("audio", "fields", "parameter"), [
    (None, {}, "file"), (b"not audio", {}, "file"), (b"", {"response_format": "srt"}, "response_format"),
    (b"", {"language": "de"}, "language")])
def test_errors_have_openais_format(whisper, audio, fields, parameter):
    response = transcribe(whisper, audio, **fields)
    error = response.json()["error"]
    assert (response.status_code, error["type"], error["param"]) == (400, "invalid_request_error", parameter)
