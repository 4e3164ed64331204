"""The calls that the page of a speech project makes to train a model and to get captions."""

import io
import json
import sys
import time
import urllib.parse
import urllib.request
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import soundfile

from common import ROOT
from own_model_data import RATE, Recording, Voice

sys.path.insert(0, str(ROOT / "Tests" / "Python"))

from support.corpora import zipped
from support.server import PASSWORD, Client, Server, set_up_token

BASE_MODEL = "openai/whisper-tiny"
ACCOUNT = {"name": "admin", "password": PASSWORD}


@dataclass(frozen=True)
class Captions:
    text: str
    places: list[dict[str, Any]]


@contextmanager
def served(data: Path) -> Iterator[Client]:
    is_new = not data.exists()
    with Server(data, from_template=False) as visitor:
        if is_new:
            visitor.call("POST", "/api/v1/setup", ACCOUNT | {"token": set_up_token(data)})
        yield visitor.log_in(**ACCOUNT)


def wav(recording: Recording) -> bytes:
    file = io.BytesIO()
    soundfile.write(file, recording.samples, RATE, format="WAV", subtype="PCM_16")
    return file.getvalue()


class Project:
    """The project of one voice. What an earlier run left on the server is used again."""

    def __init__(self, client: Client, voice: Voice):
        self._client = client
        projects = {each["name"]: each for each in client.call("GET", "/api/v1/projects")["projects"]}
        settings = {"name": voice.language, "kind": "transcription", "guidelines": "", "labels": [], "policy": "1/1"}
        self.id = (projects.get(voice.language) or client.call("POST", "/api/v1/projects", settings))["id"]
        if voice.language not in projects:
            self._import_clips(voice)
            self._call("PUT", "model", {"api": "transcriptions", "name": BASE_MODEL})

    def train(self) -> dict[str, Any]:
        """Trains with the defaults, and returns the finished training. If the gate stops it, trains anyway."""
        trainings = self._call("GET", "trainings")["trainings"]
        latest = trainings[0] if trainings else self._call("POST", "trainings", {})
        if self._ended("trainings", latest["id"])["job"]["state"] == "failed":
            latest = self._call("POST", "trainings", {"reason": "Some menus share recorded phrases."})
        return self._finished("trainings", latest["id"])

    def download_model(self, training: Mapping[str, Any], folder: Path) -> Path:
        zipfile.ZipFile(io.BytesIO(self._download(f"trainings/{training['id']}/model"))).extractall(folder)
        return next(folder.rglob("config.json")).parent

    def caption(self, recordings: Mapping[str, Recording], model: str) -> dict[str, Captions]:
        """Uploads all recordings before it waits for any, so that the model is loaded once."""
        files = self._call("GET", "captions")["captions"]
        jobs = {file["filename"].removesuffix(".wav"): file["id"] for file in files if file["model"] == model}
        for name, recording in recordings.items():
            if name not in jobs:
                jobs[name] = self._call("POST", "captions", wav(recording), filename=f"{name}.wav", model=model)["id"]
        return {name: self._captions(jobs[name]) for name in recordings}

    def _captions(self, job: int) -> Captions:
        file = self._finished("captions", job)
        text = self._download(f"captions/{job}/file?format=txt").decode() if file["cues"] else ""
        return Captions(text, file["places"])

    def _import_clips(self, voice: Voice) -> None:
        clips = {f"{number:03}.wav": clip for number, clip in enumerate(voice.clips)}
        details = {"group": "speaker", "language": voice.language}
        rows = [json.dumps({"file_name": name, "text": clip.text} | details) for name, clip in clips.items()]
        archive = zipped({name: wav(clip) for name, clip in clips.items()} | {"metadata.jsonl": "\n".join(rows)})
        self._call("POST", "imports", archive, filename="clips.zip", **{"as": "annotations"})

    def _ended(self, kind: str, job: int) -> dict[str, Any]:
        while True:
            resource: dict[str, Any] = next(each for each in self._call("GET", kind)[kind] if each["id"] == job)
            if resource["job"]["state"] not in ("queued", "running"):
                return resource
            time.sleep(2)

    def _finished(self, kind: str, job: int) -> dict[str, Any]:
        resource = self._ended(kind, job)
        if resource["job"]["state"] != "done":
            sys.exit(f"Job {job} did not finish: {resource['job']['failure']}")
        return resource

    def _call(self, method: str, path: str, body: object = None, **query: str) -> Any:
        content_type = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        address = f"/api/v1/projects/{self.id}/{path}?{urllib.parse.urlencode(query)}"
        return self._client.call(method, address, body, content_type)

    def _download(self, path: str) -> bytes:
        address = f"{self._client.base}/api/v1/projects/{self.id}/{path}"
        request = urllib.request.Request(address, headers={"Authorization": f"Bearer {self._client.token}"})
        with urllib.request.urlopen(request) as response:
            content: bytes = response.read()
        return content
