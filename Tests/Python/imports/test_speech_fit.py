"""Imported words end up with the audio in which they are said, or are reported."""

import io
import json

import numpy
import pytest
import soundfile

from support.corpora import Project, clip, json_lines, write_folder

ANSWERS = ("--as", "annotations")
A, B, C = clip(0.5), clip(0.6), clip(0.7)


def speakers(project: Project) -> dict[str, str | None]:
    return {task["consensus"]["label"]: task["chunk"].get("speaker") for task in project.tasks()}


def imported(site, folder, files, *options) -> tuple[Project, str]:
    """A new project with these files as answers, and what the import said."""
    project = Project(site)
    result = project.load(write_folder(folder, files), *ANSWERS, *options)
    assert result["items"] == len(project.tasks())
    return project, "\n".join(result["notes"] + result["left_out"])


@pytest.mark.parametrize("name", ["a.wav", "a.au", "a.caf"])
def test_a_recording_that_begins_like_utf16_is_a_recording(site, tmp_path, name):
    quiet = numpy.random.default_rng(0).integers(33, 120, 4000).astype("int16")
    soundfile.write(tmp_path / name, numpy.append(quiet, soundfile.read(io.BytesIO(A), dtype="int16")[0]), 8000)
    assert Project(site).load(tmp_path / name, *ANSWERS)["items"] == 1


@pytest.mark.slow
@pytest.mark.parametrize("own", [{}, {"bob/wavs/2.wav": C}])
def test_a_missing_clip_is_not_taken_from_another_folder(site, tmp_path, own):
    files = {"ann/wavs/1.wav": A, "ann/wavs/2.wav": B, "ann/metadata.csv": "2|ann", "bob/metadata.csv": "1|x\n2|bob"}
    project, said = imported(site, tmp_path, files | own)
    assert project.examples() == [(0.6, "ann", None)] + [(0.7, "bob", None)] * len(own)
    assert "its recording is missing" in said


@pytest.mark.slow
def test_a_missing_clip_is_not_taken_from_an_earlier_import(site, tmp_path):
    project = Project(site)
    project.load(write_folder(tmp_path / "a", {"wavs/1.wav": A, "metadata.csv": "1|ann"}))
    project.load(write_folder(tmp_path / "b", {"wavs/2.wav": B, "metadata.csv": "1|x\n2|bob"}), *ANSWERS)
    assert project.examples() == [(0.5, None, None), (0.6, "bob", None)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content", "seconds", "label", "remark"),
    [
        ("a.ctm", "".join(f"a 1 {n} 1 w{n}\n" for n in range(9)), 4, None, "after the end"),
        ("a.stm", "a 1 ann 0 30 " + "many words " * 40, 4, None, "after the end"),
        ("a.stm", "a 1 ann 0 30 hi", 4, "hi", "check its last words"),
        ("m.json", json_lines({"audio_filepath": "a.wav", "text": "hi", "offset": 3, "duration": 9}), 1, None, "after"),
        ("m.json", json_lines({"audio_filepath": "a.wav", "text": "hi", "duration": 2}), 2, "hi", "stated part"),
        ("metadata.csv", "file_name,start,end,text\na.wav,1,2,hi", 1, "hi", "stated part"),
        ("metadata.csv", "file_name,start,end,text\na.wav,50,52,hi", 4, "hi", "do not fit"),
        ("metadata.csv", "file_name;start;end;text\na.wav;1,5;0:02.5;hi\na.wav;?;3;no", 1, "hi", "not a time"),
        ("a.tsv", '"start"\t"end"\t"text"\n0.0\t4000.0\t"hi"', 4, "hi", "milliseconds"),
        ("a.sbv", "0:00:00.000,0:00:02.000\nhi\n\n0:00:02.000,0:00:04.000\nyou\n", 4, "hi you", "SBV"),
        ("a.srt", "00:00,0 --> 00:02,0\nANN: hi\n\n00:02,0 --> 00:04,0\nBO: you\n", 4, "hi you", "ANN, BO"),
    ],
)
def test_what_is_made_of_times_and_labels_is_reported(site, tmp_path, name, content, seconds, label, remark):
    project, said = imported(site, tmp_path, {"a.wav": clip(4), name: content}, "--whole")
    assert project.examples() == [(seconds, label, None)]
    assert remark in said


@pytest.mark.slow
def test_timit_arrives_without_sample_numbers_and_stray_documents(site, tmp_path):
    files = {
        "TRAIN/DR1/ANN0/SA1.WAV": A, "TRAIN/DR1/ANN0/SA1.TXT": "0 4000 Yes.", "TRAIN/DR1/ANN0/SA1.WRD": "9 3000 yes",
        "TRAIN/DR1/BOB0/SA1.WAV": B, "TRAIN/DR1/BOB0/SA1.TXT": "0 1 go", "DOC/INFO.TXT": "About the speakers.",
    }
    project, said = imported(site, tmp_path, files)
    assert speakers(project) == {"Yes.": "ANN0", "0 1 go": "BOB0"}
    assert "DOC/INFO.TXT left out" in said


@pytest.mark.slow
def test_a_speaker_may_follow_the_text(site, tmp_path):
    files = {"a.wav": A, "b.wav": B, "c.wav": C, "list.txt": "a.wav|你好|0\nb.wav|再见|1\nc.wav|谢谢|0"}
    assert speakers(imported(site, tmp_path, files)[0]) == {"你好": "0", "再见": "1", "谢谢": "0"}


@pytest.mark.slow
def test_two_speakers_in_a_segment_are_parted_only_by_word_times(site, tmp_path):
    said = [("Ready?", "Al"), ("Yes", "Bo"), ("sir", "Bo")]
    words = [{"word": word, "start": n, "end": n + 1, "speaker": who} for n, (word, who) in enumerate(said)]
    segment = {"start": 0, "end": 3, "text": "Ready? Yes sir", "speaker": "Bo", "words": words}
    files = {
        "a.wav": clip(3), "a.json": json.dumps({"segments": [segment]}),
        "b.wav": clip(2), "b.vtt": "WEBVTT\n\n00:00.000 --> 00:02.000\n<v Ann>hi</v>\n<v Bob>hello</v>\n",
    }
    project, _ = imported(site, tmp_path, files, "--cut", "speakers")
    assert speakers(project) == {"Ready?": "Al", "Yes sir": "Bo", "hi hello": None}


@pytest.mark.slow
def test_exports_keep_their_language_and_find_their_recording(site, tmp_path):
    files = {"a.wav": A, "metadata.csv": "file_name,text,language,split\na.wav,hi,cy,train"}
    original, _ = imported(site, tmp_path / "in", files)
    copy = Project(site)
    copy.load(original.export("parquet", tmp_path / "parquet"))
    assert copy.tasks()[0]["chunk"]["metadata"]["language"] == "cy"

    captioned = Project(site)
    (captions,) = original.export("srt", tmp_path / "srt").glob("train/*.srt")
    assert captioned.run(captions, str(tmp_path / "in/a.wav"), *ANSWERS).returncode == 0
    assert captioned.examples() == [(0.5, "hi", None)]


@pytest.mark.slow
@pytest.mark.parametrize(("ends", "names", "lengths"), [
    ([2, 3, 4, 4], [None] * 4, [1, 1, 1, 1]), ([2, 3, 4, 4], ["Al", "Bo"] * 2, [1, 2, 2, 2]),
    ([1.5, 2, 3, 4], [None] * 4, [1, 1, 1, 1.5])], ids=["display times", "two speakers", "an interruption"])
def test_only_the_overlap_of_automatic_captions_is_removed(site, tmp_path, ends, names, lengths):
    cues = [
        {"text": f"this is cue {start}", "start": start, "duration": end - start, "speaker": name}
        for start, (end, name) in enumerate(zip(ends, names, strict=True))]
    project, said = imported(site, tmp_path, {"a.wav": clip(4), "a.json": json.dumps(cues)}, "--cut", "segments")
    assert sorted(seconds for seconds, *_ in project.examples()) == lengths
    assert ("automatic captions" in said) == (max(lengths) == 1)


@pytest.mark.slow
@pytest.mark.parametrize("pattern", ["/content/voice/wavs/{}.npy", "mels/{}.pt", "wavs/{}.wav.npy"])
def test_a_list_may_name_the_spectrograms_of_its_clips(site, tmp_path, pattern):
    listed = f"{pattern.format(1)}|Good day.\n{pattern.format(2)}|Good night."
    project, _ = imported(site, tmp_path, {"wavs/1.wav": A, "wavs/2.wav": B, "list.txt": listed})
    assert project.examples() == [(0.5, "Good day.", None), (0.6, "Good night.", None)]


@pytest.mark.slow
def test_a_text_without_times_can_name_its_recording(site, tmp_path):
    folder = write_folder(tmp_path, {"memo.wav": A, "script.txt": "Hello there."})
    project = Project(site)
    project.load(folder / "memo.wav")
    assert "no recording" in project.run(folder / "script.txt", "--recording", "other.wav").stderr
    assert project.load(folder / "script.txt", "--recording", "memo.wav")["predictions"] == 1
