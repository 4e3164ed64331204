"""`quorum_data.spark` measures a collection subset by subset, from frames or from files."""

import pytest

from quorum_data.spark import clean, measure
from spark_support import stored_rdds
from support.mapreduce import assert_same_report, without_paths
from support.python_package import quorum_data
from support.subset_folders import CHECKS, shop_frames, tickets, write_doubtful, write_edited_shops


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("shops")
    for shop, splits in shop_frames().items():
        (folder / shop).mkdir()
        for split, rows in splits.items():
            rows.to_parquet(folder / shop / f"{split}.parquet", index=False)
    return folder


def read(spark, folder, shops=("grocer", "florist")):
    return {
        shop: {split: spark.read.parquet(f"{folder}/{shop}/{split}.parquet") for split in ("train", "test")}
        for shop in shops
    }


def assert_same_subsets(report, expected):
    assert (list(report.subsets), report.failures) == (list(expected.subsets), expected.failures)
    for name, own in report.subsets.items():
        assert_same_report(without_paths(own.to_dict()), without_paths(expected.subsets[name].to_dict()))
    assert "Not compared with other subsets" in repr(report)


@pytest.mark.parametrize("buckets", [None, 2], ids=["in one process", "in rounds"])
def test_a_mapping_of_subsets_gives_the_report_of_one_machine(spark, folder, tmp_path, buckets):
    benchmark = tmp_path / "benchmark.parquet"
    shop_frames()["grocer"]["train"][:4].to_parquet(benchmark, index=False)
    options = {"checks": CHECKS + ",leakage.reference", "settings": {"subsets": {"florist": {"rows": {"min": 55}}}}}
    report = measure(read(spark, folder), reference=spark.read.parquet(str(benchmark)), buckets=buckets, **options)
    pattern = folder / "{subset}/{split}.parquet"
    expected = quorum_data.measure(pattern, subset=["grocer", "florist"], reference=benchmark, **options)
    assert_same_subsets(report, expected)
    assert [own["leakage.reference"].verdict for own in report.subsets.values()] == ["pass", "fail"]


def test_executors_keep_the_records_of_subsets_apart(spark, folder, scratch, as_if_large):
    before = stored_rdds(spark)
    report = measure(read(spark, folder), checks="duplicates.exact", scratch=scratch)
    assert_same_subsets(report, quorum_data.measure(folder, subset=["grocer", "florist"], checks="duplicates.exact"))
    assert stored_rdds(spark) <= before and not (scratch and any(scratch.iterdir()))


def test_settings_with_renames_and_joins_give_the_report_of_one_machine(spark, tmp_path, scratch, monkeypatch):
    options = {"checks": CHECKS, "subset": "*er*"}
    settings = write_edited_shops(tmp_path / "shops")
    monkeypatch.chdir(tmp_path)
    report = measure(settings="shops/quorum.yaml", scratch=scratch, **options)
    assert_same_report(report.to_dict(), quorum_data.measure(settings=settings, **options).to_dict())
    assert [own.verdict for own in report.subsets.values()] == ["fail", "fail"]


def test_the_proposal_for_a_folder_confirms_its_reading(spark, tmp_path):
    desk = write_doubtful(tmp_path / "desk")
    report = measure(desk, checks="rules,duplicates.exact")
    assert repr(report).startswith("Check the reading first")
    confirmed = measure(desk, settings=report.proposal, checks="rules,duplicates.exact")
    assert (confirmed.doubts, confirmed.splits) == ([], {"train": 40, "test": 13})


def test_what_spark_cannot_do_is_refused(spark, folder):
    shops = read(spark, folder)
    with pytest.raises(quorum_data.CommandError, match="'together: true' needs all subsets on one machine"):
        measure(shops, settings={"together": True})
    with pytest.raises(TypeError, match="one subset at a time"):
        clean(shops)
    with pytest.raises(TypeError, match="tailor: a subset is a mapping"):
        measure(shops | {"tailor": spark.createDataFrame(tickets("tailor", 3))})
    with pytest.raises(TypeError, match="use spark.read"):
        measure("s3a://shops/")


def test_files_are_measured_through_spark_connect(connect, folder, tmp_path):
    report = measure(folder, subset="*er*", checks="duplicates.exact", scratch=tmp_path, spark=connect)
    assert_same_subsets(report, quorum_data.measure(folder, subset="*er*", checks="duplicates.exact"))


def test_clean_applies_the_settings_of_the_subset_that_it_is_given(spark, folder):
    florist = read(spark, folder)["florist"]
    settings = {"subsets": {"florist": {"accept": [{"check": "duplicates.exact", "reason": "Both were sent twice."}]}}}
    kept = [clean(florist, settings=settings, subset=name)["train"].count() for name in ("florist", "grocer")]
    assert kept == [42, 40]
