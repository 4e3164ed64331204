"""Makes databases as a released Quorum left them, for the test that brings them up to date.

    PYTHONPATH=Tests/Python .venv/bin/python PATH_OF_THIS_FILE PATH_OF_THAT_QUORUM SCHEMA

Writes schema-SCHEMA.sqlite and, where QUORUM_TEST_POSTGRES names a server, schema-SCHEMA.postgres.sql.gz. Each holds
a classification 2/3 of five passages: the first settled, the second contested, the third answered once and leased once,
the fourth skipped by one person, the fifth untouched. There is also a classification 1/1 of imported rows: of eight
with predictions the confident half is accepted, one of the others is answered, one is gold; the labels are frozen; one
person is paused. That project also has a confirmed group, a webhook, a token of its own, and rules on what it keeps.

Schema 63 adds three projects 2/3 whose only task has answers with a tone letter: "Open transcript" and "Open form" have
one, and "Settled form" has two and is frozen.

Schema 81 adds "Grown", whose added question has answered, held, skipped and offered follow-ups, and three projects with
a sample and an accepted offer. Before the offer, "Sampled" lost nothing, "Discarded" three drawn tasks, and "Erased" a
speaker. Each ends with a version, whose rows as that release exported them are in schema-81.DATABASE.rows.json.gz.

Schema 90 adds four projects of six transcribed clips, each with a cancelled training. "Trained" has a version before
and after the training's, and a replaced spelling. "Only trained" has no other version, and lost a seventh clip before.
The versions of "Exported" and "Tagged" were exported and tagged.

Schema 101 has the projects of schema 90, and three more. "Judged" has 120 chats, a labeled sample, two versions of a
judge that gives reasons, and a version with the second one's verdicts. "Captioned" has the captions of one recording,
whose first task is corrected. "Marked" has spans that were frozen with the vote on marks, a deleted export, and a rule
that deletes exports. The rows that the release exported are in schema-101.DATABASE.rows.json.gz.
"""

import contextlib
import gzip
import hashlib
import io
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
import urllib.request
import zipfile
from pathlib import Path

from support.histories import speech_stand_in
from support.judged_chats import COMMENT, FORM, STRICT_RULE, judge_of, make_chats
from support.models import ModelServer
from support.omitted_marks import LABELS, ONE_STRAY, TEXT, THREE_LABELS
from support.recordings import recording
from support.server import wait_for

PORT = 18391
HERE = Path(__file__).parent
PASSWORD = "fixture-password"
WORD = Path("/usr/share/asterisk/sounds/en_US_f_Allison/digits/1.wav")
# The versions whose exported rows are kept beside the database, by schema.
RECORDED_VERSIONS = {
    81: ("Grown/v1", "Grown/v2", "Sampled/v1", "Discarded/v1", "Erased/v1"),
    101: ("Reviews/v1", "Judged/v1", "Marked/v1"),
}


def call(method, path, body=None, token=None, raw=None):
    data = raw if raw is not None else json.dumps(body).encode() if body is not None else None
    request = urllib.request.Request(f"http://127.0.0.1:{PORT}{path}", data=data, method=method)
    request.add_header("Content-Type", "application/json" if raw is None else "text/plain")
    if token:
        request.add_header("Authorization", f"Bearer {token}")
    if method == "PATCH":
        request.add_header("Content-Type", "application/merge-patch+json")
    if method in ("PUT", "PATCH"):
        request.add_header("If-Match", "*")
    with urllib.request.urlopen(request, timeout=30) as response:
        return json.loads(response.read() or b"null")


def serve(quorum, folder, options, variables):
    server = subprocess.Popen([quorum, "serve", "--data", folder, "--port", str(PORT), *options],
                              stdout=subprocess.DEVNULL, env=os.environ | variables)
    for _ in range(200):
        try:
            urllib.request.urlopen(f"http://127.0.0.1:{PORT}/readyz", timeout=1)
            return server
        except OSError:
            time.sleep(0.1)
    raise SystemExit("the server did not come up")


def fill(folder, version):
    token = (folder / "setup-token").read_text().strip()
    lead = call("POST", "/api/v1/setup", {"token": token, "name": "lead", "password": PASSWORD})["token"]
    project = call("POST", "/api/v1/projects", {
        "name": "Animals", "kind": "classification", "labels": ["cat", "dog", "cow"], "policy": "2/3",
        "chunking": {"min": 2, "max": 8, "pause": 0.3},
    }, lead)["id"]
    text = "\n\n".join(f"Passage {n}. " + "It has fur and four legs and sleeps. " * 3 for n in range(1, 6))
    call("POST", f"/api/v1/projects/{project}/sources?filename=animals.txt", token=lead, raw=text.encode())
    while call("GET", f"/api/v1/projects/{project}/sources", token=lead)["sources"][0]["state"] != "ready":
        time.sleep(0.1)
    people = {}
    for name in ("ada", "ben", "chen"):
        call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "annotator"}, lead)
        people[name] = call("POST", "/api/v1/session", {"name": name, "password": PASSWORD})["token"]

    def take(name):
        return call("POST", f"/api/v1/projects/{project}/assignments", token=people[name])["assignment"]["id"]

    def answer(name, label):
        call("POST", f"/api/v1/assignments/{take(name)}/annotation", {"answer": label}, people[name])

    for name, label in (("ada", "cat"), ("ben", "cat"), ("ada", "cat"), ("ben", "dog"), ("chen", "cow")):
        answer(name, label)
    answer("ada", "dog")
    take("ben")
    call("DELETE", f"/api/v1/assignments/{take('chen')}", token=people["chen"])
    states = [task["state"] for task in call("GET", f"/api/v1/projects/{project}/tasks", token=lead)["tasks"]]
    assert states == ["settled", "contested", "open", "open", "open"], states
    fill_platform(fill_imported(lead, people), lead)
    if version == 63:
        fill_tones(lead, people)
    if version == 81:
        fill_grown(lead, people)
        for name in ("Sampled", "Discarded", "Erased"):
            fill_sampled(name, lead)


def fill_imported(lead, people):
    project = call("POST", "/api/v1/projects", {
        "name": "Reviews", "kind": "classification", "labels": ["good", "bad"], "policy": "1/1",
        "dispatch": {"order": "entropy"}, "gold": {"rate": 0, "feedback": True},
    }, lead)["id"]
    users = {user["name"]: user["id"] for user in call("GET", "/api/v1/users", token=lead)}
    for name in ("ada", "ben"):
        call("POST", f"/api/v1/projects/{project}/members", {"name": name, "role": "annotator"}, lead)
    rows = ["id,text,prediction,score"]
    rows += [f"r{n},Review number {n}.,{'good' if n % 2 else 'bad'},{0.95 if n <= 4 else 0.6}" for n in range(1, 9)]
    path = f"/api/v1/projects/{project}/imports"
    call("POST", f"{path}?filename=reviews.csv&model=m1", token=lead, raw="\n".join(rows).encode())
    call("POST", f"{path}?filename=gold.csv&as=gold", token=lead, raw=b"id,label\nr8,bad\n")
    call("POST", f"/api/v1/projects/{project}/acceptances",
         {"model": "m1", "threshold": 0.9, "checked_share": 0, "seed": 1}, lead)
    taken = call("POST", f"/api/v1/projects/{project}/assignments", token=people["ada"])["assignment"]["id"]
    call("POST", f"/api/v1/assignments/{taken}/annotation", {"answer": "good"}, people["ada"])
    call("POST", f"/api/v1/projects/{project}/versions",
         {"ratios": {"train": 0.5, "validation": 0.25, "test": 0.25}, "seed": 1}, lead)
    call("POST", f"/api/v1/projects/{project}/members/{users['ben']}/pause", token=lead)
    return project


def fill_platform(project, lead):
    path = f"/api/v1/projects/{project}"
    call("POST", f"{path}/groups", {"basis": "text", "likeness": 0.8}, lead)
    group = call("GET", f"{path}/groups", token=lead)["groups"][0]["group"]
    call("POST", f"{path}/groups/{group['id']}/acts", {"action": "confirm", "revision": group["revision"]}, lead)
    call("POST", f"{path}/webhooks", {"url": "https://1.1.1.1/quorum", "events": ["task.settled"]}, lead)
    call("POST", "/api/v1/tokens", {"name": "nightly", "scopes": ["read"], "project": project, "days": 366}, lead)
    call("PUT", f"{path}/storage/rules", {"types": ["wav"], "needs_consent": True, "retention": {"media_days": 90}},
         lead)
    call("PUT", f"{path}/storage/quota", {"bytes": 1_000_000}, lead)


def fill_tones(lead, people):
    question = {"name": "ipa", "kind": "text", "normalisation": ["case", "punctuation", "white_space"]}
    form = {"fields": [{"name": "text"}], "questions": [question]}
    for name, settings, answer, names in [
        ("Open transcript", {"kind": "transcription"}, "ma˥", ["ada"]),
        ("Open form", {"kind": "form", "form": form}, {"ipa": "ma˥"}, ["ada"]),
        ("Settled form", {"kind": "form", "form": form}, {"ipa": "ma˥"}, ["ada", "ben"]),
    ]:
        project = call("POST", "/api/v1/projects", {"name": name, "policy": "2/3"} | settings, lead)["id"]
        path = f"/api/v1/projects/{project}"
        if "form" in settings:
            call("POST", f"{path}/imports?filename=word.csv", token=lead, raw=b"id,text\n1,Write it down.\n")
        else:
            call("POST", f"{path}/sources?filename=word.wav", token=lead, raw=WORD.read_bytes())
            while call("GET", f"{path}/sources", token=lead)["sources"][0]["state"] != "ready":
                time.sleep(0.1)
        for person in people:
            call("POST", f"{path}/members", {"name": person, "role": "annotator"}, lead)
        for person in names:
            taken = call("POST", f"{path}/assignments", token=people[person])["assignment"]["id"]
            call("POST", f"/api/v1/assignments/{taken}/annotation", {"answer": answer}, people[person])
    call("POST", f"{path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}}, lead)


def load(path, rows, content, lead):
    lines = "\n".join(map(json.dumps, rows)).encode()
    call("POST", f"{path}/imports?filename={content}.jsonl&as={content}", token=lead, raw=lines)


def unique_text(number):
    return hashlib.sha256(str(number).encode()).hexdigest()[:16]


def fill_grown(lead, people):
    """Ada and Ben settle six tasks. Then each answers four follow-ups, and Ben skips one and holds one."""
    pet = {"name": "pet", "kind": "classification", "labels": ["cat", "dog"]}
    size = {"name": "size", "kind": "classification", "labels": ["small", "large"], "earlier_tasks": "ask"}
    settings = {"name": "Grown", "policy": "2/3", "form": {"fields": [{"name": "text"}], "questions": [pet]}}
    path = f"/api/v1/projects/{call('POST', '/api/v1/projects', settings, lead)['id']}"
    for name in people:
        call("POST", f"{path}/members", {"name": name, "role": "annotator"}, lead)
    load(path, [{"id": number, "text": unique_text(number)} for number in range(6)], "items", lead)

    def take(name):
        return f"/api/v1/assignments/{call('POST', f'{path}/assignments', token=people[name])['assignment']['id']}"

    for name in ["ada", "ben"] * 6:
        call("POST", f"{take(name)}/annotation", {"answer": {"pet": "cat"}}, people[name])
    call("POST", f"{path}/versions", {}, lead)
    form = call("GET", path, token=lead)["form"]
    call("PATCH", path, {"form": form | {"questions": [*form["questions"], size]}}, lead)
    for name in ["ada", "ben"] * 4:
        call("POST", f"{take(name)}/annotation", {"answer": {"size": "small"}}, people[name])
    call("DELETE", take("ben"), token=people["ben"])
    take("ben")
    call("POST", f"{path}/versions", {}, lead)


def fill_sampled(name, lead):
    """Of 100 tasks, ten are discarded before the draw. Ten gold tasks are imported after it."""
    settings = {"name": name, "kind": "classification", "labels": ["good", "bad"], "policy": "1/1"}
    path = f"/api/v1/projects/{call('POST', '/api/v1/projects', settings, lead)['id']}"
    rows = [{"id": number, "text": unique_text(number), "group": f"writer {number}"} for number in range(110)]
    load(path, [row | {"prediction": "good", "score": 0.9, "model": "m"} for row in rows[:100]], "items", lead)
    first = [task["id"] for task in call("GET", f"{path}/tasks?limit=10", token=lead)["tasks"]]
    call("POST", f"{path}/task-actions", {"action": "discard", "tasks": first}, lead)
    call("PUT", f"{path}/sample", {"share": 0.5}, lead)
    load(path, [row | {"label": "good"} for row in rows[100:]], "gold", lead)
    if name == "Erased":
        call("POST", f"{path}/erasures", {"speaker": "writer 50", "confirm": True}, lead)
    drawn = call("GET", f"{path}/sample", token=lead)["sample"]["undecided"]
    if name == "Discarded":
        call("POST", f"{path}/task-actions", {"action": "discard", "tasks": drawn[:3]}, lead)
        drawn = drawn[3:]
    load(path, [{"task": task, "annotator": "lead", "label": "good"} for task in drawn], "annotations", lead)
    offer = call("POST", f"{path}/offers", {"model": "m", "budget": 0.2}, lead)
    call("POST", f"{path}/offers/{offer['id']}/acceptances", {}, lead)
    call("POST", f"{path}/versions", {}, lead)


def fill_trained(quorum, folder, options):
    """Needs a server without workers, so that no training starts."""
    lead = call("POST", "/api/v1/session", {"name": "lead", "password": PASSWORD})["token"]
    for name in ("Trained", "Only trained", "Exported", "Tagged"):
        settings = {"name": name, "kind": "transcription", "policy": "2/3"}
        path = f"/api/v1/projects/{call('POST', '/api/v1/projects', settings, lead)['id']}"
        for person in ("ada", "ben"):
            call("POST", f"{path}/members", {"name": person, "role": "annotator"}, lead)
        digits = range(7 if name == "Only trained" else 6)
        rows = [{"file_name": f"{digit}.wav", "group": f"speaker {digit}"} for digit in digits]
        with zipfile.ZipFile(clips := io.BytesIO(), "w") as archive:
            for row in rows:
                archive.write(WORD.with_name(row["file_name"]), row["file_name"])
            archive.writestr("metadata.jsonl", "\n".join(map(json.dumps, rows)))
        call("POST", f"{path}/imports?filename=clips.zip", token=lead, raw=clips.getvalue())
        tasks = [task["id"] for task in call("GET", f"{path}/tasks", token=lead)["tasks"]]
        load(path, [{"task": task, "annotator": person, "label": f"katherine says {digit}"}
                    for digit, task in enumerate(tasks) for person in ("ada", "ben")], "annotations", lead)
        if name == "Trained":
            call("POST", f"{path}/versions", {}, lead)
        if name == "Only trained":
            call("POST", f"{path}/erasures", {"speaker": "speaker 6", "confirm": True}, lead)
        job = call("POST", f"{path}/trainings", {}, lead)["job"]
        call("DELETE", f"{path}/jobs/{job['id']}", token=lead)
        export = [quorum, "export", "--data", folder, *options, "--project", name, "--version", job["version"],
                  "--format", "jsonl", "--fail-on", "none", "--out"]
        # As the job would have done.
        subprocess.run([*export, folder / f"job {job['id']}", "--record-as", f"training {job['id']}"], check=True)
        if name == "Trained":
            spelling = {"find": "katherine", "replacement": "Catherine"}
            action = {"action": "replace_spelling", "spelling": spelling, "filter": {}}
            call("POST", f"{path}/task-actions", action, lead)
            call("POST", f"{path}/versions", {}, lead)
        if name == "Exported":
            subprocess.run([*export, folder / name], check=True)
        if name == "Tagged":
            call("POST", f"{path}/versions/v1/tags", {"tag": "release"}, lead)


def create_project(lead: str, name: str, **settings: object) -> str:
    """Returns the path of a new project in which Ada, Ben and Chen are annotators."""
    path = f"/api/v1/projects/{call('POST', '/api/v1/projects', {'name': name} | settings, lead)['id']}"
    for person in ("ada", "ben", "chen"):
        call("POST", f"{path}/members", {"name": person, "role": "annotator"}, lead)
    return path


def fill_judged(lead: str) -> None:
    """The judge's first version is lenient, and its second version is always right."""
    path = create_project(lead, "Judged", kind="form", form=FORM, policy="1/1", guidelines="Pass a solved request.")
    chats = make_chats(120)
    load(path, [chat.row for chat in chats], "items", lead)
    call("PUT", f"{path}/sample", {"share": 0.5}, lead)
    with ModelServer(judge_of(chats)) as server:
        for prompt in ("Be fair.", STRICT_RULE):
            judge = {"api": "chat", "url": server.url, "name": "grader", "prompt": prompt, "reasons": True,
                     "automatic": False}
            call("PUT", f"{path}/model", judge, lead)
            call("POST", f"{path}/model/runs", {"tasks": "all"}, lead)
            wait_for(lambda: call("GET", f"{path}/model/runs", token=lead)["runs"][0]["state"] == "done", "the run")
    drawn = {task["item"] for task in call("GET", f"{path}/task-search?sample=true&limit=500", token=lead)["tasks"]}
    load(path, [{"id": chat.row["id"], "annotator": "ada", "verdict": chat.truth,
                 "note": COMMENT if chat.truth == "fail" else ""}
                for chat in chats if chat.row["id"] in drawn], "annotations", lead)
    call("POST", f"{path}/versions", {"judge": "grader#2"}, lead)


def fill_captioned(lead: str) -> None:
    """The stand-in for Whisper hears a word for each of eight digits, and misses the sentence among them."""
    chunking = {"min": 0.5, "max": 5, "pause": 0.3}
    path = create_project(lead, "Captioned", kind="transcription", policy="1/1", chunking=chunking)
    digits = [f"digits/{digit}" for digit in range(1, 9)]
    talk = recording([*digits[:5], "agent-pass", *digits[5:]], seed=1)
    query = "filename=talk.wav&model=openai/whisper-tiny&language=en&group=Ada&licence=CC0-1.0&keep_recording=true"
    job = call("POST", f"{path}/captions?{query}", token=lead, raw=talk)["id"]

    def file() -> dict:
        return call("GET", f"{path}/captions", token=lead)["captions"][0]

    wait_for(lambda: file()["job"]["state"] == "done", "the captions")
    call("POST", f"{path}/captions/{job}/tasks", token=lead, raw=b"")
    wait_for(lambda: file()["tasks"], "the tasks")
    taken = call("POST", f"{path}/assignments", token=lead)["assignment"]["id"]
    call("POST", f"/api/v1/assignments/{taken}/annotation", {"answer": "Please enter your password."}, lead)


def fill_marked(lead: str) -> None:
    """In the first task, everybody marks the same name with another label. In the second, only Ada marks that name."""
    path = create_project(lead, "Marked", kind="span", labels=LABELS, policy="2/3")
    load(path, [{"id": number, "text": f"{TEXT} {number}"} for number in range(2)], "items", lead)
    load(path, [{"id": number, "annotator": person, "answer": answer}
                for number, answers in enumerate([THREE_LABELS, ONE_STRAY])
                for person, answer in zip(("ada", "ben", "chen"), answers, strict=True)], "annotations", lead)
    call("POST", f"{path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}}, lead)
    call("POST", f"{path}/versions/v1/exports", {"format": "jsonl"}, lead)
    wait_for(lambda: call("GET", f"{path}/exports", token=lead)["exports"], "the export")
    call("DELETE", f"{path}/versions/v1/exports/jsonl", token=lead)
    call("PUT", f"{path}/storage/rules", {"retention": {"export_days": 30}}, lead)


def fill_folder(quorum, folder, options, version):
    with serving(quorum, folder, options):
        fill(folder, version)
    if version >= 90:
        with serving(quorum, folder, [*options, "--workers", "0"]):
            fill_trained(quorum, folder, options)
    if version == 101:
        variables = speech_stand_in.install(folder / "python", speech_stand_in.hear_short_sounds)
        with serving(quorum, folder, [*options, "--private-models"], variables):
            lead = call("POST", "/api/v1/session", {"name": "lead", "password": PASSWORD})["token"]
            fill_judged(lead)
            fill_captioned(lead)
            fill_marked(lead)


@contextlib.contextmanager
def serving(quorum, folder, options, variables=None):
    server = serve(quorum, folder, options, variables or {})
    try:
        yield
    finally:
        server.terminate()
        server.wait()


def record_rows(quorum, folder, options, schema):
    """Writes the data files of a schema's recorded versions, by project and version."""
    exports = {}
    for name in RECORDED_VERSIONS[schema]:
        project, version = name.split("/")
        out = folder / f"{project}-{version}"
        subprocess.run([quorum, "export", "--data", folder, *options, "--project", project, "--version", version,
                        "--format", "jsonl", "--columns", "annotators,soft-labels", "--fail-on", "none", "--out", out],
                       check=True)
        exports[name] = {path.name: path.read_text() for path in sorted(out.glob("data/*.jsonl"))}
    target = HERE / f"schema-{schema}.{'postgres' if options else 'sqlite'}.rows.json.gz"
    target.write_bytes(gzip.compress(json.dumps(exports).encode(), mtime=0))


def main():
    quorum, version = sys.argv[1:]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        fill_folder(quorum, folder, [], int(version))
        target = HERE / f"schema-{version}.sqlite"
        target.unlink(missing_ok=True)
        with sqlite3.connect(folder / "quorum.sqlite") as database:
            database.execute("DELETE FROM session")
            database.commit()
            # Most tables and indexes are empty, and each takes a page.
            database.execute("PRAGMA page_size = 1024")
            database.execute(f"VACUUM INTO '{target}'")
        if int(version) in RECORDED_VERSIONS:
            record_rows(quorum, folder, [], int(version))
    url = os.environ.get("QUORUM_TEST_POSTGRES")
    if not url:
        return
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        subprocess.run(["psql", url, "--quiet", "--command=CREATE DATABASE quorum_fixture"], check=True)
        fixture = url.replace("///postgres?", "///quorum_fixture?")
        fill_folder(quorum, folder, ["--database", fixture], int(version))
        subprocess.run(["psql", fixture, "--quiet", "--command=DELETE FROM session"], check=True)
        dump = subprocess.run(["pg_dump", "--no-owner", "--inserts", fixture], check=True, capture_output=True)
        (HERE / f"schema-{version}.postgres.sql.gz").write_bytes(gzip.compress(dump.stdout, mtime=0))
        if int(version) in RECORDED_VERSIONS:
            record_rows(quorum, folder, ["--database", fixture], int(version))
        subprocess.run(["psql", url, "--quiet", "--command=DROP DATABASE quorum_fixture"], check=True)


main()
