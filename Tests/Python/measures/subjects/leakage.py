"""A planted fault for each check of leakage and of duplicates.

An observation about similar rows quotes none of them, so its subject is the number of planted rows.
"""

import statistics
from pathlib import Path
from random import Random

from support import rewordings
from support.edited_copies import edited, measurements, sentences
from support.planted import dataset
from support.shapes import examples, save
from support.subject_case import Case

MARK = "zeppelin"


def texts(count: int, seed: int, least: int = 12, most: int = 18) -> list[str]:
    return sentences(Random(seed), count, least, most)


def marked(count: int, seed: int, least: int = 12, most: int = 18) -> list[str]:
    return [f"{MARK} {text}" for text in texts(count, seed, least, most)]


def text_splits(folder: Path, **splits: list[str]) -> list:
    return [dataset(folder, **{name: [{"text": text} for text in rows] for name, rows in splits.items()})]


def table(count: int, seed: int) -> list[dict]:
    random = Random(seed)
    return [row | {"label": random.choice(["kept", "lost"])} for row in measurements(seed, count, 4).to_dict("records")]


def exact_copies(folder):
    copies = marked(5, 0)
    return text_splits(folder, train=texts(60, 1) + copies, test=copies + texts(20, 2))


def near_copies(folder):
    copies = marked(5, 0, 40, 45)
    return text_splits(folder, train=texts(60, 1) + copies, test=[f"{text} again" for text in copies] + texts(20, 2))


def edited_copies(folder):
    random, originals = Random(0), texts(12, 0)
    train = texts(200, 1) + [f"{MARK} {text}" for text in originals]
    test = [f"{MARK} {edited(random, text)}" for text in originals] + texts(40, 2)
    return text_splits(folder, train=train, test=test)


def shared_spans(folder):
    def quoting(seed):
        return [f"{span} {rest}" for span, rest in zip(marked(4, 0, 55, 60), texts(4, seed, 90, 99), strict=True)]

    return text_splits(folder, train=texts(60, 1) + quoting(3), test=quoting(4) + texts(20, 2))


def shared_targets(folder):
    train, test = examples("translation", 60, 1), examples("translation", 20, 2)
    for row, other in zip(train, test[:4], strict=False):
        row["translation"]["de"] = other["translation"]["de"] = f"{MARK} {row['translation']['de']}"
    return [dataset(folder, train=train, test=test)]


def paraphrases(folder):
    train = rewordings.texts(300, 1)
    test = [rewordings.reworded(text) for text in train[:7]] + rewordings.texts(200, 2)
    return text_splits(folder, train=train, test=test)


def rated_twice(folder):
    random = Random(1)
    pairs = random.sample(range(10_000), 400)
    rows = [{"userId": pair // 100, "movieId": pair % 100, "rating": random.randint(1, 5)} for pair in pairs]
    return [dataset(folder, train=rows[:300], test=rows[280:])]


def benchmark(folder):
    items = marked(3, 0)
    reference = save([{"question": item} for item in items], folder / "benchmark.jsonl")
    return [*text_splits(folder, train=texts(60, 1) + items), "--reference", reference]


def shuffled_windows(folder):
    random, series = Random(1), [0.0]
    for _ in range(200):
        series.append(round(series[-1] + random.gauss(0, 1), 4))
    rows = [{f"x{step}": series[start + step] for step in range(8)} | {"y": series[start + 8]} for start in range(190)]
    random.shuffle(rows)
    return [dataset(folder, train=rows[:153], test=rows[153:])]


def shared_speaker(folder):
    train = [row | {"speaker": MARK if index < 6 else f"a{index // 6}"} for index, row in enumerate(table(60, 1))]
    test = [row | {"speaker": MARK if index < 6 else f"b{index // 6}"} for index, row in enumerate(table(24, 2))]
    return [dataset(folder, train=train, test=test), "--group", "speaker"]


def later_rows(folder):
    train = [row | {"shipped": f"2024-03-{1 + index % 28:02}"} for index, row in enumerate(table(60, 1))]
    test = [row | {"shipped": f"2024-03-{17 + index % 9:02}"} for index, row in enumerate(table(20, 2))]
    return [dataset(folder, train=train, test=test), "--time", "shipped"]


def shared_identifier(folder):
    train = [row | {"id": MARK if index == 0 else f"a{index}"} for index, row in enumerate(table(60, 1))]
    test = [row | {"id": MARK if index == 0 else f"b{index}"} for index, row in enumerate(table(20, 2))]
    return [dataset(folder, train=train, test=test)]


def sorted_rows(count: int) -> list[dict]:
    return sorted(table(count, 1), key=lambda row: row["label"])


def ordered_identifiers(folder):
    rows = [row | {"ticket": 7 * index} for index, row in enumerate(sorted_rows(80))]
    Random(1).shuffle(rows)
    return [dataset(folder, train=rows), "--id", "ticket"]


def sorted_labels(folder):
    return [dataset(folder, train=[row | {"label": "ab"[index // 40]} for index, row in enumerate(table(80, 1))])]


def scaled_column(folder):
    rows = table(80, 1)
    cells = [row["gauge_b"] for row in rows]
    mean, deviation = statistics.fmean(cells), statistics.pstdev(cells)
    rows = [row | {"gauge_b": (row["gauge_b"] - mean) / deviation} for row in rows]
    return [dataset(folder, train=rows[:60], test=rows[60:])]


def oversampled_class(folder):
    rows = table(200, 1) + [row | {"label": MARK} for row in table(20, 2)] * 5
    Random(1).shuffle(rows)
    return [dataset(folder, train=rows[:220], test=rows[220:])]


def interpolated_class(folder):
    random, rare = Random(1), measurements(2, 12, 4).to_dict("records")
    rows = table(200, 1) + [row | {"label": MARK} for row in rare]
    for _ in range(80):
        (start, end), share = random.sample(rare, 2), random.random()
        rows.append({name: start[name] + share * (end[name] - start[name]) for name in start} | {"label": MARK})
    random.shuffle(rows)
    return [dataset(folder, train=rows[:200], test=rows[200:])]


def leaking_column(folder):
    return [dataset(folder, train=[row | {"refund": row["label"] == "lost"} for row in table(120, 1)])]


def leaking_word(folder):
    rows = [{"text": text, "label": "lost"} for text in marked(60, 1)]
    rows += [{"text": text, "label": "kept"} for text in texts(60, 2)]
    Random(1).shuffle(rows)
    return [dataset(folder, train=rows)]


def formula(folder):
    return [dataset(folder, train=[row | {"label": row["gauge_a"] + 2 * row["gauge_c"]} for row in table(120, 1)])]


def echo(folder):
    pairs = zip(texts(80, 1, 40, 50), texts(80, 2, 2, 3), texts(80, 3, 4, 6), strict=True)
    rows = [{"prompt": f"{start} {MARK}: {answer} {end}", "completion": answer} for start, answer, end in pairs]
    return [dataset(folder, train=rows)]


def longer_answers(folder):
    triples = zip(texts(80, 1), texts(80, 2, 20, 30), texts(80, 3, 5, 9), strict=True)
    return [dataset(folder, train=[dict(zip(("prompt", "chosen", "rejected"), row, strict=True)) for row in triples])]


def favoured_choice(folder):
    rows = examples("choices", 80, 1)
    return [dataset(folder, train=[row | {"answer": 2} if index % 4 else row for index, row in enumerate(rows)])]


def model_labels(folder):
    def rows(texts, source):
        return [{"text": text, "label": "ab"[index % 2], "label_source": source} for index, text in enumerate(texts)]

    test = rows(marked(4, 0), "model") + rows(texts(20, 2), "consensus")
    return [dataset(folder, train=rows(texts(40, 1), "consensus"), test=test)]


def duplicates(folder):
    return text_splits(folder, train=texts(60, 1) + marked(3, 0) * 2)


def near_duplicates(folder):
    originals = texts(17, 0, 40, 45)
    return text_splits(folder, train=texts(60, 1) + originals + [f"{text} again" for text in originals])


def edited_duplicates(folder):
    random, originals = Random(0), texts(17, 0, 24, 28)
    return text_splits(folder, train=texts(200, 1) + originals + [edited(random, text, 0.08) for text in originals])


def paraphrased_rows(folder):
    rows = rewordings.texts(300, 1)
    return text_splits(folder, train=rows + [rewordings.reworded(text) for text in rows[:17]])


def repeated_identifier(folder):
    rows = [row | {"id": MARK if index < 3 else f"a{index}"} for index, row in enumerate(table(60, 1))]
    return [dataset(folder, train=rows)]


CASES = [
    Case("leakage.exact_overlap", exact_copies, MARK, "defect"),
    Case("leakage.near_overlap", near_copies, MARK, "defect"),
    Case("leakage.neighbours", edited_copies, MARK, "defect"),
    Case("leakage.ngram", shared_spans, MARK, "defect"),
    Case("leakage.parts", shared_targets, MARK, "defect"),
    Case("leakage.semantic", paraphrases, "7", "observation"),
    Case("leakage.interactions", rated_twice, "movieId", "defect"),
    Case("leakage.reference", benchmark, MARK, "defect"),
    Case("leakage.windows", shuffled_windows, "37", "defect"),
    Case("leakage.group", shared_speaker, MARK, "defect"),
    Case("leakage.time", later_rows, "2024-03-17", "defect"),
    Case("leakage.index", shared_identifier, MARK, "observation"),
    Case("leakage.index", ordered_identifiers, "ticket", "observation"),
    Case("leakage.order", sorted_labels, "75", "observation"),
    Case("leakage.preprocessing", scaled_column, "gauge_b", "observation"),
    Case("leakage.oversampling", oversampled_class, MARK, "defect"),
    Case("leakage.oversampling", interpolated_class, MARK, "defect"),
    Case("leakage.target", leaking_column, "refund", "defect"),
    Case("leakage.target", leaking_word, MARK, "defect"),
    Case("leakage.shortcuts", formula, "gauge_c", "defect"),
    Case("leakage.shortcuts", echo, MARK, "defect"),
    Case("leakage.shortcuts", longer_answers, "chosen", "defect"),
    Case("leakage.shortcuts", favoured_choice, "answer", "defect"),
    Case("leakage.test_labels", model_labels, MARK, "defect"),
    Case("duplicates.exact", duplicates, MARK, "defect"),
    Case("duplicates.near", near_duplicates, "17", "observation"),
    Case("duplicates.neighbours", edited_duplicates, "17", "observation"),
    Case("duplicates.semantic", paraphrased_rows, "17", "observation"),
    Case("duplicates.identifiers", repeated_identifier, MARK, "defect"),
]
