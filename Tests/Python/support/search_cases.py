"""For each check that is a search, a dataset whose only fault is in its last rows."""

import json
import string
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import numpy
import pandas
import soundfile

from support.pictures import encoded, scene
from support.rewordings import reworded
from support.shapes import turns

FEW = 20
LETTERS = numpy.random.default_rng(0).choice(list(string.ascii_lowercase), (5000, 6))
WORDS = numpy.array(["".join(word) for word in LETTERS])
FREQUENCIES = 1 / (numpy.arange(len(WORDS)) + 5)


@dataclass
class Planted:
    """The fault is in the last `count` rows of the last split. Copies are of the last rows before them."""

    splits: dict[str, pandas.DataFrame]
    count: int = FEW
    options: list = field(default_factory=list)
    settings: dict | None = None
    #: Whether the check lists the faulty rows. Otherwise only its verdict shows the fault.
    lists_rows: bool = True
    #: Text to append to the last split's file, which is then CSV.
    ending: str | None = None
    #: The rows of a benchmark.
    reference: pandas.DataFrame | None = None

    def write(self, folder: Path) -> list:
        """Writes the files, and returns the arguments of `quorum measure`."""
        data = folder / "data"
        data.mkdir(exist_ok=True)
        for name, table in self.splits.items():
            if self.ending is None:
                table.to_parquet(data / f"{name}.parquet", index=False)
            else:
                (data / f"{name}.csv").write_text(table.to_csv(index=False) + self.ending)
        arguments = [data, *self.options]
        if self.reference is not None:
            self.reference.to_parquet(folder / "benchmark.parquet")
            arguments += ["--reference", folder / "benchmark.parquet"]
        if self.settings is not None:
            (folder / "settings.yaml").write_text(json.dumps(self.settings))
            arguments += ["--settings", folder / "settings.yaml"]
        return arguments

    @property
    def rows(self) -> set[tuple[str, int]]:
        name, table = list(self.splits.items())[-1]
        return {(name, row) for row in range(len(table) - self.count, len(table))}


@dataclass
class Case:
    plant: Callable[[int, Path], Planted]
    #: The number of rows. Both exceed the sample that the check learns from, if it has one.
    quick: int
    large: int


CASES: dict[str, Case] = {}


def case(*checks: str, quick=3000, large=250_000):
    def register(plant):
        CASES.update(dict.fromkeys(checks, Case(plant, quick, large)))
        return plant
    return register


def sentences(count: int, seed: int, words=14, vocabulary=WORDS) -> list[str]:
    drawn = numpy.random.default_rng(seed).choice(len(vocabulary), (count, words), p=FREQUENCIES / FREQUENCIES.sum())
    return [" ".join(row) for row in vocabulary[drawn].tolist()]


def texts(count: int, seed=0, words=14) -> pandas.DataFrame:
    return pandas.DataFrame({"text": sentences(count, seed, words)})


def table(count: int, seed=0) -> pandas.DataFrame:
    """Four measurements, of which the first decides the label."""
    frame = pandas.DataFrame(numpy.random.default_rng(seed).normal(size=(count, 4)), columns=list("abcd"))
    return frame.assign(label=numpy.where(frame["a"] > 0, "yes", "no"))


def ending_with(frame: pandas.DataFrame, count=FEW, **cells) -> pandas.DataFrame:
    frame = frame.copy()
    for column, values in cells.items():
        frame.loc[frame.index[-count:], column] = values
    return frame


def joined(*frames: pandas.DataFrame) -> pandas.DataFrame:
    return pandas.concat(frames, ignore_index=True)


def leaked(train: pandas.DataFrame, test: pandas.DataFrame, edit=lambda rows: rows, **keys) -> Planted:
    return Planted({"train": train, "test": joined(test, edit(train[-FEW:]))}, **keys)


def repeated(train: pandas.DataFrame, edit=lambda rows: rows, **keys) -> Planted:
    return Planted({"train": joined(train, edit(train[-FEW:]))}, **keys)


def in_texts(edit: Callable[[str], str]):
    return lambda rows: rows.assign(text=rows["text"].map(edit))


def extended(text: str) -> str:
    return text + " indeed"


def edited(text: str) -> str:
    return " ".join("changed" if place % 7 == 3 else word for place, word in enumerate(text.split()))


# Copies

def copy_cases(within: str, across: str, edit: Callable[[str], str], **sizes: int) -> None:
    @case(within, **sizes)
    def in_one_split(rows, _):
        return repeated(texts(rows, words=30), in_texts(edit))

    @case(across, **sizes)
    def in_two_splits(rows, _):
        return leaked(texts(rows, words=30), texts(rows // 5, 1, words=30), in_texts(edit))


copy_cases("duplicates.near", "leakage.near_overlap", extended)
copy_cases("duplicates.neighbours", "leakage.neighbours", edited, quick=24_000)
copy_cases("duplicates.semantic", "leakage.semantic", reworded)


@case("duplicates.exact")
def duplicates(rows, _):
    return repeated(table(rows))


@case("duplicates.identifiers")
def repeated_identifiers(rows, _):
    return repeated(table(rows).assign(id=[f"r{row}" for row in range(rows)]), lambda last: last.assign(b=0.5))


@case("leakage.exact_overlap")
def rounded_copies(rows, _):
    return leaked(table(rows), table(200, 1), lambda last: last.astype(dict.fromkeys("abcd", "float32")))


def crowded_copies() -> Planted:
    """Each row is near nearly all others in each column alone, so that finding the rounded copies takes long."""
    dice = numpy.random.default_rng(6)
    cells = 0.5 + dice.integers(0, 4, (1500, 20)) * 1.5e-6
    cells[:30] = dice.permuted(numpy.tile(numpy.linspace(0, 1, 30)[:, None], 20), axis=0)
    rows = pandas.DataFrame(cells).add_prefix("x").drop_duplicates()
    return leaked(rows[40:], rows[:30], lambda last: last + 1e-9)


@case("leakage.ngram")
def quoted_passages(rows, _):
    quoted = in_texts(lambda text: f"as they say {text} and so on")
    return leaked(texts(rows, words=30), texts(200, 1, words=30), quoted)


@case("leakage.reference")
def benchmark_items(rows, _):
    items = texts(rows // 5, 1)
    return Planted({"train": joined(texts(rows), in_texts(extended)(items[-FEW:]))}, reference=items)


@case("leakage.parts", large=120_000)
def continued_chats(rows, _):
    """The first message is too short to be compared by itself."""
    def chats(count, seed):
        exchanges = zip(sentences(count, seed, words=5), sentences(count, seed + 1), strict=True)
        return pandas.DataFrame({"messages": [turns(*exchange, system=None) for exchange in exchanges]})

    def continued(last):
        more = [turns(text, text[::-1], system=None) for text in sentences(FEW, 4)]
        return last.assign(messages=[start + end for start, end in zip(last["messages"], more, strict=True)])

    return leaked(chats(rows, 0), chats(200, 2), continued)


@case("leakage.interactions")
def repeated_ratings(rows, _):
    pairs = numpy.random.default_rng(0).permutation(rows + 200)
    ratings = pandas.DataFrame({"user": pairs // 50, "item": pairs % 50, "rating": pairs % 7})
    return leaked(ratings[:rows], ratings[rows:], lambda last: last.assign(rating=1))


def sharing(column: str, rows: int, **keys) -> Planted:
    train, test = table(rows), table(200, 1)
    train[column], test[column] = [f"a{row}" for row in range(rows)], [f"b{row}" for row in range(200)]
    return leaked(train, test, lambda last: last.assign(b=0.5), **keys)


@case("leakage.group")
def shared_groups(rows, _):
    return sharing("person", rows, options=["--group", "person"])


@case("leakage.index")
def shared_identifiers(rows, _):
    return sharing("id", rows)


@case("leakage.time")
def later_rows(rows, _):
    times = pandas.date_range("2020-01-01", periods=rows + 200, freq="min")
    train = ending_with(table(rows).assign(date=times[:rows]), date=times[-1])
    return Planted({"test": table(200, 1).assign(date=times[rows:]), "train": train}, options=["--time", "date"])


@case("leakage.windows", large=120_000)
def shuffled_windows(rows, _):
    steps = numpy.random.default_rng(0).normal(size=rows + 7).round(5)
    windows = pandas.DataFrame({f"lag_{lag}": steps[6 - lag:][:rows] for lag in range(6, 0, -1)})
    windows["target"] = steps[6:-1]
    mixed = windows.index[-2 * FEW::2]
    return Planted({"train": windows[100:].drop(mixed), "test": joined(windows[:90], windows.loc[mixed])})


@case("leakage.oversampling", quick=40_000)
def interpolated_rows(rows, _):
    """Each new row of test lies between two neighbours at the end of train."""
    train = table(rows)
    starts = train[train["label"] == "yes"][-FEW:][list("abcd")]
    step = numpy.random.default_rng(2).normal(0, 0.02, starts.shape)
    return Planted({
        "train": joined(train, (starts + step).assign(label="yes")),
        "test": joined(table(200, 1), (starts + 0.4 * step).assign(label="yes")),
    })


@case("leakage.test_labels")
def predicted_labels(rows, _):
    train, test = (table(rows, seed).assign(label_source="people") for seed in (0, 1))
    return Planted({"train": train, "test": ending_with(test, label_source="model")})


@case("splits.novel")
def unseen_labels(rows, _):
    return Planted({"train": table(rows), "test": ending_with(table(rows, 1), label="maybe")})


# Cells and texts

def in_last_rows(frame: pandas.DataFrame, count=FEW, **cells) -> Planted:
    return Planted({"train": ending_with(frame, count, **cells)}, count)


def completions(rows: int) -> pandas.DataFrame:
    """Each answer repeats words of its question."""
    questions = sentences(rows, 0)
    answers = [f"{start} {question[-41:]}." for start, question in zip(sentences(rows, 1), questions, strict=True)]
    return pandas.DataFrame({"prompt": [f"Why {question}?" for question in questions], "completion": answers})


@case("integrity.examples")
def empty_answers(rows, _):
    return in_last_rows(completions(rows), completion="")


@case("integrity.series", quick=110_000)
def stuck_sensor(rows, _):
    """The sensor is the last of 32."""
    readings = numpy.random.default_rng(0).normal(size=(rows, 32)).astype("float32")
    frame = pandas.DataFrame(readings).add_prefix("sensor_")
    frame["date"] = pandas.date_range("2020-01-01", periods=rows, freq="min")
    return in_last_rows(frame, sensor_31=0.25)


@case("integrity.values", quick=24_000)
def variant_spellings(rows, _):
    towns = pandas.Series([f"Town {WORDS[row % 5000]} {row // 5000}" for row in range(rows // 2)]).repeat(2)
    frame = table(rows).assign(town=towns.to_numpy())
    return repeated(frame, lambda last: last.assign(town=[town.upper() for town in towns.unique()[-FEW:]]))


@case("integrity.numbers", quick=40_000)
def impossible_numbers(rows, _):
    return in_last_rows(table(rows), 3, d=1e9)


@case("integrity.outliers", quick=150_000, large=400_000)
def outliers(rows, _):
    return in_last_rows(table(rows), b=numpy.arange(FEW) + 90.0, c=-80.0, d=70.0)


@case("integrity.texts", quick=20_000)
def error_messages(rows, _):
    return in_last_rows(completions(rows), rows // 50, completion="The server is busy. Please try again later.")


@case("integrity.minority", quick=9000, large=100_000)
def swapped_turns(rows, _):
    frame, count = completions(rows), rows // 50
    return in_last_rows(frame, count, prompt=frame["completion"][-count:], completion=frame["prompt"][-count:])


@case("integrity.blocks", quick=60_000)
def batch_in_another_unit(rows, _):
    frame = table(rows)
    return in_last_rows(frame, 500, c=frame["c"][-500:] + 100)


@case("privacy.pii")
def email_addresses(rows, _):
    return in_last_rows(texts(rows), text=[f"please write to ann.lee{row}@gmail.com about this" for row in range(FEW)])


@case("content.unsafe")
def insults(rows, _):
    return in_last_rows(texts(rows), text=[f"{text} you fucking asshole" for text in sentences(FEW, 1)])


# Labels

@case("labels.conflicts")
def conflicting_labels(rows, _):
    return repeated(table(rows), lambda last: last.assign(label=last["label"].map({"yes": "no", "no": "yes"})))


@case("labels.errors", quick=12_000, large=120_000)
def wrong_labels(rows, _):
    frame, count = table(rows), rows // 20
    frame["a"] += numpy.sign(frame["a"])
    return in_last_rows(frame, count, label=frame["label"][-count:].map({"yes": "no", "no": "yes"}))


@case("labels.alignment", quick=12_000, large=120_000)
def shifted_labels(rows, _):
    frame = table(rows)
    return in_last_rows(frame, 400, label=frame["label"].shift()[-400:])


# Images and recordings

def images(count: int, seed=0, edit=lambda image: image) -> pandas.DataFrame:
    cells = [{"bytes": encoded(edit(scene(seed + row, (48, 48))), "BMP"), "path": None} for row in range(count)]
    return pandas.DataFrame({"image": cells})


def smaller_images(rows: int) -> pandas.DataFrame:
    return images(FEW, rows - FEW, lambda image: image.resize((40, 40)))


@case("stats.pictures", quick=100, large=21_000)
def blank_images(rows, _):
    return Planted({"train": joined(images(rows), images(FEW, edit=lambda image: image.point(lambda _: 0)))})


@case("duplicates.pictures", quick=100, large=21_000)
def resized_images(rows, _):
    return Planted({"train": joined(images(rows), smaller_images(rows))})


@case("leakage.pictures", quick=100, large=21_000)
def leaked_images(rows, _):
    return Planted({"train": images(rows), "test": joined(images(50, rows), smaller_images(rows))})


def recordings(folder: Path, seeds: range, gain=1.0) -> pandas.DataFrame:
    """Two seconds of chords that change ten times a second."""
    paths = [folder / f"{seed}-{gain}.wav" for seed in seeds]
    for seed, path in zip(seeds, paths, strict=True):
        dice = numpy.random.default_rng(seed)
        pitches = dice.uniform(200, 3000, (3, 20)).repeat(800, axis=1)
        sound = numpy.sin(2 * numpy.pi * pitches.cumsum(axis=1) / 8000).mean(axis=0)
        soundfile.write(path, gain * (0.5 * sound + dice.normal(0, 0.02, sound.size)), 8000)
    return pandas.DataFrame({"audio": list(map(str, paths))})


@case("stats.audio", quick=60, large=3000)
def silent_recordings(rows, folder):
    return Planted({"train": joined(recordings(folder, range(rows)), recordings(folder, range(FEW), gain=0))})


@case("duplicates.audio", quick=60, large=3000)
def quieter_recordings(rows, folder):
    copies = recordings(folder, range(rows - FEW, rows), gain=0.5)
    return Planted({"train": joined(recordings(folder, range(rows)), copies)})


@case("leakage.audio", quick=60, large=3000)
def leaked_recordings(rows, folder):
    test = joined(recordings(folder, range(rows, rows + 20)), recordings(folder, range(rows - FEW, rows), gain=0.5))
    return Planted({"train": recordings(folder, range(rows)), "test": test})


@case("labels.transcripts", quick=60, large=3000)
def overlong_transcripts(rows, folder):
    frame = recordings(folder, range(rows)).assign(text=sentences(rows, 0, words=4))
    return in_last_rows(frame, 3, text=sentences(3, 1, words=60))


# Reading and rules

@case("reading.lines")
def error_at_the_end(rows, _):
    return Planted({"train": table(rows)}, settings={}, lists_rows=False, ending="ERROR: canceling statement\n")


@case("reading.choices")
def torn_rows(rows, _):
    frame = texts(rows).assign(size=1, label="a")[["size", "text", "label"]]
    return Planted({"train": frame}, lists_rows=False, ending="2,a text that\nwas torn,b\n" * FEW)


@case("reading.files")
def unread_file(rows, _):
    return Planted({"train": table(rows), "test": table(200, 1), "extra": table(rows, 2)}, lists_rows=False)


def rule_case(kind: str, settings: dict, *, lists_rows=True, **cells) -> None:
    @case(f"rules.{kind}")
    def plant(rows, _):
        frame = pandas.DataFrame({"step": range(rows), "day": "2026-01-31", "code": "ab"})
        return Planted({"train": ending_with(frame, 1, **cells)}, 1, settings=settings, lists_rows=lists_rows)


rule_case("required", {"columns": {"other": {"required": True}}}, lists_rows=False)
rule_case("rows", {"rows": {"max": 2999}}, lists_rows=False)
rule_case("type", {"columns": {"day": {"type": "date"}}}, day="soon")
rule_case("range", {"columns": {"step": {"min": 0}}}, step=-1)
rule_case("values", {"columns": {"code": {"values": ["ab"]}}}, code="cd")
rule_case("pattern", {"columns": {"code": {"pattern": "a."}}}, code="cd")
rule_case("length", {"columns": {"code": {"length": {"max": 2}}}}, code="abc")
rule_case("missing", {"columns": {"code": {"missing": 0}}}, code=None)
rule_case("unique", {"columns": {"step": {"unique": True}}}, step=0)
rule_case("gaps", {"columns": {"step": {"gaps": {"max": 1}}}}, step=10**7)
rule_case("sql", {"rules": [{"name": "counts", "sql": "step >= 0"}]}, step=-1)
rule_case("aggregate", {"rules": [{"name": "counts", "aggregate": "min(step) >= 0"}]}, lists_rows=False, step=-1)


@case("rules.references")
def unknown_key(rows, folder):
    (folder / "codes.csv").write_text("code\nab\nef\n")
    frame = ending_with(table(rows).assign(code="ab"), 1, code="cd")
    return Planted({"train": frame}, 1, settings={"columns": {"code": {"references": {"file": "codes.csv"}}}})
