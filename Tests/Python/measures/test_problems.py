"""The report lists problems: each row once, the worst first, with quotes and a repair that keeps its promise."""

import html
import json
import re
import shlex
import subprocess

import pytest

from support.measure import measure, run
from support.pictures import scene
from support.planted import completions, dataset, problems
from support.program import quorum_binary
from support.settings import settings_file


def leaky(folder, exact=2, edited=30):
    train, test = ([{"text": " ".join(row.values())} for row in completions(300, seed)] for seed in (1, 2))
    train[0]["text"] = "Ask ada.king@gmail.com \x1b[2J<b>now</b>. " + train[0]["text"]
    copies = train[:exact] + [{"text": row["text"].replace("?", " too?")} for row in train[exact:exact + edited]]
    return dataset(folder, train=train + train[-9:], test=copies + test[len(copies):200])


def reports(data, expect=(0, 1)):
    """The text of one run's report in each format."""
    paths = {name: data.parent / f"report.{name}" for name in ("json", "html", "markdown")}
    options = [word for name, path in paths.items() for word in (f"--{name}", path)]
    terminal = run(data, *options, expect=expect).stdout
    return {"terminal": terminal} | {name: path.read_text() for name, path in paths.items()}


def major_problems(texts):
    return [problem for problem in json.loads(texts["json"])["problems"] if problem["severity"] != "minor"]


def repaired(data, texts):
    command = re.search(r"Repair: quorum(.*)", texts["terminal"])[1]
    subprocess.run([quorum_binary(), *shlex.split(command)], cwd=data.parent, capture_output=True, check=False)
    return data.parent / "clean"


@pytest.fixture(scope="module")
def reported(tmp_path_factory):
    data = leaky(tmp_path_factory.mktemp("leaky"))
    return data, reports(data)


@pytest.mark.slow
def test_all_copies_between_two_splits_are_one_problem(reported):
    data, texts = reported
    found = major_problems(texts)
    assert [(each["id"], each["rows"], each["of_rows"], each["repair"]) for each in found] == [
        ("leakage.copies", 32, 200, "solves"), ("duplicates.rows", 9, 309, "solves")]
    assert {"leakage.exact_overlap", "leakage.near_overlap"} <= set(found[0]["checks"])
    assert not problems(repaired(data, texts))


@pytest.mark.slow
def test_every_format_has_the_same_problems(reported):
    _, texts = reported
    statements = [problem["statement"] for problem in major_problems(texts)]
    for text in (texts["terminal"], html.unescape(texts["html"]), texts["markdown"]):
        assert sorted(statements, key=text.index) == statements


def test_one_copy_fails_and_is_quoted_safely(tmp_path):
    data = leaky(tmp_path, exact=1, edited=0)
    texts = reports(data, expect=(1,))
    text = texts["terminal"]
    assert text.startswith("Do not train on this yet. The leak is small: 1 of 200 test rows.")
    assert re.search(r'test.jsonl row 1 +"Ask ', text)
    assert not re.search("ada.king|\x1b", text)
    assert "<b>now" not in texts["html"]
    assert [quote["row"] for quote in major_problems(texts)[0]["quotes"]] == [0, 0]
    assert not problems(data, "--examples", 0)[0]["quotes"]


@pytest.mark.slow
@pytest.mark.parametrize("size, code", [(32, 0), (31, 1)])
def test_a_problem_is_accepted_up_to_its_size(size, code, tmp_path):
    settings = settings_file(tmp_path, {"accept": [{"problem": "leakage.copies", "size": size, "reason": "Known."}]})
    assert ("outgrown" in run(leaky(tmp_path), "--settings", settings, expect=(code,)).stdout) == bool(code)


@pytest.mark.slow
def test_an_observation_still_stops_a_gate_that_names_its_check(tmp_path):
    data = leaky(tmp_path, exact=0, edited=0)
    for gate, severity in (("fail", "minor"), ("privacy.pii", "warn")):
        report = measure(data, "--fail-on", gate)
        assert [each["severity"] for each in report["problems"] if each["id"] == "privacy.pii"] == [severity]
        assert report["gate"]["passed"] == (severity == "minor")


@pytest.mark.slow
def test_altered_images_fail_and_the_printed_repair_removes_them(tmp_path):
    for split, seeds, size in (("train", range(40), (160, 120)), ("test", range(34, 64), (120, 90))):
        for seed in seeds:
            folder = tmp_path / "data" / split / "ab"[seed % 2]
            folder.mkdir(parents=True, exist_ok=True)
            scene(seed).resize(size).save(folder / f"{seed}.jpg")
    texts = reports(tmp_path / "data")
    [problem] = major_problems(texts)
    assert (problem["severity"], problem["rows"], problem["repair"]) == ("fail", 6, "solves")
    assert not problems(repaired(tmp_path / "data", texts), "--checks", "leakage.pictures")
