"""Precomputed features, compared with the extractors of transformers."""

import dataclasses
import io
import json
import math
import shutil
import sqlite3
import subprocess
import tarfile
from functools import cache

import numpy
import pytest
import soundfile

from support.exports import files_of, label_project
from support.recordings import SOUNDS

RATE = 16_000
OTHER_RATES = [8_000, 22_050, 44_100, 44_101, 48_000]
SWEPT_RATES = [44_100, 48_000]
NO_GATE = ["--fail-on", "none"]


def tone(frequency, rate, count):
    return 0.4 * numpy.sin(2 * numpy.pi * frequency * numpy.arange(count) / rate)


def sweep(rate):
    """Rises by 4 kHz a second up to 22 kHz, in samples that 24 bits hold exactly."""
    seconds = numpy.arange(int(5.5 * rate)) / rate
    return numpy.round(0.9 * numpy.sin(numpy.pi * 4000 * seconds**2) * 2**23) / 2**23


@cache
def clips():
    """Name -> samples at 16 kHz. The 8 kHz prompt plays at twice its speed, so it fills every band."""
    speech = soundfile.read(SOUNDS / "demo-instruct.wav", dtype="float32")[0][RATE:]
    return {
        "speech": speech[:50_001], "silence": numpy.zeros(RATE, "float32"), "0.1 s": speech[:RATE // 10],
        "30 s": speech[:30 * RATE], "31 s": speech[:31 * RATE], "24 bits": speech[:RATE] / 256,
    }


def upload(name, samples, rate, subtype):
    file = io.BytesIO()
    soundfile.write(file, (samples * 2**31).astype("int32"), rate, format="WAV", subtype=subtype)
    return f"{name}.wav", file.getvalue(), {"group": name}


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    """Each upload is one example."""
    uploads = [upload(name, samples, RATE, "PCM_24" if name == "24 bits" else "PCM_16")
               for name, samples in clips().items()]
    for rate in OTHER_RATES:
        aliasing = tone(8_200, rate, rate + 1) if rate > RATE else 0
        uploads.append(upload(str(rate), tone(0.44 * min(rate, RATE), rate, rate + 1) + aliasing, rate, "PCM_24"))
    uploads += [upload(f"sweep {rate}", sweep(rate), rate, "PCM_24") for rate in SWEPT_RATES]
    settings = {"name": "Features", "kind": "transcription", "guidelines": "", "labels": [], "policy": "1/1",
                "chunking": {"min": 40, "max": 80, "pause": 0.3}}
    return label_project(tmp_path_factory.mktemp("features") / "data", settings, uploads, lambda *_: "words")


@pytest.fixture(scope="module")
def features(project, tmp_path_factory):
    @cache
    def arrays_by_name(kind, dtype="float32"):
        out = tmp_path_factory.mktemp(kind)
        done = project.export("webdataset", out, "--features", kind, "--dtype", dtype, *NO_GATE)
        assert done.returncode == 0, done.stderr
        members = {}
        for shard in out.glob("*.tar"):
            with tarfile.open(shard) as tar:
                members |= {member.name: tar.extractfile(member).read() for member in tar}
        return {json.loads(members[name.split(".")[0] + ".json"])["group"]: numpy.load(io.BytesIO(content))
                for name, content in members.items() if name.endswith(".npy")}

    return arrays_by_name


def assert_close(actual, expected, tolerance, name=""):
    numpy.testing.assert_allclose(actual, expected, rtol=0, atol=tolerance, strict=True, err_msg=name)


@pytest.mark.slow
@pytest.mark.parametrize("bands", [80, 128])
def test_whisper_matches_transformers(features, bands, monkeypatch):
    from transformers.models.whisper import feature_extraction_whisper as whisper

    extractor = whisper.WhisperFeatureExtractor(feature_size=bands)
    # The PyTorch path has a single-precision FFT, and is itself more than 1e-5 from the NumPy path.
    for uses_torch, tolerance in [(False, 1e-6), (True, 1e-4)]:
        monkeypatch.setattr(whisper, "is_torch_available", lambda result=uses_torch: result)
        for name, samples in clips().items():
            expected = extractor(samples, sampling_rate=RATE).input_features[0]
            assert_close(features(f"whisper-{bands}")[name], expected, tolerance, name)


@pytest.mark.slow
def test_wav2vec2_matches_transformers(features):
    from transformers import Wav2Vec2FeatureExtractor

    for name, samples in clips().items():
        expected = Wav2Vec2FeatureExtractor()(samples, sampling_rate=RATE).input_values[0]
        assert_close(features("wav2vec2")[name], expected, 1e-5, name)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["whisper-80", "wav2vec2"])
def test_float16_rounds_like_numpy(features, kind):
    for name in clips():
        assert_close(features(kind, "float16")[name], features(kind)[name].astype("float16"), 0, name)


@pytest.mark.slow_variants
@pytest.mark.parametrize("rate", OTHER_RATES)
def test_resampling_adds_no_delay_and_no_aliases(features, rate):
    values = features("wav2vec2")[str(rate)]
    assert len(values) == math.ceil((rate + 1) * RATE / rate)
    # The filter rings at both ends, where the tone starts and stops abruptly.
    actual, expected = values[200:-200], tone(0.44 * min(rate, RATE), RATE, len(values))[200:-200]
    gain, offset = numpy.polyfit(expected, actual, 1)
    assert gain == pytest.approx(1 / expected.std(), rel=0.01)
    assert numpy.abs(gain * expected + offset - actual).max() < 1e-5


@pytest.mark.slow
@pytest.mark.parametrize("rate", SWEPT_RATES)
def test_a_sweep_is_as_clean_as_with_soxr_at_high_quality(features, rate):
    def faults(values):
        """The error up to 7.2 kHz and the aliases from 8.05 kHz on, in dB relative to the sweep."""
        passed, stopped = slice(1000, 28_800), slice(32_200, -1000)
        actual, ideal = values.astype("float64"), sweep(RATE)[passed]
        gain, offset = numpy.polyfit(ideal, actual[passed], 1)
        actual = (actual - offset) / gain
        return 10 * numpy.log10(numpy.array([(actual[passed] - ideal).var(), actual[stopped].var()]) / ideal.var())

    command = f"ffmpeg -v error -f f32le -ar {rate} -i - -af aresample={RATE}:resampler=soxr:precision=20 -f f32le -"
    done = subprocess.run(command.split(), input=sweep(rate).astype("<f4").tobytes(), capture_output=True, check=True)
    ours, theirs = faults(features("wav2vec2")[f"sweep {rate}"]), faults(numpy.frombuffer(done.stdout, "<f4"))
    assert (ours < theirs + 1).all() and ours[1] < -120, (ours, theirs)


@pytest.mark.slow
def test_threads_do_not_change_the_bytes(project, tmp_path):
    for threads in ("1", "4"):
        done = project.export("parquet", tmp_path / threads, "--features", "whisper-80", "--threads", threads, *NO_GATE)
        assert done.returncode == 0, done.stderr
    assert files_of(tmp_path / "1") == files_of(tmp_path / "4")


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "truncates"), [("log-mel-80", True), ("wav2vec2", False)])
def test_truncation_is_reported(project, tmp_path, kind, truncates):
    done = project.export("parquet", tmp_path / "out", "--features", kind, *NO_GATE)
    for text in (done.stderr, (tmp_path / "out/README.md").read_text()):
        assert ("1 recording is longer than 30 s" in text) == truncates


@pytest.mark.slow
@pytest.mark.parametrize("damage", [
    lambda flac: flac[:20], lambda flac: flac[:len(flac) // 2], lambda flac: flac[:9000] + bytes(50) + flac[9050:],
], ids=["header", "truncated", "overwritten"])
def test_a_damaged_recording_without_a_hash_is_named(project, tmp_path, damage):
    copy = dataclasses.replace(project, data=shutil.copytree(project.data, tmp_path / "data"))
    longest = max(copy.data.glob("media/**/*.flac"), key=lambda path: path.stat().st_size)
    longest.write_bytes(damage(longest.read_bytes()))
    with sqlite3.connect(copy.data / "quorum.sqlite") as database:
        database.execute("UPDATE chunk SET media_sha256 = NULL")
    database.close()
    done = copy.export("parquet", tmp_path / "out", "--features", "wav2vec2", *NO_GATE)
    assert done.returncode == 2
    assert '"31 s.wav"' in done.stderr and "cannot be decoded" in done.stderr
    assert not (tmp_path / "out").exists()


def test_dtype_needs_features(project, tmp_path):
    done = project.export("parquet", tmp_path / "out", "--dtype", "float16")
    assert done.returncode == 2
    assert "add --features" in done.stderr
