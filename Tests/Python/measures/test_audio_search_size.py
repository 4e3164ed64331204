"""Recordings that share their sounds with many others hide no copy, and what is not decoded is named."""

import numpy
import pandas
import pytest
import soundfile

from support.audio_tables import listed
from support.measure import measure, run
from support.recordings import SOUNDS

RATE = 8000
# Pieces that start at multiples of the fingerprint's step have the same words wherever they stand.
STEP = 128


@pytest.fixture(scope="module")
def speech():
    return soundfile.read(SOUNDS / "demo-instruct.wav")[0]


def altered(samples, seed):
    return 0.7 * samples + numpy.random.default_rng(seed).normal(0, 0.02 * samples.std(), len(samples))


def written(folder, **splits):
    for split, recordings in splits.items():
        paths = [folder / f"{split}-{row}.wav" for row in range(len(recordings))]
        for path, samples in zip(paths, recordings, strict=True):
            soundfile.write(path, samples, RATE)
        listed(folder / "data" / f"{split}.csv", paths)
    return folder / "data"


def twins(data):
    check, = measure(data, "--checks", "leakage.audio", "--examples", 100)["checks"]
    return {each["row"]: each["twin_row"] for each in check["examples"]}


def test_a_copy_is_found_behind_many_recordings_with_the_same_fingerprint_words(speech, tmp_path):
    original = numpy.pad(speech[RATE:RATE + 200 * STEP], 20 * STEP)
    padded = numpy.pad(original, 30 * STEP)
    # Every moment of the original, in an order that matches nowhere for long.
    medley = numpy.concatenate([padded[start * STEP:(start + 60) * STEP] for start in range(240, -1, -30)])
    crowd = [numpy.append(medley, row / 1000) for row in range(40)]
    assert twins(written(tmp_path, train=[original, *crowd], test=[altered(original, 0)])) == {0: 0}


@pytest.mark.slow
def test_a_recurring_jingle_does_not_hide_the_alignment_of_a_trimmed_copy(speech, tmp_path):
    def broadcast(seed):
        dice = numpy.random.default_rng(seed)
        jingle = speech[(seed + 1) * 2 * RATE:][:90 * STEP]
        items = [dice.normal(0, jingle.std(), STEP * dice.integers(20, 60)) for _ in range(60)]
        return numpy.concatenate([part for item in items for part in (jingle, item)])

    train = [broadcast(seed) for seed in range(12)]
    test = [altered(samples[len(samples) * 2 // 5:], 0) for samples in train]
    assert twins(written(tmp_path, train=train, test=test)) == {row: row for row in range(len(train))}


@pytest.mark.slow
def test_all_but_one_of_many_copies_of_a_recording_are_surplus(speech, tmp_path):
    data = written(tmp_path, train=[speech[RATE:3 * RATE] * (1 - row / 1000) for row in range(80)])
    run(data, "--checks", "duplicates.audio", "--rows", tmp_path / "rows")
    assert pandas.read_csv(tmp_path / "rows/duplicates.audio.csv")["surplus"].tolist() == [False] + [True] * 79


@pytest.mark.slow
def test_headline_names_recordings_that_were_not_decoded(speech, tmp_path):
    data = written(tmp_path, train=[speech[:2 * RATE], speech[2 * RATE:4 * RATE]], test=[speech[4 * RATE:6 * RATE]])

    def headline():
        return " ".join(run(data, "--checks", "leakage.audio").stdout.split())

    assert "Not searched" not in headline()
    (tmp_path / "train-0.wav").write_bytes(b"RIFF nothing")
    assert "could not be decoded here: copies of recordings in 1 of 3 rows." in headline()
    for path in tmp_path.glob("*.wav"):
        path.write_bytes(b"RIFF nothing")
    assert "could not be decoded here: copies of recordings." in headline()


@pytest.mark.slow
def test_headline_says_that_recordings_of_the_reference_are_not_searched(speech, tmp_path):
    data = written(tmp_path, train=[speech[:2 * RATE]], benchmark=[speech[:2 * RATE]])
    report = run(data / "train.csv", "--reference", data / "benchmark.csv").stdout
    assert "Not searched: copies of the reference's recordings." in " ".join(report.split())
