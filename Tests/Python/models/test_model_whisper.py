"""The example server in examples/models transcribes real speech."""

import io
import re
import subprocess
import sys

import httpx
import pytest
import soundfile

from support.program import REPOSITORY
from support.recordings import recording

MODEL = "openai/whisper-tiny.en"
# From the speaker's script.
SENTENCE = "The leader has left the conference."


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


@pytest.mark.slow(release=True)
def test_audio_beyond_thirty_seconds_keeps_its_times(whisper):
    speech, rate = soundfile.read(io.BytesIO(recording(["conf-leaderhasleft"], seed=1)))
    flac = io.BytesIO()
    soundfile.write(flac, [*speech, *[0] * (32 * rate - len(speech)), *speech], rate, format="FLAC")
    options = {"response_format": "verbose_json", "timestamp_granularities[]": "word", "prompt": "A phone call."}
    words = transcribe(whisper, flac.getvalue(), **options).json()["words"]

    assert [word["word"].lower() for word in words] == 2 * words_of(SENTENCE)
    for index, word in enumerate(words):
        offset = 32 * (index >= len(words) / 2)
        # A word may include the pause before or after it.
        assert max(offset, word["start"]) < min(word["end"], offset + len(speech) / rate)


def test_plain_formats_and_silence(whisper):
    text = transcribe(whisper, recording(["conf-leaderhasleft"], seed=1), response_format="text").text
    assert words_of(text) == words_of(SENTENCE)
    assert transcribe(whisper, recording(["silence/2"], seed=1)).json() == {"text": ""}


@pytest.mark.slow
@pytest.mark.parametrize(("audio", "fields", "parameter"), [
    (None, {}, "file"), (b"not audio", {}, "file"), (b"", {"response_format": "srt"}, "response_format"),
    (b"", {"language": "de"}, "language")])
def test_errors_have_openais_format(whisper, audio, fields, parameter):
    response = transcribe(whisper, audio, **fields)
    error = response.json()["error"]
    assert (response.status_code, error["type"], error["param"]) == (400, "invalid_request_error", parameter)
