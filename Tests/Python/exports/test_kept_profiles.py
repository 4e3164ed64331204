"""The levels and fingerprints that the quality gate keeps between exports."""

import base64
import json
import os
import struct
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy
import pytest

from support.erasure import Deployment, deployment
from support.gate import Project
from support.server import PATIENCE_SECONDS, wait_for

ON_SQLITE = pytest.mark.parametrize("service", ["sqlite"], indirect=True)


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("profiles"), request.param) as running:
        yield running


class Speech:
    """A version with one chunk in each of two splits. No profiles are kept at first."""

    def __init__(self, service: Deployment, *, leaks: bool):
        self.service = service
        self.project = Project(service.client(), service.data, "transcription").add_speech(leaks=leaks).freeze()
        self.root = f"/projects/{self.project.id}"
        service.sql("DELETE FROM chunk_profile")

    def gate(self, checks="leakage.audio", **environment) -> dict:
        out = self.service.folder / uuid.uuid4().hex
        command = self.project.frozen.export_command(
            "parquet", out, "--json", "--fail-on", checks, "--accept", "A test", *self.service.database)
        done = subprocess.run(
            command, capture_output=True, check=True, timeout=PATIENCE_SECONDS, env=os.environ | environment)
        return json.loads(done.stdout)["gate"]

    def kept(self) -> list[tuple]:
        return self.service.sql("SELECT chunk, stamp, profile FROM chunk_profile ORDER BY chunk")

    def keep_fingerprints(self, *fingerprints: numpy.ndarray) -> None:
        self.gate()
        for (chunk, _, profile), words in zip(self.kept(), fingerprints, strict=True):
            frames = words.tobytes() + b"\1" * len(words)
            encoded = base64.b64encode(struct.pack("<q", len(frames)) + base64.b64decode(profile)[8:128] + frames)
            self.service.sql(f"UPDATE chunk_profile SET profile = '{encoded.decode()}' WHERE chunk = {chunk}")

    def files(self) -> list[Path]:
        keys = self.service.sql("SELECT media_key FROM chunk JOIN chunk_profile ON chunk = id")
        return [self.service.data / "media" / key for (key,) in keys]


def test_concurrent_and_later_exports_find_the_same(service):
    speech, checks = Speech(service, leaks=True), "leakage.audio,stats.audio"
    with ThreadPoolExecutor() as pool:
        first, second = pool.map(speech.gate, [checks] * 2)
    assert len(speech.kept()) == 2
    assert first == second == speech.gate(checks)
    assert any("0 of them with identical samples" in failure["summary"] for failure in first["failures"])


@pytest.mark.slow
def test_a_profile_is_used_unless_it_is_outdated_or_incomplete(service):
    speech = Speech(service, leaks=False)
    assert speech.gate()["verdict"] == "pass"
    kept = speech.kept()
    make_equal = f"UPDATE chunk_profile SET profile = '{kept[0][2]}'"
    service.sql(make_equal)
    assert speech.gate()["verdict"] == "fail"
    for change in ["stamp = '0' || SUBSTR(stamp, 2)", "profile = SUBSTR(profile, 1, 400)"]:
        service.sql(make_equal)
        service.sql(f"UPDATE chunk_profile SET {change}")
        assert speech.gate()["verdict"] == "pass"
        assert speech.kept() == kept


@pytest.mark.slow
@ON_SQLITE
def test_a_changed_file_without_a_hash_is_measured_again(service):
    speech = Speech(service, leaks=False)
    assert speech.gate()["verdict"] == "pass"
    first, second = speech.files()
    # With its hash, the file would be refused as damaged.
    service.sql("UPDATE chunk SET media_sha256 = NULL")
    second.write_bytes(first.read_bytes())
    assert speech.gate()["verdict"] == "fail"


@pytest.mark.slow
@ON_SQLITE
def test_one_equal_word_reveals_a_copy_among_fingerprints_on_disk(service, tmp_path):
    speech = Speech(service, leaks=False)
    original = numpy.random.default_rng(0).integers(2**31, size=900_000, dtype="uint32") * 2
    copy = original[7:] + 1
    copy[-1] = original[-1]
    speech.keep_fingerprints(original, copy)
    for folder in (tmp_path, tmp_path / "missing"):
        assert speech.gate(TMPDIR=str(folder))["verdict"] == "fail"
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
@ON_SQLITE
def test_words_that_are_equal_by_chance_do_not_hide_a_noisy_copy(service):
    speech, generator = Speech(service, leaks=False), numpy.random.default_rng(0)
    original, *noise = generator.integers(2**32, size=(3, 900_000), dtype="uint32")
    copy = original ^ (noise[0] & noise[1] | 1)
    copy[::500] = generator.choice(original, size=1800)
    copy[123_456] = original[123_456]
    speech.keep_fingerprints(original, copy)
    assert speech.gate()["verdict"] == "fail"


@pytest.mark.slow
@pytest.mark.parametrize("end", ["retention", "purge"])
def test_profiles_go_with_their_recordings(service, end):
    speech = Speech(service, leaks=False)
    speech.gate()
    service.erase(speech.root, speaker="ada")
    assert len(speech.kept()) == 1
    if end == "purge":
        service.purge(speech.root)
    else:
        service.call("PUT", f"{speech.root}/storage/rules", {"retention": {"media_days": 0}})
    service.restart()
    wait_for(lambda: not speech.kept(), "the profile to go")
