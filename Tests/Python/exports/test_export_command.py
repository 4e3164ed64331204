"""What `quorum export` does for every format. A new format is picked up from the command's own list."""

import contextlib
import os
import pty
import re
import subprocess

import pytest

from support.exports import LabeledProject, files_of, lineage_of, manifest_of
from support.forms import FormTeam
from support.meetings import EVENTS, Meetings, heard
from support.program import quorum_binary


def help_text(*command):
    return subprocess.check_output([quorum_binary(), *command, "--help"], text=True)


def all_formats():
    values = re.search(r"The file format\.\s+\(values:([^)]+)\)", help_text("export"))[1]
    return [name.strip() for name in values.split(",")]


def suggested_formats(done):
    assert done.returncode == 2, done.stderr
    return done.stderr.strip().split("choose one of ")[1].split(", ")


@pytest.mark.slow(release=True)
def test_every_format_gives_the_same_bytes_on_any_number_of_threads(site, speech, text_projects, tmp_path):
    projects = {}
    for kind in ("classification", "span", "pairwise"):
        project = text_projects[kind]
        projects |= dict.fromkeys(suggested_formats(project.export("kaldi", tmp_path / "refused")), project)
    projects |= dict.fromkeys(suggested_formats(speech.export("conll", tmp_path / "refused")), speech)
    # Only a form has a question beside its passage.
    passages = [{"context": f"Oslo {n}", "question": "Where?"} for n in range(20)]
    form = FormTeam(site, [{"name": "found", "kind": "span", "labels": ["answer"]}], passages, policy="1/1")
    answer = {"annotator": "old", "found": [{"start": 0, "end": 4, "label": "answer"}]}
    form.import_rows([row | answer for row in passages], "&as=annotations")
    form.call("lead", "POST", f"{form.path}/versions", {})
    projects["squad"] = LabeledProject(site.data, str(form.id), "")
    projects |= dict.fromkeys(["rttm", "audioset"], Meetings(site, EVENTS, heard))
    assert sorted(projects) == sorted(all_formats())

    for format, project in projects.items():
        one, four = (tmp_path / format / threads for threads in ("1", "4"))
        for out in (one, four):
            done = project.export(format, out, "--threads", out.name, "--shard-size", "50kB", "--fail-on", "none")
            assert done.returncode == 0, (format, done.stderr)
        assert files_of(one) == files_of(four), format
        subprocess.run([quorum_binary(), "export", "verify", one], check=True)
        rows = [(shard["path"], row) for shard in manifest_of(one)["shards"] for row in range(shard["rows"])]
        assert sorted((line["shard"], line["row"]) for line in lineage_of(one)) == sorted(rows), format


def test_features_are_refused_with_the_formats_that_store_them(speech, tmp_path):
    formats = suggested_formats(speech.export("srt", tmp_path / "out", "--features", "wav2vec2"))
    assert "parquet" in formats and "ctm" not in formats
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("option", "message"),
    [("--threads=0", "from 1 to"), ("--shard-size=0", "at least one byte"), ("--shard-size=big", "such as 200MB")],
)
def test_bad_options_are_explained(speech, tmp_path, option, message):
    done = speech.export("parquet", tmp_path / "out", option)
    assert done.returncode == 2 and message in done.stderr


@pytest.mark.slow
def test_the_help_covers_options_and_subcommands():
    assert re.search(r"--shard-size.*SUBCOMMANDS:.*verify", help_text("export"), re.DOTALL)
    assert "USAGE: quorum export verify <dir>" in help_text("export", "verify")


@pytest.mark.slow
def test_progress_lines_are_rising_fractions(speech, tmp_path):
    done = speech.export("webdataset", tmp_path / "out", "--progress", "--json", "--fail-on", "none")
    fractions = [float(line.removeprefix("progress ")) for line in done.stderr.splitlines()]
    assert fractions == sorted(set(fractions)) and fractions[-1] == 1


@pytest.mark.slow
def test_a_terminal_shows_the_rate_and_the_time_left(speech, tmp_path):
    terminal, device = pty.openpty()
    command = speech.export_command("webdataset", tmp_path / "out", "--features", "whisper-80", "--fail-on", "none")
    shown = b""
    with subprocess.Popen(command, stderr=device, env=os.environ | {"TERM": "xterm", "COLUMNS": "80"}):
        os.close(device)
        # Reading fails once the command has closed the terminal.
        with contextlib.suppress(OSError):
            while block := os.read(terminal, 4096):
                shown += block
    os.close(terminal)
    assert re.search(rb"\d+ %, \d+ examples/s, [\d.]+ MB/s, \d+:\d\d:\d\d left", shown), shown
