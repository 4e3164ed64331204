"""Altered copies of pictures are found, pictures that only look alike are not, and broken ones are named."""

import base64
import io
import json
import random
import re
from pathlib import Path

import numpy
import pandas
import pytest
from PIL import ExifTags, Image, ImageDraw, ImageOps
from sklearn.datasets import load_digits

from support.corpora import write_folder
from support.mapreduce import Job, write_parts
from support.measure import measure
from support.pictures import encoded, scene
from support.python_package import quorum_data
from support.shapes import by_id

CHECKS = "stats.pictures,duplicates.pictures,leakage.pictures"
EDITS = {
    "recompressed.jpg": lambda picture: encoded(picture, "JPEG", quality=50),
    "half.png": lambda picture: encoded(picture.reduce(2)),
    "cropped.png": lambda picture: encoded(picture.crop((8, 6, 152, 114))),
    "askew.jpg": lambda picture: encoded(ImageOps.mirror(picture.crop((3, 10, 147, 118))), "JPEG"),
    "mirrored.bmp": lambda picture: encoded(ImageOps.mirror(picture), "BMP"),
    "progressive.jpg": lambda picture: encoded(picture, "JPEG", progressive=True),
    "cmyk.jpg": lambda picture: encoded(picture.convert("CMYK"), "JPEG"),
    "palette.png": lambda picture: encoded(picture.quantize()),
    "deep.png": lambda picture: encoded(Image.fromarray(numpy.asarray(picture.convert("L"), "uint16") * 257)),
    "lossy.webp": lambda picture: encoded(picture, "WEBP"),
    "still.gif": lambda picture: encoded(picture, "GIF"),
    "opaque.tiff": lambda picture: encoded(picture.convert("RGBA"), "TIFF"),
    "misnamed.jpg": lambda picture: encoded(picture, compress_level=0),
}
SCENES = {f"{seed}.png": encoded(scene(seed)) for seed in range(20)}


def files(folder: Path, **splits: dict[str, bytes]) -> Path:
    for split, pictures in splits.items():
        (folder / "data" / split / "any").mkdir(parents=True)
        for name, content in pictures.items():
            (folder / "data" / split / "any" / name).write_bytes(content)
    return folder / "data"


def table(pictures) -> pandas.DataFrame:
    return pandas.DataFrame({"image": [{"bytes": encoded(each, "BMP"), "path": None} for each in pictures]})


def embedded(folder: Path, **splits) -> Path:
    for split, pictures in splits.items():
        table(pictures).to_parquet(folder / f"{split}.parquet")
    return folder


def checks(*arguments) -> list[dict]:
    return measure(*arguments, "--checks", CHECKS, "--examples", 100)["checks"]


def names(check: dict) -> dict[str, str]:
    return {Path(each["text"]).name: Path(each["twin_text"]).name for each in check["examples"]}


def test_altered_copies_are_shown_beside_their_originals_and_exact_ones_are_left_out(tmp_path):
    copies = {name: edit(scene(seed)) for seed, (name, edit) in enumerate(EDITS.items())}
    data = files(tmp_path, train=SCENES | {"again.png": SCENES["17.png"], "small.png": encoded(scene(18).reduce(2))},
                 test=copies | {"exact.png": SCENES["19.png"], "new.png": encoded(scene(99))})
    stats, within, across = checks(data, "--html", tmp_path / "report.html", "--rows", tmp_path / "rows")
    assert [check["verdict"] for check in (stats, within, across)] == ["pass", "warn", "fail"]
    assert names(within) == {"small.png": "18.png"}
    assert names(across) == {name: f"{seed}.png" for seed, name in enumerate(EDITS)}
    rows = pandas.read_csv(tmp_path / "rows/leakage.pictures.csv")
    assert rows.groupby("group")["split"].agg(sorted).tolist() == [["test", "train"]] * len(EDITS)

    page = (tmp_path / "report.html").read_text()
    shown = re.findall(r'<img src="data:image/bmp;base64,(.*?)".*?><p.*?>(.*?)<', page)
    assert len(shown) == 2 * (len(EDITS) + 1)
    for content, path in shown:
        preview, original = Image.open(io.BytesIO(base64.b64decode(content))), Image.open(path)
        if original.mode != "I;16":
            expected = original.convert("RGB").resize(preview.size)
            assert numpy.abs(numpy.asarray(preview, float) - numpy.asarray(expected)).mean() < 4, path


@pytest.mark.slow
def test_a_photograph_that_exif_turns_is_found_upright_and_as_it_was_stored(tmp_path):
    photographs, copies = {}, {}
    for orientation in range(2, 9):
        exif = Image.Exif()
        exif[ExifTags.Base.Orientation] = orientation
        photograph = photographs[f"{orientation}.jpg"] = encoded(scene(50 + orientation), "JPEG", exif=exif)
        copies[f"{orientation} upright.png"] = encoded(ImageOps.exif_transpose(Image.open(io.BytesIO(photograph))))
        copies[f"{orientation} stored.png"] = encoded(scene(50 + orientation))
    _, _, across = checks(files(tmp_path, train=SCENES | photographs, test=copies))
    assert names(across) == {name: f"{name[0]}.jpg" for name in copies}


@pytest.mark.slow
def test_many_versions_of_one_picture_do_not_hide_each_other(tmp_path):
    versions = [scene(1).resize((width, 100)) for width in range(100, 118)]
    _, within, across = checks(embedded(tmp_path, train=versions[1:], test=versions[:1]))
    assert (len(within["examples"]), len(across["examples"])) == (16, 1)


def chart(seed: int) -> Image.Image:
    picture, dice = Image.new("L", (200, 150), 255), random.Random(seed)
    for left in range(10, 190, 45):
        ImageDraw.Draw(picture).rectangle((left, dice.randint(10, 130), left + 35, 140), fill=90)
    return picture


def form(seed: int) -> Image.Image:
    picture, dice = Image.new("L", (200, 260), 255), random.Random(seed)
    draw = ImageDraw.Draw(picture)
    draw.rectangle((15, 15, 130, 40), fill=40)
    for top in range(60, 240, 40):
        draw.text((15, top), "Name: " + "".join(dice.choices("abcdefghik ", k=14)), fill=0)
    return picture


@pytest.mark.slow
@pytest.mark.parametrize("make", [
    lambda: [Image.fromarray((digit * 15).astype("uint8")) for digit in load_digits().images[:600]],
    lambda: [chart(seed) for seed in range(200)],
    lambda: [form(seed) for seed in range(40)],
    lambda: [form(seed) for seed in range(6)],
    lambda: [ImageOps.colorize(chart(0), colour, "white") for colour in ("red", "green", "blue", "black")],
], ids=["digits", "charts", "forms", "few forms", "colours"])
def test_among_look_alikes_only_the_copy_is_found(tmp_path, make):
    pictures = make()
    copy = ImageOps.scale(pictures[0], 2, Image.Resampling.NEAREST)
    _, within, across = checks(embedded(tmp_path, train=pictures[::2], test=[copy, *pictures[1::2]]))
    assert [(each["row"], each["twin_row"]) for each in across["examples"]] == [(0, 0)] and not within["examples"]


@pytest.mark.slow
def test_broken_pictures_are_told_from_those_that_are_not_decoded(tmp_path):
    icon = Image.merge("LA", [Image.new("L", (200, 150), 255), chart(1)])
    cases = {
        "cut.jpg": (encoded(scene(1), "JPEG")[:2000], "unreadable"), "cut.png": (SCENES["1.png"][:2000], "unreadable"),
        "page.jpg": (b"<html>Not found</html>", "unreadable"), "empty.png": (b"", "unreadable"),
        "jpeg.tiff": (encoded(scene(1), "TIFF", compression="jpeg"), "unsupported"),
        "black.tiff": (encoded(Image.new("RGB", (40, 30)), "TIFF"), "blank"),
        "red.jpg": (encoded(Image.new("RGB", (333, 217), "red"), "JPEG"), "blank"),
        "dot.png": (encoded(Image.new("RGBA", (1, 1))), "blank"),
        "huge.png": (encoded(Image.new("1", (8100, 8100))), "too_large"),
        "huge.jpg": (encoded(Image.new("L", (8100, 8100)), "JPEG"), "too_large"),
        "drawing.svg": (b"<svg/>", "unsupported"),
        "icon.png": (encoded(icon), None), "dark.png": (encoded(chart(2).point(lambda level: level // 200)), None),
    }
    for name, (content, _) in cases.items():
        (tmp_path / name).write_bytes(content)
    pandas.DataFrame({"image": [*cases, "gone.png"], "label": "a"}).to_csv(tmp_path / "list.csv", index=False)
    stats, within, _ = checks(tmp_path / "list.csv")
    expected = {name: problem for name, (_, problem) in cases.items() if problem} | {"gone.png": "absent"}
    assert {Path(each["text"]).name: each["problem"] for each in stats["examples"]} == expected
    assert stats["verdict"] == "warn" and "2 images are larger than 64 megapixels" in stats["summary"]
    assert "12 images could not be compared" in within["summary"]


@pytest.mark.slow
def test_pictures_in_chats_are_compared_between_rows(tmp_path):
    def chat(*pictures):
        urls = ["data:image/png;base64," + base64.b64encode(encoded(each)).decode() for each in pictures]
        parts = [{"type": "image_url", "image_url": {"url": url}} for url in urls] + [{"type": "text", "text": "What?"}]
        return json.dumps({"messages": [{"role": "user", "content": parts}, {"role": "assistant", "content": "Fog."}]})

    rows = [chat(scene(1), scene(1).reduce(2)), chat(scene(2), scene(3)), chat(scene(3).reduce(2))]
    (tmp_path / "chats.jsonl").write_text("\n".join(rows))
    assert [(each["row"], each["twin_row"]) for each in checks(tmp_path / "chats.jsonl")[1]["examples"]] == [(2, 1)]


@pytest.mark.slow
def test_a_distributed_job_says_that_the_checks_did_not_run(tmp_path):
    parts = write_parts(tmp_path, {"train": table(map(scene, range(3))), "test": table([scene(4)])}, parts=1)
    report = Job(tmp_path / "job").start(*parts, "--checks", CHECKS, "--buckets", 1).finish().report()
    assert ["only on one machine" in check["summary"] for check in report["checks"]] == [True] * 3


@pytest.mark.slow
def test_search_takes_a_picture(tmp_path):
    data, query = files(tmp_path, train=SCENES), tmp_path / "query.jpg"
    query.write_bytes(EDITS["askew.jpg"](scene(7)))
    assert [Path(text).name for text in quorum_data.search(data, picture=query)["text"]] == ["7.png"]
    query.write_bytes(b"no picture")
    with pytest.raises(quorum_data.CommandError, match=r"query\.jpg: the image is unreadable"):
        quorum_data.search(data, picture=query)


@pytest.mark.slow
def test_listed_names_lead_to_pictures_in_class_folders_unless_they_are_ambiguous(tmp_path):
    labels = {name: "ab"[number % 2] for number, name in enumerate(SCENES)}
    write_folder(tmp_path, {f"{labels[name]}/{name}": picture for name, picture in SCENES.items()} | {
        "b/0.png": encoded(scene(99)),
        "metadata.csv": "filename,label\n" + "".join(f"{name},{label}\n" for name, label in labels.items())})
    found = by_id(measure(tmp_path, "--checks", "stats.pictures,leakage.target"))
    assert [Path(each["text"]).name for each in found["stats.pictures"]["examples"]] == ["0.png"]
    assert found["leakage.target"]["verdict"] in ("pass", "skipped")


def test_a_missing_picture_is_not_taken_from_another_split(tmp_path):
    listing = "filename,label\n" + "".join(f"{name},a\n" for name in SCENES)
    write_folder(tmp_path, {f"train/{name}": picture for name, picture in SCENES.items()} | {
        "train.csv": listing, "test.csv": listing})
    assert checks(tmp_path)[0]["summary"].startswith("no image of test exists")
