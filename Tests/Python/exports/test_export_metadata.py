"""The dataset card and the Croissant file, as `huggingface_hub` and `mlcroissant` read them."""

import mlcroissant
import pyarrow.parquet
import pytest
from huggingface_hub import DatasetCard

from support.text_projects import exported


def test_publisher_and_licence(speech, tmp_path):
    options = ["--url", "https://example.com/digits", "--creator", "<Lab>", "--licence", "MIT", "--language", "English"]
    exported(speech, "parquet", tmp_path, *options)
    card = DatasetCard.load(tmp_path / "README.md")
    assert (card.data.license, card.data.language) == ("cc-by-sa-3.0", ["en"])
    assert "Creator: &lt;Lab>" in card.text and not (tmp_path / "LICENSE").exists()
    metadata = mlcroissant.Dataset(tmp_path / "croissant.json").metadata
    assert not metadata.ctx.issues.warnings
    assert (metadata.url, metadata.creators[0].name) == ("https://example.com/digits", "<Lab>")
    assert metadata.license == ["https://creativecommons.org/licenses/by-sa/3.0/"]


@pytest.mark.slow
def test_custom_licence_and_skipped_examples(text_projects, tmp_path):
    exported(text_projects["pairwise"], "preference", tmp_path, "--licence", "Research use only")
    card = DatasetCard.load(tmp_path / "README.md")
    assert (card.data.license, card.data.license_name) == ("other", "research-use-only")
    assert (tmp_path / card.data.license_link).read_text() == "Research use only\n"
    assert "3 examples were skipped" in card.text


@pytest.mark.slow
def test_the_dataset_size_includes_features(speech, tmp_path):
    exported(speech, "parquet", tmp_path, "--features", "wav2vec2")
    declared = DatasetCard.load(tmp_path / "README.md").data["dataset_info"]["dataset_size"]
    assert declared == pytest.approx(pyarrow.parquet.read_table(tmp_path / "data").nbytes, rel=0.1)


@pytest.mark.slow
def test_croissant_reads_every_column(text_projects, tmp_path):
    exported(text_projects["span"], "parquet", tmp_path, "--columns", "all")
    rows = pyarrow.parquet.read_table(next(tmp_path.glob("data/train-*"))).to_pylist()
    records = [plain(record) for record in mlcroissant.Dataset(tmp_path / "croissant.json").records("train")]
    # mlcroissant goes through pandas, which reads integers as floats if some are missing.
    assert records == [row | {"views": row["views"] and int(float(row["views"]))} for row in rows]


def plain(value):
    if isinstance(value, dict):
        return {name.split("/")[-1]: plain(member) for name, member in value.items()}
    if isinstance(value, list):
        return [plain(element) for element in value]
    return value.decode() if isinstance(value, bytes) else value
