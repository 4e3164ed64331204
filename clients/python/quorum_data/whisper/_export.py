"""Reading the clips of an export that has Whisper's features."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import datasets
from huggingface_hub import DatasetCard

LANGUAGE_HELP = "the code of the Whisper language to use for all clips, such as es (default: each clip's own)"
MAX_SECONDS = 30
# The difference of two times can exceed a clip's length by a rounding error.
TOLERANCE = 1e-6


class Export:
    def __init__(self, folder: str) -> None:
        self.folder = Path(folder)
        if not (self.folder / "manifest.json").is_file():
            sys.exit(f"error: {folder} is not an export; unpack the download, and name the folder with manifest.json")
        datasets.disable_progress_bars()
        manifest = json.loads((self.folder / "manifest.json").read_bytes())
        #: Such as `whisper-80`.
        self.features: str = manifest.get("options", {}).get("features", {}).get("kind", "")
        if manifest["format"] not in ("parquet", "arrow") or not self.features.startswith("whisper"):
            sys.exit(
                f"error: {folder} was not made for Whisper; choose Whisper under Export, "
                "or export with --format parquet --features whisper-80"
            )
        if manifest["project"]["kind"] != "transcription":
            sys.exit(f"error: {folder} has no column of transcripts; for a form, export with --question")
        self._splits = datasets.load_dataset(str(self.folder.resolve()))
        #: The code of each clip's language, by its ID.
        self.languages = self._read_languages()

    @property
    def splits(self) -> list[str]:
        return list(self._splits)

    def clips(self, split: str) -> Any:
        """The features and the transcript of each clip of a split."""
        return self._short_clips(split).select_columns(["id", "input_features", "text"]).with_format("torch")

    def recordings(self, split: str) -> Iterator[tuple[str, bytes]]:
        """The ID and the FLAC file of each clip of a split."""
        clips = self._short_clips(split).select_columns(["id", "audio"])
        for row in clips.cast_column("audio", datasets.Audio(decode=False)):
            yield row["id"], row["audio"]["bytes"]

    def _short_clips(self, split: str) -> Any:
        """The clips of a split that Whisper hears to their end. It would learn to invent the rest of the others."""
        data = self._splits[split]
        times = data.select_columns(["id", "start", "end"])
        too_long = {row["id"] for row in times if row["end"] - row["start"] > MAX_SECONDS + TOLERANCE}
        if too_long:
            print(
                f"{split}: left out {len(too_long)} of {len(data)} clips for being longer than {MAX_SECONDS} s, "
                f"such as {min(too_long)}"
            )
        kept = [index for index, key in enumerate(times["id"]) if key not in too_long]
        return data.select(kept)

    def _read_languages(self) -> dict[str, str | None]:
        # Earlier releases wrote the codes only into the dataset card.
        stated = DatasetCard.load(self.folder / "README.md").data.get("language") or []
        shared = stated[0] if len(stated) == 1 else None
        with (self.folder / "lineage.jsonl").open("rb") as lines:
            return {row["id"]: row.get("whisper_language", shared) for row in map(json.loads, lines)}
