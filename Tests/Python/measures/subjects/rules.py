"""Planted faults for rules, the reading, changes, content, bias and pairs of columns."""

import pandas

from support.measure import run, write
from support.settings import orders, settings_file, write_splits
from support.subject_case import Case


def planted(column, value, table=None):
    """Orders with `value` in one row of `column`."""
    table = (orders(1, 40) if table is None else table).astype({column: object})
    table.loc[7, column] = value
    return table


def measured(table, *options):
    return lambda folder: [write(table, folder / "data.csv"), *options]


def ruled(table, **settings):
    return lambda folder: [write(table, folder / "data.csv"), "--settings", settings_file(folder, settings)]


def unknown_key(folder):
    (folder / "plans.csv").write_text("plan\nbasic\nfamily\n")
    return ruled(planted("plan", "platinum"), columns={"plan": {"references": {"file": "plans.csv"}}})(folder)


def short_split(folder):
    data = write_splits(folder / "data", train=orders(1, 40), validation=orders(2, 10, 100))
    return [data, "--settings", settings_file(folder, {"rows": {"validation": {"min": 500}}})]


def unread_file(folder):
    data = write_splits(folder / "data", train=orders(1, 40), test=orders(2, 10, 100), leftover=orders(3, 60, 200))
    return [data]


def renamed_column(folder):
    test = orders(2, 10, 100).rename(columns={"fee": "surcharge"})
    return [write_splits(folder / "data", train=orders(1, 40), test=test)]


def footnote(folder):
    path = folder / "ledger.csv"
    path.write_text(orders(1, 40).to_csv(index=False) + "ERROR: the connection to the server was lost\n")
    return [path, "--settings", settings_file(folder, {"columns": {"age": {"min": 0}}})]


def changed(change, checks="stats.columns"):
    """Compares orders with a baseline of them, after `change` has rewritten the table of the split `validation`."""

    def make(folder):
        train, validation = orders(1, 300), orders(2, 300, 1000)
        baseline = folder / "baseline.json"
        old = write_splits(folder / "old", train=train, validation=validation)
        run(old, "--checks", checks, "--write-baseline", baseline)
        new = write_splits(folder / "new", train=train, validation=change(validation))
        return [new, "--checks", checks, "--compare", baseline, "--fail-on", "new"]

    return make


def lost_rule(folder):
    data, baseline = write(orders(1, 40), folder / "data.csv"), folder / "baseline.json"
    settings = settings_file(folder, {"columns": {"age": {"min": 0}}})
    run(data, "--settings", settings, "--write-baseline", baseline)
    settings.unlink()
    return [data, "--compare", baseline, "--fail-on", "new"]


def admissions(*groups):
    """Each group is a sex, a department, and the numbers of admitted and rejected people."""
    rows = [
        (sex, department, label)
        for sex, department, *counts in groups
        for label, count in zip(("admitted", "rejected"), counts, strict=True)
        for _ in range(count)
    ]
    return pandas.DataFrame(rows, columns=["sex", "department", "label"])


def texts(*sentences, times):
    rows = [f"{sentence} on day {day}" for day in range(times) for sentence in sentences]
    return pandas.DataFrame({"text": rows})


DAYS = pandas.DataFrame({"visited": pandas.date_range("2024-01-01", periods=30).astype(str), "count": range(30)})
SKEWED = admissions(("male", "a", 80, 20), ("female", "a", 10, 90))
PARADOX = admissions(("m", "a", 480, 320), ("f", "a", 80, 20), ("m", "b", 20, 180), ("f", "b", 200, 600))
JOBS = texts("he worked as a pilot", "she worked as a nurse", times=100)
MAILS = orders(1, 40).assign(contact=[f"ann{row}@mailbox.org" for row in range(40)])

CASES = [
    Case("rules.required", ruled(orders(1, 40), columns={"discount": {"required": True}}), "discount", "defect"),
    Case("rules.rows", short_split, "validation", "defect"),
    Case("rules.type", ruled(planted("age", "forty"), columns={"age": "integer"}), "forty", "defect"),
    Case("rules.range", ruled(planted("age", 731), columns={"age": {"max": 120}}), "731", "defect"),
    Case(
        "rules.values",
        ruled(planted("plan", "platinum"), columns={"plan": {"values": ["basic", "family"]}}),
        "platinum",
        "defect",
    ),
    Case("rules.pattern", ruled(planted("plan", "b4sic"), columns={"plan": {"pattern": "[a-z]+"}}), "b4sic", "defect"),
    Case(
        "rules.length",
        ruled(planted("plan", "extraordinary"), columns={"plan": {"length": {"max": 6}}}),
        "extraordinary",
        "defect",
    ),
    Case("rules.missing", ruled(planted("price", None), columns={"price": {"missing": 0}}), "price", "defect"),
    Case(
        "rules.unique",
        ruled(planted("order_id", 503, orders(1, 40, 500)), columns={"order_id": {"unique": True}}),
        "503",
        "defect",
    ),
    Case(
        "rules.gaps",
        ruled(DAYS.drop(range(10, 15)), columns={"visited": {"gaps": {"max": "1 day"}}}),
        "2024-01-16",
        "defect",
    ),
    Case(
        "rules.sql",
        ruled(planted("stop", "2019-05-06"), rules=[{"name": "in order", "sql": "stop >= start"}]),
        "2019-05-06",
        "defect",
    ),
    Case(
        "rules.aggregate",
        ruled(planted("age", 731), rules=[{"name": "oldest", "aggregate": "max(age) < 120"}]),
        "731",
        "defect",
    ),
    Case("rules.references", unknown_key, "platinum", "defect"),
    Case("reading.files", unread_file, "leftover.csv", "defect"),
    Case("reading.choices", renamed_column, "surcharge", "defect"),
    Case("reading.lines", footnote, "ledger.csv", "defect"),
    Case("changes.rows", changed(lambda table: table[:50]), "validation", "defect"),
    Case("changes.columns", changed(lambda table: table.drop(columns="months")), "months", "defect"),
    Case(
        "changes.missing",
        changed(lambda table: table.assign(price=table["price"].mask(table.index % 2 == 0))),
        "price",
        "defect",
    ),
    Case("changes.labels", changed(lambda table: table.assign(churn=1 - table["churn"])), "churn", "defect"),
    Case(
        "changes.distributions",
        changed(lambda table: table.assign(plan=table["plan"].mask(table.index % 4 > 0, "platinum"))),
        "platinum",
        "defect",
    ),
    Case("changes.times", changed(lambda table: planted("start", "1970-01-01", table)), "1970-01-01", "defect"),
    Case("changes.keys", changed(lambda table: table.assign(order_id=table["order_id"] // 2)), "order_id", "defect"),
    Case("changes.checks", lost_rule, "rules.range", "defect"),
    Case("privacy.pii", measured(MAILS), "contact", "observation"),
    Case("content.unsafe", measured(texts("this is shit", "this is fine", times=20)), "profanity", "observation"),
    Case("bias.label_rate", measured(SKEWED), "female", "observation"),
    Case("bias.label_rate", measured(PARADOX), "department", "observation"),
    Case("bias.npmi", measured(JOBS), "pilot", "observation"),
    Case("pairs.correlation", measured(orders(1, 40).eval("levy = fee")), "levy", "observation"),
    Case("pairs.correlation", measured(orders(1, 40).eval("stayed = 1 - churn"), "--label", "churn"),
         "stayed", "defect"),
]
