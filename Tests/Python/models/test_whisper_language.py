"""The built-in Whisper checks the language of a recording, and spells the terms of the glossary."""

import subprocess
import sys

import pytest

from support.models import ProjectModel
from support.program import quorum_binary
from support.recordings import SOUNDS, recording
from support.scripted_whisper import ScriptedWhisper
from support.site import running_site

MODEL = "openai/whisper-tiny"
FRENCH = SOUNDS.parent / "fr_CA_f_June/agent-alreadyon.wav"


@pytest.fixture(scope="module")
def weights():
    from huggingface_hub import snapshot_download

    try:
        snapshot_download(MODEL, allow_patterns=["*.json", "*.txt", "model.safetensors"])
    except OSError as error:
        pytest.skip(f"{MODEL} cannot be downloaded from Hugging Face: {error}")


def transcribed(site, recordings: dict[str, tuple[bytes, str]]) -> ProjectModel:
    """Runs Whisper in a project with a glossary. Each file name has a recording and its stated language."""
    project = site.create_project("Announcements", chunking={"min": 10, "max": 30, "pause": 0.5})
    aids = {"tags": [], "speaker_tags": [], "glossary": ["Asterisk", "Digium"], "suggests_settled_words": True}
    site.lead.call("PUT", f"/api/v1/projects/{project['id']}/transcription-aids", aids, headers={"If-Match": "*"})
    for filename, (content, language) in recordings.items():
        site.upload(project, filename, content, language=language)
    model = ProjectModel(site.lead, project)
    model.connect("", name=MODEL)
    model.start()
    assert model.wait(seconds=400)["state"] == "done"
    return model


def correct_language(model: ProjectModel, mismatch: dict, language: str) -> None:
    correction = {"language": language, "sources": [mismatch["source"]]}
    model.client.call("POST", f"/api/v1/projects/{model.project['id']}/source-language", correction)
    assert model.wait(seconds=400)["tasks"] == 1
    assert model.client.call("GET", model.root)["language_mismatches"] == []


def test_a_wrong_language_is_reported_and_can_be_corrected(tmp_path, database):
    whisper = ScriptedWhisper(tmp_path / "whisper", script=[])
    with running_site(tmp_path / "data", database, whisper.environment) as site:
        model = transcribed(site, {
            "wrong.wav": (recording(["agent-pass"], seed=1), "de-CH"),
            "right.wav": (recording(["agent-pass"], seed=2), "en-GB")})
        [mismatch] = site.lead.call("GET", model.root)["language_mismatches"]
        assert (mismatch["filename"], mismatch["stated"], mismatch["detected"]) == ("wrong.wav", "de-CH", "en")
        correct_language(model, mismatch, "eng")
    assert {request["prompt"] for request in whisper.requests("prompted")} == {"Asterisk, Digium."}


@pytest.mark.slow
def test_whisper_detects_french_and_spells_the_terms_of_the_glossary(tmp_path, weights):
    with running_site(tmp_path / "data", [], {"QUORUM_PYTHON": sys.executable}) as site:
        model = transcribed(site, {
            "french.wav": (FRENCH.read_bytes(), "en-GB"), "english.wav": (recording(["demo-nogo"], seed=1), "en-GB")})
        [mismatch] = site.lead.call("GET", model.root)["language_mismatches"]
        assert (mismatch["filename"], mismatch["stated"], mismatch["detected"]) == ("french.wav", "en-GB", "fr")
        correct_language(model, mismatch, "fra")
        french, english = sorted(model.desk(), key=lambda task: task["id"])
        assert "votre" in french["suggestion"] and "Digium" in english["suggestion"]


@pytest.mark.slow(release=True)
def test_predict_warns_of_a_wrong_language_also_when_it_continues(tmp_path, monkeypatch, weights):
    monkeypatch.setenv("QUORUM_PYTHON", sys.executable)
    command = [quorum_binary(), "predict", FRENCH, "--model", MODEL, "--language=en", "--out", tmp_path / "a.jsonl"]
    for _ in range(2):
        assert "sounds like fr" in subprocess.run(command, capture_output=True, text=True, check=True).stderr
