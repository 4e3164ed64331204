"""From exported examples back to the exact samples of their sources, and forward again."""

import json
import random
import subprocess
import tarfile

import numpy
import pyarrow.parquet as parquet

from support.exports import lineage_of, sha256_of
from support.program import quorum_binary
from support.speech_projects import decoded, freeze_speech_projects, lines_of
from support.text_projects import exported


def tar_recording(shard, row):
    with tarfile.open(shard) as tar:
        return tar.extractfile([member for member in tar if member.name.endswith(".flac")][row]).read()


def listed_recording(column):
    return lambda shard, row: (shard.parent / json.loads(lines_of(shard)[row])[column]).read_bytes()


# Each finds a recording by the lineage's shard and row alone.
READERS = {
    "parquet": lambda shard, row: parquet.read_table(shard)["audio"][row]["bytes"].as_py(),
    "webdataset": tar_recording,
    "nemo-tarred": tar_recording,
    "lhotse-shar": tar_recording,
    "jsonl": listed_recording("file_name"),
    "nemo": listed_recording("audio_filepath"),
    "common-voice": lambda shard, row: (shard.parent / "clips" / lines_of(shard)[row + 1].split("\t")[1]).read_bytes(),
}


def traced(project, *subject):
    """The number of matching examples in each export, by the hash of its manifest."""
    command = [quorum_binary(), "lineage", "--data", project.data, "--project", project.name, "--json", *subject]
    [version] = json.loads(subprocess.check_output(command))["versions"]
    assert version["digest"] == project.digest
    return {found["export"]["manifest_sha256"]: found["matches"] for found in version["exports"]}


def test_100_random_examples_lead_to_their_sources_and_back(tmp_path):
    project = freeze_speech_projects(tmp_path / "data", words_per_source=20)["transcription"]
    lineages, manifests = {}, {}
    # Kaldi and SRT skip some examples, which must then not be traced to them.
    for format in [*READERS, "kaldi", "srt"]:
        folder = exported(project, format, tmp_path / format, "--shard-size", "200000")
        lineages[format] = {line["id"]: line for line in lineage_of(folder)}
        manifests[format] = sha256_of((folder / "manifest.json").read_bytes())

    for example in random.Random(0).sample(sorted(lineages["parquet"]), 100):
        for format, read in READERS.items():
            line = lineages[format][example]
            samples, rate = decoded(read(tmp_path / format / line["shard"], line["row"]))
            source, source_rate = decoded(project.uploads[line["source"]["sha256"]])
            chunk = line["chunk"]
            assert rate == source_rate == chunk["sample_rate"]
            numpy.testing.assert_array_equal(samples, source[chunk["start_sample"] : chunk["end_sample"]])
        expected = {manifests[format]: 1 for format, lines in lineages.items() if example in lines}
        assert traced(project, "--example", example) == expected

    for sha256 in project.uploads:
        assert traced(project, "--source", sha256) == {
            manifests[format]: sum(line["source"]["sha256"] == sha256 for line in lines.values())
            for format, lines in lineages.items()
        }
