"""Where to cut audio for Whisper, and when each of its tokens is spoken."""

from collections.abc import Iterator

import numpy
from numpy.typing import NDArray
from scipy.ndimage import median_filter, uniform_filter1d

RATE = 16_000
# The time step of Whisper's encoder, in samples, and the number of steps that it takes at once.
FRAME = 320
WINDOW = 1500
MIN_PAUSE_FRAMES = 10
# The attention moves to a token only once some of it has been heard.
LAG_FRAMES = 3
Array = NDArray[numpy.float32]


def windows(samples: Array) -> Iterator[tuple[int, int]]:
    """Yields ranges of up to 30 seconds. Each ends at the quietest moment of its last third."""
    levels = uniform_filter1d(decibels(samples), MIN_PAUSE_FRAMES)
    start = 0
    while len(samples) - start * FRAME > WINDOW * FRAME:
        earliest = start + WINDOW * 2 // 3
        end = earliest + int(levels[earliest : start + WINDOW].argmin())
        yield start * FRAME, end * FRAME
        start = end
    if len(levels) > start:
        yield start * FRAME, len(samples)


def pause_near_middle(samples: Array) -> int:
    """Returns the quietest moment of the middle third."""
    levels = uniform_filter1d(decibels(samples), MIN_PAUSE_FRAMES)
    third = len(levels) // 3
    return (third + int(levels[third : 2 * third].argmin())) * FRAME


def align(attention: Array) -> list[int]:
    """Divides the frames among the tokens, in order, so that each token gets those that it attends to most.

    `attention` has the shape (heads, tokens, frames). Returns the first frame of each token.
    """
    standardised = (attention - attention.mean(axis=1, keepdims=True)) / (attention.std(axis=1, keepdims=True) + 1e-9)
    scores = median_filter(standardised.mean(axis=0), size=(1, 7))
    tokens, frames = scores.shape
    best = numpy.full(tokens, -numpy.inf)
    best[0] = scores[0, 0]
    starts_here = numpy.zeros((tokens, frames), dtype=bool)
    for frame in range(1, frames):
        previous = numpy.concatenate([[-numpy.inf], best[:-1]])
        starts_here[:, frame] = previous > best
        best = numpy.maximum(best, previous) + scores[:, frame]
    starts = [frames]
    for token in range(tokens - 1, 0, -1):
        starts.append(int(numpy.flatnonzero(starts_here[token, : starts[-1]])[-1]))
    return [0, *(max(start - LAG_FRAMES, token) for token, start in enumerate(reversed(starts[1:]), 1))]


def decibels(samples: Array) -> Array:
    frames = samples[: len(samples) // FRAME * FRAME].reshape(-1, FRAME)
    levels: Array = 10 * numpy.log10(numpy.square(frames).mean(axis=1) + 1e-8)
    return levels
