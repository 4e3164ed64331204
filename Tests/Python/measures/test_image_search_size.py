"""The search for altered copies of images is complete, or the headline says what it left out."""

import json
import subprocess

import pandas
import pytest
from PIL import Image, ImageOps

from support.mapreduce import Job, write_parts
from support.measure import measure, run, run_clean
from support.pictures import encoded, scene
from support.program import quorum_binary

CHECKS = "stats.pictures,duplicates.pictures,leakage.pictures"
SIZE = (40, 40)
# What a small image counts towards leakage.pictures.max_pixels.
COUNTED_PIXELS = 30_000


def table(images, **columns) -> pandas.DataFrame:
    cells = [each if isinstance(each, bytes) else encoded(each, "BMP") for each in images]
    return pandas.DataFrame({"image": cells, **columns})


def written(folder, **splits):
    (folder / "data").mkdir(exist_ok=True)
    for split, images in splits.items():
        table(images).to_parquet(folder / "data" / f"{split}.parquet")
    return folder / "data"


def limited(folder, **limits):
    (folder / "limits.yaml").write_text(json.dumps({"leakage.pictures": limits}))
    return "--thresholds", folder / "limits.yaml"


def text(*arguments) -> str:
    return " ".join(run(*arguments).stdout.split())


def checks(*arguments) -> list[dict]:
    return measure(*arguments, "--checks", CHECKS, "--examples", 100)["checks"]


def twins(check) -> dict[int, int]:
    return {each["row"]: each["twin_row"] for each in check["examples"]}


def scenes(count):
    return [scene(seed, SIZE) for seed in range(count)]


@pytest.mark.slow
@pytest.mark.parametrize("count", [2100, pytest.param(21_000, marks=pytest.mark.slow(release=True))])
def test_copies_of_the_last_of_many_images_are_found(tmp_path, count):
    train = scenes(count)
    test = [ImageOps.mirror(ImageOps.crop(image, 2)) for image in train[-30:]]
    stats, within, across = checks(written(tmp_path, train=train, test=test))
    assert twins(across) == {row: count - 30 + row for row in range(30)} and not within["examples"]
    assert not stats["not_searched"] + within["not_searched"] + across["not_searched"]


def test_many_versions_in_train_do_not_hide_a_cropped_copy(tmp_path):
    versions = [scene(1).resize((width, 120)) for width in range(140, 180)]
    _, _, across = checks(written(tmp_path, train=versions, test=[scene(1).crop((5, 10, 152, 119)), scene(2)]))
    assert list(twins(across)) == [0]


def test_pixel_limit_decodes_held_out_images_first_and_is_named(tmp_path):
    train = scenes(60)
    data = written(tmp_path, train=train, test=[ImageOps.mirror(image) for image in train[-10:]])
    limit = limited(tmp_path, max_pixels=40 * COUNTED_PIXELS)
    stats, _, across = checks(data, *limit)
    assert across["not_searched"] == [
        {"subject": "altered copies of images", "cause": "size", "rows": 30, "of_rows": 70}]
    assert stats["values"]["pictures"] == 40 and "30 images were left out" in across["summary"]
    assert 0 < len(twins(across)) < 10
    assert ("Not searched, to save time: faulty images in 30 of 70 rows; altered copies of images in 30 of 70 rows."
            in text(data, *limit))

    _, _, thorough = checks(data, *limit, "--thorough")
    assert len(twins(thorough)) == 10 and not thorough["not_searched"]

    table(train[::-1]).to_parquet(data / "train.parquet")
    assert twins(checks(data, *limit, "--threads", 1)[2]).keys() == twins(across).keys()


def test_small_split_is_decoded_completely_within_the_pixel_limit(tmp_path):
    blanks = [Image.new("L", SIZE, level) for level in range(10)]
    stats, _, _ = checks(written(tmp_path, train=scenes(60), test=blanks),
                         *limited(tmp_path, max_pixels=20 * COUNTED_PIXELS))
    assert stats["values"]["problems"] == [{"problem": "blank", "pictures": 10}]


@pytest.mark.slow
def test_comparison_limit_is_named(tmp_path):
    train = scenes(60)
    data = written(tmp_path, train=train, test=[ImageOps.mirror(train[-1])])
    limit = limited(tmp_path, max_comparisons=1000)
    assert "to save time: some altered copies of images in 61 of 61 rows." in text(data, *limit)
    assert twins(checks(data, *limit)[2]) == {0: 59}
    assert "Not searched" not in text(data, *limit, "--thorough")


@pytest.mark.slow
def test_join_similar_ignores_the_limits(tmp_path):
    train = scenes(60)
    data = written(tmp_path, train=train, test=[ImageOps.mirror(image) for image in train[-3:]] + scenes(90)[60:])
    limits = limited(tmp_path, max_pixels=1, max_comparisons=1)
    run_clean(data, *limits, "--out", tmp_path / "clean", "--join-similar")
    assert not checks(tmp_path / "clean")[2]["examples"]


def test_headline_names_images_that_cannot_be_decoded(tmp_path):
    data = written(tmp_path, train=[*scenes(5), b"\0\0\0\x1cftypavif" + bytes(20)], test=[scene(9, SIZE)])
    assert "could not be decoded here: altered copies of images in 1 of 7 rows." in text(
        data, "--checks", "leakage.pictures")

    pandas.DataFrame({"image": [f"https://images.invalid/{row}.jpg" for row in range(20)], "label": ["a", "b"] * 10}
                     ).to_csv(tmp_path / "addresses.csv", index=False)
    assert "could not be decoded here: faulty images; altered copies of images." in text(tmp_path / "addresses.csv")


def test_attached_documents_are_no_gap_in_the_search_for_images(tmp_path):
    def chat(row):
        (tmp_path / f"{row}.pdf").write_text(f"%PDF {row}")
        parts = [{"type": "image_url", "image_url": {"url": f"{row}.pdf"}}, {"type": "text", "text": f"Page {row}?"}]
        return json.dumps({"messages": [{"role": "user", "content": parts}, {"role": "assistant", "content": "No."}]})

    (tmp_path / "chats.jsonl").write_text("\n".join(map(chat, range(5))))
    assert [check["not_searched"] for check in checks(tmp_path / "chats.jsonl")] == [[]] * 3


def test_headline_says_that_images_of_the_reference_are_not_searched(tmp_path):
    data = written(tmp_path, train=scenes(5), benchmark=scenes(2))
    assert "Not searched: copies of the reference's images. To search them, pass the reference as the test split." in (
        text(data / "train.parquet", "--reference", data / "benchmark.parquet"))


@pytest.mark.slow
def test_distributed_job_reports_the_image_checks_as_gaps(tmp_path):
    parts = write_parts(tmp_path, {"train": table(scenes(3)), "test": table([scene(4)])}, parts=1)
    report = Job(tmp_path / "job").start(*parts, "--checks", CHECKS, "--buckets", 1).finish().report()
    assert [gap["cause"] for check in report["checks"] for gap in check["not_searched"]] == ["distributed_job"] * 3


def test_evaluate_counts_altered_copies_as_leaked_and_warns_of_undecoded_images(tmp_path):
    train = scenes(20)
    test = [ImageOps.mirror(image) for image in train[:3]] + scenes(26)[20:] + [b"\0\0\0\x1cftypavif" + bytes(20)]
    (tmp_path / "data").mkdir()
    for split, images in (("train", train), ("test", test)):
        table(images, label=["a", "b"] * (len(images) // 2)).to_parquet(tmp_path / "data" / f"{split}.parquet")
    pandas.DataFrame({"prediction": ["a"] * 10}).to_csv(tmp_path / "model.csv", index=False)
    result = subprocess.run([quorum_binary(), "evaluate", tmp_path / "data", tmp_path / "model.csv", "--json", "-"],
                            capture_output=True, text=True, check=True)
    assert "3 rows leaked" in result.stdout
    assert "leakage.pictures may have missed leaked rows, because it did not look for altered copies" in result.stdout
