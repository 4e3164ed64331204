"""`kill -9` at random moments never leaves half an export, and a rerun completes it."""

import random
import shutil
import signal
import subprocess
import time

import pytest

from support.exports import files_of

KILLS_PER_FORMAT = 10
OPTIONS = ["--features", "whisper-80", "--shard-size", "3MB", "--fail-on", "none"]


@pytest.mark.parametrize("format", ["parquet", "webdataset", "jsonl", "lhotse-shar", "mds"])
def test_a_killed_export_is_whole_or_absent(speech, tmp_path, format):
    out = tmp_path / "out"
    command = speech.export_command(format, out, *OPTIONS)
    start = time.monotonic()
    subprocess.run(command, check=True)
    duration = time.monotonic() - start
    expected = files_of(out)

    moments = random.Random(format)
    kills = 0
    while kills < KILLS_PER_FORMAT:
        shutil.rmtree(out)
        # The second kill hits a run that is resuming.
        for _ in range(2):
            with subprocess.Popen(command) as process:
                try:
                    process.wait(moments.uniform(0, duration))
                except subprocess.TimeoutExpired:
                    process.kill()
            assert process.returncode in (0, -signal.SIGKILL)
            kills += process.returncode != 0
            if out.exists():
                break
        else:
            subprocess.run(command, check=True)
        assert files_of(out) == expected
        assert list(tmp_path.iterdir()) == [out]
