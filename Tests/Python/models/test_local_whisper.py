"""Real Whisper, as Quorum's own child process, writes the drafts of real speech."""

import json
import os
import pickle
import re
import shutil
import subprocess
import sys
import threading
import time
import venv
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import jiwer
import psutil
import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.models import ProjectModel
from support.program import REPOSITORY, quorum_binary
from support.recordings import recording
from support.server import PATIENCE_SECONDS, wait_for
from support.site import running_site
from support.timed_talks import Talk, assert_within, cues_of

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
INSTALL = "bare/bin/python -m pip install 'quorum-data[models]'"


@pytest.fixture(scope="module")
def weights() -> Path:
    from huggingface_hub import snapshot_download

    try:
        return Path(snapshot_download(MODEL, allow_patterns=["*.json", "*.txt", "model.safetensors"]))
    except OSError as error:
        pytest.skip(f"{MODEL} cannot be downloaded from Hugging Face: {error}")


@pytest.fixture
def hub(weights):
    """A hub on loopback, which stops halfway through the weights until `released` is set."""

    class Handler(BaseHTTPRequestHandler):
        def do_HEAD(self):
            file = weights / Path(self.path).name
            if not file.is_file():
                return self.send_error(404)
            self.send_response_only(200)
            self.send_header("ETag", file.resolve().name)
            self.send_header("X-Repo-Commit", weights.name)
            self.send_header("Content-Length", str(file.stat().st_size))
            self.end_headers()
            return file

        def do_GET(self):
            if file := self.do_HEAD():
                with file.open("rb") as content:
                    if file.suffix == ".safetensors":
                        for _ in range(8):
                            self.wfile.write(content.read(10 << 20))
                            time.sleep(0.1)
                        server.released.wait(PATIENCE_SECONDS)
                    self.wfile.write(content.read())

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.released = threading.Event()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.released.set()
        server.shutdown()


@pytest.fixture
def bare_python(tmp_path) -> dict[str, str]:
    venv.create(tmp_path / "bare", symlinks=True)
    return {"QUORUM_PYTHON": str(tmp_path / "bare/bin/python")}


def words_of(text: str) -> list[str]:
    return re.findall(r"[\w']+", text.lower())


def is_whisper(process: psutil.Process) -> bool:
    try:
        return process.cmdline()[3:4] == [MODEL]
    except psutil.NoSuchProcess:
        return False


def whispers() -> list[psutil.Process]:
    return list(filter(is_whisper, psutil.Process().children(recursive=True)))


def quorum(folder: Path, command: str, **variables) -> subprocess.CompletedProcess:
    environment = os.environ | {"QUORUM_PYTHON": sys.executable} | variables
    arguments = [quorum_binary(), *command.split()]
    return subprocess.run(arguments, cwd=folder, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_one_click_downloads_whisper_and_its_drafts_reach_the_desk(tmp_path, hub, new_page):
    environment = {
        "QUORUM_PYTHON": sys.executable, "QUORUM_MODEL_KEY": "secret", "HF_HUB_CACHE": str(tmp_path / "cache"),
        "HF_ENDPOINT": f"http://127.0.0.1:{hub.server_port}", "no_proxy": "127.0.0.1"}
    with running_site(tmp_path / "data", [], environment) as site:
        site.add_annotator("ada")
        project = site.create_project("Announcements", chunking=ONE_SENTENCE_A_CHUNK)
        model = ProjectModel(site.lead, project)
        site.upload(project, "announcements.wav", recording(list(SENTENCES), seed=1))
        page = new_page(site.base)
        log_in(page, "lead", f"/projects/{project['id']}/speech")
        expect(page.get_by_role("radio", name="Balanced")).to_be_checked()
        page.get_by_text("More models").click()
        page.get_by_role("radio", name="Whisper tiny.en").check()
        page.get_by_role("button", name="Write suggestions").click()
        expect(page.locator("#headline")).to_contain_text(re.compile(r"downloaded.*[1-5]\d%"), timeout=400_000)
        hub.released.set()

        run = model.wait(seconds=400)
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

        [child] = whispers()
        assert "QUORUM_MODEL_KEY" not in child.environ()
        site.upload(project, "more.wav", recording(["dir-nomatch"], seed=2))
        assert (model.wait(seconds=400)["predicted"], whispers()) == (1, [child])

        page.get_by_role("link", name="Connection and runs").click()
        page.get_by_role("button", name="Edit the settings").click()
        expect(page.get_by_label("Size of Whisper")).to_have_value(MODEL)
        page.get_by_label("Size of Whisper").select_option("openai/whisper-base")
        page.get_by_role("dialog").get_by_role("button", name="Save").click()
        expect(page.locator("#connection")).to_contain_text("openai/whisper-base")
        page.goto("about:blank")

        page = new_page(site.base)
        log_in(page, "ada", f"/annotate/{project['id']}")
        expect(page.locator("#transcript")).to_have_value(tasks[0]["suggestion"])
        page.goto("about:blank")
    wait_for(lambda: not is_whisper(child), "Whisper to end with the server")


@pytest.mark.slow(release=True)
def test_whisper_starts_again_after_a_crash_and_ends_when_idle(tmp_path, weights):
    with running_site(tmp_path / "data", [], {"QUORUM_PYTHON": sys.executable}) as site:
        project = site.create_project("Announcements", chunking=ONE_SENTENCE_A_CHUNK)
        model = ProjectModel(site.lead, project)
        model.connect("", name=MODEL)
        assert model.run()["state"] == "done"
        whispers()[0].kill()
        site.upload(project, "one.wav", recording(["dir-nomatch"], seed=2))
        assert "ended early" in model.wait()["problem"]["detail"]
        assert model.run()["predicted"] == 1
        whispers()[0].wait(PATIENCE_SECONDS)


@pytest.mark.slow
def test_aligning_needs_no_server_and_no_network(tmp_path, weights):
    (tmp_path / "book.wav").write_bytes(recording(list(SENTENCES)[:3], seed=1))
    (tmp_path / "book.txt").write_text(text := " ".join(list(SENTENCES.values())[:3]))
    result = quorum(tmp_path, f"align book.txt book.wav --model {MODEL} --out drafts.jsonl", HF_HUB_OFFLINE="1")
    assert (result.returncode, result.stderr) == (0, "")
    assert " ".join(json.loads(line)["label"] for line in (tmp_path / "drafts.jsonl").read_text().splitlines()) == text


TRANSCRIBE_WITH_FEW_TOKENS = """
import json, sys
import soundfile
from scipy.signal import resample_poly
import whisper_model

samples = resample_poly(soundfile.read(sys.argv[2])[0], 2, 1).astype("float32")
whisper = whisper_model.Whisper.load(sys.argv[1])
results = []
for whisper_model.MAX_TOKENS, whisper_model.MAX_TOKENS_PER_SECOND in [(25, 50), (220, 0)]:
    results.append([vars(word) for segment in whisper.transcribe(samples, None, None) for word in segment.words])
print(json.dumps(results))
"""


@pytest.mark.slow(release=True)
def test_speech_with_more_tokens_than_fit_is_transcribed_to_its_end(tmp_path, weights):
    """Devanagari fills the real limit within 18 seconds. A lower one lets the small English model meet it too."""
    (tmp_path / "talk.wav").write_bytes(recording(list(SENTENCES)[:5], seed=1))
    command = [sys.executable, "-c", TRANSCRIBE_WITH_FEW_TOKENS, weights, tmp_path / "talk.wav"]
    halved, repeating = json.loads(subprocess.check_output(command, cwd=REPOSITORY / "examples/models"))
    said = words_of(" ".join(list(SENTENCES.values())[:5]))
    assert len(said) > 25
    assert jiwer.wer(" ".join(said), " ".join(words_of(" ".join(word["word"] for word in halved)))) < 0.1
    starts = [word["start"] for word in halved]
    assert starts == sorted(starts) and starts[-1] > 14
    assert repeating and {word["probability"] for word in repeating} == {0}


def test_the_page_and_a_run_name_the_missing_command(tmp_path, bare_python, new_page):
    with running_site(tmp_path / "data", [], bare_python) as site:
        project = site.create_project("Announcements")
        page = new_page(site.base)
        log_in(page, "lead", f"/projects/{project['id']}/speech")
        expect(page.locator("#suggestions")).to_contain_text(INSTALL)
        page.goto("about:blank")

        model = ProjectModel(site.lead, project)
        for api, name in [("transcriptions", "someone/whisper"), ("transcriptions", "/tmp"), ("label-studio", MODEL)]:
            with pytest.raises(AssertionError, match="422.*Quorum cannot run this model"):
                model.connect("", api, name=name)
        model.connect("", name=MODEL)
        assert INSTALL in model.run()["problem"]["detail"]


@pytest.mark.slow
@pytest.mark.parametrize(("command", "message"), [
    (f"predict a.wav --model {MODEL} --out a.jsonl", INSTALL),
    (f"measure a.csv --recogniser {MODEL} --heard a.jsonl", INSTALL),
    ("predict a.wav --model someone/whisper --out a.jsonl", "openai/whisper-small"),
    (f"predict a.wav --model {MODEL} --labels a,b --out a.jsonl", "only transcribes")])
def test_commands_say_what_is_missing(tmp_path, bare_python, command, message):
    (tmp_path / "a.wav").write_bytes(recording(["dir-nomatch"], seed=1))
    (tmp_path / "a.csv").write_text(f"audio,text\na.wav,{SENTENCES['dir-nomatch']}\n")
    result = quorum(tmp_path, command, **bare_python)
    assert result.returncode == 2 and message in result.stderr, result.stderr


def model_folder(folder: Path, weights: str = "model.safetensors") -> None:
    """Has the files of a model, but cannot run."""
    folder.mkdir(parents=True)
    for name in ("config.json", "generation_config.json", "tokenizer.json", weights):
        (folder / name).write_text('{"model_type": "whisper"}')


@pytest.mark.slow
def test_only_configured_folders_with_safetensors_are_offered(tmp_path, bare_python):
    model_folder(tmp_path / "models/tuned")
    model_folder(tmp_path / "models/pickled", "pytorch_model.bin")
    model_folder(tmp_path / "other")
    assert "pickled weights" in quorum(tmp_path, "predict a.wav --model models/pickled --out a.srt").stderr
    with running_site(tmp_path / "data", ["--whisper-models", str(tmp_path / "models")], bare_python) as site:
        model = ProjectModel(site.lead, site.create_project("Announcements"))
        names = [each["name"] for each in site.lead.call("GET", f"{model.root}/local")["models"]]
        assert [name for name in names if not name.startswith("openai/")] == ["tuned"]
        for name in ("pickled", "../other", str(tmp_path / "other")):
            with pytest.raises(AssertionError, match="422.*Quorum cannot run this model"):
                model.connect("", name=name)
        model.connect("", name="tuned")
        shutil.rmtree(tmp_path / "models/tuned")
        assert 'no model "tuned"' in model.run()["problem"]["detail"]


@pytest.mark.slow(release=True)
def test_a_folder_captions_a_recording_and_none_of_its_code_runs(tmp_path, weights):
    folder, marker = shutil.copytree(weights, tmp_path / "tuned"), tmp_path / "ran"

    class Marking:
        def __reduce__(self):
            return marker.touch, ()

    (folder / "custom_generate").mkdir()
    for name in ("custom.py", "custom_generate/generate.py"):
        (folder / name).write_text(f"open({str(marker)!r}, 'w')")
    for name in ("pytorch_model.bin", "adapter_model.bin", "training_args.bin"):
        (folder / name).write_bytes(pickle.dumps(Marking()))
    code = {"AutoConfig": "custom.A", "AutoFeatureExtractor": "custom.A", "AutoTokenizer": ["custom.A", "custom.A"]}
    for name in ("config.json", "generation_config.json", "tokenizer_config.json", "preprocessor_config.json"):
        added = {"auto_map": code, "trust_remote_code": True, "transformers_weights": "adapter_model.bin"}
        (folder / name).write_text(json.dumps(json.loads((folder / name).read_text()) | added))
    (tmp_path / "talk.wav").write_bytes(recording(list(SENTENCES)[:3], seed=1))
    result = quorum(tmp_path, "predict talk.wav --model tuned --out talk.srt", HF_HUB_OFFLINE="1")
    assert (result.returncode, result.stderr, marker.exists()) == (0, "", False)
    cues = cues_of(tmp_path / "talk.srt")
    assert [words_of(text)[-1] for *_, text in cues] == ["key", "conference", "search"]


@pytest.mark.slow(release=True)
def test_whisper_times_a_typed_transcript_on_request(tmp_path, weights):
    audio, sentences = recording(list(SENTENCES)[:4], seed=1), list(SENTENCES.values())[:4]
    environment = {"QUORUM_PYTHON": sys.executable, "QUORUM_WHISPER_MODELS": str(weights)}
    with running_site(tmp_path / "data", [], environment) as site:
        chunks = [task["chunk"] for task in Talk(site, tmp_path, audio, chunking=ONE_SENTENCE_A_CHUNK).tasks]
        talk, other = (Talk(site, tmp_path, audio).correct(" ".join(sentences)) for _ in range(2))
        digest = talk.freeze()["digest"]
        (tmp_path / "a.srt").write_text(talk.job(format="srt", styles=["captions"], align=weights.name))
        assert_within(cues := cues_of(tmp_path / "a.srt"), " ".join(sentences))
        for (start, end, _), chunk in zip(cues, chunks, strict=True):
            assert chunk["start"] <= start < end <= chunk["end"]
        words = talk.words()
        assert not any(estimated for *_, estimated in words) and talk.freeze()["digest"] == digest
        assert other.words("--align", MODEL) == words
