"""Suggestions for mistyped names, and the short help."""

import re

import pytest

from support.lifecycle import quorum


@pytest.mark.slow_variants
@pytest.mark.parametrize("command, typed, meant", [
    ("measure", "--baseline", "--compare"),
    ("mapreduce report", "--baseline", "--compare"),
    ("consensus", "--annotator", "--worker"),
    ("consensus", "--reference", "--gold"),
    ("import", "--worker", "--annotator"),
    ("import", "--license", "--licence"),
    ("export", "--license", "--licence"),
    ("export verify", "--jobs", "--threads"),
    ("chunk", "--text", "--column"),
    ("chunk", "--threads", "--jobs"),
    ("clean", "--write-clean", "--out"),
    ("clean", "--clean-plan", "--plan"),
    ("evaluate", "--normalize", "--normalise"),
    ("measure", "--recognizer", "--recogniser"),
    ("measure", "--recognizer-endpoint", "--recogniser-endpoint"),
])
def test_synonym_of_an_option_is_refused_with_a_suggestion(command, typed, meant):
    done = quorum(*command.split(), typed, "x")
    assert (done.returncode, done.stderr.splitlines()[0]) == (
        2, f"Error: Unknown option '{typed}'. Did you mean '{meant}'?")


@pytest.fixture(scope="module")
def help_of_clean() -> str:
    return quorum("clean", "--help").stdout


@pytest.mark.slow_variants
@pytest.mark.parametrize("typed, meant", [
    ("--write-clean", "--out"), ("--clean-plan", "--plan"),
    *((name, name) for name in (
        "--clean-format", "--keep", "--drop", "--no-split", "--ratios", "--seed", "--join-similar", "--max-loss")),
])
def test_cleaning_option_of_measure_leads_to_clean(help_of_clean, typed, meant):
    done = quorum("measure", "t.csv", typed, "x")
    assert (done.returncode, done.stderr.splitlines()[0]) == (
        2, f"Error: Unknown option '{typed}'. Did you mean 'quorum clean {meant}'?")
    assert re.search(rf"^  {meant}\s", help_of_clean, re.MULTILINE)


@pytest.mark.slow_variants
@pytest.mark.parametrize("line, message", [
    ("mesure t.csv", "Unknown command 'mesure'. Did you mean 'quorum measure'?"),
    ("check t.csv", "Unknown command 'check'. Did you mean 'quorum measure'?"),
    ("eval t.csv", "Unknown command 'eval'. Did you mean 'quorum evaluate'?"),
    ("user lsit --data d", "Unknown command 'lsit'. Did you mean 'quorum user list'?"),
    ("export verfy out", "Unknown command 'verfy'. Did you mean 'quorum export verify'?"),
    ("job frobnicate", "Unknown command 'frobnicate'. The commands are: list, cancel."),
    ("measure t.csv --lable y", "Unknown option '--lable'. Did you mean '--label'?"),
    ("measure t.csv -label y", "Unknown option '-label'. Did you mean '--label'?"),
    ("measure t.csv --fail_on=warn", "Unknown option '--fail_on'. Did you mean '--fail-on'?"),
    ("measure t.csv --basline b", "Unknown option '--basline'. Did you mean '--compare'?"),
    ("measure t.csv --rules r.yaml", "Unknown option '--rules'. Did you mean '--settings'?"),
    ("measure t.csv --out o", "Unknown option '--out'. Did you mean '--html' or '--json'?"),
    ("chunk a.wav --output o", "Unknown option '--output'. Did you mean '--out'?"),
    ("measure t.csv --sarif s.json", "Unknown option '--sarif'."),
    ("measure t.csv --no-progress", "Unknown option '--no-progress'."),
    ("export --max-support 2", "Unknown option '--max-support'."),
    ("import t.csv --test u.csv", "Unknown option '--test'."),
    ("measure t.csv --label -y", "Missing value for '--label <column>'"),
])
def test_a_suggestion_does_what_was_meant_or_there_is_none(line, message):
    done = quorum(*line.split())
    assert (done.returncode, done.stderr.splitlines()[0]) == (2, f"Error: {message}")
    assert "\nUsage: quorum" in done.stderr


def test_a_file_in_place_of_a_command_leads_to_measure():
    assert f"Did you mean 'quorum measure {__file__}'?" in quorum(__file__).stderr


def test_the_short_help_fits_one_screen_and_the_long_one_has_the_rest():
    done, long = quorum("measure", "-h"), quorum("measure", "--help").stdout
    lines = done.stdout.splitlines()
    assert done.returncode == 0 and len(lines) < 24 and max(map(len, lines)) <= 80
    assert re.findall(r"^[A-Z ]+:$", done.stdout, re.MULTILINE) == ["EXAMPLES:", "COMMON OPTIONS:"]
    short, declared = (set(re.findall(r"--[\w-]+", text)) for text in (done.stdout, long))
    assert short < declared
