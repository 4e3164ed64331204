"""Folders with several datasets, and what a report says was read from them."""

import subprocess
from random import Random

from support.measure import measure
from support.program import quorum_binary
from support.shapes import save, sentence

QUICK = ["--checks", "leakage.exact_overlap,duplicates.exact"]


def texts(first, count, text="text", label="label"):
    """Labeled sentences. The same number always gives the same row."""
    return [
        {text: sentence(Random(n)), label: Random(-n - 1).choice(["yes", "no"])} for n in range(first, first + count)
    ]


def folder_of(folder, files):
    """Saves each list of rows, or writes each text, under its relative path."""
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if isinstance(content, str):
            (folder / name).write_text(content)
        else:
            save(content, folder / name)
    return folder


def shops(folder, names=("bakery", "florist", "grocer")):
    """A train and a test file for each shop, without a row in common."""
    return folder_of(
        folder,
        {
            f"{name}/{split}.csv": texts(1000 * index + first, count)
            for index, name in enumerate(names)
            for split, first, count in [("train", 0, 60), ("test", 100, 20)]
        },
    )


def sizes(report):
    """The rows of each split; for a collection, of each split of each subset."""
    if "subsets" in report:
        return {name: sizes(subset) for name, subset in report["subsets"].items()}
    return {each["split"]: each["rows"] for each in report["inputs"]}


def read(*arguments):
    return sizes(measure(*arguments, "--checks", "none"))


def clean(*arguments, expect=0):
    result = subprocess.run(
        [quorum_binary(), "clean", *map(str, arguments)], capture_output=True, text=True, check=False
    )
    assert result.returncode == expect, result.stderr
    return result
