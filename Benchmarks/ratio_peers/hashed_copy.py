"""Joins a folder's FLAC files into one durable file, with its SHA-256: hashed_copy.py FOLDER"""

import hashlib
import os
import sys
import tempfile
from pathlib import Path

from stopwatch import print_timed


def join_files(paths: list[Path]) -> int:
    digest, buffer = hashlib.sha256(), memoryview(bytearray(256 * 1024))
    with tempfile.TemporaryFile(buffering=0) as joined:
        for path in paths:
            with path.open("rb", buffering=0) as file:
                while size := file.readinto(buffer):
                    digest.update(buffer[:size])
                    joined.write(buffer[:size])
        os.fsync(joined)
    return len(paths)


if __name__ == "__main__":
    clips = list(Path(sys.argv[1]).rglob("*.flac"))
    print_timed(lambda: join_files(clips))
