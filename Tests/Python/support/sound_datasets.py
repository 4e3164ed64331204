"""Generated datasets without a fault, for the injectors of Benchmarks/planted_faults."""

import datetime
import math
from random import Random

from planted_faults.dataset import Dataset

SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiouéü"]
WORDS = sorted(
    {"".join(Random(index).choices(SYLLABLES, k=1 + index % 3)) for index in range(1500)},
    key=lambda word: (len(word), word))
WEIGHTS = [1 / (rank + 8) for rank in range(len(WORDS))]
MEASUREMENTS = ["age", "fee", "visits", "distance", "balance"]


def words(random, least, most):
    return random.choices(WORDS, WEIGHTS, k=random.randint(least, most))


def customer(random, level=0.0):
    """Returns a row, and a score that depends on it."""
    age, fee, visits = random.randint(18, 80), random.uniform(15, 120), random.randint(0, 40)
    plan = random.choice(["basic", "family", "student"])
    row = {
        "age": age, "fee": f"{fee:.2f}", "visits": visits, "distance": f"{random.lognormvariate(1.5, 1.2):.2f}",
        "balance": f"{random.gauss(500, 120):.2f}", "plan": plan, "town": random.choice(["Ash", "Elm", "Oak", "Yew"]),
    }
    return row, (fee - 67) / 30 - (visits - 20) / 12 + (age - 49) / 25 + (plan == "basic") + level


def table(name, rows, random, kind="numbers", **keys):
    rows = [{column: str(cell) for column, cell in row.items()} for row in rows]
    return Dataset(name, kind, [*MEASUREMENTS, "plan", "town"], ["outcome"], [], [], **keys).split_soundly(rows, random)


def classes(random):
    rows = (customer(random) for _ in range(1000))
    labeled = [row | {"outcome": "left" if score + random.gauss(0, 0.2) > 1 else "stayed"} for row, score in rows]
    return table("classes", labeled, random, "classes")


def numbers(random):
    rows = (customer(random) for _ in range(800))
    labeled = [row | {"outcome": f"{50 + 10 * random.gauss(score, 0.7):.2f}"} for row, score in rows]
    return table("numbers", labeled, random)


def groups(random, column="nr"):
    """Each person keeps their age, town and level. The column's name says nothing."""
    rows = []
    for person in random.sample(range(100, 999), 60):
        level, traits = random.gauss(0, 2), customer(random)[0]
        for _ in range(16):
            row, score = customer(random, level)
            rows.append({column: person} | row | {name: traits[name] for name in ("age", "town")}
                        | {"outcome": f"{50 + 10 * random.gauss(score, 0.3):.2f}"})
    return table("groups", rows, random, group=column)


def series(random, column="sold_on_day"):
    """The balance has a trend, the fee has seasons, and the outcome remembers earlier days."""
    rows, level = [], 0.0
    for day in range(900):
        level = 0.9 * level + random.gauss(0, 0.6)
        row, score = customer(random, level)
        row["balance"] = f"{float(row['balance']) + day:.2f}"
        row["fee"] = f"{float(row['fee']) + 40 + 40 * math.sin(day / 58):.2f}"
        date = datetime.date(2021, 1, 1) + datetime.timedelta(day)
        rows.append({column: date} | row | {"outcome": f"{100 + 10 * random.gauss(score, 0.3):.2f}"})
    return table("series", rows, random, time=column)


def texts(random):
    topics = {"billing": WORDS[300:312], "login": WORDS[312:324], "parcel": WORDS[324:336]}
    rows = []
    for label in random.choices(list(topics), k=700):
        own = words(random, 6, 22) + random.sample(topics[label], 3)
        rows.append({"text": " ".join(random.sample(own, len(own))) + ".", "label": label})
    return Dataset("texts", "texts", ["text"], ["label"], [], []).split_soundly(rows, random)


def pairs(random):
    """Translations, word by word."""
    sources = [words(random, 6, 20) for _ in range(400)]
    rows = [
        {"source": " ".join(own) + ".", "rendering": " ".join(word[::-1] + "x" for word in own) + "."}
        for own in sources
    ]
    return Dataset("pairs", "pairs", ["source"], ["rendering"], [], []).split_soundly(rows, random)


def preferences(random):
    def answer(prompt):
        own = words(random, 5, 30) + random.sample(prompt, 4)
        return " ".join(random.sample(own, len(own))) + "."

    prompts = [words(random, 8, 16) for _ in range(400)]
    rows = [{"prompt": " ".join(own) + "?", "chosen": answer(own), "rejected": answer(own)} for own in prompts]
    return Dataset("preferences", "preferences", ["prompt"], ["chosen", "rejected"], [], []).split_soundly(rows, random)


GENERATORS = {generate.__name__: generate for generate in (classes, numbers, groups, series, texts, pairs, preferences)}
