"""`measure` finds the clips, splits and speakers that `import` finds."""

import pytest

from support.corpora import clip, json_lines, write_folder
from support.corpus_layouts import LAYOUTS
from support.mapreduce import Job, assert_same_report
from support.measure import measure, values
from support.shapes import by_id


@pytest.mark.slow_variants
@pytest.mark.parametrize("layout", LAYOUTS)
def test_every_layout_has_its_splits_transcripts_and_audio(tmp_path, layout):
    report = measure(write_folder(tmp_path / "corpus", LAYOUTS[layout]), "--checks", "stats.audio")
    assert {each["split"]: each["rows"] for each in report["inputs"]} == {"train": 2, "test": 1}
    assert report["settings"]["columns"]["label"] is None and report["settings"]["text_is_the_answer"]
    assert list(by_id(report)) == ["stats.audio"]
    assert [each["seconds"] for each in values(report, "stats.audio")["splits"]] == pytest.approx([1.1, 0.7], abs=0.01)


@pytest.mark.parametrize("tested, verdict", [(["ann", "bob"], "warn"), (["cy", "di"], "pass")])
def test_speakers_of_a_kaldi_corpus_are_its_groups(tmp_path, tested, verdict):
    for split, speakers in {"train": ["ann", "bob"], "test": tested}.items():
        names = [f"{speaker}-{split}{take}" for speaker in speakers for take in range(2)]
        write_folder(tmp_path / split, {f"{name}.wav": clip(0.2) for name in names} | {
            "wav.scp": "".join(f"{name} {name}.wav\n" for name in names),
            "text": "".join(f"{name} here is {name}\n" for name in names),
            "utt2spk": "".join(f"{name} {name.split('-')[0]}\n" for name in names)})
    for data in ([tmp_path], ["--train", tmp_path / "train", "--test", tmp_path / "test"]):
        assert measure(*data, "--checks", "leakage.group")["verdict"] == verdict


def test_recordings_that_a_corpus_does_not_list_are_unread_data(tmp_path):
    write_folder(tmp_path, LAYOUTS["librispeech"] | {"test/27/1/27-1-0000.flac": clip(2, "FLAC")})
    assert "27-1-0000.flac" in by_id(measure(tmp_path, "--checks", "stats.columns"))["reading.files"]["summary"]


def test_file_names_leak_in_a_table_but_not_in_class_folders(tmp_path):
    names = {f"{label}/{label}_{take}.wav": label for label in ("owl", "wren") for take in range(50)}
    write_folder(tmp_path, dict.fromkeys(names, clip(0.1)))
    checks = ["--checks", "leakage.target,leakage.order"]
    assert measure(tmp_path, *checks)["verdict"] in ("pass", "skipped")
    (tmp_path / "list.csv").write_text("file_name,label\n" + "".join(f"{n},{label}\n" for n, label in names.items()))
    assert [each["verdict"] for each in measure(tmp_path / "list.csv", *checks)["checks"]] == ["fail", "warn"]


@pytest.mark.slow
def test_a_duration_of_zero_reaches_to_the_end_as_in_an_import(tmp_path):
    row = {"audio_filepath": "a.wav", "offset": 0.5, "duration": 0, "text": "hello"}
    write_folder(tmp_path, {"a.wav": clip(2), "manifest.json": json_lines(row)})
    assert values(measure(tmp_path, "--checks", "stats.audio"), "stats.audio")["splits"][0]["seconds"] == 1.5


@pytest.mark.slow
def test_bare_names_lead_to_recordings_in_deeper_folders_as_in_an_import(tmp_path):
    files = {"audio/fold1/a.wav": clip(0.5), "audio/fold2/b.wav": clip(1)}
    data = write_folder(tmp_path / "data", files | {"metadata.csv": "file_name,label\na.wav,owl\nb.wav,wren\n"})
    assert values(measure(data, "--checks", "stats.audio"), "stats.audio")["splits"][0]["seconds"] == 1.5


@pytest.mark.slow
def test_a_distributed_job_reads_the_folders_of_splits_and_texts_in_class_folders(tmp_path):
    kaldi = write_folder(tmp_path / "kaldi", LAYOUTS["kaldi"]) / "data"
    texts = {f"{split}/{label}/{number}.txt": f"A {label} review, number {number}"
             for split in ("train", "test") for label in ("good", "bad") for number in range(3)}
    sources = [["--test", kaldi / "test", "--train", kaldi / "train"], [write_folder(tmp_path / "texts", texts)]]
    for number, data in enumerate(sources):
        arguments = [*data, "--checks", "leakage.exact_overlap"]
        job = Job(tmp_path / f"job{number}").start(*arguments, "--buckets", 1).finish()
        assert_same_report(job.report(), measure(*arguments))
    assert job.report()["verdict"] == "fail"


@pytest.mark.slow
def test_the_sharded_manifests_of_a_tarred_corpus_are_neither_read_nor_missed(tmp_path):
    rows = json_lines(*({"audio_filepath": f"{n}.wav", "duration": 1, "text": f"take {n}"} for n in range(50)))
    write_folder(tmp_path, {"tarred_audio_manifest.json": rows, "sharded_manifests/manifest_0.json": rows})
    report = measure(tmp_path, "--checks", "duplicates.exact")
    assert ([each["rows"] for each in report["inputs"]], report["verdict"]) == ([50], "pass")
