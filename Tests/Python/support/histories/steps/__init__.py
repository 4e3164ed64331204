"""What people do in a history. Each module adds its steps to `STEPS`."""

from collections.abc import Callable
from dataclasses import dataclass


@dataclass
class Step:
    run: Callable
    weight: float
    # The operations for which this step is responsible. The whole sample must see each of them succeed.
    operations: tuple[str, ...]


STEPS: list[Step] = []


def step(weight: float, *operations: str):
    """Adds a step that is drawn in proportion to its weight. By default, it is named for its operation."""

    def add(run):
        STEPS.append(Step(run, weight, operations or (run.__name__,)))
        return run

    return add
