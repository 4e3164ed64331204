"""Every command runs on a bare system, and `quorum` behaves like a native program."""

import json
import os
import re
import signal
import subprocess
import urllib.request
from pathlib import Path

import pytest

from samples import SPEECH, encode_speech, reviews, run_every_job
from support.models import ModelServer, transcribe_as
from support.program import REPOSITORY
from support.server import wait_for
from support.storage import free_ports

# Commands in the order they run, each with a part of its output.
COMMANDS = {
    "chunk talk.mp3 --out chunks": "Wrote chunks",
    "consensus votes.csv --out labels.csv && cat labels.csv": "cat",
    "project create mood.json --owner lead --data service": "Mood",
    "import reviews.parquet --project Mood --data service": "180",
    "user list --data service": "lead",
    "token create --user lead --name ci --scope read --data service": "quorum_",
    "version list --project Digits --data service": "v1",
    "export --project Digits --version v1 --format webdataset --out shards --data service": "shards",
    "export --project Digits --version v1 --format parquet --features whisper-80 --out a.zip --data service": "a.zip",
    "lineage --project Digits --source digits.wav --data service": "webdataset",
    "measure shards --fail-on none --all": "duplicates",
    "clean reviews.parquet --out cleaned": "Wrote cleaned",
    "search reviews.parquet --for 'watched this film 17 times'": "film 17 times",
    "evaluate guesses.csv --test truth.csv": "accuracy 50.0 %",
    "align script.txt talk.mp3 --transcript talk.ctm --out aligned.jsonl && cat aligned.jsonl": "Press one.",
    "generate --like reviews.parquet --rows train=50,test=10 --out made && ls made": "train",
    "mapreduce start made --plan plan && ls plan": "plan",
    "audit export --data service": "project",
    "backup --out backup --data service": "backup",
    "restore --from backup --data restored": "restored",
    "media verify --data restored": "files",
    "inventory": "idempotency_key.answer",
    "person --speaker Ann --data service": "digits.wav",
    "erase --speaker Ann --project Digits --yes --data service": "rased",
    "init reviews.parquet && cat quorum.yaml": "reviews.parquet",
}


def test_every_command(system, tmp_path):
    listed = re.findall(r"^  ([a-z]+)  ", system.run("quorum --help"), re.MULTILINE)
    run_separately = {"serve", "worker", "job", "predict", "database"}
    assert set(listed) == {command.split()[0] for command in COMMANDS} | run_separately

    encode_speech(system.data / "talk.mp3")
    reviews()[["text"]].drop_duplicates().to_parquet(system.data / "reviews.parquet")
    (system.data / "votes.csv").write_text("task,annotator,label\n1,a,cat\n1,b,cat\n1,c,dog\n")
    (system.data / "truth.csv").write_text("id,text,label\n1,a good one,good\n2,a bad one,bad\n")
    (system.data / "guesses.csv").write_text("id,prediction\n1,good\n2,good\n")
    (system.data / "script.txt").write_text("Press one. Then speak.")
    (system.data / "talk.ctm").write_text("talk 1 0 1 press\ntalk 1 1 1 one\ntalk 1 2 1 then\ntalk 1 3 1 speak\n")
    project = {"name": "Mood", "kind": "classification", "labels": ["good", "bad"], "policy": "1/1"}
    (system.data / "mood.json").write_text(json.dumps(project))
    with system.server("quorum serve --data service --port 0") as server:
        run_every_job(server.create_admin(), tmp_path / "shards")
    for command, expected in COMMANDS.items():
        assert expected in system.run(f"quorum {command} 2>&1"), command
    with ModelServer(transcribe_as("press one")) as model:
        system.run(f"quorum predict talk.mp3 --endpoint {model.url} --model tiny --out heard.jsonl")
    assert "press one" in system.run("cat heard.jsonl")


@pytest.fixture
def postgres_url():
    """A PostgreSQL with TLS on a loopback port."""
    [port] = free_ports(1)
    script = f"""
        . scripts/postgres.sh; start_postgres; trap stop_postgres EXIT; halt_postgres
        as_postgres openssl req -x509 -nodes -subj /CN=localhost \
            -out "$postgres_folder/data/server.crt" -keyout "$postgres_folder/data/server.key"
        postgres_options="-c listen_addresses=127.0.0.1 -c port={port} -c ssl=on" run_postgres
        echo ready; cat
    """
    pipe = subprocess.PIPE
    with subprocess.Popen(["bash", "-ec", script], cwd=REPOSITORY, stdin=pipe, stdout=pipe, text=True) as shell:
        assert shell.stdout.readline() == "ready\n"
        yield f"postgresql://quorum@127.0.0.1:{port}/postgres?sslmode=require"


def test_server_and_worker_on_postgresql(system, postgres_url, tmp_path):
    options = f"--data service --database '{postgres_url}'"
    with system.server(f"quorum serve {options} --port 0 --workers 0") as server:
        lead = server.create_admin()
        lead.upload(lead.create_project({"name": "Queued", "kind": "transcription", "policy": "1/1"})["id"], SPEECH)
        assert "queued" in system.run(f"quorum job list {options}")
        with system.service(f"quorum worker {options}"):
            run_every_job(lead, tmp_path / "shards")


def test_a_service_moves_to_postgresql(system, postgres_url):
    with system.server("quorum serve --data service --port 0") as server:
        server.create_admin()
    assert "Every table equals its original" in system.run(f"quorum database move --data service --to '{postgres_url}'")
    assert "lead" in system.run(f"quorum user list --data service --database '{postgres_url}'")


def test_versions_agree(system, wheel):
    version = wheel.name.split("-")[1]
    assert system.run("quorum --version").strip() == version
    assert system.run("python -c 'import quorum_data; print(quorum_data.__version__)'").strip() == version


def test_the_command_starts_no_python(system):
    assert "import time" not in system.run("PYTHONPROFILEIMPORTTIME=1 quorum --version 2>&1")


def test_an_unrelated_static_folder_is_not_served(system):
    system.run("mkdir static; echo unrelated | tee static/index.html static/login.html")
    with system.server("quorum serve --port 0") as server, urllib.request.urlopen(f"{server.url}/login") as page:
        assert b"Quorum" in page.read()


def test_libraries_in_the_search_path_do_not_replace_bundled_ones(system):
    [lib] = system.root.glob("var/tmp/*/lib/*/site-packages/quorum_data/_native/lib")
    for pattern in ("libarrow*", "libparquet*", "libicu*", "libsqlite*"):
        for library in lib.glob(pattern):
            (system.data / library.name).write_text("not a library")
    reviews().to_parquet(system.data / "a.parquet")
    assert "duplicates" in system.run("LD_LIBRARY_PATH=/data quorum measure a.parquet --fail-on none")


def test_a_closed_pipe_has_the_same_effect_as_without_the_launcher(system, products):
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "w") as pipe:
        launched, direct = (
            subprocess.run(command, stdout=pipe, stderr=subprocess.PIPE, check=False)
            for command in (system.command("exec quorum --help"), [products / "quorum", "--help"])
        )
    assert (launched.returncode, launched.stderr) == (direct.returncode, direct.stderr)


def test_ctrl_c_stops_the_program_without_a_traceback(system):
    # A shell starts background jobs, perhaps this test, with SIGINT ignored.
    command = system.command("exec env --default-signal=INT quorum measure -")
    with subprocess.Popen(command, stdin=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        wait_for(lambda: Path(f"/proc/{process.pid}/exe").readlink().match("_native/bin/quorum"), "the program")
        process.send_signal(signal.SIGINT)
        assert process.wait(timeout=30) in (-signal.SIGINT, 128 + signal.SIGINT)
        assert process.stderr.read() == b""
