"""`--compare` with `--fail-on new` notices changed data and new findings, but not a fresh sample."""

import json
import re

import numpy
import pandas
import pytest

from support.measure import measure, run, write
from support.settings import orders, outcome, settings_file, write_splits

QUICK = ("--checks", "stats,drift.columns,duplicates.exact,leakage.exact_overlap,privacy")


def version(folder, change=lambda table: table, seeds=(1, 2), rows=1000):
    return write_splits(folder, train=change(orders(seeds[0], rows)), test=change(orders(seeds[1], rows // 4, 10_000)))


def baseline(data, kind="compact"):
    """A compact baseline, or a report as 1.0.0 wrote it."""
    path = data.with_suffix(".json")
    if kind == "compact":
        run(data, *QUICK, "--write-baseline", path)
        return path
    report = measure(data, *QUICK)
    del report["snapshot"]
    for check in report["checks"]:
        del check["findings"]
    path.write_text(json.dumps(report))
    return path


def new(data, earlier, *options):
    return outcome(data, *QUICK, "--compare", earlier, "--fail-on", "new", *options)[1]


@pytest.fixture(scope="module", params=["compact", "released"])
def earlier(request, tmp_path_factory):
    return baseline(version(tmp_path_factory.mktemp("baseline") / "data"), request.param)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("change", "check", "words"),
    [
        (lambda table: table[:110] if len(table) > 500 else table, "rows", "train has lost 89.0 % of its rows"),
        (lambda table: table.drop(columns="fee"), "columns", "the column 'fee' is gone"),
        (
            lambda table: table.assign(fee=table["plan"]),
            "columns",
            "'fee' had the type number, and has text",
        ),
        (
            lambda table: table.assign(fee=table["fee"].mask(table.index % 5 < 2)),
            "missing",
            "'fee' is missing in 40.0 % of train",
        ),
        (lambda table: table.assign(fee=table["fee"] * 100), "distributions", "'fee' has shifted"),
        (
            lambda table: table.assign(plan=table["plan"].replace("basic", "unknown")),
            "distributions",
            "'plan' has shifted",
        ),
        (lambda table: table.assign(churn=table["churn"] * (table.index % 4 == 0)), "labels", "'churn' has shifted"),
        (
            lambda table: table.rename(columns={"churn": "gone"}),
            "checks",
            "stats.labels no longer runs: no column of labels",
        ),
    ],
    ids=["rows", "column", "type", "nulls", "cents", "category", "label shares", "renamed"],
)
def test_a_change_fails_and_is_named(tmp_path, earlier, change, check, words):
    assert words in new(version(tmp_path, change), earlier)[f"changes.{check}"]


@pytest.mark.slow
def test_a_fresh_larger_sample_passes(tmp_path, earlier):
    for seed in (10, 20):
        assert not new(version(tmp_path, seeds=(seed, seed + 1), rows=1100), earlier)


def test_changed_labels_are_found_in_any_order_and_format(tmp_path):
    table = orders(1, 3000)
    old = baseline(write(table, tmp_path / "old.csv"))
    shuffled = table.sample(frac=1, random_state=1, ignore_index=True)[table.columns[::-1]].astype(
        {"price": "float32", "age": float}
    )
    shuffled["order_id"] = range(len(table))
    assert not new(write(shuffled, tmp_path / "same.parquet"), old)
    flipped = new(write(shuffled.assign(churn=1 - shuffled["churn"]), tmp_path / "flipped.parquet"), old)
    assert flipped["changes.labels"].startswith("100.0 % of the unchanged rows of data have another label in 'churn'")
    few = pandas.concat([table.assign(churn=table["churn"] ^ (table.index % 30 == 0)), orders(5, 300, 9000)])
    assert list(new(write(few, tmp_path / "few.csv"), old)) == ["changes.labels"]


def test_too_few_changed_labels_to_warn_of_are_still_counted(tmp_path):
    table = orders(1, 300)
    old = baseline(write(table, tmp_path / "old.csv"))
    one = write(table.assign(churn=table["churn"] ^ (table.index == 7).astype(int)), tmp_path / "one.csv")
    assert "and 1 differs, too few to warn" in " ".join(run(one, *QUICK, "--compare", old, "--all").stdout.split())


@pytest.mark.slow
def test_label_errors_must_grow_by_more_than_fitting_again_explains(tmp_path):
    random = numpy.random.default_rng(3)
    table = pandas.DataFrame(random.normal(size=(3100, 4)), columns=list("abcd"))
    table["label"] = (table["a"] + table["b"] > 0) ^ (random.random(len(table)) < 0.04)
    only = ("--checks", "labels.errors")
    run(write(table[:3000], tmp_path / "old.csv"), *only, "--write-baseline", tmp_path / "old.json")

    def new_findings(rows):
        now = write(rows, tmp_path / "now.csv")
        return outcome(now, *only, "--compare", tmp_path / "old.json", "--fail-on", "new")[1]

    assert not any(new_findings(table[:3000 + more]) for more in (1, 3, 10, 30))
    wrong = table.assign(label=table["label"] ^ (table.index >= 3000))
    assert "labels.errors" in new_findings(wrong)


@pytest.mark.slow
def test_removing_rows_makes_no_new_outliers(tmp_path):
    table = pandas.DataFrame(numpy.random.default_rng(2).standard_t(3, size=(3000, 4)), columns=list("abcd"))
    only = ("--checks", "integrity.outliers")
    run(write(table, tmp_path / "old.csv"), *only, "--write-baseline", tmp_path / "old.json")

    def new_findings(rows):
        now = write(rows, tmp_path / "now.csv")
        return outcome(now, *only, "--compare", tmp_path / "old.json", "--fail-on", "new")[1]

    assert not any(new_findings(table.sample(frac=0.99, random_state=seed).sort_index()) for seed in range(5))
    assert "integrity.outliers" in new_findings(table.assign(a=table["a"] + 1000 * (table.index % 200 == 0)))


@pytest.mark.slow
def test_a_changed_column_hides_neither_itself_nor_changed_labels(tmp_path):
    table = orders(1, 1500)
    old = baseline(write(table, tmp_path / "old.csv"))
    shuffled = table.assign(age=table["age"].sample(frac=1, random_state=1).to_numpy())
    [reason] = new(write(shuffled, tmp_path / "shuffled.csv"), old).values()
    assert "are as before except in" in reason and "'age'" in reason
    for changed in (shuffled, table.drop(columns="fee"), table.assign(more=1)):
        flipped = write(changed.assign(churn=1 - table["churn"]), tmp_path / "flipped.csv")
        # Two rows that agree in half of their columns can swap their labels unseen.
        share, rest = new(flipped, old)["changes.labels"].split(" % ", 1)
        assert float(share) > 95 and rest.startswith("of the unchanged rows")


@pytest.mark.slow
def test_inputs_that_recur_by_chance_are_not_relabeled(tmp_path):
    def sample(seed, rows):
        random = numpy.random.default_rng(seed)
        return pandas.DataFrame(
            {name: random.integers(0, count, rows) for name, count in [("a", 40), ("b", 40), ("label", 2)]}
        )

    old = baseline(write(sample(1, 800), tmp_path / "old.csv"))
    assert not new(write(sample(2, 880), tmp_path / "fresh.csv"), old)
    assert "changes.labels" in new(write(sample(1, 800).eval("label = 1 - label"), tmp_path / "flipped.csv"), old)


@pytest.mark.slow
def test_other_patients_are_no_shift_but_another_unit_is(tmp_path):
    def visits(seed, factor=1):
        random = numpy.random.default_rng(seed)
        weights = random.normal(70, 12, 40).repeat(30) + random.normal(0, 0.5, 1200)
        return pandas.DataFrame({"patient": numpy.arange(40).repeat(30), "weight": (weights * factor).round(2)})

    old = baseline(write(visits(1), tmp_path / "old.csv"))
    assert not new(write(visits(2), tmp_path / "fresh.csv"), old)
    assert "'weight'" in new(write(visits(2, 2.2), tmp_path / "pounds.csv"), old)["changes.distributions"]


def leaking(folder, leaked, others):
    train, unseen = orders(1, 1000), orders(2, 300, 10_000)
    return write_splits(folder, train=train, test=pandas.concat([train[:leaked], unseen[:others]]))


@pytest.fixture(scope="module")
def known_leak(tmp_path_factory):
    return baseline(leaking(tmp_path_factory.mktemp("leak") / "data", 40, 160))


@pytest.mark.slow_variants
@pytest.mark.parametrize("leaked, others, has_grown", [(44, 176, False), (41, 159, True), (52, 208, True)])
def test_a_known_leak_may_grow_only_a_little_and_with_its_split(tmp_path, known_leak, leaked, others, has_grown):
    assert ("leakage.exact_overlap" in new(leaking(tmp_path, leaked, others), known_leak)) == has_grown


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["compact", "released"])
def test_a_known_finding_hides_no_other(tmp_path, kind):
    def data(name, fee=0, mails=1, seeds=(1, 2), rows=1000):
        train, test = orders(seeds[0], rows), orders(seeds[1], rows // 4, 10_000)
        train["note"] = [f"ann{row}@mailbox.org" if row < mails else "none" for row in range(rows)]
        return write_splits(
            tmp_path / name, train=train, test=test.assign(price=test["price"] + 9, fee=test["fee"] + fee, note="none")
        )

    old = baseline(data("old"), kind)
    assert not new(tmp_path / "old", old)
    assert not new(data("fresh", mails=2, seeds=(3, 4), rows=1100), old)
    assert "'fee'" in new(data("drift", fee=1), old)["drift.columns"].rpartition("(")[2]
    assert "1 before, 300 now" in new(data("mails", mails=300), old)["privacy.pii"]


@pytest.mark.slow
def test_changes_count_only_where_the_gate_asks(tmp_path):
    old = baseline(version(tmp_path / "old", rows=200))
    data = version(tmp_path / "new", lambda table: table.drop(columns="fee"), rows=200)
    text = run(data, *QUICK, "--compare", old, expect=(0,)).stdout
    assert "the data has changed since" in text and "changes.columns: fail  the column 'fee' is gone" in text
    for gate, status in [("changes", 1), ("new:fail", 1), ("changes.rows", 0), ("leakage:new", 0), ("warn", 0)]:
        run(data, *QUICK, "--compare", old, "--fail-on", gate, expect=(status,))
    accept = {"check": "changes.columns", "column": "fee", "kind": "absent", "reason": "Fees were abolished."}
    assert not new(data, old, "--settings", settings_file(tmp_path, {"accept": [accept]}))


@pytest.mark.slow
def test_settings_name_a_baseline_before_it_exists(tmp_path):
    data = version(tmp_path / "data", lambda rows: rows.assign(age=rows["age"].mask(rows.index == 0, 200)), rows=300)
    rules = {
        "data": "data",
        "checks": "rules",
        "compare": "baseline.json",
        "fail_on": "new",
        "columns": {"age": {"max": 120}},
    }
    accept = {"check": "rules.range", "column": "age", "reason": "A tortoise."}
    settings = settings_file(tmp_path, rules | {"accept": [accept]})
    assert "--write-baseline" in run("--settings", settings, expect=(2,)).stderr
    run("--settings", settings, "--write-baseline", tmp_path / "baseline.json", expect=(0,))
    # A finding whose acceptance has ended returns, although the baseline has it.
    settings_file(tmp_path, rules | {"accept": [accept | {"until": "2020-01-01"}]})
    assert "no longer accepted" in outcome("--settings", settings)[1]["rules.range"]
    assert (
        "rules.range no longer run"
        in outcome(data, "--compare", tmp_path / "baseline.json", "--fail-on", "new")[1]["changes.checks"]
    )


def test_a_baseline_is_small_and_quotes_nothing(tmp_path):
    table = orders(1, 3000).assign(
        order_id=lambda table: table["order_id"] + 86_420_000,
        plan=lambda table: "secret " + table["plan"],
        mail=lambda table: "secret" + table["age"].astype(str) + "@mailbox.org",
        churn=lambda table: "secret" + table["churn"].astype(str),
    )
    path = tmp_path / "baseline.json"
    run(write(pandas.concat([table, table[:50]]), tmp_path / "data.csv"), "--write-baseline", path)
    text = path.read_text()
    assert len(text) < 25_000 and "secret" not in text and "8642" not in re.sub(r'"samples": .*|\.\d+', "", text)
    path.write_text(text.replace('"counts": [', '"counts": [-1, 1, '))
    assert "damaged" in run(tmp_path / "data.csv", "--checks", "none", "--compare", path, expect=(2,)).stderr


def test_a_column_that_crosses_the_threshold_by_chance_is_not_new_but_a_leak_is(tmp_path):
    def sample(seed, noise):
        random = numpy.random.default_rng(seed)
        size = random.uniform(0, 100, 1500)
        table = pandas.DataFrame({"size": size, "shade": random.random(1500), "price": random.normal(size, noise)})
        return [write(table, tmp_path / f"{seed}.csv"), "--label", "price", "--checks", "leakage.target"]

    run(*sample(1, 10), "--write-baseline", tmp_path / "old.json")
    compare = ["--compare", tmp_path / "old.json", "--fail-on", "new"]

    assert measure(*sample(2, 7))["checks"][0]["verdict"] == "warn"
    assert not outcome(*sample(2, 7), *compare)[1]
    assert "leakage.target" in outcome(*sample(3, 0.01), *compare)[1]


def test_spelling_variants_are_counted_in_values_also_in_an_older_baseline(tmp_path):
    def towns(name, *variants, each=40):
        cells = ["Ash", "Elm", "Oak", "Fir", "Yew"] * each + [*variants] * 10
        return write(pandas.DataFrame({"town": cells, "fee": range(len(cells))}), tmp_path / f"{name}.csv")

    options, path = ("--checks", "integrity.values"), tmp_path / "baseline.json"
    data = towns("data", "ash", "ELM")
    [check] = measure(data, *options, "--write-baseline", path)["checks"]
    [finding] = check["findings"]
    assert [finding[key] for key in ("kind", "size", "unit", "of_rows")] == ["variant", 2, "values", 220]

    recorded = json.loads(path.read_text())
    recorded["checks"][0]["findings"][0]["unit"] = "rows"
    path.write_text(json.dumps(recorded))
    gate = (*options, "--compare", path, "--fail-on", "integrity:new")
    run(data, *gate, expect=(0,))
    # Twice as many rows may well have one more such value.
    run(towns("longer", "ash", "ELM", "oak", each=80), *gate, expect=(0,))

    more = pandas.read_csv(data)
    more.loc[:39, "town"] = [f"{town} {letter}" for letter in "ABCDEFGHIJKLMNOPQRST" for town in ("Town", "town")]
    assert "values: 2 before, 22 now" in run(write(more, tmp_path / "more.csv"), *gate, expect=(1,)).stderr


def test_a_percentage_limits_accepted_spelling_variants(tmp_path):
    towns = ["Ash", "Elm", "Oak", "Fir", "Yew"] * 36 + ["ash", "ELM"] * 10
    data = write(pandas.DataFrame({"town": towns, "fee": range(200)}), tmp_path / "data.csv")
    settings = tmp_path / "settings.yaml"
    for size, code in {"1%": 0, "0.5%": 1}.items():
        acceptance = {"check": "integrity.values", "column": "town", "kind": "variant", "size": size, "reason": "Known"}
        settings.write_text(json.dumps({"version": 1, "accept": [acceptance]}))
        run(data, "--checks", "integrity.values", "--settings", settings, "--fail-on", "integrity:warn", expect=(code,))
