"""Texts and table rows with edited copies, and their twins by brute force."""

import re
from random import Random

import numpy
import pandas

SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
VOCABULARY = [a + b + c for a in SYLLABLES[:20] for b in SYLLABLES[:25] for c in SYLLABLES[:10]]
THAI = [chr(code) for code in range(0xE01, 0xE2F)]
HAN = [chr(code) for code in range(0x4E00, 0x5200)]


def sentences(random, count, least=12, most=24, vocabulary=VOCABULARY, gap=" "):
    return [gap.join(random.choices(vocabulary, k=random.randint(least, most))) for _ in range(count)]


def edited(random, text, share=0.12, vocabulary=VOCABULARY, gap=" "):
    """Replaces a share of the words, and at least one."""
    words = text.split(gap) if gap else list(text)
    for place in random.sample(range(len(words)), max(1, round(share * len(words)))):
        words[place] = random.choice([word for word in random.sample(vocabulary, 2) if word != words[place]])
    return gap.join(words)


def texts(rows):
    return pandas.DataFrame({"text": rows})


def measurements(seed, rows, columns=8):
    cells = numpy.random.default_rng(seed).normal(50, 10, (rows, columns)).round(3)
    return pandas.DataFrame(cells, columns=[f"gauge_{letter}" for letter in "abcdefghijklmnopqrstuvwxyz"[:columns]])


def with_changed_cells(table, count, seed=0):
    random, changed = Random(seed), table.copy()
    for row in range(len(changed)):
        for column in random.sample(range(changed.shape[1]), count):
            changed.iat[row, column] = round(random.gauss(50, 10), 3)
    return changed


def word_pairs(text):
    words = ["", *re.findall(r"\w+", text.lower()), ""]
    return set(zip(words, words[1:], strict=False))


def text_twins(train, test, ignored=frozenset()):
    """The test rows that have half of their word pairs, and at least four, in common with another training text."""
    theirs = [word_pairs(text) - ignored for text in train]
    twins = set()
    for row, text in enumerate(test):
        own = word_pairs(text) - ignored
        if any(len(own & other) >= max(4, (len(own) + len(other)) / 4) and own != other for other in theirs):
            twins.add(row)
    return twins


def table_twins(train, test, max_differences):
    """The test rows that differ from a training row in at least one cell, and in at most so many."""
    cells = train.to_numpy()
    differences = ((cells != row).sum(axis=1) for row in test.to_numpy())
    return {row for row, counts in enumerate(differences) if ((counts > 0) & (counts <= max_differences)).any()}
