"""Copies of photographs, planted in a test split: Quorum beside imagehash's pHash with mirrors.

    pictures.py [--photographs FOLDER] [--tiles COUNT]

The folder must hold photographs that all differ. The default is the few that come with scikit-image.

--tiles instead runs Quorum alone on so many small images, among which it plants 100 altered copies. The images are cut
from the photographs, about 50 from each, and are kept in the cache folder.
"""

import argparse
import hashlib
import itertools
import json
import os
import random
import shutil
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from PIL import Image, ImageOps, ImageStat

from common import report, timed
from measure_peers import environment, quorum

COPIES_PER_EDIT = 50
COPIES_AMONG_TILES = 100
TILE_SIDE = 64
# No tile of one grid is a slight crop of a tile of another.
GRIDS = (1, 2, 3, 7)
# The standard deviation of the grey levels below which a tile shows only sky or a wall.
MIN_CONTRAST = 12
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"))
MAX_BITS = (8, 10, 14)
BUNDLED = {"astronaut", "brick", "camera", "chelsea", "clock_motion", "coffee", "coins", "grass", "gravel", "moon",
           "motorcycle_left", "rocket"}
IMAGEHASH = """
import json, pathlib, sys, imagehash, numpy
from PIL import Image, ImageOps
paths = sorted(pathlib.Path(sys.argv[1]).glob("*/*/*"))
def both(path):
    grey = Image.open(path).convert("L")
    return [int(str(imagehash.phash(each)), 16) for each in (grey, ImageOps.mirror(grey))]
hashes, pairs = numpy.array([both(path) for path in paths], numpy.uint64), []
for a, path in enumerate(paths):
    bits = numpy.bitwise_count(hashes[:a] ^ hashes[a, 0]).min(axis=1)
    pairs += [(path.stem, paths[b].stem, int(bits[b])) for b in numpy.flatnonzero(bits <= int(sys.argv[3]))]
json.dump(pairs, open(sys.argv[2], "w"))
"""


def cropped(picture: Image.Image) -> Image.Image:
    return ImageOps.crop(picture, (picture.width // 20, picture.height // 20))


def rgb(path: Path) -> Image.Image:
    return Image.open(path).convert("RGB")


EDITS: dict[str, Callable[[Path, Path], object]] = {
    "as is": lambda source, stem: shutil.copy(source, f"{stem}{source.suffix}"),
    "PNG": lambda source, stem: rgb(source).save(f"{stem}.png", compress_level=1),
    "JPEG 50": lambda source, stem: rgb(source).save(f"{stem}.jpg", quality=50),
    "half size": lambda source, stem: ImageOps.scale(rgb(source), 0.5).save(f"{stem}.jpg"),
    "90 %": lambda source, stem: cropped(rgb(source)).save(f"{stem}.jpg"),
    "mirrored": lambda source, stem: ImageOps.mirror(rgb(source)).save(f"{stem}.jpg"),
}


def plant(photographs: list[Path], folder: Path) -> dict[str, str]:
    """A copy has the stem of its original. Returns the edit by stem."""
    for split in ("train", "test"):
        (folder / split / "any").mkdir(parents=True)
    edits = {}
    for number, source in enumerate(random.Random(0).sample(photographs, len(photographs))):
        EDITS["as is"](source, folder / f"train/any/{number}")
        if number < COPIES_PER_EDIT * len(EDITS):
            edits[str(number)] = edit = list(EDITS)[number % len(EDITS)]
            EDITS[edit](source, folder / f"test/any/{number}")
    return edits


def score(pairs: set[tuple[str, str]], edits: dict[str, str]) -> list[int]:
    found = [edits[a] for a, b in pairs if a == b]
    return [*map(found.count, EDITS), len(found), len(pairs) - len(found)]


def compare(photographs: list[Path], peer: Path, folder: Path) -> None:
    data, result = folder / "data", folder / "result.json"
    edits = plant(photographs, data)
    checks = "leakage.exact_overlap,leakage.pictures,duplicates.pictures"
    run = timed(quorum(data, result, checks, "--thorough", "--examples", str(len(photographs))))
    examples = [each for check in json.loads(result.read_text())["checks"] for each in check["examples"]]
    ours = {(Path(each["text"]).stem, Path(each.get("twin_text", each["text"])).stem) for each in examples}
    rows = [["Quorum", *score(ours, edits), run.wall, run.cpu]]
    run = timed([peer, "-c", IMAGEHASH, data, result, str(max(MAX_BITS))])
    for limit in MAX_BITS:
        theirs = {(min(a, b), max(a, b)) for a, b, bits in json.loads(result.read_text()) if bits <= limit}
        rows.append([f"pHash, {limit} bits", *score(theirs, edits), run.wall, run.cpu])
    report(f"{len(photographs):,} photographs and {len(edits)} copies",
           ["tool", *EDITS, "found", "false pairs", "wall s", "CPU s"], rows)


def tiles(photographs: list[Path]) -> Iterator[Image.Image]:
    for photograph in map(rgb, photographs):
        for count in GRIDS:
            sheet = photograph.resize((count * TILE_SIDE, count * TILE_SIDE), Image.Resampling.BILINEAR)
            for left, top in itertools.product(range(0, sheet.width, TILE_SIDE), repeat=2):
                tile = sheet.crop((left, top, left + TILE_SIDE, top + TILE_SIDE))
                if ImageStat.Stat(tile.convert("L")).stddev[0] >= MIN_CONTRAST:
                    yield tile


def cut_tiles(photographs: list[Path], count: int) -> Path:
    """Writes every tenth tile to the test split, unless the cache has the tiles. Returns the folder of the splits."""
    key = hashlib.sha256(repr((photographs, count, TILE_SIDE, GRIDS, MIN_CONTRAST)).encode()).hexdigest()[:12]
    folder = CACHE / f"quorum-tiles-{key}"
    if folder.exists():
        return folder
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as scratch:
        unfinished = Path(scratch, "tiles")
        for split in ("train", "test"):
            (unfinished / split).mkdir(parents=True)
        for number, tile in enumerate(tiles(photographs)):
            tile.save(unfinished / ("train" if number % 10 else "test") / f"{number}.jpg", quality=90)
            if number + 1 == count:
                return unfinished.rename(folder)
    raise SystemExit(f"{len(photographs):,} photographs are too few for {count:,} tiles")


def search_tiles(photographs: list[Path], count: int, folder: Path) -> None:
    data, result = folder / "data", folder / "result.json"
    data.mkdir()
    cached = cut_tiles(photographs, count)
    train, test = sorted(cached.glob("train/*")), sorted(cached.glob("test/*"))
    originals = random.Random(0).sample(train, COPIES_AMONG_TILES)
    alterations = itertools.cycle(list(EDITS)[1:])
    edits = {original.stem: next(alterations) for original in originals}
    for original in originals:
        EDITS[edits[original.stem]](original, folder / original.stem)
    copies = [next(folder.glob(f"{stem}.*")) for stem in edits]
    rows = []
    for name, *splits in (("all, without copies", train, test), ("all, with copies", train, test + copies),
                          ("only originals and copies", originals, copies)):
        for split, paths in zip(("train", "test"), splits, strict=True):
            (data / f"{split}.csv").write_text("".join(f"{path}\n" for path in ["image", *paths]))
        run = timed(quorum(data, result, None, "--examples", "1000"))
        checks = {check["id"]: check for check in json.loads(result.read_text())["checks"]}
        across, within = checks["leakage.pictures"], checks["duplicates.pictures"]
        pairs = {(Path(each["text"]).stem, Path(each["twin_text"]).stem)
                 for each in across["examples"] + within["examples"]}
        rows.append([name, across["verdict"], *score(pairs, edits)[1:], run.wall, run.cpu, run.peak_mb])
    report(f"The default report on {count:,} tiles of {TILE_SIDE} pixels",
           ["data", "verdict", *list(EDITS)[1:], "found", "other pairs", "wall s", "CPU s", "peak MB"], rows)


def photographs_among(files: Iterator[Path]) -> list[Path]:
    return sorted(path.resolve() for path in files if path.suffix.lower() in (".jpg", ".jpeg", ".png"))


def main() -> None:
    arguments = argparse.ArgumentParser()
    arguments.add_argument("--photographs", type=Path)
    arguments.add_argument("--tiles", type=int)
    options = arguments.parse_args()
    if options.tiles and not options.photographs:
        arguments.error("--tiles needs --photographs")
    with tempfile.TemporaryDirectory() as folder:
        if options.tiles:
            search_tiles(photographs_among(options.photographs.rglob("*")), options.tiles, Path(folder))
            return
        home = CACHE / "quorum-imagehash"
        peer = environment(home, ["imagehash==4.3.2", "scikit-image==0.25.2"])
        bundled = (path for path in home.glob("lib/*/site-packages/skimage/data/*") if path.stem in BUNDLED)
        files = options.photographs.rglob("*") if options.photographs else bundled
        compare(photographs_among(files), peer, Path(folder))


if __name__ == "__main__":
    main()
