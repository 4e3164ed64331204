"""Every format has a card that `huggingface_hub` parses, and Croissant metadata that `mlcroissant` validates."""

import re

import mlcroissant
import pytest
from huggingface_hub import DatasetCard

from support.exports import manifest_of
from support.text_projects import exported

FORMATS = {
    "speech": [
        "parquet", "arrow", "webdataset", "jsonl", "mds", "csv", "nemo", "nemo-tarred", "kaldi", "ljspeech",
        "common-voice", "lhotse-shar", "srt", "webvtt", "textgrid", "ctm",
    ],
    "span": ["jsonl", "csv", "conll"],
    "multilabel": ["sklearn"],
    "conversation": ["chat", "preference"],
}
WITHOUT_EXTRA_COLUMNS = {"kaldi", "ljspeech", "srt", "webvtt", "textgrid", "ctm"}


@pytest.mark.parametrize(("name", "format"), [(name, format) for name in FORMATS for format in FORMATS[name]])
def test_croissant_has_the_cards_columns(speech, text_projects, tmp_path, monkeypatch, name, format):
    # Once `datasets` is imported, pandas gives features its dtype, which cannot be hashed because this is a string.
    monkeypatch.setattr("datasets.features.features.PandasArrayExtensionDtype._metadata", ("value_type",))
    options = [] if format in WITHOUT_EXTRA_COLUMNS else ["--columns", "all"]
    options += ["--features", "whisper-80"] if format == "parquet" else []
    exported(text_projects.get(name, speech), format, tmp_path, "--licence", "CC BY-SA 3.0", *options)
    card = DatasetCard.load(tmp_path / "README.md")
    assert card.data.license == "cc-by-sa-3.0"
    table = card.text.partition("| column | type |")[2].partition("\n\n")[0]
    columns = re.findall(r"^\| `(.+?)`", table, re.MULTILINE)
    assert ("weight" in columns) == (format not in WITHOUT_EXTRA_COLUMNS)

    dataset = mlcroissant.Dataset(tmp_path / "croissant.json")
    assert not dataset.metadata.ctx.issues.warnings
    assert dataset.metadata.url and dataset.metadata.creators
    record_sets = [record_set.id for record_set in dataset.metadata.record_sets]
    if record_sets == ["columns"]:
        assert [record["columns/name"] for record in dataset.records("columns")] == columns
    elif columns:
        split = manifest_of(tmp_path)["splits"][0]
        fields = [f"{split['name']}/{column}" for column in columns]
        assert [list(record) for record in dataset.records(split["name"])] == [fields] * split["rows"]
