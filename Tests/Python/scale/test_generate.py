"""`quorum generate`, judged by pandas and SciPy, and by what `quorum measure` finds in its data."""

import datetime
import json
import re
import signal
import subprocess

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest
import yaml
from scipy import stats

from support.program import REPOSITORY, quorum_binary
from support.python_package import quorum_data

#: With fixed seeds, a test that passes once always passes.
SIGNIFICANCE = 0.001


def run(*arguments, expect=0):
    result = subprocess.run([quorum_binary(), "generate", *map(str, arguments)], capture_output=True, text=True,
                            check=False)
    assert result.returncode == expect, result.stderr
    return result


def save(folder, text):
    (folder / "schema.yaml").write_text(text, encoding="utf-8")
    return folder / "schema.yaml"


def read(folder, table="data"):
    folder = folder / ".truth" if table == "truth" else folder
    return pd.concat(map(pd.read_parquet, sorted(folder.glob(f"{table}-*"))), ignore_index=True)


def generated(folder, text, *options):
    run(save(folder, text), "--out", folder / "out", *options)
    return folder / "out"


def fits(values, weights):
    counts = values.value_counts()
    assert set(counts.index) <= set(weights)
    expected = np.array(list(weights.values())) / sum(weights.values()) * counts.sum()
    return stats.chisquare([counts.get(value, 0) for value in weights], expected).pvalue > SIGNIFICANCE


def jaccard(a, b):
    ours, theirs = ({tuple(words[i:i + 5]) for i in range(len(words) - 4)} for words in (a.split(), b.split()))
    return len(ours & theirs) / len(ours | theirs)


# Distributions


@pytest.fixture(scope="module")
def table(tmp_path_factory):
    return read(generated(tmp_path_factory.mktemp("table"), r"""
        rows: 10_000
        columns:
          uniform: {type: float, min: -2, max: 6}
          normal: {type: float, distribution: normal, mean: 40, std: 12}
          truncated: {type: float, distribution: normal, min: 1, max: 2}
          lognormal: {type: float, distribution: lognormal, median: 300, sigma: 0.5, correlation: {normal: 0.7}}
          exponential: {type: float, distribution: exponential, mean: 3, correlation: {lognormal: -0.4, normal: 0}}
          quantiles: {type: float, quantiles: {0: 0, 0.9: 1, 1: 11}}
          price: {type: float, max: 5, decimals: 2, missing: 0.25}
          die: {type: integer, min: 1, max: 6}
          rank: {type: integer, distribution: zipf, max: 5, exponent: 2}
          flag: {type: boolean, probability: 0.1}
          day: {type: date, min: 1969-12-30, max: 1970-01-02}
          at: {type: timestamp, min: 1960-01-01, max: 2024-02-29T12:00:00}
          city: {type: category, given: country, cases: {no: {values: [Oslo]}, 007: {values: {Bern: 3, Chur: 1}}}}
          country: {type: category, values: {no: 1, 007: 3, never: 0}}
          wage: {type: float, distribution: normal, mean: 10, given: flag, cases: {true: {mean: 20, missing: 0.5}}}
          code: {type: string, pattern: '^?-##\#é'}
          text: {type: text, words: {min: 1, max: 3}, vocabulary: {a: 6, bb: 3, ccc: 1}}
          made_up: {type: text, words: 2, vocabulary: 200}
          hint: {type: leak, of: die, rate: 0.7}
    """))


@pytest.mark.slow
@pytest.mark.parametrize(("column", "cdf"), {
    "uniform": stats.uniform(-2, 8).cdf,
    "normal": stats.norm(40, 12).cdf,
    "truncated": stats.truncnorm(1, 2).cdf,
    "lognormal": stats.lognorm(0.5, scale=300).cdf,
    "exponential": stats.expon(scale=3).cdf,
    "quantiles": lambda x: np.interp(x, [0, 1, 11], [0, 0.9, 1]),
}.items())
def test_numbers_follow_their_distribution(table, column, cdf):
    assert stats.kstest(table[column], cdf).pvalue > SIGNIFICANCE


def test_discrete_values_follow_their_weights(table):
    assert fits(table["die"], dict.fromkeys(range(1, 7), 1))
    assert fits(table["rank"], {rank: rank**-2 for rank in range(1, 6)})
    assert fits(table["flag"], {True: 1, False: 9})
    assert fits(table["day"], dict.fromkeys(["1969-12-30", "1969-12-31", "1970-01-01", "1970-01-02"], 1))
    assert fits(table["country"], {"no": 1, "007": 3})
    assert fits(table["price"].isna(), {True: 1, False: 3})
    assert table["price"].round(2).equals(table["price"])


def test_times_are_uniform(table):
    first, last = pd.Timestamp("1960-01-01"), pd.Timestamp("2024-02-29T12:00:00")
    assert stats.kstest((pd.to_datetime(table["at"]) - first) / (last - first), "uniform").pvalue > SIGNIFICANCE


def test_strings_follow_their_pattern_and_vocabulary(table):
    assert table["code"].str.fullmatch(r"[A-Z][a-z]-\d\d#é").all()
    assert table["code"].nunique() > 9000
    words = table["text"].str.split(" ")
    assert fits(words.str.len(), {1: 1, 2: 1, 3: 1})
    assert fits(words.explode(), {"a": 6, "bb": 3, "ccc": 1})
    counts = table["made_up"].str.split().explode().value_counts()
    assert len(counts) == 200
    assert stats.linregress(np.log(np.arange(1, 51)), np.log(counts.iloc[:50])).slope == pytest.approx(-1, abs=0.05)


def test_columns_are_correlated_as_stated_and_otherwise_independent(table):
    names = ["uniform", "normal", "truncated", "lognormal", "exponential"]
    scores = pd.DataFrame(stats.norm.ppf(table[names].rank() / (len(table) + 1)))
    expected = np.eye(5)
    expected[1, 3] = expected[3, 1] = 0.7
    expected[3, 4] = expected[4, 3] = -0.4
    assert scores.corr().to_numpy() == pytest.approx(expected, abs=0.035)
    assert abs(table["uniform"].autocorr()) < 0.035


def test_cases_follow_the_given_column(table):
    assert set(table.loc[table["country"] == "no", "city"]) == {"Oslo"}
    assert fits(table.loc[table["country"] == "007", "city"], {"Bern": 3, "Chur": 1})
    wages = table.groupby("flag")["wage"]
    assert wages.mean().tolist() == pytest.approx([10, 20], abs=0.15)
    assert (wages.count() / wages.size()).tolist() == pytest.approx([1, 0.5], abs=0.05)
    assert fits(table["hint"] == table["die"], {True: 0.7 + 0.3 / 6, False: 0.3 * 5 / 6})


# Planted rows

PLANTED = """
    seed: 3
    rows: {train: 1500, validation: 200, test: 300}
    columns:
      id: {type: id, prefix: r}
      patient: {type: group, size: 4}
      text: {type: text, words: {min: 40, max: 120}, vocabulary: 2000}
      score: float
      label: {type: category, values: [sick, well]}
      discharge: {type: leak, of: label}
    duplicates: {exact: 0.04, near: 0.02}
    leaks: {exact: 0.05, near: 0.03, groups: 0.1, similarity: 0.85}
"""
SPLITS = ["train", "validation", "test"]


@pytest.fixture(scope="module")
def planted(tmp_path_factory):
    return generated(tmp_path_factory.mktemp("planted"), PLANTED, "--threads", 1)


@pytest.fixture(scope="module")
def rows(planted):
    return pd.concat({split: read(planted, split) for split in SPLITS}, names=["split", "row"])


def pairs(rows, truth, *kinds):
    truth = truth[truth["kind"].isin(kinds)]
    return (rows.set_index("id").loc[truth[column]].reset_index(drop=True) for column in ("id", "source_id"))


@pytest.mark.slow
def test_rates_are_exact(planted):
    counts = read(planted, "truth").groupby(["split", "kind"]).size()
    assert counts["train"].to_dict() == {"exact_duplicate": 60, "near_duplicate": 30}
    assert counts["test"].to_dict() == {
        "exact_duplicate": 12, "near_duplicate": 6, "exact_leak": 15, "near_leak": 9, "group_leak": 30}


@pytest.mark.slow
def test_the_truth_lists_exactly_the_equal_rows(planted, rows):
    truth = read(planted, "truth")
    assert rows["id"].is_unique
    for prefix in ("", "source_"):
        located = rows.loc[list(zip(truth[prefix + "split"], truth[prefix + "row"], strict=True)), "id"]
        assert located.tolist() == truth[prefix + "id"].tolist()
    assert (truth["source_split"] == truth["split"].where(truth["kind"].str.endswith("duplicate"), "train")).all()
    exact = truth[truth["kind"].str.startswith("exact")]
    equal = rows.groupby(list(rows.columns.drop("id")))["id"].agg(frozenset)
    assert {ids for ids in equal if len(ids) > 1} == set(map(frozenset, exact[["id", "source_id"]].to_numpy()))
    assert stats.kstest(truth.loc[truth["split"] == "train", "row"] / 1500, "uniform").pvalue > SIGNIFICANCE


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "similarity"), [("near_duplicate", 0.9), ("near_leak", 0.85)])
def test_near_copies_have_the_stated_similarity(planted, rows, kind, similarity):
    copies, sources = pairs(rows, read(planted, "truth"), kind)
    assert copies["text"].combine(sources["text"], jaccard).between(similarity, similarity + 0.05).all()
    assert copies["score"].equals(sources["score"].astype("float32").astype("float64"))
    assert copies["label"].equals(sources["label"])


def test_only_leaks_share_a_group_with_train(planted, rows):
    truth = read(planted, "truth")
    others = rows.drop("train")
    shared = others[others["patient"].isin(rows.loc["train", "patient"])]
    assert set(shared["id"]) == set(truth.loc[truth["kind"].str.endswith("leak"), "id"])
    copies, sources = pairs(rows, truth, "group_leak")
    assert copies["patient"].equals(sources["patient"])
    assert (copies["text"] != sources["text"]).all()


def test_a_near_copy_with_nothing_to_change_is_listed_as_exact(tmp_path):
    out = generated(tmp_path, "{rows: 400, columns: {id: id, x: {type: float, missing: 0.5}}, duplicates: {near: 0.8}}")
    table, truth = read(out), read(out, "truth")
    assert len(truth) == 320
    assert (truth["kind"] == "exact_duplicate").tolist() == table["x"].isna()[truth["row"]].tolist()


def test_measure_finds_what_was_planted(planted):
    truth = read(planted, "truth")
    report = quorum_data.measure(planted, label="label", group="patient", checks=["duplicates", "leakage"])

    def found(check):
        return set(zip(report[check].rows["split"], report[check].rows["position"], strict=True))

    def listed(*kinds):
        chosen = truth[truth["kind"].isin(kinds)]
        return set(map(tuple, chosen[["split", "row", "source_split", "source_row"]].to_numpy().reshape(-1, 2)))

    assert found("duplicates.exact") == listed("exact_duplicate")
    assert found("duplicates.near") >= listed("near_duplicate")
    assert found("leakage.exact_overlap") == listed("exact_leak")
    assert found("leakage.near_overlap") == listed("exact_leak", "near_leak")
    assert report["leakage.group"].verdict == "fail"
    assert report["leakage.target"].verdict == "fail"
    assert "discharge" in report["leakage.target"].summary


# Parts and files


@pytest.mark.slow
def test_parts_threads_and_processes_do_not_change_the_rows(planted, tmp_path):
    schema = planted / ".truth/_schema.yaml"
    run(schema, "--out", tmp_path / "together", "--parts", 7, "--threads", 3)
    for part in (2, 0, 1, 2):
        run(schema, "--out", tmp_path / "apart", "--parts", 3, "--part", part)
    assert len(list((tmp_path / "apart").iterdir())) == 3 * 3 + 1
    for folder in (tmp_path / "together", tmp_path / "apart"):
        for split in SPLITS:
            assert read(folder, split).equals(read(planted, split))
        assert set(read(folder, "truth").itertuples(False)) == set(read(planted, "truth").itertuples(False))


@pytest.mark.slow
def test_a_column_depends_on_the_seed_but_not_on_its_neighbours():
    def column(others, **options):
        return quorum_data.generate({"columns": others | {"x": "float"}}, rows=40_000, **options)["data"]["x"]

    first = column({}, threads=1)
    assert first.is_unique
    assert first.equals(column({"other": "boolean"}, threads=2))
    assert not first.isin(column({}, seed=1)).any()


@pytest.mark.slow
@pytest.mark.parametrize(("format", "reader"), {
    "csv": lambda path: pd.read_csv(path, engine="python", converters={"x": lambda cell: float(cell or "nan")}),
    "jsonl": lambda path: pd.DataFrame(map(json.loads, path.read_bytes().splitlines())),
    "arrow": lambda path: pa.ipc.open_stream(path.read_bytes()).read_pandas(),
}.items())
def test_formats_hold_the_same_cells(tmp_path, format, reader):
    awkward = ["a,b", 'say "hi"', "x\ny", "日本 😀", "\\", " padded\t"]
    columns = {'a "name", too': {"type": "category", "values": awkward}, "x": {"type": "float", "missing": 0.2},
               "n": {"type": "integer", "min": -9, "max": 9}, "flag": "boolean"}
    parquet = generated(tmp_path, json.dumps({"rows": 200, "columns": columns}))
    run(tmp_path / "schema.yaml", "--out", tmp_path / format, "--format", format)
    assert set(read(parquet).iloc[:, 0]) == set(awkward)
    path = tmp_path / format / f"data-00000-of-00001.{format}"
    pd.testing.assert_frame_equal(reader(path), read(parquet), check_exact=True)


@pytest.mark.slow
def test_a_stopped_run_leaves_nothing(tmp_path):
    schema = save(tmp_path, "{rows: 20_000_000, columns: {x: float}}")
    arguments = [quorum_binary(), "generate", schema, "--out", tmp_path / "out", "--progress", "--threads", "1"]
    with subprocess.Popen(arguments, stderr=subprocess.PIPE) as process:
        process.stderr.readline()
        process.send_signal(signal.SIGTERM)
        assert process.wait() == 128 + signal.SIGTERM
    assert list(tmp_path.iterdir()) == [schema]


def test_a_part_of_a_huge_dataset_needs_no_other(tmp_path):
    out = generated(tmp_path, "{rows: {train: 1e12, test: 1e7}, columns: {id: id, x: float}, leaks: {exact: 0.5}}",
                    "--parts", 50_000, "--part", 49_999, "--only", "test")
    assert read(out, "test")["id"].tolist() == list(range(10**12 + 10**7 - 200, 10**12 + 10**7))


# Imitating data


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    random = np.random.default_rng(1)
    count = 3000
    label = random.choice(["yes", "no"], count, p=[0.3, 0.7])
    height = random.normal(170, 10, count)
    words = {"yes": ["good", "fine", "film", "the"], "no": ["dull", "weak", "film", "the"]}
    frame = pd.DataFrame({
        "id": np.arange(count),
        "text": [" ".join(random.choice(words[each], random.integers(8, 20))) for each in label],
        "height": height.round(1),
        "weight": np.exp(height / 40 + random.normal(0, 0.2, count)).round(2),
        "income": np.where(random.random(count) < 0.2, np.nan, random.normal(50 + 30 * (label == "yes"), 10)),
        "stars": np.where(label == "yes", random.integers(4, 6, count), random.integers(1, 4, count)),
        "member": random.random(count) < 0.15,
        "day": (pd.Timestamp("2023-01-01") + pd.to_timedelta(random.integers(0, 365, count), "D")).strftime("%Y-%m-%d"),
        "email": [f"{''.join(random.choice(list('abcdefgh'), 6))}@example.org" for _ in range(count)],
        "user_id": [f"u{each}" for each in random.integers(0, 300, count)],
        "label": label,
    })
    path = tmp_path_factory.mktemp("original") / "people.csv"
    frame.to_csv(path, index=False)
    return frame, path


@pytest.fixture(scope="module")
def imitation(original):
    run("--like", original[1], "--out", original[1].with_name("out"))
    return read(original[1].with_name("out"))


@pytest.mark.slow
def test_an_imitation_has_the_types_ranges_and_distributions(original, imitation):
    frame = original[0]
    assert imitation.shape == frame.shape
    assert imitation.dtypes.equals(frame.dtypes)
    for name in ("height", "weight", "income", "stars", "day"):
        ours, theirs = imitation[name].dropna(), frame[name].dropna()
        assert theirs.min() <= ours.min() and ours.max() <= theirs.max()
        assert stats.ks_2samp(ours.to_numpy(), theirs.to_numpy()).statistic < 0.04
    assert imitation["height"].round(1).equals(imitation["height"])
    assert imitation["income"].isna().mean() == pytest.approx(frame["income"].isna().mean(), abs=0.025)
    assert fits(imitation["member"], frame["member"].value_counts().to_dict())
    assert imitation["id"].is_unique
    assert imitation["user_id"].nunique() == pytest.approx(300, abs=3)
    assert imitation["email"].str.fullmatch(r"[a-z]{6}@[a-z]{7}\.[a-z]{3}").all()
    assert not imitation["email"].isin(frame["email"]).any()


@pytest.mark.slow
def test_an_imitation_has_the_dependence(original, imitation):
    frame = original[0]
    numbers = ["height", "weight", "income", "stars"]
    assert (imitation[numbers].corr("spearman") - frame[numbers].corr("spearman")).abs().max(axis=None) < 0.07
    for label, ours in imitation.groupby("label"):
        theirs = frame[frame["label"] == label]
        assert set(ours["stars"]) == set(theirs["stars"])
        assert set(ours["text"].str.split().explode()) == set(theirs["text"].str.split().explode())
        assert ours["income"].mean() == pytest.approx(theirs["income"].mean(), abs=1.5)


@pytest.mark.slow
def test_the_printed_schema_generates_the_same_rows_and_can_be_edited(original, imitation, tmp_path):
    text = run("--like", original[1], "--print-schema").stdout
    assert read(generated(tmp_path, text)).equals(imitation)
    schema = yaml.safe_load(text)
    assert set(schema["columns"]["label"]["values"]) == {"yes", "no"}
    assert "given" not in schema["columns"]["member"]
    (tmp_path / "words.txt").write_text("\ufeffrot 3\r\ngrün 1\r\n", encoding="utf-8")
    train, test = quorum_data.generate(schema, rows={"train": 90, "test": 10}, vocabulary=tmp_path / "words.txt")
    assert (len(train), len(test)) == (90, 10)
    assert fits(train["text"].str.split().explode(), {"rot": 3, "grün": 1})


@pytest.mark.slow
def test_awkward_frames_can_be_imitated():
    frame = pl.DataFrame({
        "empty": pl.Series([None] * 40, dtype=pl.String), "constant": [1.5] * 40, "nested": [[1, 2]] * 40,
        "null": ["null", "~", "a: b", "#c"] * 10,
        "at": [datetime.datetime(2024, 1, 1, 9, minute) for minute in range(40)],
        "infinite": [float("inf"), *map(float, range(39))],
        "text": ["今天的天气很好我们去公园散步吧"[each % 4:] + chr(0x4E00 + each) for each in range(40)],
    })
    with pytest.warns(quorum_data.QuorumWarning, match="'nested' holds bytes or nested values"):
        data = quorum_data.generate(like={"train": frame[:30], "test": frame[30:]}, rows=400)
    assert (len(data["train"]), len(data["test"]), data.truth) == (300, 100, None)
    train = data["train"]
    assert train["empty"].null_count() == 300
    assert set(train["constant"]) == {1.5}
    assert {"a: b", "#c"} <= set(train["null"])
    assert train["at"].dtype == pl.Datetime
    assert train["infinite"].max() <= 38
    assert train["text"].n_unique() == 300 and not train["text"].str.contains(" ").any()


# Errors and examples


@pytest.mark.slow_variants
@pytest.mark.parametrize(("column", "rest", "message"), [
    ("{type: flaot}", "", "line 3: columns.x.type: unknown type 'flaot'; did you mean 'float'?"),
    ("{type: float, mising: 0.1}", "", "columns.x.mising: unknown setting 'mising'; did you mean 'missing'?"),
    ("{type: float, missing: 5%}", "", "columns.x.missing: expected a number from 0 to 1, but found '5%'"),
    ("integer", "", "line 3: columns.x: 'max' is missing"),
    ("{type: integer, min: 5, max: 1}", "", "columns.x: 'min' is 5, above 'max', 1"),
    ("{type: float, distribution: normal, min: 50}", "", "columns.x: the distribution has almost no values"),
    ("{type: date, min: 2023-02-30, max: 2024-01-01}", "", "columns.x.min: expected a date"),
    ("{type: category, values: []}", "", "columns.x.values: expected a list of values"),
    ("{type: float, quantiles: [3, 1]}", "", "columns.x.quantiles: list them from the minimum"),
    ("{type: text, words: 0}", "", "columns.x.words: expected a whole number from 1 to 100000"),
    ("{type: text, vocabulary: absent.txt}", "", "absent.txt: there is no such file"),
    ("{type: boolean, given: x, cases: {}}", "", "columns.x: the column depends on itself"),
    ("{type: float, given: y, cases: {maybe: {}}}", "  y: boolean", "columns.x.cases.maybe: unknown value 'maybe'"),
    ("float", "  y: {type: float, correlation: {x: 0.9}}\n  z: {type: float, correlation: {x: 0.9, y: -0.9}}",
     "line 5: columns.z.correlation: no data can have these correlations"),
    ("float", "leaks: {exact: 0.1}", "leaks.exact: leaks need two splits"),
    ("float", "duplicates: {exact: 0.5, near: 0.5}", "duplicates.near: the rates leave none of the 10 rows"),
    ("boolean", "duplicates: {near: 0.1}", "duplicates.near: near copies differ in their texts and floats"),
    ("[", "", "neither YAML nor JSON"),
])
def test_a_bad_schema_is_refused_by_field(tmp_path, column, rest, message):
    schema = save(tmp_path, f"rows: 10\ncolumns:\n  x: {column}\n{rest}")
    assert message in run(schema, "--out", tmp_path / "out", expect=2).stderr
    assert list(tmp_path.iterdir()) == [schema]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("options", "message"), [
    (["--duplicates", "2"], "--duplicates: expected a number from 0 to 1"),
    (["--rows", "train=5,../up=5"], "--rows: a split cannot be called '../up'"),
    (["--parts", "11"], "--parts: 'data' has only 10 rows"),
    (["--part", "1"], "--part: with --parts 1, give a number from 0 to 0"),
    (["--only", "test"], "--only: there is no split 'test'"),
    ([], "the folder already exists and is not empty"),
])
def test_bad_options_are_refused(tmp_path, options, message):
    schema = save(tmp_path, "{rows: 10, columns: {x: float}}")
    assert message in run(schema, "--out", tmp_path, *options, expect=2).stderr


@pytest.mark.slow
def test_the_schemas_of_the_manual_and_the_benchmarks_are_valid(tmp_path):
    manual = (REPOSITORY / "docs/reference/scale/generate.md").read_text()
    examples = re.findall(r"```yaml\n(.*?)```", manual, flags=re.DOTALL)
    schemas = sorted((REPOSITORY / "Benchmarks/schemas").iterdir())
    assert examples and schemas
    for number, schema in enumerate(examples + schemas):
        data = quorum_data.generate(schema, tmp_path / str(number), rows=200)
        assert sum(len(pd.read_parquet(paths[0])) for paths in data) == 200
