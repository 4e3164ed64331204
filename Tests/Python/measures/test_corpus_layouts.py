"""`measure` finds the clips, splits and speakers that `import` finds."""

import pytest

from support.corpora import clip, write_folder
from support.corpus_layouts import LAYOUTS
from support.measure import measure, values
from support.shapes import by_id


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
