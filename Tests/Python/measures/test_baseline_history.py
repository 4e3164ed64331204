"""A baseline with a history passes ordinary days, stops broken ones, and learns only from the former."""

import difflib
import json
import re
import shutil
from pathlib import Path

import numpy
import pandas
import pytest

from support.daily import QUICK, Pipeline, trips
from support.measure import run, write
from support.settings import outcome, settings_file, write_splits

TODAY = 14


@pytest.fixture(scope="module", params=["daily", "appended"])
def fortnight(request, tmp_path_factory):
    pipeline = Pipeline(tmp_path_factory.mktemp("days"), request.param == "appended", trips(0))
    return pipeline.learn(trips(day) for day in range(1, TODAY))


@pytest.fixture
def pipeline(fortnight, tmp_path):
    return fortnight.copy(tmp_path)


@pytest.mark.slow_variants
def test_an_ordinary_week_passes_with_its_weekend(pipeline):
    for day in range(TODAY, TODAY + 7):
        report = pipeline.report(trips(day))
        assert report["gate"]["failures"] == []
    [split] = report["comparison"]["splits"]
    assert split == {
        "split": "data", "assumed": "appended" if pipeline.appends else "replaced", "judged_rows": 200, "versions": 20,
        "advancing": ["started", "weekday"],
    }


FAULTS = {
    "unit": (lambda day: day.assign(price=day["price"] * 1.609), "distributions", "'price' has shifted: values"),
    "zeros": (lambda day: day.assign(price=day["price"] * (day.index % 10 > 0)), "distributions", "zeros are 10.0 %"),
    "rounded": (lambda day: day.assign(price=day["price"].round()), "distributions", "whole numbers are 100.0 %"),
    "far": (
        lambda day: day.assign(price=day["price"].mask(day.index % 20 == 0, 9999)), "distributions", "or above"),
    "case": (lambda day: day.assign(note=day["note"].str.upper()), "distributions", "texts in upper case are 100.0 %"),
    "vanished": (lambda day: day[day["depot"] != "harbour"], "distributions", "are 0.0 % today"),
    "nulls": (
        lambda day: day.assign(price=day["price"].mask(day.index < 48)), "missing",
        "'price' is missing in 12.0 % today; 0.0 % in the last 14 versions"),
    "short": (lambda day: day[:60], "rows", "60 rows today; 200 to 400 in the last"),
    "zone": (
        lambda day: day.assign(started=day["started"] + pandas.Timedelta(hours=8)), "times", "times of day"),
    "evening": (lambda day: day[day["started"].dt.hour < 18], "times", "times of day"),
    "year": (lambda day: day.assign(started=day["started"] + pandas.Timedelta(days=365)), "times", "ends much later"),
}


@pytest.mark.slow_variants("daily-unit", "daily-vanished", "daily-short")
@pytest.mark.parametrize("fault", FAULTS)
def test_a_broken_day_stops_for_its_cause_and_teaches_nothing(pipeline, fault):
    damage, check, words = FAULTS[fault]
    before = pipeline.baseline.read_bytes()
    assert words in pipeline.add(damage(trips(TODAY)))[f"changes.{check}"]
    assert pipeline.baseline.read_bytes() == before


@pytest.mark.slow
def test_the_stated_shares_are_those_of_the_days(pipeline):
    today = trips(TODAY).eval("price = price * 3")
    changes = {each["id"]: each for each in pipeline.report(today)["comparison"]["changes"]}
    [finding] = [each["values"] for each in changes["changes.distributions"]["findings"]]
    edge = float(re.fullmatch(r"'price': values below ([\d.]+)", finding["figure"])[1])
    shares = [(day["price"] < edge).mean() for day in [*map(trips, range(TODAY)), today]]
    assert [point["value"] for point in finding["history"]] == pytest.approx(shares)
    assert [point["version"] for point in finding["history"]][-2:] == ["2026-03-15", "today"]


@pytest.mark.slow
def test_the_page_draws_each_changed_column(pipeline, tmp_path):
    today = trips(TODAY).eval("price = price * 3").assign(distance=None)
    pipeline.run(today, "--update-baseline", "--html", tmp_path / "report.html", expect=(1,))
    charts = re.findall(r"<figure><h3>&#39;(\w+)&#39;:(.*?)</figure>", (tmp_path / "report.html").read_text(), re.S)
    assert {name: chart.count("<circle") for name, chart in charts} == {"price": TODAY + 1, "distance": TODAY + 1}


@pytest.mark.slow
def test_an_accepted_change_is_kept_with_its_reason_and_passes_afterwards(pipeline):
    def in_cents(day):
        return trips(day).eval("price = price * 100")

    assert "run again with --accept-changes" in pipeline.run(in_cents(TODAY), "--update-baseline").stdout
    assert not pipeline.add(in_cents(TODAY), "--accept-changes", "Prices are in cents.")
    assert (pipeline.versions[-1]["reason"], pipeline.versions[-1]["accepted"]) == ("Prices are in cents.", ["price"])
    assert not any(pipeline.add(in_cents(day)) for day in range(TODAY + 1, TODAY + 30))
    # By now, the earlier unit is a fault.
    assert "'price'" in pipeline.add(trips(TODAY + 30))["changes.distributions"]
    assert [version["number"] for version in pipeline.versions] == [*range(1, 8), TODAY + 1, *range(17, 45)]


@pytest.mark.slow
def test_a_slow_drift_stops_although_each_day_passes(pipeline):
    days = (trips(TODAY + step).eval(f"price = price * {1.012 ** step}") for step in range(60))
    reasons = next(stop for stop in map(pipeline.add, days) if stop)
    assert re.search(r"'price' has drifted: .* in the first 7 versions", reasons["changes.distributions"])


@pytest.mark.slow
def test_a_second_run_adds_nothing_but_a_missing_delivery_stops(pipeline):
    assert not pipeline.add(trips(TODAY))
    pipeline.days.pop()
    before = pipeline.baseline.read_bytes()
    assert "has this version already" in pipeline.run(trips(TODAY), "--update-baseline", expect=(0,)).stdout
    assert pipeline.baseline.read_bytes() == before
    pipeline.let_a_day_pass()
    pipeline.run(trips(TODAY), "--fail-on", "new", expect=(0,))
    assert "the data is the same as on" in pipeline.add(trips(TODAY))["changes.rows"]


@pytest.mark.slow
def test_several_days_may_come_at_once_but_not_one_day_twice(pipeline):
    assert "changes.rows" in pipeline.add(pandas.concat([trips(TODAY, seed=seed) for seed in range(3)]))
    assert not pipeline.add(pandas.concat([trips(day) for day in range(TODAY, TODAY + 3)]))


@pytest.mark.parametrize("fortnight", ["appended"], indirect=True)
class TestAppendedRows:
    def test_a_few_corrections_do_not_hide_a_broken_day(self, pipeline):
        pipeline.days[2] = pipeline.days[2][20:]
        pipeline.days[3] = pipeline.days[3].assign(distance=lambda day: day["distance"].mask(day.index < 20, 5))
        assert "'price'" in pipeline.add(trips(TODAY).assign(price=0.0))["changes.distributions"]
        assert not pipeline.add(trips(TODAY))

    def test_a_lost_earlier_day_stops(self, pipeline):
        del pipeline.days[4]
        assert "earlier rows are gone" in pipeline.add(trips(TODAY))["changes.rows"]

    def test_days_that_never_came_stop(self, pipeline):
        assert "for 4 deliveries" in pipeline.add(trips(TODAY + 3))["changes.rows"]

    @pytest.mark.slow
    def test_a_new_column_stops_once(self, pipeline):
        def with_fee(day):
            return trips(day).eval("fee = price / 10")

        assert "changes.columns" in pipeline.add(with_fee(TODAY))
        assert not pipeline.add(with_fee(TODAY), "--accept-changes", "Fees are new.")
        assert not any(pipeline.add(with_fee(day)) for day in (TODAY + 1, TODAY + 2))


@pytest.mark.slow
def test_writing_the_baseline_again_says_that_the_history_is_lost(pipeline):
    assert "without its history" in pipeline.run(trips(TODAY), "--write-baseline", pipeline.baseline).stderr


@pytest.mark.slow
def test_a_limit_of_the_user_replaces_the_history(pipeline, tmp_path):
    def with_limit(index):
        limits = {"changes.distributions": {"psi_warn": index, "psi_fail": index}}
        return "--settings", settings_file(tmp_path, {"columns": {"price": {"thresholds": limits}}})

    strict = pipeline.add(trips(TODAY).eval("price = price * 1.3"), *with_limit(0.05))["changes.distributions"]
    assert "and are" in strict and "versions" not in strict
    assert not pipeline.add(trips(TODAY).eval("price = price * 1.6"), *with_limit(20))


def test_a_little_personal_data_is_new(pipeline):
    today = trips(TODAY)
    today.loc[:2, "note"] = [f"Call {name}@mailbox.org" for name in ("ann", "bob", "eve")]
    assert list(pipeline.add(today)) == ["privacy.pii"]


@pytest.mark.slow
def test_changes_that_the_gate_ignores_are_announced_and_not_learned(pipeline):
    before = pipeline.baseline.read_bytes()
    done = pipeline.run(trips(TODAY)[:50], "--update-baseline", "--fail-on", "fail", expect=(0,))
    assert "do not stop this run; --fail-on fail,new would" in " ".join(done.stdout.split("\n\n")[0].split())
    assert "was not updated" in done.stderr and pipeline.baseline.read_bytes() == before
    assert "would" not in pipeline.run(trips(TODAY), expect=(0,)).stdout


@pytest.mark.slow
def test_a_reason_does_not_overrule_a_rule(pipeline, tmp_path):
    before = pipeline.baseline.read_bytes()
    rules = ("--settings", settings_file(tmp_path, {"columns": {"price": {"max": 1}}}), "--checks", "rules")
    done = pipeline.run(trips(TODAY), *rules, "--accept-changes", "Fine.", expect=(1,))
    assert "accept them in the settings file" in done.stdout and pipeline.baseline.read_bytes() == before


@pytest.mark.slow
def test_a_run_of_some_checks_keeps_the_findings_of_the_others(pipeline):
    assert not pipeline.add(trips(TODAY), "--checks", "duplicates.exact")
    assert "privacy.pii" in [check["id"] for check in json.loads(pipeline.baseline.read_text())["checks"]]


def test_an_update_changes_few_lines_and_quotes_nothing(pipeline):
    def history():
        return pipeline.baseline.read_text().partition('"history"')[2].splitlines()

    before = history()
    assert not pipeline.add(trips(TODAY))
    changed = [line for line in difflib.unified_diff(before, history(), n=0) if re.match(r"[+-] ", line)]
    assert len(changed) < 30 and sum(line[0] == "-" for line in changed) <= 2
    text = pipeline.baseline.read_text()
    assert len(text) < 50_000 and not re.search("harbour|Parcel|Monday", text)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("old", "new"),
    [('"number": 3,', '"number": 1,'), ('"price": [0,', '"price": [-1,'), ('"zero"', '"naught"'), ('"bins"', "====")],
)
def test_a_damaged_history_is_refused(pipeline, old, new):
    pipeline.baseline.write_text(pipeline.baseline.read_text().replace(old, new))
    assert "damaged" in pipeline.run(trips(TODAY), expect=(2,)).stderr


@pytest.mark.slow
def test_a_fault_in_a_rolling_window_is_not_diluted(tmp_path):
    def window(last):
        return pandas.concat([trips(day, rows=300) for day in range(last - 13, last + 1)], ignore_index=True)

    pipeline = Pipeline(tmp_path, False, window(13)).learn(window(last) for last in range(14, 24))
    broken = window(24)
    broken.loc[broken.index[-300:], "price"] *= 100
    assert "'price'" in pipeline.add(broken)["changes.distributions"]
    report = pipeline.report(window(24))
    assert report["gate"]["passed"] and report["comparison"]["splits"][0]["assumed"] == "replaced"


@pytest.mark.slow
def test_weather_passes_but_another_scale_does_not(tmp_path):
    levels = 8 + numpy.cumsum(numpy.random.default_rng(4).normal(0, 2, 25))

    def weather(day):
        return trips(day)[["started"]].assign(heat=lambda rows: levels[day] + numpy.sin(rows.index) * 3)

    pipeline = Pipeline(tmp_path, False, weather(0)).learn(weather(day) for day in range(1, TODAY))
    assert not any(pipeline.add(weather(day)) for day in range(TODAY, 24))
    assert "'heat'" in pipeline.add(weather(24).eval("heat = heat + 273.15"))["changes.distributions"]


@pytest.mark.slow
def test_a_baseline_in_the_format_of_1_2_is_the_first_version(tmp_path):
    pipeline = Pipeline(tmp_path, True, trips(0))
    shutil.copy(Path(__file__).with_name("earlier_baseline.json"), pipeline.baseline)
    reasons = pipeline.add(trips(1).eval("price = price * 2"))
    assert "'price' has shifted in the new rows" in reasons["changes.distributions"]
    pipeline.learn(trips(day) for day in range(1, 8))
    assert "in the last 8 versions" in pipeline.add(trips(8).eval("price = price * 2"))["changes.distributions"]


@pytest.mark.slow
def test_each_subset_has_its_own_history(tmp_path):
    def deliver(day, *options, factor=1):
        for name, scale in (("town", 1), ("country", 10 * factor)):
            write_splits(tmp_path / name, train=trips(day, seed=len(name)).eval(f"price = price * {scale}"))
        return run(tmp_path / "{subset}/{split}.csv", *QUICK, *options)

    baseline = tmp_path / "baseline.json"
    deliver(0, "--write-baseline", baseline)
    for day in range(1, 8):
        deliver(day, "--compare", baseline, "--accept-changes", "Known.")
    assert deliver(8, "--compare", baseline, "--update-baseline", "--subset", "town").returncode == 0
    subsets = json.loads(baseline.read_text())["subsets"]
    assert {name: len(each["history"]["versions"]) for name, each in subsets.items()} == {"country": 8, "town": 9}
    assert "country: 'price' has shifted" in deliver(9, "--compare", baseline, "--update-baseline", factor=3).stderr


@pytest.mark.slow
def test_an_update_needs_a_baseline_and_a_reason(tmp_path):
    data, report = write(trips(0), tmp_path / "data.csv"), tmp_path / "report.json"
    run(data, *QUICK, "--json", report)
    for options, words in [
        (["--update-baseline"], "name the baseline with --compare"),
        (["--update-baseline", "--compare", tmp_path / "lost.json"], "there is no such baseline"),
        (["--update-baseline", "--compare", report], "is a report"),
        (["--update-baseline", "--compare", report, "--write-baseline", report], "would delete the history"),
        (["--accept-changes", " ", "--compare", report], "say why"),
    ]:
        assert words in run(data, *options, expect=(2,)).stderr


def gate_after(tmp_path, first, *options):
    """Writes a baseline, and returns a function that gives the reasons why a second version fails against it."""
    run(write(first, tmp_path / "data.csv"), *options, "--write-baseline", tmp_path / "first.json")

    def new(second, gate="new"):
        data = write(second, tmp_path / "data.csv")
        return outcome(data, "--compare", tmp_path / "first.json", "--fail-on", gate, *options)[1]

    return new


@pytest.mark.slow
def test_appended_rows_are_judged_in_any_order_without_a_history(tmp_path):
    first = pandas.concat(trips(day) for day in (0, 1, 2, 3, 4, 7, 8, 9, 10, 11))
    sound, broken = (pandas.concat([first, trips(14).eval(f"price = price * {factor}")]) for factor in (1, 1.609))
    new = gate_after(tmp_path, first, *QUICK)
    assert not new(sound.sample(frac=1, random_state=1))
    reasons = new(broken.sample(frac=1, random_state=1))
    assert "'price' has shifted in the new rows" in reasons["changes.distributions"]


@pytest.mark.slow
def test_a_few_appended_rows_are_no_shift(tmp_path):
    first = trips(0, rows=3000)
    new = gate_after(tmp_path, first, *QUICK)
    assert not any(new(pandas.concat([first, trips(1)[:rows]])) for rows in (1, 2, 5, 20))


@pytest.mark.slow
@pytest.mark.parametrize(
    "columns",
    [
        lambda day, rows: {"year": 2026, "month": 3 + day, "day": 31 - 30 * day},
        lambda day, rows: {"order_week": 10 + day, "is_weekend": day},
        lambda day, rows: {"created_utc": 1_772_000_000 + 86_400 * day + rows * 7919 % 86_400},
        lambda day, rows: {"invoice_no": 5000 * day + rows * 7919 % 4999},
        lambda day, rows: {"meter": (400 * day + rows) * 1.37},
    ],
    ids=["calendar", "named", "unix time", "numbering", "counter"],
)
def test_what_must_change_is_no_shift(tmp_path, columns):
    first, second = (trips(day)[["price", "depot"]].assign(**columns(day, numpy.arange(400))) for day in (0, 1))
    new = gate_after(tmp_path, first)
    assert not new(second)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "draw", "change"),
    [
        ("birth_year", lambda random: random.integers(1950, 2000, 400), lambda values: values + 40),
        ("calls_per_day", lambda random: random.integers(0, 30, 400), lambda values: values * 7),
        ("score", lambda random: numpy.sort(random.random(400)), lambda values: values * 2),
    ],
)
def test_a_feature_that_resembles_those_is_still_judged(tmp_path, name, draw, change):
    first, second = (draw(numpy.random.default_rng(seed)) for seed in (0, 1))
    new = gate_after(tmp_path, trips(0).assign(**{name: first}), *QUICK)
    reasons = new(trips(1).assign(**{name: change(second)}))
    assert f"'{name}' has shifted" in reasons["changes.distributions"]


@pytest.mark.slow
def test_the_first_day_of_a_month_is_no_batch_but_another_unit_is(tmp_path):
    def batches(last):
        days = pandas.concat([*(trips(day) for day in (21, 22, 23, 24, 25, 28, 29)), last]).drop(columns="weekday")
        return outcome(write(days, tmp_path / "data.csv"), "--checks", "integrity.blocks")[0]["integrity.blocks"]

    assert batches(trips(30))["verdict"] != "warn"
    assert "'price'" in batches(trips(30).eval("price = price * 100"))["summary"]


@pytest.mark.slow
def test_single_outliers_and_constant_columns_are_new_only_if_named(tmp_path):
    first = trips(0, rows=3000)[["distance", "price"]].assign(extra=lambda day: day.index == 5)
    second = first.assign(price=first["price"].mask(first.index == 7, 90_123), extra=False)
    new = gate_after(tmp_path, first)
    assert not new(second)
    assert "integrity.numbers" in new(second, gate="integrity:new")
    in_cents = first.assign(price=first["price"].mask(first.index < 10, first["price"] * 10_000))
    assert "integrity.numbers" in new(in_cents)


@pytest.mark.slow
def test_a_new_sample_may_draw_other_groups_but_not_lose_a_split(tmp_path):
    def sample(seed, train, test):
        random, groups = numpy.random.default_rng(seed), numpy.arange(train + test).repeat(20)
        levels = random.normal(50, 10, train + test)[groups]
        table = pandas.DataFrame({
            "herd": [f"{seed}-{group}" for group in groups],
            "weight": (levels + random.normal(0, 1, len(groups))).round(2),
        })
        return write_splits(tmp_path / f"{seed}", train=table[groups < train], test=table[groups >= train])

    run(sample(1, 40, 10), "--write-baseline", tmp_path / "first.json")
    gate = ("--compare", tmp_path / "first.json", "--fail-on", "changes")
    assert not outcome(sample(2, 42, 8), *gate)[1]
    assert "test has lost" in outcome(sample(3, 47, 3), *gate)[1]["changes.rows"]
    assert "train has lost" in outcome(sample(4, 30, 10), *gate)[1]["changes.rows"]


@pytest.mark.slow
def test_one_short_stretch_without_a_change_is_not_new_but_a_long_one_is(tmp_path):
    def readings(seed, stuck):
        values = numpy.random.default_rng(seed).normal(20, 3, 1000).round(3)
        values[300 : 300 + stuck] = values[300]
        return pandas.DataFrame({"time": pandas.date_range("2026-03-01", periods=1000, freq="min"), "heat": values})

    new = gate_after(tmp_path, readings(1, 0))
    assert "integrity.series" not in new(readings(2, 30))
    assert "integrity.series" in new(readings(2, 200))


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["source", "country", "origin", "shelf", "kind", "area"])
def test_a_shuffled_column_is_found_whatever_its_name(tmp_path, name):
    first = trips(0)[["note"]].assign(**{name: trips(0)["depot"], "lang": "en"})
    second = first.assign(**{name: first[name].sample(frac=1, random_state=1).to_numpy()})
    new = gate_after(tmp_path, first, *QUICK)
    assert f"as before except in '{name}'" in new(second)["changes.distributions"]


@pytest.mark.slow
def test_a_usual_finding_hides_neither_its_growth_nor_copies_across_splits(tmp_path):
    def deliver(day, mails=4, copies=0):
        train = trips(day)
        train.loc[: mails - 1, "note"] = [f"Call ann{row}@mailbox.org" for row in range(mails)]
        test = pandas.concat([trips(day, seed=1), train[len(train) - copies :]])
        return write_splits(tmp_path / "data", train=train, test=test), "--checks", "privacy,leakage.exact_overlap"

    baseline = tmp_path / "baseline.json"
    run(*deliver(0), "--write-baseline", baseline)
    gate = ("--compare", baseline, "--fail-on", "new")
    for day in range(1, 8):
        run(*deliver(day), *gate, "--accept-changes", "Known.", expect=(0,))
    assert not outcome(*deliver(8, mails=6), *gate)[1]
    assert "privacy.pii" in outcome(*deliver(8, mails=60), *gate)[1]
    assert "leakage.exact_overlap" in outcome(*deliver(8, copies=3), *gate)[1]
