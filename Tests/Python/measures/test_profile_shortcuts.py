"""Profiles of the columns that are counted or shared instead of sorted or parsed, compared with pandas."""

import random

import pandas
import pytest

from support.measure import close, measure, values

ROWS = 6000


def profiles(path):
    report = measure(path, "--checks", "stats.columns,integrity.values")
    return report, {each["name"]: each for each in values(report, "stats.columns")["splits"][0]["columns"]}


@pytest.mark.parametrize("file_name", ["table.csv", "table.parquet"])
def test_integers_with_gaps_agree_with_pandas(file_name, tmp_path):
    chance = random.Random(1)
    ranges = {"narrow": (-5, 20), "many_bins": (-700, 700), "wide": (-10**9, 10**9), "large": (2**50, 2**50 + 9)}
    table = pandas.DataFrame({
        name: [None if row % 11 == 0 or row == ROWS - 1 else chance.randint(*limits) for row in range(ROWS)]
        for name, limits in ranges.items()}, dtype="Int64")
    path = tmp_path / file_name
    table.to_csv(path, index=False, na_rep="NA") if path.suffix == ".csv" else table.to_parquet(path)
    _, found = profiles(path)
    for name, column in table.items():
        profile, offset = found[name], column.min()
        assert (profile["missing"], profile["distinct"]) == (column.isna().sum(), column.nunique())
        assert (profile["min"], profile["max"]) == (offset, column.max())
        assert close(profile["mean"], column.mean()) and close(profile["quantiles"]["0.5"], column.median())
        assert profile["std"] == pytest.approx((column - offset).std(), rel=1e-6)


@pytest.mark.slow
def test_a_baseline_is_the_same_for_counted_and_tallied_integers(tmp_path):
    chance = random.Random(2)
    pandas.DataFrame({"delay": [chance.randint(-600, 600) for _ in range(ROWS)]}).to_parquet(tmp_path / "table.parquet")
    counted, tallied = (measure(tmp_path / "table.parquet", "--checks", name)["snapshot"]
                        for name in ["stats.columns", "duplicates.exact"])
    assert counted == tallied


@pytest.mark.slow
def test_repeated_times_keep_their_own_values(tmp_path):
    chance = random.Random(3)
    hours = pandas.Series(chance.choices(pandas.date_range("2026-01-01", periods=5000, freq="h"), k=ROWS))
    pandas.DataFrame({"seen": hours}).to_csv(tmp_path / "table.csv", index=False)
    pandas.DataFrame({"seen": hours.astype("datetime64[s]")}).to_feather(tmp_path / "table.arrow")
    parsed, stored = (measure(tmp_path / name, "--checks", "stats.columns")["snapshot"]
                      for name in ["table.csv", "table.arrow"])
    assert parsed == stored


@pytest.mark.slow_variants
@pytest.mark.parametrize("cells, is_constant", [
    ([None, 7, 7, 7], True), ([7, 7, None, 8], False), ([0.5, None, 0.5], True), ([0.5, 0.5, 1.5], False),
    ([True, True, True], True), ([True, True, False], False)])
def test_a_constant_column_is_told_from_one_that_varies_late(cells, is_constant, tmp_path):
    column = pandas.array([cells[0]] * 100 + cells)
    pandas.DataFrame({"x": column, "y": range(len(column))}).to_parquet(tmp_path / "table.parquet")
    report, _ = profiles(tmp_path / "table.parquet")
    listed = values(report, "integrity.values")["columns"]
    assert any(each["column"] == "x" and each["single_value"] for each in listed) == is_constant


@pytest.mark.slow
@pytest.mark.parametrize("spell", [str, "{:.2f}".format], ids=["integers", "decimals"])
def test_a_marker_and_an_empty_cell_give_the_same_column(spell, tmp_path):
    def report(marker):
        rows = (f"{marker if row % 7 == 0 else spell(row % 90 - 9)},{row % 13}\n" for row in range(900))
        (tmp_path / "table.csv").write_text("delay,gate\n" + "".join(rows))
        found = measure(tmp_path / "table.csv", "--checks", "stats.columns,duplicates.exact")
        return found["snapshot"], [check["values"] for check in found["checks"]]

    assert report("NA") == report("")
