"""Transcription projects whose labels are imported with their recordings."""

import json
import uuid
from pathlib import Path

from support.corpora import zipped
from support.cuts import bursts
from support.gate import Project


def tones(count: int = 1) -> bytes:
    """A recording of `count` times 1.8 s. No two have the same bytes."""
    return bursts(count, rate=8000)[:-4] + uuid.uuid4().bytes[:4]


class Transcribed(Project):
    def __init__(self, site):
        super().__init__(site.lead, site.data, "transcription")

    def load(self, files: dict, query: str = "") -> "Transcribed":
        self._send(f"imports?filename=files.zip&as=annotations{query}", zipped(files))
        return self

    def add_clips(self, rows: list[dict]) -> "Transcribed":
        """Adds `0.wav`, `1.wav` and so on, with each row's `audio` or a short tone."""
        files = {f"{number}.wav": row.pop("audio", None) or tones() for number, row in enumerate(rows)}
        lines = [json.dumps(row | {"file_name": name}) for name, row in zip(files, rows, strict=True)]
        return self.load(files | {"metadata.jsonl": "\n".join(lines)})

    def version(self, test: float = 0) -> dict:
        return self.call("POST", "versions", {"ratios": {"train": 1 - test, "validation": 0, "test": test}})

    def exported(self, format: str, version: dict | None = None, **options) -> Path:
        """Exports a version, by default a new one, without the quality gate."""
        version = version or self.version()
        request = {"format": format, "fail_on": "none"} | options
        job = self.ended(self.call("POST", f"versions/{version['name']}/exports", request))
        assert job["state"] == "done", job
        return self.frozen.data / "exports" / version["digest"] / job["export_name"]


def caveat_rows(export: Path, words: str) -> int:
    caveats = json.loads((export / "manifest.json").read_text()).get("caveats", [])
    return sum(each["rows"] for each in caveats if words in each["reason"])
