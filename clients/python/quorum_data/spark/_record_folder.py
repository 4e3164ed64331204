"""Records in files, sorted by who reads them."""

import shutil
import uuid
from collections import Counter, defaultdict
from dataclasses import dataclass
from pathlib import Path

from ._records import headers

_BLOCK_BYTES = 1 << 20


@dataclass(frozen=True)
class RecordFolder:
    """Has a subfolder for each bucket, and one for each round's summaries. A task writes at most one file to each."""

    path: Path

    def bucket(self, number: int) -> Path:
        return self._subfolder(f"bucket-{number}")

    def summaries(self, round: int) -> Path:
        return self._subfolder(f"summaries-{round}")

    def files(self, round: int) -> list[Path]:
        """Return the files that a round has sent to any bucket."""
        return sorted(self.path.glob(f"bucket-*/{round}-*"))

    def add(self, records: Path, round: int, task: int) -> Counter[str]:
        """Distribute the output of a task, replacing that of an earlier attempt. Return its bytes by channel."""
        sizes: Counter[str] = Counter()
        ranges = defaultdict(list)
        for header, start, end in headers(records):
            sizes[header["channel"]] += end - start
            ranges[header["bucket"]].append((start, end))
        with open(records, "rb") as source:
            for bucket, own in ranges.items():
                folder = self.summaries(round) if bucket is None else self.bucket(bucket)
                # The program skips hidden files.
                partial = folder / f".{uuid.uuid4().hex}"
                with open(partial, "wb") as file:
                    for start, end in own:
                        source.seek(start)
                        for offset in range(start, end, _BLOCK_BYTES):
                            file.write(source.read(min(_BLOCK_BYTES, end - offset)))
                partial.replace(folder / f"{round}-{task}")
        return sizes

    def clear(self) -> None:
        for folder in [*self.path.glob("bucket-*"), *self.path.glob("summaries-*")]:
            shutil.rmtree(folder)

    def _subfolder(self, name: str) -> Path:
        folder = self.path / name
        folder.mkdir(exist_ok=True)
        return folder
