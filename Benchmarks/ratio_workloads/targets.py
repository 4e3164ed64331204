"""Each workload, with the highest ratio that it may have."""

from collections.abc import Callable
from functools import partial

from . import cycles, duplicates, rule_checks, table_reports, text_reports, transfers
from .bench import Bench, Contest

WORKLOADS: dict[str, tuple[Callable[[Bench], Contest], float]] = {
    "duplicates": (partial(duplicates.as_rows, rows=120_000, median_words=200), 1),
    "duplicates-short": (partial(duplicates.as_rows, rows=500_000, median_words=22), 2),
    "duplicates-json": (partial(duplicates.as_report, rows=120_000, median_words=200), 1.4),
    "columns": (partial(table_reports.columns, file_name="long.parquet"), 1.4),
    "columns-csv": (partial(table_reports.columns, file_name="long.csv"), 2.2),
    "rules-csv": (partial(rule_checks.validate, file_name="orders.csv"), 1),
    "rules-parquet": (partial(rule_checks.validate, file_name="orders.parquet"), 1.5),
    "report-chats": (text_reports.chats, 6.5),
    "report-short": (text_reports.short, 15.5),
    "report-table": (table_reports.long, 8),
    "report-wide": (table_reports.wide, 12),
    "import": (transfers.import_texts, 4),
    "export": (transfers.export_texts, 4.5),
    "shards": (transfers.export_clips, 2.5),
    "cycle": (cycles.label, 15),
    "small-200": (partial(table_reports.small, rows=200), 0.5),
    "small-5000": (partial(table_reports.small, rows=5000), 2.5),
}
