"""The outputs of `quorum measure` for other programs, compared with pandas and with the report's counts."""

import io
import json
import random
import subprocess
import wave

import numpy
import pandas
import pytest

from support.measure import frame, measure, normalised, run, run_clean, values, write
from support.program import quorum_binary


def flag(folder, checks, *arguments, **splits):
    """Returns the report and each check's flagged rows."""
    files = [f"--named-split={name}={write(table, folder / f'{name}.parquet')}" for name, table in splits.items()]
    report = measure(*arguments, *files, "--checks", checks, "--rows", folder / "rows")
    return report, {path.stem: pandas.read_csv(path) for path in (folder / "rows").iterdir()}


def positions(rows, **fields):
    for name, value in fields.items():
        rows = rows[rows[name] == value]
    return list(rows["position"])


def where(mask):
    return list(numpy.flatnonzero(mask))


def groups(rows):
    return sorted(list(zip(group["split"], group["position"], strict=True)) for _, group in rows.groupby("group"))


def sentences(seed, count, length=60):
    generator = random.Random(seed)
    return [" ".join("".join(generator.choices("bcdfgo", k=6)) for _ in range(length)) for _ in range(count)]


def folded(table):
    return table.assign(text=table["text"].map(normalised))


def repetitive(seed, rows):
    return frame(seed, rows, key_range=0)[["text", "count", "label"]]


def search(*arguments):
    return subprocess.run([quorum_binary(), "search", *arguments], capture_output=True, text=True, check=False)


def record(path, samples, rate=8000):
    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, rate, 0, "NONE", ""))
        file.writeframes(samples.astype("<i2").tobytes())


def test_duplicates_match_pandas(tmp_path):
    splits = {"train": repetitive(1, 400), "test": repetitive(2, 200)}
    report, found = flag(tmp_path, "duplicates.exact", **splits)
    rows = found["duplicates.exact"]
    for name, table in splits.items():
        assert positions(rows, split=name) == where(folded(table).duplicated(keep=False))
        assert positions(rows, split=name, surplus=True) == where(folded(table).duplicated())
        assert positions(rows, split=name, kind="raw") == where(table.duplicated(keep=False))
    counts = [entry for entry in values(report, "duplicates.exact")["splits"] if entry["variant"] == "normalised"]
    assert rows["surplus"].sum() == sum(entry["surplus_rows"] for entry in counts) > 10
    assert list(rows["group"].unique()) == list(range(sum(entry["groups"] for entry in counts)))


def test_dropping_surplus_rows_removes_the_overlap(tmp_path):
    splits = {"train": repetitive(1, 200), "test": repetitive(2, 100), "holdout": repetitive(3, 100)}
    report, found = flag(tmp_path, "leakage.exact_overlap", **splits)
    rows = found["leakage.exact_overlap"]
    for pair in values(report, "leakage.exact_overlap")["pairs"]:
        if pair["variant"] == "raw":
            merged = splits[pair["from"]].merge(splits[pair["in"]].drop_duplicates(), how="left", indicator=True)
            listed = positions(rows, split=pair["from"], other_split=pair["in"], kind="raw")
            assert listed == where(merged["_merge"] == "both")
            assert len(listed) == pair["rows"] > 0
    assert rows.groupby("group")["split"].nunique().min() == 2
    assert not positions(rows, split="train", surplus=True)
    kept = {name: table.drop(positions(rows, split=name, surplus=True)).reset_index(drop=True)
            for name, table in splits.items()}
    (tmp_path / "again").mkdir()
    report, _ = flag(tmp_path / "again", "leakage.exact_overlap", **kept)
    assert {pair["rows"] for pair in values(report, "leakage.exact_overlap")["pairs"]} == {0}


def test_conflicts_match_pandas(tmp_path):
    table = repetitive(1, 300)
    table.loc[::9, "label"] = None
    report, found = flag(tmp_path, "labels.conflicts,stats.labels", train=table)
    conflicts = table.groupby(["text", "count"])["label"].transform("nunique").gt(1) & table["label"].notna()
    assert positions(found["labels.conflicts"]) == where(conflicts)
    assert len(groups(found["labels.conflicts"])) == values(report, "labels.conflicts")["splits"][0]["groups"] > 0
    assert positions(found["stats.labels"]) == where(table["label"].isna())


@pytest.mark.parametrize("suffix", ["csv", "parquet"])
def test_missing_values_match_pandas(suffix, tmp_path):
    table = frame(1, 200)
    report, found = flag(tmp_path, "stats.columns", write(table, tmp_path / f"data.{suffix}"))
    rows, missing = found["stats.columns"], table.isna()
    assert positions(rows) == where(missing.any(axis=1))
    assert list(rows["column"]) == list(missing.idxmax(axis=1)[rows["position"]])
    columns = values(report, "stats.columns")["splits"][0]["columns"]
    assert rows["score"].sum() == sum(column["missing"] for column in columns)


def test_groups_identifiers_times_and_unseen_labels_match_pandas(tmp_path):
    train = frame(1, 80).assign(key=range(100, 180), day=range(80))
    test = frame(2, 40).assign(key=range(165, 205), day=range(60, 100))
    test.loc[[3, 5], "label"] = "maybe"
    _, found = flag(tmp_path, "leakage.group,leakage.index,leakage.time,splits.novel", "--group", "user", "--id", "key",
                    "--time", "day", train=train, test=test)
    for check, column in (("leakage.group", "user"), ("leakage.index", "key")):
        assert positions(found[check], surplus=True) == where(test[column].isin(train[column]))
        assert positions(found[check], surplus=False) == where(train[column].isin(test[column]))
        assert len(groups(found[check])) == len(set(train[column]) & set(test[column]))
    assert positions(found["leakage.time"], split="train") == where(train["day"] > 60)
    assert positions(found["splits.novel"], split="test", column="label") == [3, 5]


def test_oversampled_rows(tmp_path):
    train, test = (pandas.DataFrame({"x": [*range(start, start + 100), *[1, 2, 3, 4] * 5],
                                     "label": ["common"] * 100 + ["rare"] * 20}) for start in (100, 300))
    _, found = flag(tmp_path, "leakage.oversampling", train=train, test=test)
    assert positions(found["leakage.oversampling"], surplus=True) == where(test["label"] == "rare")


def test_similar_texts(tmp_path):
    train, test = sentences(1, 20), sentences(2, 10)
    train[7], train[9] = train[2] + " more", " ".join(train[4].split()[:30])
    test[1], test[3] = train[11] + " more", " ".join(train[12].split()[:30])
    splits = {name: pandas.DataFrame({"text": texts, "label": ["a", "b"] * (len(texts) // 2)})
              for name, texts in (("train", train), ("test", test))}
    _, found = flag(tmp_path, "duplicates.near,leakage.near_overlap,leakage.ngram,labels.conflicts", **splits)
    assert groups(found["duplicates.near"]) == groups(found["labels.conflicts"]) == [[("train", 2), ("train", 7)]]
    assert positions(found["duplicates.near"], surplus=True) == [7, 9]
    assert groups(found["leakage.near_overlap"]) == [[("train", 11), ("test", 1)]]
    assert positions(found["leakage.near_overlap"], kind="contained") == [3]
    assert positions(found["leakage.ngram"], surplus=True) == [1, 3]
    assert positions(found["leakage.ngram"], kind="span") == [11, 1]


def test_flawed_cells(tmp_path):
    column = 'home, "town"'
    table = pandas.DataFrame({"text": sentences(1, 40, 6), column: ["Oslo", "Lima"] * 20})
    table.loc[20:, "text"] = "write to ann@example.org about 4111 1111 1111 1111"
    table.loc[1:3, "text"] = [None, " ", "some gloop here"]
    table.loc[4:7, column] = ["OSLO", "BogotÃ¡", "n/a", "null"]
    (tmp_path / "lexicon.txt").write_text("slime: gloop\n")
    report, found = flag(tmp_path, "stats.text,privacy,content,integrity.values", "--text", "text", "--lexicon",
                         tmp_path / "lexicon.txt", train=table)
    assert found["stats.text"][["position", "kind"]].to_numpy().tolist() == [[1, "missing"], [2, "empty"]]
    assert positions(found["content.unsafe"], kind="slime") == [3]
    assert positions(found["integrity.values"], column=column) == [4, 5, 6, 7]
    assert list(found["integrity.values"]["kind"]) == ["variant", "damaged", "null_spelling", "null_spelling"]
    assert positions(found["privacy.pii"], kind="email") == list(range(20, 40))
    counts = {entry["kind"]: entry["rows"] for entry in values(report, "privacy.pii")["columns"][0]["found"]}
    assert len(counts) == 2
    assert found["privacy.pii"]["kind"].value_counts().to_dict() == counts


def test_label_errors_and_outliers(tmp_path):
    table = pandas.DataFrame(numpy.random.default_rng(1).normal(size=(200, 2)), columns=["width", "height"])
    table = table.assign(label=["a", "b"] * 100, p_a=[0.9, 0.1] * 100, p_b=[0.1, 0.9] * 100,
                         text=[f"the cat sat on the mat number {row} all day" for row in range(200)])
    wrong = list(range(0, 200, 10))
    table.loc[wrong, "label"] = "b"
    table.loc[33, ["width", "height"]] = 500
    table.loc[44, "text"] = sentences(1, 1, 10)[0]
    _, found = flag(tmp_path, "labels.errors,integrity.outliers,stats.perplexity", "--label", "label",
                    "--probabilities", "p_", train=table)
    assert positions(found["labels.errors"], suggested_label="a", score=0.1) == wrong
    assert positions(found["integrity.outliers"]) == [33]
    assert positions(found["stats.perplexity"]) == [44]


def test_recordings_below_an_audio_root(tmp_path):
    root = tmp_path / "far" / "away"
    root.mkdir(parents=True)
    for name, seed, level in (("a", 1, 3000), ("b", 2, 3000), ("copy", 1, 3000), ("quiet", 3, 0)):
        record(root / f"{name}.wav", numpy.random.default_rng(seed).normal(0, level, 2000))
    _, found = flag(tmp_path, "stats.audio,duplicates.audio,leakage.audio", "--audio", "clip", "--audio-root", root,
                    train=pandas.DataFrame({"clip": ["a.wav", "b.wav", "copy.wav"]}),
                    test=pandas.DataFrame({"clip": ["quiet.wav", "gone.wav", "b.wav"]}))
    assert groups(found["duplicates.audio"]) == [[("train", 0), ("train", 2)]]
    assert groups(found["leakage.audio"]) == [[("train", 1), ("test", 2)]]
    assert positions(found["stats.audio"], kind="silent") == [0]
    assert positions(found["stats.audio"], kind="unreadable") == [1]


def test_search_names_an_unsupported_sample_rate(tmp_path):
    record(tmp_path / "slow.wav", numpy.arange(2000), rate=500)
    result = search(tmp_path, "--sound", tmp_path / "slow.wav")
    assert result.returncode == 2
    assert "500 Hz" in result.stderr


def test_locations_with_several_files_and_a_split_column(tmp_path):
    table = frame(1, 90).assign(split=["train", "test"] * 45)
    for part in range(3):
        write(table[part * 30:][:30], tmp_path / f"part{part}.csv")
    rows = flag(tmp_path, "stats.columns", tmp_path / "part*.csv")[1]["stats.columns"]
    assert sorted(positions(rows)) == where(table.isna().any(axis=1))
    assert list(rows["split"]) == list(table["split"][rows["position"]])
    assert list(rows["file"]) == [str(tmp_path / f"part{position // 30}.csv") for position in rows["position"]]
    assert list(rows["row"]) == list(rows["position"] % 30)
    result = search(tmp_path / "part*.csv", "--text", "text", "--for", "alpha", "--json")
    examples = json.loads(result.stdout)["examples"]
    assert max(example["position"] for example in examples) >= 30
    for example in examples:
        part, row = divmod(example["position"], 30)
        assert (example["file"], example["row"]) == (str(tmp_path / f"part{part}.csv"), row)


@pytest.mark.parametrize("header, worker, label", [("item,rater,answer", "rater", "answer"),
                                                   ("item,rater1,rater2", None, None)])
def test_consensus_names_its_source_columns(header, worker, label, tmp_path):
    (tmp_path / "votes.csv").write_text(f"{header}\n1,a,b\n2,b,b\n")
    command = [quorum_binary(), "consensus", "votes.csv", "--out", "labels.csv", "--json", "-"]
    report = json.loads(subprocess.check_output(command, cwd=tmp_path))
    assert report["settings"]["columns"] == {"task": "item", "worker": worker, "label": label}


def test_only_checks_about_rows_get_a_file(tmp_path):
    _, found = flag(tmp_path, "duplicates,drift.columns", train=frame(1, 30)[["count", "user"]],
                    test=frame(2, 30)[["count", "user"]])
    assert {check: len(rows) for check, rows in found.items()} == {"duplicates.exact": 0}


@pytest.mark.parametrize("names, keep", [
    (["train"], []), (["train", "test"], []), (["train", "test"], ["--keep=test"])])
def test_the_plan_selects_the_rows_of_the_clean_copy(names, keep, tmp_path):
    splits = {name: repetitive(seed, 150) for seed, name in enumerate(names)}
    arguments = [f"--{name}={write(table, tmp_path / f'{name}.parquet')}" for name, table in splits.items()]
    arguments += keep
    plan = pandas.read_csv(io.StringIO(run_clean(*arguments, "--plan", "-").stdout))
    run_clean(*arguments, "--out", tmp_path / "clean")
    whole = pandas.concat(splits.values(), ignore_index=True)
    assert len(plan) == len(whole)
    for name in plan["to"].dropna().unique():
        written = pandas.read_parquet(tmp_path / "clean" / f"{name}.parquet")
        assert sorted(written.to_numpy().tolist()) == sorted(whole[plan["to"] == name].to_numpy().tolist())
    changes = pandas.read_csv(tmp_path / "clean" / "changes.csv").rename(columns={"kept_row": "kept_position"})
    columns = ["split", "row", "reason", "kept_split", "kept_position"]
    pandas.testing.assert_frame_equal(plan.dropna(subset="reason")[columns].reset_index(drop=True), changes[columns],
                                      check_dtype=False)


def test_progress_lines(tmp_path):
    path = write(frame(1, 20), tmp_path / "data.csv")
    assert run(path, "--checks", "stats.columns,stats.labels", "--progress", "--quiet").stderr.splitlines() == [
        f"progress 0.0 Reading {path}", "progress 0.0 Check 1 of 2: stats.columns",
        "progress 0.5 Check 2 of 2: stats.labels", "progress 1.0"]
    result = search(path, "--for", "alpha", "--progress", "--json")
    assert [line.split()[1] for line in result.stderr.splitlines()] == ["0.0", "0.5", "1.0"]


@pytest.mark.parametrize("rule, failures", [
    ("none", []), ("warn", [("stats.labels", True)]), ("leakage.group", [("leakage.group", False)])])
def test_the_report_states_the_outcome_of_the_gate(rule, failures, tmp_path):
    path = write(frame(1, 20).assign(label="same"), tmp_path / "data.csv")
    result = run(path, "--label", "label", "--checks", "stats.labels", "--fail-on", rule, "--json", "-")
    gate = json.loads(result.stdout)["gate"]
    assert gate["passed"] == (result.returncode == 0)
    assert [(failure["id"], failure["could_run"]) for failure in gate["failures"]] == failures


def test_reports_state_the_version(tmp_path):
    version = subprocess.check_output([quorum_binary(), "--version"], text=True).split()[-1]
    report = measure(write(frame(1, 20), tmp_path / "data.csv"), "--checks", "stats.labels", "--html",
                     tmp_path / "report.html", "--markdown", tmp_path / "report.md")
    assert report["quorum_version"] == version
    for name in ("report.html", "report.md"):
        assert f"Quorum {version}" in (tmp_path / name).read_text()


@pytest.mark.parametrize("option, message", [
    ("--rows={folder}", "not empty"), ("--json={path}", "already exists"),
    ("--audio-root={path}", "is not a folder"), ("--named-split=a/b={path}", "cannot be called 'a/b'"),
    ("--named-split=holdout", "name=files"), ("--label=absent", "no column 'absent'")])
def test_errors_leave_the_folder_unchanged(option, message, tmp_path):
    path = write(frame(1, 20), tmp_path / "data.csv")
    before = path.read_bytes()
    result = run("--train", path, "--rows", tmp_path / "rows", option.format(folder=tmp_path, path=path), expect=(2,))
    assert message in result.stderr
    assert list(tmp_path.iterdir()) == [path]
    assert path.read_bytes() == before


def test_a_refused_run_leaves_no_rows_behind(tmp_path):
    data, rows = write(repetitive(1, 20), tmp_path / "train.csv"), tmp_path / "rows"
    assert "name a folder" in run(data, "--rows", "-", expect=(2,)).stderr
    assert "its own path" in run(data, "--rows", rows, "--json", rows, expect=(2,)).stderr
    run(data, "--rows", rows, "--compare", tmp_path / "absent.json", expect=(2,))
    assert not rows.exists()
