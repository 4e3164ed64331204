"""A project of short imported clips, for tests that need transcripts but no speech."""

import json
import tempfile
from pathlib import Path

from support.corpora import zipped
from support.cuts import bursts


class Dictation:
    """A transcription project of a `Deployment`. Clip `n` belongs to speaker `n // clips_per_speaker`."""

    def __init__(self, service, name: str = "Dictation", clips_per_speaker: int = 1, **settings):
        self.service, self.clips_per_speaker, self.clips = service, clips_per_speaker, 0
        self.root = service.project(name, **{"kind": "transcription", "labels": []} | settings)

    def call(self, method: str, path: str, body=None, **query):
        return self.service.call(method, f"{self.root}/{path}", body, **query)

    def add(self, *answers: list[str]) -> list[int]:
        """Adds a clip for each list of answers, and returns the IDs of their tasks."""
        numbers = range(self.clips, self.clips + len(answers))
        self.clips = numbers.stop
        tone = bursts(1, rate=8000)
        files = {f"{number:03}.wav": tone[:-2] + number.to_bytes(2, "little") for number in numbers}
        rows = [{"file_name": f"{n:03}.wav", "group": f"speaker {n // self.clips_per_speaker}"} for n in numbers]
        archive = zipped(files | {"metadata.jsonl": "\n".join(map(json.dumps, rows))})
        self.call("POST", "imports", archive, filename=f"clips{numbers.start}.zip")
        tasks = [task["id"] for task in self.tasks()[-len(answers):]]
        votes = [
            {"task": task, "annotator": f"writer {writer}", "label": text}
            for task, texts in zip(tasks, answers, strict=True) for writer, text in enumerate(texts)]
        self.service.load(self.root, votes, f"answers{numbers.start}.jsonl", "annotations")
        return tasks

    def tasks(self) -> list[dict]:
        return self.call("GET", "tasks", limit=500)["tasks"]

    def freeze(self, **options) -> dict:
        return self.call("POST", "versions", options)

    def export(self, version: str, *options: str) -> dict[str, dict]:
        """The rows of a version by their IDs, each with its `split`."""
        out = Path(tempfile.mkdtemp(dir=self.service.folder), "export")
        self.service.quorum(
            "export", "--project", self.root.rpartition("/")[2], "--version", version, "--format", "jsonl",
            "--fail-on", "none", "--out", out, *options)
        rows = [
            json.loads(line) | {"split": split} for split in ("train", "validation", "test")
            for file in out.glob("data/**/*.jsonl") if split in str(file.relative_to(out))
            for line in file.read_text().splitlines()]
        return {row["id"]: row for row in rows}

    def splits(self, version: str) -> dict[str, str]:
        return {id: row["split"] for id, row in self.export(version).items()}
