"""A recording whose timed draft is corrected, frozen and exported."""

import itertools
import json
import subprocess
from pathlib import Path

import pysubs2

from support.cuts import bursts, current_tasks, download
from support.predict import import_file, project_options
from support.program import quorum_binary
from support.server import wait_for
from support.transcripts import whisper

numbers = itertools.count()


def spoken(text: str, step: float = 0.35) -> list[tuple[str, float, float]]:
    """Each word with its start and end. `_` is a pause."""
    return [
        (word, round(0.2 + step * index, 3), round(0.2 + step * (index + 0.9), 3))
        for index, word in enumerate(text.split()) if word != "_"]


def cues_of(path: Path) -> list[tuple[float, float, str]]:
    """What pysubs2 reads, which must be what ffmpeg reads."""
    command = ["ffmpeg", "-v", "warning", "-i", path, "-f", "srt", "-"]
    converted = subprocess.run(command, capture_output=True, check=True)
    own, other = (
        [(cue.start / 1000, cue.end / 1000, cue.plaintext) for cue in cues]
        for cues in (pysubs2.load(str(path)), pysubs2.SSAFile.from_string(converted.stdout.decode().replace("\r", ""))))
    assert own == other and not converted.stderr
    return own


def assert_within(cues, text: str, length: int = 42, lines: int = 2, seconds: float = 7) -> None:
    assert "".join("".join(cue[2] for cue in cues).split()) == "".join(text.split())
    for start, end, shown in cues:
        assert 0 < round(end - start, 3) <= seconds and len(shown.splitlines()) <= lines, shown
        assert max(map(len, shown.splitlines())) <= length, shown
    assert all(first[1] <= second[0] for first, second in itertools.pairwise(cues))


class Talk:
    """By default, one task of 18 seconds."""

    def __init__(self, site, folder: Path, audio: bytes | None = None, name: str = "talk.wav", **settings):
        self.site, self.folder = site, folder
        defaults = {"policy": "1/1", "chunking": {"min": 20, "max": 60, "pause": 0.2}}
        self.project = site.create_project(f"Timed {next(numbers)}", **defaults | settings)
        self.root = f"/api/v1/projects/{self.project['id']}"
        site.upload(self.project, name, audio or bursts(10), group="Ann")

    @property
    def tasks(self) -> list[dict]:
        return current_tasks(self.site.lead, self.project)

    def load(self, name: str, content: str, subject: str = "predictions") -> "Talk":
        (self.folder / name).write_text(content)
        report = import_file(self.site, self.project, self.folder / name, "--as", subject)
        assert "error" not in report, report
        return self

    def draft(self, words, subject: str = "predictions", space: str = " ") -> "Talk":
        text = space.join(word for word, *_ in words)
        return self.load("talk.json", whisper([(words[0][1], words[-1][2], text, words)]), subject)

    def correct(self, *labels: str) -> "Talk":
        for label in labels:
            served = self.site.lead.call("POST", f"{self.root}/assignments")["assignment"]
            self.site.lead.call("POST", f"/api/v1/assignments/{served['id']}/annotation", {"answer": label})
        return self

    def freeze(self) -> dict:
        return self.site.lead.call("POST", f"{self.root}/versions", {})

    def run(self, format: str, *options) -> subprocess.CompletedProcess:
        self.out = self.folder / f"export-{next(numbers)}"
        where = [*project_options(self.site, self.project), "--version", self.freeze()["name"], "--out", self.out]
        command = [quorum_binary(), "export", *where, "--fail-on", "none", "--format", format, *options]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    def export(self, format: str, *options) -> Path:
        """Returns the only shard, and keeps the warnings."""
        done = self.run(format, "--json", *options)
        assert done.returncode == 0, done.stdout + done.stderr
        self.warnings = done.stderr
        [shard] = json.loads(done.stdout)["shards"]
        return self.out / shard["path"]

    def words(self, *options) -> list[tuple[str, float, float, bool]]:
        rows = map(json.loads, self.export("jsonl", "--columns", "word-times", *options).read_text().splitlines())
        return [tuple(word.values()) for row in rows for word in row["word_times"]]

    def captions(self, *options, format: str = "srt") -> list[tuple[float, float, str]]:
        return cues_of(self.export(format, "--style", "captions", *options))

    def job(self, **request) -> str:
        """Exports on the server, and returns the text of the only shard."""
        path = self.export_on_server(**{"fail_on": "none"} | request)
        [shard] = self.site.lead.call("GET", path)["shards"]
        return download(self.site.lead, f"{path}/{shard['path']}").decode()

    def export_on_server(self, **request) -> str:
        """Returns the export's path in the API."""
        client, path = self.site.lead, f"{self.root}/versions/{self.freeze()['name']}/exports"
        job = client.call("POST", path, request)

        def has_ended() -> bool:
            jobs = client.call("GET", f"{self.root}/version-jobs")["jobs"]
            job.update(next(each for each in jobs if each["id"] == job["id"]))
            return job["state"] not in ("queued", "running")

        wait_for(has_ended, "the export", 400)
        assert job["state"] == "done", job
        return f"{path}/{job['export_name']}"
