"""Random columns. They do not come from `quorum generate`, so that every build is measured on the same bytes."""

import string
from functools import cache

import numpy
import polars
import pyarrow
from numpy.random import Generator

# Enough English for the texts to be recognised as such.
FREQUENT_WORDS = """the of and to in a is was that for it as with on be by at this are from or not have an they but
you we were their has had one all been there can more will would when who what so if about out up into than them some
other only also after first new time these two may most over such then our any where many before through between each
because people year work world water house school morning city river family question market letter garden""".split()
MADE_UP_WORDS = 100_000
PLACES = 1_000_000


@cache
def running_words() -> polars.Series:
    """Words as often as Zipf's law has them. One in 16 ends a clause, and as many end a sentence."""
    random = numpy.random.default_rng(0)
    letters = "".join(random.choice([*string.ascii_lowercase * 4, "ö"], 10 * MADE_UP_WORDS))
    made_up = [letters[10 * index:10 * index + 4 + index % 7] for index in range(MADE_UP_WORDS)]
    vocabulary = polars.Series("word", FREQUENT_WORDS + made_up)
    shares = numpy.arange(2, len(vocabulary) + 2) ** -1.1
    drawn = vocabulary.gather(random.choice(len(vocabulary), PLACES, p=shares / shares.sum()))
    word, place = polars.col("word"), polars.int_range(PLACES) % 16
    return drawn.to_frame().select(
        polars.when(place == 7).then(word + ",")
        .when(place == 15).then(word + ". " + word.shift().str.to_titlecase()).otherwise(word)).to_series()


def texts(random: Generator, rows: int, median_words: int) -> polars.Series:
    lengths = (median_words * random.lognormal(0, 0.5, rows)).astype(int).clip(8, 10 * median_words)
    words = running_words().gather(random.integers(PLACES, size=lengths.sum()))
    by_row = pyarrow.LargeListArray.from_arrays(numpy.append(0, lengths.cumsum()), words.to_arrow())
    return polars.Series(by_row).list.join(" ") + "."


def categories(random: Generator, rows: int, distinct: int) -> polars.Series:
    """Names of unequal frequency."""
    return "c" + polars.Series((random.power(0.5, rows) * distinct).astype(int)).cast(polars.String)
