"""A task's neighbouring chunks, and moving the cut between two chunks."""

import json
import subprocess
from concurrent.futures import ThreadPoolExecutor

import numpy
import pytest

from support.cuts import bursts, context_of, current_tasks, download, move_end, samples_of, tasks_of
from support.exports import files_of
from support.program import quorum_binary
from support.s3_server import admin
from support.server import Client, Server, files_below, wait_for
from support.site import Site

CHUNKING = {"min": 1, "max": 2.5, "pause": 0.2}


def recorded(site: Site, name: str, content: bytes = bursts(4), **changes) -> tuple[dict, list[dict]]:
    project = site.create_project(name, chunking=CHUNKING, **changes)
    site.upload(project, "tones.wav", content)
    tasks = current_tasks(site.lead, project)
    assert len(tasks) >= 4
    return project, tasks


def serve(client: Client, project: dict) -> dict:
    return client.call("POST", f"/api/v1/projects/{project['id']}/assignments")


def submit(client: Client, served: dict, answer: str) -> None:
    client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": answer})


def assert_chunks_tile(client: Client, project: dict, content: bytes) -> None:
    tasks = current_tasks(client, project)
    chunks = [samples_of(download(client, f"/api/v1/tasks/{task['id']}/audio")) for task in tasks]
    assert numpy.array_equal(numpy.concatenate(chunks), samples_of(content))
    assert [task["chunk"]["start"] for task in tasks[1:]] == [task["chunk"]["end"] for task in tasks[:-1]]


def import_gold(site: Site, project: dict, task: dict) -> None:
    gold = f"task,label\n{task['id']},right\n".encode()
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/imports?filename=gold.csv&as=gold", gold, "text/csv")


def quorum(*arguments) -> str:
    done = subprocess.run([quorum_binary(), *map(str, arguments)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def people(site) -> list[Client]:
    for name in ("ada", "ben"):
        site.add_annotator(name)
        site.people[name] = site.visitor.log_in(name)
    return list(site.people.values())


def test_annotators_hear_only_the_neighbours_of_their_own_tasks(site, people):
    ada, ben = people
    project, tasks = recorded(site, "Context")
    task = serve(ada, project)["task"]
    context = context_of(ada, task)
    assert context["before"] is None
    assert set(context["after"]) == {"audio", "peaks", "duration", "sample_rate", "start_sample", "end_sample"}
    for kind in ("audio", "peaks"):
        assert download(ada, context["after"][kind]) == download(site.lead, f"/api/v1/tasks/{tasks[1]['id']}/{kind}")
    with pytest.raises(AssertionError, match="403"):
        context_of(ben, task)
    far_chunk = context_of(site.lead, tasks[2])["after"]["audio"].split("/")[-2]
    with pytest.raises(AssertionError, match="404"):
        ada.call("GET", f"/api/v1/tasks/{task['id']}/context/{far_chunk}/audio")


@pytest.mark.slow
def test_the_new_tasks_of_a_moved_cut_stay_reserved(site, people):
    ada, ben = people
    project, tasks = recorded(site, "Reserved", policy="1/1")
    allocations = f"/api/v1/projects/{project['id']}/allocations"
    person = ada.call("GET", "/api/v1/session")["user"]["id"]
    # The limit is reached, so the new tasks are reserved only if they inherit it.
    site.lead.call("POST", allocations, {"people": [person], "max_tasks": len(tasks)})
    move_end(site.lead, tasks[0], 800)
    assert serve(ben, project) is None
    answered = set()
    while served := serve(ada, project):
        submit(ada, served, "a tone")
        answered.add(served["task"]["id"])
    assert len(answered) == len(tasks) and len(answered - {task["id"] for task in tasks}) == 2


@pytest.mark.slow
def test_passages_have_context_and_rows_of_a_table_have_none(site):
    project = site.create_project("Texts", kind="classification", labels=["a", "b"])
    paragraphs = [f"Paragraph {number} says" + " a few more words" * 25 + "." for number in range(3)]
    site.upload(project, "story.txt", "\n\n".join(paragraphs).encode())
    site.upload(project, "rows.csv", b"text\nfirst row\nsecond row\n")
    tasks = tasks_of(site.lead, project)
    assert context_of(site.lead, tasks[1]) == {
        "before": {"text": paragraphs[0] + "\n\n"}, "after": {"text": paragraphs[2]},
    }
    assert context_of(site.lead, tasks[-1]) == {"before": None, "after": None}
    with pytest.raises(AssertionError, match="409.*no recording"):
        site.lead.call("POST", f"/api/v1/tasks/{tasks[1]['id']}/cut", {"edge": "end", "sample": 5})


@pytest.mark.parametrize(("rate", "subtype"), [(16_000, "PCM_16"), (44_100, "PCM_24")])
def test_chunks_still_tile_the_source_sample_for_sample(site, rate, subtype):
    content = bursts(4, rate, subtype)
    project, tasks = recorded(site, subtype, content)
    original_peaks = json.loads(download(site.lead, f"/api/v1/tasks/{tasks[1]['id']}/peaks"))
    move_end(site.lead, tasks[1], 4321)
    move_end(site.lead, current_tasks(site.lead, project)[2], -777)
    assert_chunks_tile(site.lead, project, content)
    moved = current_tasks(site.lead, project)[1]
    assert moved["chunk"]["duration"] == pytest.approx(tasks[1]["chunk"]["duration"] + 4321 / rate)

    # Moving the cut back gives the chunker's own waveform.
    restored = move_end(site.lead, moved, -4321)["new_tasks"][0]
    # Moving a cut does not look for speech again.
    del original_peaks["pauses"]
    assert json.loads(download(site.lead, f"/api/v1/tasks/{restored}/peaks")) == original_peaks
    assert_chunks_tile(site.lead, project, content)


@pytest.mark.slow
def test_impossible_cuts_are_refused(site):
    project, tasks = recorded(site, "Refusals")
    after = context_of(site.lead, tasks[0])["after"]
    path = f"/api/v1/tasks/{tasks[0]['id']}/cut"
    for sample in (-(2**63), 0, 1599, after["start_sample"], after["end_sample"] - 1599, 2**63 - 1):
        with pytest.raises(AssertionError, match="422"):
            site.lead.call("POST", path, {"edge": "end", "sample": sample})
    with pytest.raises(AssertionError, match="409.*no recording"):
        site.lead.call("POST", path, {"edge": "start", "sample": 5000})
    assert tasks_of(site.lead, project) == tasks


@pytest.mark.slow
def test_annotator_moves_a_cut_unless_it_would_void_the_work_of_others(site, people):
    ada, ben = people
    project, _ = recorded(site, "Annotators")
    first = serve(ada, project)["task"]
    moved = move_end(ada, first, 1600)
    assert moved["moved"]

    served = serve(ben, project)
    assert served["task"]["id"] == moved["new_tasks"][0]
    submit(ben, served, "only ben wrote this")
    proposed = move_end(ada, serve(ada, project)["task"], -3200)
    assert proposed == {"moved": False, "old_tasks": [], "new_tasks": [], "flag": proposed["flag"]}
    [flag] = site.lead.call("GET", f"/api/v1/projects/{project['id']}/flags?state=open")["flags"]
    assert (flag["id"], flag["reason"]) == (proposed["flag"], "cut")
    assert "the end of this chunk 0.20 s earlier" in flag["comments"][0]["text"]

    assert move_end(site.lead, served["task"], -3200)["moved"]
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}/flags?state=open")["flags"] == []


@pytest.mark.slow
def test_gold_keeps_its_cuts_and_looks_like_the_work_of_others(site, people):
    ada, _ = people
    project, tasks = recorded(site, "Gold")
    import_gold(site, project, tasks[1])
    assert not move_end(ada, serve(ada, project)["task"], 1600)["moved"]
    with pytest.raises(AssertionError, match="409.*gold"):
        move_end(site.lead, tasks[0], 1600)


@pytest.mark.slow
def test_replaced_tasks_are_not_counted_or_listed_as_discarded(site):
    project, tasks = recorded(site, "Counts")
    move_end(site.lead, tasks[0], 1600)
    path = f"/api/v1/projects/{project['id']}"
    expected = {"settled": 0, "contested": 0, "open": len(tasks), "discarded": 0}
    assert site.lead.call("GET", f"{path}/timeline")["tasks"] == expected
    assert site.lead.call("GET", f"{path}/task-search/counts")["counts"] == expected
    assert len(site.lead.call("GET", f"{path}/task-search")["tasks"]) == len(tasks)
    [old] = site.lead.call("GET", f"{path}/task-search?q=%23{tasks[0]['id']}")["tasks"]
    assert old["replaced"]


@pytest.mark.slow
def test_undoing_a_decision_does_not_revive_a_replaced_task(site, people):
    project, tasks = recorded(site, "Undo", policy="2/2")
    for client, answer in zip(people, ("one", "two"), strict=True):
        submit(client, serve(client, project), answer)
    path = f"/api/v1/tasks/{tasks[0]['id']}/adjudication"
    discard = site.lead.call("POST", path, {"action": "discard"})
    assert context_of(people[0], serve(people[0], project)["task"])["before"] is None
    site.lead.call("DELETE", f"/api/v1/adjudications/{discard['adjudication']['id']}")
    decision = site.lead.call("POST", path, {"action": "decide", "label": "one"})
    move_end(site.lead, tasks[0], 1600)
    site.lead.call("DELETE", f"/api/v1/adjudications/{decision['adjudication']['id']}")
    assert tasks_of(site.lead, project)[0]["state"] == "discarded"
    with pytest.raises(AssertionError, match="cannot be gold"):
        import_gold(site, project, tasks[0])


def test_moved_cut_reopens_both_chunks_and_leaves_versions_alone(database, tmp_path):
    data = tmp_path / "data"

    def export(version: str, format: str, name: str) -> dict[str, bytes]:
        quorum("export", "--data", data, *database, "--project", "Cuts", "--version", version, "--format", format,
               "--out", tmp_path / name, "--accept", "The tones are alike")
        return files_of(tmp_path / name)

    with Server(data, database) as visitor:
        site = Site(visitor, admin(visitor, data), data)
        site.add_annotator("ada")
        project, tasks = recorded(site, "Cuts", policy="1/1")
        root = f"/api/v1/projects/{project['id']}"
        split = {"ratios": {"train": 1, "validation": 0, "test": 0}, "seed": 1}
        for number in range(len(tasks)):
            assert site.answer("ada", project, f"old {number}")
        site.lead.call("POST", f"{root}/versions", split)
        exported = export("v1", "jsonl", "before")

        # Of several people who move the same cut at once, exactly one succeeds.
        sample = context_of(site.lead, tasks[1])["after"]["start_sample"]
        requests = [(tasks[1], "end", 2000), (tasks[2], "start", -2000), (tasks[1], "end", 3000)]
        with ThreadPoolExecutor() as pool:
            moves = [
                pool.submit(site.lead.call, "POST", f"/api/v1/tasks/{task['id']}/cut",
                            {"edge": edge, "sample": sample + shift})
                for task, edge, shift in requests
            ]
        assert sorted(" 409 " in str(move.exception()) for move in moves) == [False, True, True]
        assert len(list((data / "media").rglob("before.flac"))) == 1
        assert_chunks_tile(site.lead, project, bursts(4))

        old = tasks_of(site.lead, project)[1]
        assert (old["state"], old["consensus"]) == ("discarded", None)
        assert [answer["answer"] for answer in old["annotations"]] == ["old 1"]
        assert "was moved" in old["reason"]
        assert [site.answer("ada", project, f"new {number}") for number in (1, 2, 3)] == [True, True, False]

        assert export("v1", "jsonl", "after") == exported
        site.lead.call("POST", f"{root}/versions", split)
        [subtitles] = [content for name, content in export("v2", "srt", "v2").items() if name.startswith("train/")]
        lines = [line for line in subtitles.decode().splitlines() if line.startswith(("old", "new"))]
        assert lines[:4] == ["old 0", "new 1", "new 2", "old 3"]

        if not database:
            quorum("backup", "--data", data, "--out", tmp_path / "backup")
            quorum("restore", "--from", tmp_path / "backup", "--data", tmp_path / "restored")
            assert files_of(tmp_path / "restored" / "media") == files_of(data / "media")

        site.lead.call("POST", f"{root}/erasures", {"speaker": "tones.wav", "confirm": True})
        assert tasks_of(site.lead, project) == []
        wait_for(lambda: not files_below(data / "media", "*.flac"), "the recordings to be deleted")


@pytest.mark.slow
def test_moving_a_cut_ends_the_leases_of_both_chunks(site, people):
    ada, _ = people
    project, tasks = recorded(site, "Leases")
    served = serve(ada, project)
    moved = move_end(site.lead, tasks[0], 1600)
    assert serve(ada, project)["task"]["id"] == moved["new_tasks"][0]
    with pytest.raises(AssertionError, match="409"):
        submit(ada, served, "for the old audio")


@pytest.mark.slow
def test_cut_moves_in_s3(storage, tmp_path):
    data = tmp_path / "data"
    with Server(data, ["--media", "s3://quorum"], storage.environment) as visitor:
        site = Site(visitor, admin(visitor, data), data)
        project, tasks = recorded(site, "Remote")
        move_end(site.lead, tasks[0], 1234)
        assert_chunks_tile(site.lead, project, bursts(4))
    assert sum(key.endswith(("before.flac", "after.peaks.json")) for key in storage.keys("media/")) == 2
