"""Small folders with subsets, and with a doubtful reading."""

import random
from pathlib import Path

import pandas

WORDS = [f"w{number}" for number in range(3000)]
#: Quick checks that run both on one machine and in jobs.
CHECKS = "duplicates.exact,leakage.exact_overlap,rules"


def tickets(seed: str, rows: int) -> pandas.DataFrame:
    generator = random.Random(seed)
    return pandas.DataFrame({
        "text": [" ".join(generator.choices(WORDS, k=10)) for _ in range(rows)],
        "label": [generator.choice(["billing", "delivery"]) for _ in range(rows)],
    })


def shop_frames() -> dict[str, dict[str, pandas.DataFrame]]:
    """In florist, rows 40 and 41 of train repeat 0 and 1. In grocer, rows 10 to 12 of test are 5 to 7 of train."""
    shops = {
        shop: {"train": tickets(f"{shop} train", 40), "test": tickets(f"{shop} test", 10)}
        for shop in ("bakery", "florist", "grocer")
    }
    florist, grocer = shops["florist"], shops["grocer"]
    florist["train"] = pandas.concat([florist["train"], florist["train"][:2]], ignore_index=True)
    grocer["test"] = pandas.concat([grocer["test"], grocer["train"][5:8]], ignore_index=True)
    return shops


def write_shops(folder: Path, shops: dict[str, dict[str, pandas.DataFrame]] | None = None) -> Path:
    for shop, splits in (shops or shop_frames()).items():
        (folder / shop).mkdir(parents=True)
        for split, rows in splits.items():
            rows.to_csv(folder / shop / f"{split}.csv", index=False)
    return folder


def write_edited_shops(folder: Path) -> Path:
    """Writes shops with labels in files of their own, and another column name in test. Returns their settings."""
    for shop, splits in shop_frames().items():
        (folder / shop).mkdir(parents=True)
        for split, plain in splits.items():
            rows = plain.assign(id=[f"{split}-{row}" for row in plain.index])
            texts = rows[["id", "text"]].rename(columns={"text": "message"} if split == "test" else {})
            texts.to_csv(folder / shop / f"{split}.csv", index=False)
            rows[["id", "label"]][::-1].to_csv(folder / shop / f"{split}-answers.csv", index=False)
    settings = folder / "quorum.yaml"
    settings.write_text(
        "version: 2\n"
        "data: {path: '{subset}/{split}.csv', rename: {message: text}}\n"
        "join: {path: '{subset}/{split}-answers.csv', by: id}\n"
        "label: label\n"
        "subsets: {bakery: {rows: {min: 55}}}\n"
        "accept: [{subset: florist, check: duplicates.exact, reason: Both were sent twice.}]\n"
    )
    return settings


def write_doubtful(folder: Path) -> Path:
    """Train and test, with a leak, beside a table that has other columns."""
    folder.mkdir()
    for split, rows in shop_frames()["grocer"].items():
        rows.to_csv(folder / f"{split}.csv", index=False)
    agents = pandas.DataFrame({"agent": [f"agent number {number}" for number in range(30)], "shift": range(30)})
    agents.to_csv(folder / "<b>agents.csv", index=False)
    return folder
