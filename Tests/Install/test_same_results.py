"""The bundled libraries give the same results as Debian's full FFmpeg and ICU."""

import hashlib
import json
import re
import shlex
import subprocess

import pandas
import pytest
import soundfile

from samples import checks, encode_speech, reviews
from support.program import REPOSITORY

VIDEO = "-f lavfi -i testsrc=size=64x48:rate=25"
RECORDINGS = {
    **dict.fromkeys(["a.wav", "a.w64", "a.aiff", "a.au", "a.caf", "a.flac", "a.wv", "a.tta", "a.mp2", "a.mp3"], ""),
    **dict.fromkeys(["a.aac", "a.m4a", "a.ogg", "a.opus", "a.spx", "a.wma", "a.gsm", "a.eac3", "a.voc"], ""),
    "alac.m4a": "-c:a alac",
    "mulaw.wav": "-c:a pcm_mulaw",
    "adpcm.wav": "-c:a adpcm_ms",
    "dts.mka": "-c:a dca -strict -2",
    "h264.mp4": f"{VIDEO} -c:v libx264 -c:a aac -ac 2",
    "h264.mov": f"{VIDEO} -c:v libx264 -c:a pcm_s24le",
    "h264.mkv": f"{VIDEO} -c:v libx264 -c:a ac3 -ac 6 -ar 48000",
    "h264.avi": f"{VIDEO} -c:v libx264 -c:a mp2",
    "h264.flv": f"{VIDEO} -c:v libx264 -c:a aac",
    "late-audio.ts": f"{VIDEO} -c:v libx264 -c:a aac -af asetpts=PTS+1/TB",
    "late-audio.mkv": f"{VIDEO} -c:v libx264 -c:a libopus -af asetpts=PTS+1/TB",
    "late-audio.mpg": f"{VIDEO} -c:v mpeg2video -bf 2 -c:a mp2 -af asetpts=PTS+1/TB",
    "late-audio-hevc.mkv": f"{VIDEO} -c:v libx265 -c:a aac -af asetpts=PTS+1/TB",
    "vp9.webm": f"{VIDEO} -c:v libvpx-vp9 -deadline realtime -c:a libopus",
    "theora.ogv": f"{VIDEO} -c:v libtheora -c:a libvorbis",
    "film.wmv": VIDEO,
}
TEXTS = {
    "en": ("Mr. Smith met Prof. Jones at the café. They talked for hours about nothing much. ", "windows-1252"),
    "de": ("Prof. Müller kam z.B. am Montag. Die Größe der Straße überraschte ihn sehr. ", "utf-16"),
    "ru": ("Сегодня на улице хорошая погода. Мы долго гуляли по старому городу. ", "koi8-r"),
    "ja": ("今日はとても良い天気です。私たちは古い町を長い間散歩しました。", "shift_jis"),
    "zh": ("今天的天气非常好。我们在老城里散步了很长时间。", "gb18030"),
    "th": ("วันนี้อากาศดีมากพวกเราเดินเล่นในเมืองเก่าเป็นเวลานาน", "utf-8"),
}


@pytest.fixture(scope="module")
def recordings(tmp_path_factory):
    folder = tmp_path_factory.mktemp("recordings")
    for name, options in RECORDINGS.items():
        encode_speech(folder / name, options)
    return sorted(folder.iterdir())


@pytest.fixture
def reference(system, products):
    """Runs the unbundled program on the system's files."""
    return lambda arguments: subprocess.check_output([products / "quorum", *shlex.split(arguments)], cwd=system.data)


def digests(folder):
    files = [path for path in folder.rglob("*") if path.is_file()]
    assert files
    return {str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest() for path in files}


def assert_same_chunks(system, reference, arguments):
    system.run(f"quorum chunk {arguments} --out actual")
    reference(f"chunk {arguments} --out expected")
    assert digests(system.data / "actual") == digests(system.data / "expected")


def assert_same_report(system, reference, arguments):
    command = f"measure {arguments} --json - --fail-on none"
    actual, expected = (checks(json.loads(text)) for text in (system.run(f"quorum {command}"), reference(command)))
    for check in (*actual.values(), *expected.values()):
        check.pop("seconds", None)
    assert actual == expected


def test_recordings_and_videos(system, reference, recordings):
    for path in recordings:
        (system.data / path.name).write_bytes(path.read_bytes())
    names = " ".join(path.name for path in recordings)
    assert_same_chunks(system, reference, f"{names} --detector silero --probabilities --rate 16000 --min 1 --max 3")


def test_amr_differs_by_rounding_at_most(system, reference):
    """This decoder's last bit depends on the version of glibc's math functions."""
    fixture = REPOSITORY / "Tests/Swift/chunker/AudioChunkerTests/Fixtures/speech.amr"
    (system.data / "a.amr").write_bytes(fixture.read_bytes())
    system.run("quorum chunk a.amr --out actual")
    reference("chunk a.amr --out expected")
    actual, expected = (soundfile.read(system.data / name / "chunk-00000.flac")[0] for name in ("actual", "expected"))
    assert actual == pytest.approx(expected, abs=2**-15)


@pytest.mark.parametrize("language", TEXTS)
def test_sentences_and_encodings(system, reference, language):
    text, encoding = TEXTS[language]
    (system.data / "text.txt").write_text(text * 100, encoding=encoding)
    assert_same_chunks(system, reference, f"text.txt --language {language}")


def test_words_and_languages(system, reference):
    texts = [f"{text} {number}" for text, _ in TEXTS.values() for number in range(30)]
    pandas.DataFrame({"text": texts}).to_csv(system.data / "texts.csv", index=False)
    assert_same_report(system, reference, "texts.csv")


@pytest.mark.parametrize("name", ["a.csv.gz", "a.csv.bz2", "a.csv.xz", "größe.csv.zip"])
def test_compressed_tables(system, reference, name):
    reviews().to_csv(system.data / name, index=False)
    assert_same_report(system, reference, name)


def test_workbook(system, reference):
    fixture = REPOSITORY / "Tests/Swift/measures/TableIOTests/Fixtures/people.xlsx"
    (system.data / "a.xlsx").write_bytes(fixture.read_bytes())
    assert_same_report(system, reference, "a.xlsx")


@pytest.mark.parametrize("options", ["", "--memory 1GB"])
def test_parquet_and_arrow_with_time_zones(system, reference, options):
    table = reviews().assign(written=pandas.date_range("2024-03-01", periods=200, tz="Europe/Berlin"))
    table.to_parquet(system.data / "train.parquet", compression="zstd")
    table.tail(50).to_feather(system.data / "test.arrow")
    assert_same_report(system, reference, f"--train train.parquet --test test.arrow {options}")


def test_durations_are_formatted_in_any_locale(system):
    (system.data / "votes.csv").write_text("task,annotator,label\n1,a,cat\n1,b,cat\n")
    assert re.search(r"\d\.\d{3}s", system.run("LANG=de_DE.UTF-8 quorum consensus votes.csv --out labels.csv 2>&1"))
