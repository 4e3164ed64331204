"""The driver's side of `quorum mapreduce`: one round after another, until the plan says that the work is done."""

import logging
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ._exchange import Exchange
from ._round import Round, map_part, merge, reduce_bucket
from ._split import Part, Split, number_parts
from ._tasks import spark_job

#: The driver runs a reduce round itself up to these sizes, because that is quicker than a stage.
_DRIVER_BYTES, _DRIVER_TASKS = 8 << 20, 64
#: Up to this size of the data, it does all the work.
_SMALL_JOB_BYTES = 32 << 20
_DRIVER_THREADS = 4
_LOG = logging.getLogger("quorum_data.spark")


def is_small(splits: Sequence[Split]) -> bool:
    return sum(split.bytes for split in splits) <= _SMALL_JOB_BYTES


def collect(title: str, exchange: Exchange, splits: Sequence[Split]) -> list[tuple[Part, dict[int, Path]]]:
    """Bring the rows to the driver. Return each part with the files of its split's partitions."""
    parts = []
    for split in splits:
        with spark_job(exchange.session, f"{title}: collect {split.name}"):
            files = exchange.files(split)
        parts += [(part, files) for part in split.parts]
    return parts


def run_rounds(title: str, plan: Path, exchange: Exchange, tables: Mapping[str, Sequence[Split]]) -> None:
    """Advance the plan in its file until it is done.

    `tables` has the splits and the reference of each subset. It is empty if the plan lists files.
    """
    while (round := Round.of(plan)).step != "done":
        exchange.forget_records()
        own_title = f"{title} {round.subset}" if round.subset else title
        _run_subset(own_title, plan, exchange, round.subset, tables[round.subset] if tables else [])


def _run_subset(title: str, plan: Path, exchange: Exchange, subset: str, splits: Sequence[Split]) -> None:
    # The subsets share the reference, whose parts follow those of each.
    number_parts(splits)
    local = collect(title, exchange, splits) if is_small(splits) else []
    stored: Counter[str] = Counter()
    while (round := Round.of(plan)).step != "done" and round.subset == subset:
        description = f"{title}: round {round.number}, {round.step}"
        start = time.monotonic()
        read = sum(stored[channel] for channel in round.channels)
        is_local = bool(local) or round.step == "reduce" and round.tasks <= _DRIVER_TASKS and read <= _DRIVER_BYTES
        with spark_job(exchange.session, description):
            sizes = _run_on_driver(round, plan, exchange, local) if is_local else exchange.run(round, plan, splits)
        merge(plan, exchange.folder.summaries(round.number), plan)
        stored.update(sizes)
        exchange.writers.update(dict.fromkeys(sizes, round.number))
        place = "driver" if is_local else "executors"
        figures = description, round.tasks, place, time.monotonic() - start, sizes.total()
        _LOG.info("%s: %d tasks on the %s took %.1f s and wrote %d bytes", *figures, extra={"channels": sizes})


def _run_on_driver(
    round: Round, plan: Path, exchange: Exchange, parts: Sequence[tuple[Part, dict[int, Path]]]
) -> Counter[str]:
    def run(number: int) -> Counter[str]:
        out = plan.with_name(f"out-{number}")
        if round.step == "map":
            map_part(plan, *parts[number], out, threads=1)
        else:
            reduce_bucket(plan, number, exchange.folder.bucket(number), out, threads=1)
        sizes = exchange.folder.add(out, round.number, number)
        out.unlink()
        return sizes

    exchange.fetch(round.channels)
    with ThreadPoolExecutor(_DRIVER_THREADS) as pool:
        return sum(pool.map(run, range(round.tasks)), Counter())
