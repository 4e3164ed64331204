"""Which audio stream of a file with several is cut."""

import numpy
import pytest

from support.erasure import deployment
from support.media_files import RATE, cut, joined, matroska, silence, speech
from support.models import ModelServer
from support.predict import Predict

TALK = speech("vm-intro", "agent-pass")
SILENCE = 0 * TALK
CHORD = (3000 * sum(numpy.sin(numpy.arange(len(TALK)) * step) for step in (0.2, 0.25, 0.3))).astype("int16")


@pytest.mark.parametrize("first", [SILENCE, CHORD], ids=["silence", "music"])
def test_a_default_stream_without_speech_gives_way(tmp_path, first):
    tags = ["-metadata:s:1", "title=Mikrofón", "-metadata:s:1", "language=eng"]
    report, chunks = cut(matroska(tmp_path / "a.mkv", first, TALK, TALK // 2, options=tags))
    assert report["stream"] == 1 and numpy.array_equal(joined(chunks), TALK)
    assert report["tracks"][:2] == [
        {"index": 0, "speech_seconds": 0},
        {"index": 1, "title": "Mikrofón", "language": "eng", "speech_seconds": pytest.approx(8, abs=1.5)}]
    assert "stream 1 was cut" in report["warnings"][0] and report["warnings"][-1].endswith("with speech: 2")


@pytest.mark.slow
def test_a_default_stream_with_speech_stays_beside_a_longer_commentary(tmp_path):
    options = ["-disposition:0", "0", "-disposition:1", "default"]
    report, _ = cut(matroska(tmp_path / "a.mkv", numpy.tile(TALK, 4), speech("agent-pass"), options=options))
    assert report["stream"] == 1 and report["warnings"][-1].endswith("with speech: 0")


@pytest.mark.slow
def test_the_default_stream_stays_if_none_has_speech(tmp_path):
    report, _ = cut(matroska(tmp_path / "a.mkv", SILENCE, CHORD))
    assert report["stream"] == 0 and len(report["warnings"]) == 1


@pytest.mark.slow
def test_options_keep_a_stream_without_speech(tmp_path):
    source = matroska(tmp_path / "a.mkv", SILENCE, TALK)
    named, _ = cut(source, "--stream=0", out="named")
    assert (named["stream"], named["warnings"]) == (0, []) and named["tracks"][1]["speech_seconds"] > 5
    default, _ = cut(source, "--default-stream")
    assert default["stream"] == 0 and default["warnings"][-1].endswith("these streams: 1")


@pytest.mark.slow
def test_a_single_stream_has_no_list_of_tracks(tmp_path):
    assert "tracks" not in cut(matroska(tmp_path / "a.mkv", TALK))[0]


@pytest.mark.slow
@pytest.mark.parametrize("rare", [0, 1])
def test_speech_between_the_excerpts_of_a_long_file_is_found(tmp_path, rare):
    # The first excerpt of six minutes starts at 10 s.
    sentence = numpy.concatenate([speech("agent-pass"), silence(360)])[: 360 * RATE]
    streams = (sentence, numpy.resize(numpy.concatenate([TALK, silence(21)]), 360 * RATE)) if rare == 0 else (
        silence(360), sentence)
    assert cut(matroska(tmp_path / "a.mkv", *streams))[0]["stream"] == rare


@pytest.mark.slow
def test_the_speech_of_a_long_file_is_estimated_from_all_parts(tmp_path):
    late = numpy.concatenate([silence(180), numpy.resize(TALK, 180 * RATE)])
    report, _ = cut(matroska(tmp_path / "a.mkv", silence(360), late), "--stream=0")
    assert 120 < report["tracks"][1]["speech_seconds"] < 185


@pytest.mark.slow
def test_a_stream_that_ends_early_is_not_overestimated(tmp_path):
    report, _ = cut(matroska(tmp_path / "a.mkv", silence(360), numpy.resize(TALK, 90 * RATE)), "--stream=0")
    assert 55 < report["tracks"][1]["speech_seconds"] < 120


@pytest.mark.slow
def test_predict_takes_the_speech_unless_a_stream_is_named(tmp_path):
    source = matroska(tmp_path / "a.mkv", SILENCE, speech("agent-pass"))
    with ModelServer(lambda _: {"text": "Please enter your password followed by the pound key."}) as server:
        predict = Predict(server, tmp_path)
        done = predict.run(source)
        assert "stream 1 was cut" in done.stderr and predict.rows[0]["label"].startswith("Please")
        assert "audio stream" in predict(source, "--stream=0", status=2)["error"]["message"]
        predict.out = tmp_path / "named.jsonl"
        assert predict(source, "--stream=0")["predicted"] == 0
        predict.out = tmp_path / "missing.jsonl"
        assert "no audio stream 2" in predict(source, "--stream=2", status=2)["error"]["message"]
        cut(source)
        assert "already cut" in predict(tmp_path / "chunks", "--stream=1", status=2)["error"]["message"]


@pytest.mark.slow
def test_an_upload_keeps_its_default_stream_and_names_the_one_with_speech(tmp_path):
    source = matroska(tmp_path / "a.mkv", CHORD, TALK)
    with deployment(tmp_path, "sqlite") as service:
        warnings = service.upload(service.project("Sounds"), source.read_bytes(), "a.mkv")["warnings"]
    assert "stream 0 was cut" in warnings[0] and warnings[-1].endswith("these streams: 1")
