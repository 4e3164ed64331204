"""Runs the commands in examples/ci, and the pre-commit hook, on a clean and a leaking dataset."""

import os
import random
import shutil
import string
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from junitparser import JUnitXml

from support.daily import trips
from support.program import REPOSITORY, quorum_binary

EXAMPLES = REPOSITORY / "examples" / "ci"


def example(name):
    return yaml.safe_load((EXAMPLES / name).read_text())


def shell(command, status=0):
    result = subprocess.run(["bash", "-ec", command], capture_output=True, text=True, check=False)
    assert result.returncode == status, result.stdout + result.stderr
    return result.stdout + result.stderr


def write_dataset(leaks):
    generator = random.Random(1)
    words = ["".join(generator.choices(string.ascii_lowercase, k=6)) for _ in range(300)]
    rows = [f"{' '.join(generator.sample(words, 10))},{generator.choice(['good', 'bad'])}\n" for _ in range(100)]
    Path("data/train.csv").write_text("".join(["text,label\n", *rows[:70]]))
    Path("data/test.csv").write_text("".join(["text,label\n", *rows[60 if leaks else 70 :]]))


@pytest.fixture(autouse=True)
def checkout(tmp_path, monkeypatch):
    """A working directory, with this build in place of the wheel that the examples install."""
    programs = [Path(quorum_binary()).absolute().parent, Path(sys.executable).parent]
    monkeypatch.setenv("PATH", os.pathsep.join(map(str, programs)), prepend=os.pathsep)
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY / "clients" / "python"))
    (tmp_path / "checkout" / "data").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "checkout")
    shutil.copy(EXAMPLES / "quorum.yaml", ".")


@pytest.fixture(params=[False, True], ids=["clean", "leaking"])
def leaks(request, checkout):
    write_dataset(request.param)
    return request.param


def test_github_actions(leaks, tmp_path, monkeypatch):
    steps = {step.get("name"): step for step in example("github-actions.yml")["jobs"]["measure"]["steps"]}
    summary = tmp_path / "step summary"
    summary.touch()
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(summary))
    shell(steps["Measure the dataset"]["run"], status=int(leaks))
    assert summary.read_text().startswith("#")
    for path in [summary, *steps["Upload the report"]["with"]["path"].split()]:
        assert ("10 of 40" in Path(path).read_text()) == leaks


def failed_checks(path):
    return [case.name for suite in JUnitXml.fromfile(path) for case in suite if case.is_failure]


@pytest.mark.slow
def test_gitlab(leaks):
    job = example("gitlab-ci.yml")["measure-data"]
    shell("\n".join(job["script"]), status=int(leaks))
    for path in job["artifacts"]["paths"]:
        assert ("10 of 40" in Path(path).read_text()) == leaks
    assert ("leakage.exact_overlap" in failed_checks(job["artifacts"]["reports"]["junit"])) == leaks


@pytest.mark.slow
def test_pytest(leaks, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    shutil.copy(EXAMPLES / "test_data.py", ".")
    assert ("leakage.exact_overlap" in shell("pytest test_data.py", status=int(leaks))) == leaks


@pytest.mark.slow
@pytest.mark.parametrize("system", ["github-actions", "gitlab-ci"])
def test_a_daily_job_pushes_only_the_days_that_pass_or_are_accepted(system, tmp_path, monkeypatch):
    job = example(f"daily-{system}.yml")
    if system == "gitlab-ci":
        commands = job["daily-data"]["script"]
    else:
        commands = [step["run"] for step in job["jobs"]["measure"]["steps"] if "run" in step][1:]
    (tmp_path / "gitconfig").touch()
    variables = {
        "GIT_CONFIG_GLOBAL": tmp_path / "gitconfig", "GITHUB_STEP_SUMMARY": tmp_path / "summary",
        "PUSH_URL": tmp_path / "remote", "CI_COMMIT_BRANCH": "main",
    }
    for name, value in variables.items():
        monkeypatch.setenv(name, str(value))
    trips(0).to_csv("today.csv", index=False)
    shell("""
        quorum init today.csv --daily --force; quorum measure --settings quorum.yaml --write-baseline baseline.json
        git init --bare ../remote; git init -b main; git add quorum.yaml baseline.json
        git -c user.name=Test -c user.email=test@example.org commit -m Start
        git remote add origin ../remote; git push -u origin main
    """)

    def pushed_after(rows, status, reason=""):
        rows.to_csv("today.csv", index=False)
        monkeypatch.setenv("REASON", reason)
        shell("\n".join(commands), status)
        assert failed_checks("junit.xml") == (["changes.rows"] if status else [])
        return int(shell("git -C ../remote rev-list --count main"))

    assert pushed_after(trips(1), 0) == 2
    assert pushed_after(trips(1), 0) == 2
    assert pushed_after(trips(2)[:100], 1) == 2
    reason = "-A 'strike'; $(touch ran) *"
    assert pushed_after(trips(2)[:100], 0, reason) == 3
    assert reason in shell("git -C ../remote show main:baseline.json") and not Path("ran").exists()


def test_the_example_of_an_acceptance_works(checkout):
    write_dataset(leaks=True)
    Path("quorum.yaml").write_text(Path("quorum.yaml").read_text().replace("# - {", "- {").replace("2030", "2999"))
    assert "1 finding accepted" in shell("quorum measure --settings quorum.yaml")


@pytest.mark.slow
def test_a_baseline_accepts_only_known_flaws(leaks):
    shell("quorum measure data --json baseline.json --fail-on none")
    write_dataset(leaks=True)
    shell("quorum measure data --compare baseline.json --fail-on new", status=int(not leaks))


def test_pre_commit_blocks_a_leak(tmp_path, monkeypatch):
    (tmp_path / "gitconfig").write_text("[user]\nname = Test\nemail = test@example.org\n")
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "gitconfig"))
    monkeypatch.setenv("PRE_COMMIT_HOME", str(tmp_path / "cache"))
    commit = "git add --all; git commit --message Change"
    config = example("pre-commit-config.yaml")
    [hooks] = config["repos"]
    hooks["repo"] = str(tmp_path / "hooks")
    shell("git init ../hooks")
    shutil.copy(REPOSITORY / ".pre-commit-hooks.yaml", hooks["repo"])
    shell(f"cd ../hooks; {commit}; git tag {hooks['rev']}")
    Path(".pre-commit-config.yaml").write_text(yaml.safe_dump(config))

    shell("git init; git add quorum.yaml; git commit --message Settings")
    assert "Skipped" in shell(f"pre-commit install; {commit}")
    write_dataset(leaks=False)
    assert "Passed" in shell(commit)
    write_dataset(leaks=True)
    assert "leakage.exact_overlap" in shell(commit, status=1)
