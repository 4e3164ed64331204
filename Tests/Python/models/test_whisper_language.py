"""The built-in Whisper checks the language of a recording, and spells the terms of the glossary."""

import subprocess
import sys

import pytest

from support.models import ProjectModel
from support.program import quorum_binary
from support.recordings import SOUNDS, recording
from support.site import running_site

MODEL = "openai/whisper-tiny"
FRENCH = SOUNDS.parent / "fr_CA_f_June/agent-alreadyon.wav"


@pytest.fixture(scope="module", autouse=True)
def weights():
    from huggingface_hub import snapshot_download

    try:
        snapshot_download(MODEL, allow_patterns=["*.json", "*.txt", "model.safetensors"])
    except OSError as error:
        pytest.skip(f"{MODEL} cannot be downloaded from Hugging Face: {error}")


def test_a_wrong_language_is_reported_and_can_be_corrected(tmp_path, database):
    with running_site(tmp_path / "data", database, {"QUORUM_PYTHON": sys.executable}) as site:
        project = site.create_project("Announcements", chunking={"min": 10, "max": 30, "pause": 0.5})
        root = f"/api/v1/projects/{project['id']}"
        aids = {"tags": [], "speaker_tags": [], "glossary": ["Asterisk", "Digium"], "suggests_settled_words": True}
        site.lead.call("PUT", f"{root}/transcription-aids", aids, headers={"If-Match": "*"})
        site.upload(project, "french.wav", FRENCH.read_bytes(), language="en-GB")
        site.upload(project, "english.wav", recording(["demo-nogo"], seed=1), language="en-GB")
        model = ProjectModel(site.lead, project)
        model.connect("", name=MODEL)
        model.start()
        assert model.wait(seconds=400)["state"] == "done"
        [mismatch] = site.lead.call("GET", model.root)["language_mismatches"]
        assert (mismatch["filename"], mismatch["stated"], mismatch["detected"]) == ("french.wav", "en-GB", "fr")

        site.lead.call("POST", f"{root}/source-language", {"language": "fra", "sources": [mismatch["source"]]})
        assert model.wait(seconds=400)["tasks"] == 1
        assert site.lead.call("GET", model.root)["language_mismatches"] == []
        french, english = sorted(model.desk(), key=lambda task: task["id"])
        assert "votre" in french["suggestion"] and "Digium" in english["suggestion"]


@pytest.mark.slow(release=True)
def test_predict_warns_of_a_wrong_language_also_when_it_continues(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_PYTHON", sys.executable)
    command = [quorum_binary(), "predict", FRENCH, "--model", MODEL, "--language=en", "--out", tmp_path / "a.jsonl"]
    for _ in range(2):
        assert "sounds like fr" in subprocess.run(command, capture_output=True, text=True, check=True).stderr
