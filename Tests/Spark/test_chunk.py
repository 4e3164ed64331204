"""`quorum_data.spark.chunk` writes the chunks of `quorum chunk`, in shards that the usual readers load."""

import json
import subprocess
from pathlib import Path

import datasets
import numpy
import pytest
import soundfile
import webdataset

from quorum_data.spark import chunk
from spark_support import failing
from support.python_package import quorum_data
from support.recordings import recording

SETTINGS = {"min": 0.5, "max": 2, "detector": "energy"}


@pytest.fixture(scope="module")
def talks(tmp_path_factory):
    """Five recordings, two of them with the same name, beside a file that is none."""
    folder = tmp_path_factory.mktemp("talks")
    (folder / "day 2").mkdir()
    for seed, name in enumerate(["a.wav", "b.1.wav", "ü+%20.wav", "day 2/a.wav", "day 2/c.wav"]):
        (folder / name).write_bytes(recording([f"digits/{digit}" for digit in range(seed, seed + 4)], seed))
    (folder / "notes.txt").write_text("These are not sounds.")
    return folder


def expected_chunks(paths, name=str):
    """The audio and the times of each chunk by its id, from one machine."""
    return {
        f"{name(path)}#{number}": (Path(row.path).read_bytes(), row.start, row.end)
        for path in sorted(paths, key=str)
        for number, row in enumerate(quorum_data.chunk(path, **SETTINGS).itertuples())
    }


def test_parquet_loads_as_audio_and_survives_a_retry(spark, talks, tmp_path):
    with failing(spark, tmp_path, "*chunk*c.wav") as has_failed:
        result = chunk(talks, tmp_path / "out", pattern="*.wav", shards=2, **SETTINGS)
    assert has_failed()

    expected = expected_chunks(talks.rglob("*.wav"))
    assert (result.recordings, result.chunks, result.skipped) == (5, len(expected), [])
    assert result.seconds == pytest.approx(sum(soundfile.info(path).duration for path in talks.rglob("*.wav")))
    assert len(list((tmp_path / "out/data").glob("part-*"))) == 2
    loaded = datasets.load_dataset(result.out, split="train", cache_dir=tmp_path / "cache")
    assert isinstance(loaded.features["audio"], datasets.Audio)
    rows = loaded.cast_column("audio", datasets.Audio(decode=False))
    assert [(row["id"], (row["audio"]["bytes"], row["start"], row["end"])) for row in rows] == list(expected.items())


def test_one_cache_serves_each_output_its_own_chunks(spark, talks, tmp_path):
    for name in ("a.wav", "c.wav"):
        result = chunk(talks / "day 2", tmp_path / name / "out", pattern=name, **SETTINGS)
        loaded = datasets.load_dataset(result.out, split="train", cache_dir=tmp_path / "cache")
        assert {source.rpartition("/")[2] for source in loaded["source"]} == {name}


def test_webdataset_from_and_to_another_file_system(spark, talks, remote, tmp_path):
    # It is read in two pieces.
    long = tmp_path / "long.wav"
    soundfile.write(long, numpy.random.default_rng(1).normal(0, 0.1, (48_000 * 12, 2)), 48_000, subtype="FLOAT")
    good = [long, talks / "ü+%20.wav", talks / "day 2/a.wav"]
    paths = [remote(path) for path in [*good, long, talks / "notes.txt", talks / "absent.wav"]]
    frame = spark.createDataFrame([(path,) for path in paths], "file string")

    with pytest.warns(quorum_data.QuorumWarning, match="skipped recordings: 2"):
        result = chunk(frame, remote(tmp_path / "out"), column="file", layout="webdataset", on_error="skip", **SETTINGS)

    listed = [json.loads(line) for line in (tmp_path / "out/problems.jsonl").read_text().splitlines()]
    assert listed == [vars(problem) for problem in result.skipped]
    assert [(problem.source, problem.code) for problem in result.skipped] == [
        (remote(talks / "absent.wav"), "not_found"),
        (remote(talks / "notes.txt"), "not_audio"),
    ]
    shards = sorted((tmp_path / "out/data").glob("[!._]*"))
    assert [shard.name for shard in shards] == ["chunks-000000.tar", "chunks-000001.tar"]
    for shard in shards:
        assert not subprocess.run(["tar", "-tf", shard], check=True, capture_output=True).stderr
    samples = list(webdataset.WebDataset(list(map(str, shards)), shardshuffle=False))
    records = [json.loads(sample["json"]) for sample in samples]
    assert len({sample["__key__"] for sample in samples}) == result.chunks
    assert {
        record["id"]: (sample["flac"], record["start"], record["end"])
        for sample, record in zip(samples, records, strict=True)
    } == expected_chunks(good, remote)


def test_a_bad_recording_is_named_and_nothing_is_left(spark, talks, tmp_path):
    with pytest.raises(quorum_data.CommandError) as caught:
        chunk([talks / "notes.txt"], tmp_path / "out")
    assert caught.value.code == "not_audio"
    assert str(caught.value).startswith(f"{talks}/notes.txt: ") and "\n" not in str(caught.value)
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize(
    ("paths", "out", "options", "code"),
    [
        ("*.wav", ".", {}, "output_exists"),
        ("*.mp3", "out", {}, "not_found"),
        (".", "out", {"pattern": "*.mp3"}, "empty"),
        ("a.wav", "out", {"min": 9, "max": 1, "on_error": "skip"}, "usage"),
    ],
)
def test_mistakes_are_refused(spark, talks, tmp_path, paths, out, options, code):
    with pytest.raises(quorum_data.CommandError) as caught:
        chunk(talks / paths, tmp_path / out, **options)
    assert caught.value.code == code
    assert tmp_path.exists()
