"""Each workload, with the highest ratio that it may have."""

from collections.abc import Callable
from functools import partial

from . import cycles, duplicates, rule_checks, table_reports, text_reports, transfers
from .bench import Bench, Contest

WORKLOADS: dict[str, tuple[Callable[[Bench], Contest], float]] = {
    "duplicates": (duplicates.as_rows, 0.75),
    "duplicates-json": (duplicates.as_report, 0.9),
    "columns": (table_reports.columns, 0.7),
    "rules-csv": (partial(rule_checks.validate, file_name="orders.csv"), 1),
    "rules-parquet": (partial(rule_checks.validate, file_name="orders.parquet"), 1.5),
    "report-chats": (text_reports.chats, 6.5),
    "report-short": (text_reports.short, 15.5),
    "report-table": (table_reports.long, 8),
    "report-wide": (table_reports.wide, 10),
    "import": (transfers.import_texts, 3),
    "export": (transfers.export_texts, 2.5),
    "shards": (transfers.export_clips, 2.5),
    "cycle": (cycles.label, 12),
    "small-200": (partial(table_reports.small, rows=200), 0.4),
    "small-5000": (partial(table_reports.small, rows=5000), 2.5),
}
