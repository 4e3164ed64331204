"""An interrupted export publishes nothing, and the next run reuses the shards that it finished."""

import dataclasses
import os
import shutil
import signal
import subprocess

import pytest

from support.exports import files_of, manifest_of
from support.program import quorum_binary
from support.stalled_exports import OPTIONS, stalled_export, wait_until_idle


def crash(project, format, out, lines):
    """Kills an export midway and returns its work folder. Its files are dated 1970, to recognise them later."""
    with stalled_export(project, format, out, lines):
        pass
    assert not out.exists()
    (work,) = out.parent.glob(".*.partial-*")
    for path in work.rglob("*"):
        os.utime(path, (0, 0))
    return work


def export(project, format, out, *options):
    done = project.export(format, out, *OPTIONS, *options)
    assert done.returncode == 0, done.stderr
    return done


def reused_shards(out):
    return [shard for shard in manifest_of(out)["shards"] if (out / shard["path"]).stat().st_mtime == 0]


@pytest.fixture(scope="module")
def expected(speech, tmp_path_factory):
    """The files of an uninterrupted WebDataset export."""
    out = tmp_path_factory.mktemp("uninterrupted") / "out"
    export(speech, "webdataset", out)
    return files_of(out)


def test_a_rerun_reuses_the_shards_of_two_crashed_runs(speech, expected, tmp_path):
    out = tmp_path / "out"
    for _ in range(2):
        crash(speech, "webdataset", out, lines=4)
    done = export(speech, "webdataset", out, "--threads", "3")
    rows = sum(shard["rows"] for shard in reused_shards(out))
    assert rows >= 9 and f"Resuming: {rows} of" in done.stderr
    assert files_of(out) == expected
    assert list(tmp_path.iterdir()) == [out]


@pytest.mark.slow
def test_a_refused_rerun_keeps_the_finished_shards(speech, tmp_path):
    out = tmp_path / "out"
    crash(speech, "webdataset", out, lines=4)
    assert speech.export("webdataset", out, *OPTIONS, "--group", "misspelled").returncode != 0
    export(speech, "webdataset", out)
    assert reused_shards(out)


@pytest.mark.slow
def test_per_example_files_are_reused(speech, tmp_path):
    whole, out = tmp_path / "whole", tmp_path / "out"
    lines = export(speech, "jsonl", whole, "--progress").stderr.count("progress ")
    crash(speech, "jsonl", out, lines=lines - 2)
    export(speech, "jsonl", out)
    assert reused_shards(out)
    assert files_of(out) == files_of(whole)


def test_a_damaged_shard_is_written_again(speech, expected, tmp_path):
    out = tmp_path / "out"
    for shard in crash(speech, "webdataset", out, lines=4).glob("*.tar"):
        with shard.open("r+b") as file:
            file.write(b"?")
    export(speech, "webdataset", out)
    assert files_of(out) == expected


def test_other_options_start_over(speech, tmp_path):
    out = tmp_path / "out"
    crash(speech, "webdataset", out, lines=4)
    export(speech, "webdataset", out, "--columns", "speaker")
    assert reused_shards(out) == []
    assert list(tmp_path.iterdir()) == [out]


def test_an_erasure_discards_the_finished_shards(speech, tmp_path):
    project = dataclasses.replace(speech, data=shutil.copytree(speech.data, tmp_path / "data"))
    out = tmp_path / "out"
    work = crash(project, "webdataset", out, lines=4)
    erase = ["erase", "--data", project.data, "--project", project.name, "--speaker", "speaker-0", "--yes"]
    subprocess.run([quorum_binary(), *erase], check=True)
    export(project, "webdataset", out)
    assert manifest_of(out)["version"]["erased"] > 0
    assert reused_shards(out) == [] and not work.exists()


@pytest.mark.slow
def test_the_first_of_two_concurrent_runs_to_finish_wins(speech, expected, tmp_path):
    out = tmp_path / "out"
    with stalled_export(speech, "webdataset", out, lines=4) as (slower, pipe):
        assert "Resuming" not in export(speech, "webdataset", out).stderr
        assert "already exists" in pipe.read()
        assert slower.wait() == 2
    assert files_of(out) == expected
    assert list(tmp_path.iterdir()) == [out]


@pytest.mark.slow
def test_ctrl_c_leaves_nothing(speech, tmp_path):
    with stalled_export(speech, "webdataset", tmp_path / "out", lines=2) as (process, pipe):
        process.send_signal(signal.SIGINT)
        wait_until_idle(process)
        assert "it was stopped" in pipe.read()
        assert process.wait() == 128 + signal.SIGINT
    assert list(tmp_path.iterdir()) == []
