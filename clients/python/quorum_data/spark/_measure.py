"""`measure`: check a dataset on a cluster."""

from collections.abc import Sequence
from typing import Any

from pyspark.sql import DataFrame

from .._command import Command, comma_separated
from .._report import Report
from .._settings import Settings, add_settings
from .._types import StrPath
from ._dataset import Data, Dataset, Thresholds


def measure(
    train: Data,
    test: DataFrame | None = None,
    *,
    validation: DataFrame | None = None,
    settings: Settings | None = None,
    reference: DataFrame | None = None,
    input: str | Sequence[str] | None = None,
    target: str | Sequence[str] | None = None,
    ignore: str | Sequence[str] | None = None,
    label: str | None = None,
    text: str | None = None,
    id: str | None = None,
    split: str | None = None,
    group: str | Sequence[str] | None = None,
    time: str | None = None,
    protected: str | Sequence[str] | None = None,
    probabilities: str | None = None,
    exact_labels: bool = False,
    checks: str | Sequence[str] | None = None,
    fail_on: str | Sequence[str] | None = None,
    compare: Report[Any] | StrPath | None = None,
    thresholds: Thresholds | None = None,
    terms: StrPath | None = None,
    lexicon: StrPath | None = None,
    examples: int | None = None,
    buckets: int | None = None,
    scratch: StrPath | None = None,
) -> Report[Any]:
    """Check Spark data frames for duplicates, leakage between splits, drift, label problems and more.

    The arguments that are not listed here are those of `quorum_data.measure`. Their files are read on the driver.

    Args:
        train: The training split or, if no other split is passed, the whole dataset: one frame, or a mapping of split
            names to frames.
        buckets: The number of tasks that compare rows. The default is one per 128 MB of data in memory.
        scratch: A folder that the driver and every executor can write to, under the same path. The tasks then exchange
            their records through it, which costs less than Spark's shuffle. Spark Connect needs it.

    Returns:
        The report of `quorum_data.measure`. Its checks have examples, but not the complete lists `rows` and `surplus`.

    Raises:
        CommandError: The data cannot be measured. A failed check is not an error.

    Example:
        >>> train, test = spark.read.parquet("s3a://reviews/train"), spark.read.parquet("s3a://reviews/test")
        >>> report = quorum_data.spark.measure(train, test, label="stars")
        >>> report.save("report.html")
    """
    roles = dict(label=label, text=text, id=id, split=split, group=group, time=time, protected=protected)
    roles |= dict(input=input, target=target, ignore=ignore)
    with Command("mapreduce start") as start, Command("mapreduce report") as report:
        if isinstance(compare, Report):
            compare = report.write_json("compare", compare.to_dict())
        report.add_paths(compare=compare)
        report.add_options(fail_on=comma_separated(fail_on), json="-")
        _rehearse(report, may_get_baseline=settings is not None and compare is None)

        add_settings(start, settings)
        start.add_paths(terms=terms, lexicon=lexicon)
        start.add_options(checks=comma_separated(checks), probabilities=probabilities, examples=examples)
        start.add_flags(exact_labels=exact_labels)
        dataset = Dataset("quorum measure", train, validation, test, reference)
        html, markdown = report.folder / "report.html", report.folder / "report.md"
        baseline = report.folder / "baseline.json"
        with dataset.exchange(scratch, start.folder) as exchange:
            plan = dataset.start(start, exchange, roles, thresholds, buckets)
            inputs = dataset.collect_if_small(exchange, start.folder) if buckets is None else []
            if not inputs:
                dataset.run(plan, exchange)
            report.add_options(plan=plan, input=inputs, html=html, markdown=markdown, write_baseline=baseline)
            result = report.run()
        return Report(result, report.read(html), report.read(markdown), {}, None, report.read(baseline))


def _rehearse(report: Command, may_get_baseline: bool) -> None:
    """Try the report's options on one row, so that a mistake in them shows before the job and not after it."""
    trial = report.copy_as("measure")
    # The gate may name any family, and `new` may rely on the baseline of the settings file.
    add_settings(trial, {"rows": {"min": 0}})
    if may_get_baseline:
        baseline = trial.input_path("baseline")
        trial.add_options(compare=baseline, write_baseline=baseline)
    trial.add_operands([str(trial.write_json("trial", [{"value": 1}]))])
    trial.run()
