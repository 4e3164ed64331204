"""Planted faults for the checks of drift, statistics, recordings, images and transcripts."""

from random import Random

import numpy
import soundfile
from PIL import Image

from support.audio_tables import listed
from support.pictures import scene
from support.shapes import save, split_options
from support.sound_datasets import WORDS, words
from support.subject_case import Case

RATE = 8000


def tables(change, rows=200):
    """Makes train and test with a number, a category and a label. `change` returns a row of test."""
    def make(folder):
        random = Random(1)
        train, test = ([
            {"heat": round(random.gauss(55, 5), 2), "pump": random.choice(["axial", "radial"]),
             "label": random.choice(["sound", "worn", "Unknown"])}
            for _ in range(count)
        ] for count in (2 * rows, rows))
        return split_options(folder, train, [change(row) for row in test])

    return make


def sentences(count, seed):
    random = Random(seed)
    return [" ".join(words(random, 8, 14)) + "." for _ in range(count)]


def texts(train, test=None):
    def make(folder):
        rows = [[{"text": text} for text in split()] for split in (train, test) if split]
        files = split_options(folder, *rows) if test else [save(rows[0], folder / "data.jsonl")]
        return [*files, "--text", "text"]

    return make


def labeled(labels):
    def make(folder):
        rows = [{"weight": row * 7 % 101, "state": label} for row, label in enumerate(labels)]
        return [save(rows, folder / "data.jsonl"), "--label", "state"]

    return make


def sparse_column(folder):
    rows = [{"weight": row * 7 % 101, "repair_cost": row if row % 10 == 0 else None} for row in range(60)]
    return [save(rows, folder / "data.jsonl")]


def in_language(template):
    return lambda: [template.format(number) for number in range(60)]


def flat_vocabulary():
    random = Random(1)
    vocabulary = [first + second for first in WORDS[-40:] for second in WORDS[-40:]]
    return [" ".join(random.choices(vocabulary, k=20)) + "." for _ in range(600)]


def formulaic_with_gibberish():
    return [f"Please send {count} boxes to depot {count % 7} today." for count in range(150)] + [
        "qzxv wkrp jjxq vvbn zzkt plmq xxrw"]


def noise(seed, seconds=1.2, level=0.1, offset=0.0):
    return numpy.random.default_rng(seed).normal(offset, level, int(seconds * RATE)).clip(-1, 1)


def recordings(odd, split="train", text=None):
    """Makes three sound recordings in train, and `odd.wav` from samples or bytes."""
    def make(folder):
        files = {"train": [], "test": []}
        sound = [(f"{seed}.wav", "train", noise(seed)) for seed in range(3)]
        for name, own, content in [*sound, ("odd.wav", split, odd)]:
            if isinstance(content, bytes):
                (folder / name).write_bytes(content)
            else:
                soundfile.write(folder / name, content, RATE)
            files[own].append(name)
        columns = {"text": ["one of them", "and another", "then a third", text]} if text else {}
        return [f"--{own}={listed(folder / f'{own}.csv', names, **columns)}" for own, names in files.items() if names]

    return make


def images(odd, split="train"):
    """Makes three sound images in train, and `odd.png` from what `odd` returns."""
    def make(folder):
        rows = {"train": [{"image": f"{seed}.png"} for seed in range(3)], "test": []}
        for seed in range(3):
            scene(seed).save(folder / f"{seed}.png")
        if image := odd():
            image.save(folder / "odd.png")
        rows[split].append({"image": "odd.png"})
        return [f"--{own}={save(table, folder / f'{own}.jsonl')}" for own, table in rows.items() if table]

    return make


def without(column):
    return lambda row: {name: cell for name, cell in row.items() if name != column}


def replaced(column, old, new):
    return lambda row: row | {column: new if row[column] == old else row[column]}


def resized():
    return scene(0).resize((120, 90))


CASES = [
    Case("drift.columns", tables(lambda row: row | {"heat": row["heat"] + 4}), "heat", "observation"),
    Case("drift.columns", tables(lambda row: row | {"pump": "axial"}), "pump", "observation"),
    Case("drift.columns", tables(lambda row: row | {"heat": row["heat"] * 10}), "heat", "defect"),
    Case("drift.columns", tables(lambda row: row | {"heat": None}), "heat", "defect"),
    Case("drift.columns", tables(without("heat")), "heat", "defect"),
    Case("drift.labels", tables(lambda row: row | {"label": "worn" if row["heat"] > 55 else row["label"]}), "worn",
         "observation"),
    Case("drift.multivariate", tables(lambda row: row | {"heat": row["heat"] + 8}, rows=100), "heat", "observation"),
    Case("drift.vocabulary",
         texts(lambda: sentences(100, 1), lambda: ["gearbox " * 6 + own for own in sentences(60, 2)]),
         "gearbox", "observation"),
    Case("drift.writing", texts(lambda: sentences(100, 1), lambda: ["§ " + own for own in sentences(60, 2)]),
         "§", "defect"),
    Case("splits.novel", tables(replaced("label", "Unknown", "Uncertain")), "Uncertain", "defect"),
    Case("splits.novel", tables(lambda row: row | {"pump": "screw" if row["heat"] > 60 else row["pump"]}), "screw",
         "observation"),
    Case("stats.columns", sparse_column, "repair_cost", "observation"),
    Case("stats.labels", labeled(["sound", "worn"] * 30 + ["wron"]), "wron", "observation"),
    Case("stats.labels", labeled(["sound"] * 30), "sound", "observation"),
    Case("stats.labels", labeled(["sound", "worn"] * 15 + [None]), "state", "observation"),
    Case("stats.text", texts(lambda: [*sentences(30, 1), " "]), "text", "defect"),
    Case("stats.text", texts(in_language("The parcel with the number {} has not arrived at our house this week."),
                             in_language("Das Paket mit der Nummer {} ist in dieser Woche nicht bei uns angekommen.")),
         "de", "observation"),
    Case("stats.zipf", texts(flat_vocabulary), "text", "observation"),
    Case("stats.perplexity", texts(formulaic_with_gibberish), "qzxv", "observation"),
    Case("stats.audio", recordings(noise(9, level=0)), "odd.wav", "defect"),
    Case("stats.audio", recordings(b"no sound"), "odd.wav", "defect"),
    Case("stats.audio", recordings(noise(9, level=2)), "odd.wav", "observation"),
    Case("stats.audio", recordings(noise(9, offset=0.2)), "odd.wav", "observation"),
    Case("duplicates.audio", recordings(noise(0)), "0.wav", "defect"),
    Case("leakage.audio", recordings(noise(0), split="test"), "odd.wav", "defect"),
    Case("labels.transcripts", recordings(noise(9), text="far too many words " * 8), "odd.wav", "defect"),
    Case("stats.pictures", images(lambda: Image.new("RGB", (160, 120))), "odd.png", "defect"),
    Case("stats.pictures", images(lambda: None), "odd.png", "defect"),
    Case("stats.pictures", images(lambda: None, split="test"), "odd.png", "defect"),
    Case("duplicates.pictures", images(resized), "odd.png", "observation"),
    Case("leakage.pictures", images(resized, split="test"), "odd.png", "defect"),
]
