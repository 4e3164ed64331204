"""Corpora of clips in the layouts of speech tools, and Quorum's own exports of recordings."""

import io
import json
import random

import pytest
import soundfile

from support.corpora import Project, clip, encoded, json_lines, tarred, write_folder, zipped
from support.corpus_layouts import ACCENTED, EXAMPLES, LAYOUTS, QUOTED, A, B, C
from support.run_size import quick_or_whole

ANSWERS = ("--as", "annotations")


@pytest.mark.parametrize("layout", LAYOUTS)
def test_each_clip_becomes_one_task_with_its_transcript_and_split(site, tmp_path, layout):
    project = Project(site)
    result = project.load(write_folder(tmp_path / "corpus", LAYOUTS[layout]), *ANSWERS)
    assert (result["format"], result["items"], result["left_out"]) == (layout, 3, [])
    assert project.examples() == EXAMPLES


@pytest.mark.slow
def test_an_archive_of_a_corpus_that_is_there_adds_nothing(site, tmp_path):
    project = Project(site)
    project.load(write_folder(tmp_path / "corpus", LAYOUTS["kaldi"]))
    (tmp_path / "corpus.tar.gz").write_bytes(tarred(LAYOUTS["kaldi"], "gz"))
    again = project.load(tmp_path / "corpus.tar.gz")
    assert (again["items"], again["items_present"], again["predictions"]) == (0, 3, 0)
    assert project.drafts() == {0.5: QUOTED, 0.6: "no", 0.7: ACCENTED}


@pytest.mark.slow
def test_speakers_languages_and_channels_reach_an_export(site, tmp_path):
    files = {
        "call.wav": clip(2, channels=2), "wav.scp": "B sph2pipe -f wav -p -c 2 /ldc/call.sph |\n",
        "segments": "u B 0.5 1.5\n", "text": "u hello\n", "utt2spk": "u bob\n", "utt2lang": "u cy\n",
    }
    project = Project(site)
    project.load(write_folder(tmp_path / "train", files), *ANSWERS)
    out = project.export("nemo", tmp_path / "out")
    row = json.loads((out / "train_manifest.json").read_text())
    assert (row["text"], row["group"], row["lang"]) == ("hello", "bob", "cy")
    original = soundfile.read(io.BytesIO(files["call.wav"]), dtype="int16")[0][4000:12000, 1]
    assert soundfile.read(out / row["audio_filepath"], dtype="int16")[0].tolist() == original.tolist()


def test_rows_and_files_that_are_not_taken_are_accounted_for(site, tmp_path):
    marker = tmp_path / "ran"
    files = {
        "a.wav": A, "b.wav": B, "unlisted.wav": C, "notes.pdf": "",
        "wav.scp": f"a a.wav\nfast sox b.wav -t wav - speed 1.1 |\nrun touch {marker} |\ngone gone.wav\n",
        "segments": "1 a 0 0.5\n2 fast 0 1\n3 run 0 1\n4 gone 0 1\n5 a 0.4 0.1\n6 a 7 8\n7 unknown 0 1\n8 a nan 1\n",
        "text": "1 one\n9 nine\n",
    }
    project = Project(site)
    result = project.load(write_folder(tmp_path / "corpus", files), *ANSWERS)
    assert project.examples() == [(0.5, "one", None)]
    assert not marker.exists()
    said = "\n".join(result["left_out"])
    for expected in (
        "2 records left out: its audio comes from a command", "its recording is missing",
        "2 records left out: its times", "outside of its recording", "wav.scp does not name", "is not in segments",
        "unlisted.wav", "notes.pdf",
    ):
        assert expected in said
    assert result["records"] == 9


@pytest.mark.parametrize(
    ("listed", "named"), [("test/1.wav", ""), ("train/2.wav", ""), ("train/2.wav", "manifest.json")]
)
def test_a_missing_clip_is_not_replaced_by_another_of_its_name(site, tmp_path, listed, named):
    rows = [{"audio_filepath": f"/data/{name}", "text": name} for name in ("train/1.wav", listed)]
    folder = write_folder(tmp_path / "corpus", {"test/1.wav": B, listed: A, "manifest.json": json_lines(*rows)})
    project = Project(site)
    result = project.load(folder / named, *ANSWERS)
    assert project.examples() == [(0.5, listed, None)]
    assert "its recording is missing" in result["left_out"][-1]


@pytest.mark.slow
def test_a_manifest_finds_clips_beside_it_or_uploaded_before(site, tmp_path):
    folder = write_folder(tmp_path, LAYOUTS["common-voice"])
    beside = Project(site)
    beside.load(folder / "fr/train.tsv", *ANSWERS)
    assert beside.examples() == EXAMPLES[:2]

    uploaded = Project(site)
    site.upload({"id": uploaded.id}, "a.wav", A)
    result = uploaded.post("imports?filename=train.tsv", (folder / "fr/train.tsv").read_bytes())
    assert uploaded.drafts() == {0.5: QUOTED}
    assert "its recording is missing" in result["left_out"][0]


def test_an_uploaded_manifest_cannot_name_the_files_of_the_server(site, tmp_path):
    (tmp_path / "private.wav").write_bytes(A)
    paths = [str(tmp_path / "private.wav"), "../" * 20 + str(tmp_path / "private.wav")]
    manifest = json_lines(*({"audio_filepath": path, "text": "secret"} for path in paths))
    project = Project(site)
    for name, content in (("manifest.json", manifest.encode()), ("corpus.zip", zipped({"manifest.json": manifest}))):
        with pytest.raises(AssertionError, match="2 records left out: its recording is missing"):
            project.post(f"imports?filename={name}", content)
    assert project.tasks() == []


@pytest.mark.slow
def test_a_recognisers_transcripts_are_the_drafts_on_request(site, tmp_path):
    manifest = json_lines({"audio_filepath": "a.wav", "text": "written", "pred_text": "heard"})
    folder = write_folder(tmp_path, {"a.wav": A, "manifest.json": manifest})
    for options, draft in (((), "written"), (("--as", "predictions", "--model", "conformer"), "heard")):
        project = Project(site)
        project.load(folder / "manifest.json", *options)
        assert project.drafts() == {0.5: draft}


@pytest.mark.slow
def test_columns_with_other_names_can_be_chosen(site, tmp_path):
    folder = write_folder(tmp_path, {"a.wav": A, "list.csv": "file,said\na.wav,hello\n"})
    project = Project(site)
    assert "spoken: there is no such column" in project.refusal(folder, "--text", "spoken")
    assert "if one of their columns holds it, choose that (said)" in project.load(folder)["notes"][0]
    project.load(folder, "--audio", "file", "--text", "said")
    assert project.drafts() == {0.5: "hello"}


@pytest.mark.slow
def test_labels_come_from_a_column_or_from_folders(site, tmp_path):
    table = {"audio/1.wav": A, "audio/2.wav": B, "meta/all.csv": "filename,target,category\n1.wav,0,dog\n2.wav,5,cat\n"}
    cases = [
        (table, [(0.5, "dog", None), (0.6, "cat", None)]),
        ({"train/dog/1.wav": A, "test/cat/1.wav": B}, [(0.5, "dog", "train"), (0.6, "cat", "test")]),
        (
            {"train/dog/1.txt": "Woof", "test/cat/1.txt": "Miaow", "train/unsup/1.txt": "Moo"},
            [("Miaow", "cat", "test"), ("Woof", "dog", "train")],
        ),
    ]
    for number, (files, examples) in enumerate(cases):
        project = Project(site, "classification", labels=["dog", "cat"])
        result = project.load(write_folder(tmp_path / str(number), files), *ANSWERS)
        assert project.examples() == examples
    assert "train/unsup/1.txt" in result["left_out"][0]


@pytest.mark.slow
def test_many_texts_in_class_folders_arrive(site):
    files = {f"{('dog', 'cat')[number % 2]}/{number}.txt": f"Text {number}" for number in range(250)}
    project = Project(site, "classification", labels=["dog", "cat"])
    result = project.post("imports?filename=texts.tar&as=gold", tarred(files))
    assert (result["items"], result["gold"]) == (250, 250)


def test_a_wrong_label_stops_the_import_before_any_clip_is_added(site, tmp_path):
    files = {"1.wav": A, "2.wav": B, "metadata.csv": "file_name,label\n1.wav,dog\n2.wav,cow\n"}
    refusal = Project(site, "classification", labels=["dog", "cat"]).refusal(write_folder(tmp_path, files))
    assert 'metadata.csv: row 2, label: "cow" is not a label' in refusal


@pytest.mark.slow
def test_a_preview_names_the_corpus_and_its_question(site):
    def preview(files):
        content = tarred(files)
        return site.lead.call("POST", "/api/v1/table-previews?filename=folder.tar", content, "application/x-tar")

    speech = preview(LAYOUTS["common-voice"])
    assert (speech["tool"], speech["recordings"], speech["kinds"]) == ("common-voice", 3, ["transcription"])
    sounds = preview({"dog/1.wav": A, "cat/1.wav": B})
    assert (sounds["kinds"], sounds["labels"], sounds["files"]) == (["classification"], ["cat", "dog"], 2)


@pytest.fixture(scope="module")
def transcribed(site, tmp_path_factory):
    project = Project(site)
    project.load(write_folder(tmp_path_factory.mktemp("transcribed"), LAYOUTS["common-voice"]), *ANSWERS)
    return project


SLOW_FORMATS = ["arrow", "csv", "jsonl", "nemo", "common-voice", "kaldi", "ljspeech"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "format",
    ["parquet", "mds", "webdataset", "nemo-tarred", "lhotse-shar"]
    + [pytest.param(name, marks=pytest.mark.slow(release=True)) for name in SLOW_FORMATS],
)
def test_an_export_of_transcripts_comes_back(site, transcribed, tmp_path, format):
    out = transcribed.export(format, tmp_path / ("out.zip" if format in ("webdataset", "csv") else "out"))
    project = Project(site)
    result = project.load(out)
    assert (result["format"], result["records"], result["left_out"]) == ("quorum", 3, [])
    # LJSpeech's trainers cannot read straight quotes.
    quoted = "“Yes,” she said" if format == "ljspeech" else QUOTED
    assert project.examples() == [(0.5, quoted, "train"), *EXAMPLES[1:]]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("kind", ["transcription", "classification", "multilabel", "rating"])
@pytest.mark.parametrize("format", ["parquet", "arrow", "mds", "csv", "jsonl", "webdataset", "nemo", "lhotse-shar"])
def test_awkward_answers_come_back(site, speech_projects, tmp_path, kind, format):
    original = speech_projects[kind]
    assert original.export(format, tmp_path / "out").returncode == 0
    classes = json.loads((tmp_path / "out/manifest.json").read_text())["project"].get("classes")
    project = Project(site, kind, labels=classes if kind in ("classification", "multilabel") else [], match="answer")
    project.load(tmp_path / "out", *ANSWERS)
    decode = str if kind in ("transcription", "classification") else json.loads
    found = [(seconds, decode(label)) for seconds, label, _ in project.examples()]
    expected = [(round(each.end - each.start, 2), each.answer) for each in original.clips.values()]
    assert sorted(found, key=str) == sorted(expected, key=str)


@pytest.mark.slow
def test_an_export_without_recordings_is_refused(site, transcribed, tmp_path):
    assert "holds no recordings" in Project(site).refusal(transcribed.export("srt", tmp_path / "out"))


@pytest.mark.slow
def test_damaged_manifests_are_read_or_refused(site, tmp_path):
    project = Project(site)
    insertions = [b"-1", b"1e999", b"NaN", b"9" * 30, b"\0", b"\n", b'"', b"|", b"\t", b"../", b"[" * 50, b"\xcc\x81"]
    for seed in range(quick_or_whole(10, 1500)):
        rng = random.Random(seed)
        files = dict(list(LAYOUTS.values())[seed % len(LAYOUTS)])
        name = rng.choice([name for name in files if not name.endswith((".wav", ".flac"))])
        content = bytearray(encoded(files[name]))
        for _ in range(rng.randint(1, 4)):
            start = rng.randrange(len(content) + 1)
            content[start : start + rng.choice([0, 1, 3, 40])] = rng.choice([*insertions, b"", rng.randbytes(2)])
        done = project.run(write_folder(tmp_path / str(seed), files | {name: bytes(content)}), "--dry-run")
        assert done.returncode in (0, 2), f"seed {seed}: {done.stderr}"
