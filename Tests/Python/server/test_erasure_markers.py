"""A marker goes into every place where people can write. After erasure and maintenance, no byte of it is left."""

import base64
import fnmatch

import pytest

from support.calls import call_samples, rttm, wav
from support.cuts import bursts
from support.documents import pdf, printed
from support.erasure import Deployment, deployment, inventory
from support.models import ModelServer, ProjectModel
from support.predict import asked, chat_answer
from support.server import wait_for
from support.webhooks import Receiver

pytestmark = pytest.mark.both_databases

SPEAKER, FILE, USER, PROJECT = MARKERS = "Quillon", "Filbert", "Zoltana", "Marlowe"
# In the user's answer to another speaker's task, which stays.
KEPT = "keepsake"
# Columns that may hold something personal, but into which this test cannot put a readable marker.
UNREADABLE = {
    "chunk_profile.profile",  # derived from sound; see test_kept_profiles.py
    "task_vector.stamp", "task_vector.vector",  # derived from text; see test_built_in_model.py
    "text_filter.masks",  # hashed; see test_text_index.py
    "account.password_hash", "idempotency_key.answer", "model.sealed_key", "webhook.secret",  # hashed or encrypted
    "identity.issuer", "identity.subject",  # need a provider; see test_oidc.py
    "model.currency", "model.key_variable", "storage_rule.types", "prediction.words",  # codes and numbers
    "model_run.problem_detail", "webhook.disabled_because", "webhook_delivery.failure",  # the server's own words
    "webhook_outbox.data",  # moves to webhook_delivery within a second
    "project.deleted_name",  # has the name only while the project is deleted
    # Only until the job of a copied recording has run; see test_cut_sources.py.
    "source_segment.item", "source_segment.speaker", "source_segment.group_name", "source_segment.metadata",
    "accepted_problem.entries",  # the names of checks, splits and questions
    "source.detected_language",  # one of Whisper's codes
    "operation.speaker",  # only until the erasure ends; see test_operations.py
    "task_action.label", "task_action.note",  # emptied when the action has reached its last task
}


@pytest.fixture(params=["sqlite", "postgres", pytest.param("sqlite and s3", marks=pytest.mark.slow(release=True))])
def service(request, tmp_path):
    storage = request.getfixturevalue("storage") if "s3" in request.param else None
    with deployment(tmp_path, request.param.split()[0], storage) as running:
        yield running


def start_upload(service: Deployment, root: str, marker: str, by: str = "lead", **details) -> None:
    fields = {"filename": f"{marker} unfinished.wav"} | details
    metadata = ",".join(f"{name} {base64.b64encode(text.encode()).decode()}" for name, text in fields.items())
    headers = {"Tus-Resumable": "1.0.0", "Upload-Length": "999", "Upload-Metadata": metadata}
    service.call("POST", f"{root}/uploads", by=by, headers=headers)


def transcribe(service: Deployment, model_url: str) -> str:
    """A project of recordings, whose answers, labels and notes are free text."""
    root = service.project(
        f"{PROJECT} talks", {USER: "manager", "ann": "annotator", "bob": "annotator"}, kind="transcription", labels=[],
        policy="2/2", guidelines=f"As {PROJECT} says.", chunking={"min": 1, "max": 2.5, "pause": 0.3},
        adjudication={"error_kinds": [f"{PROJECT} slip"]})
    details = {"group": SPEAKER, "licence": f"by {SPEAKER}", "consent": f"of {SPEAKER}", "language": f"x-{SPEAKER}"}
    service.upload(root, bursts(6), f"{SPEAKER}.wav", **details)
    start_upload(service, root, SPEAKER, **details)
    # A transcript that waits for its recording, and one that is still on its way.
    options = {"model": SPEAKER, "author": SPEAKER, "group": SPEAKER}
    service.upload(root, f"1\n00:00:00,000 --> 00:00:01,000\n{SPEAKER}\n".encode(), f"{SPEAKER} later.srt", **options)
    service.upload(root, f"WEBVTT\n\n00:00.000 --> 00:01.000\n<v {SPEAKER}>Hello\n".encode(), "unheard.vtt")
    start_upload(service, root, SPEAKER, filename=f"{SPEAKER}.srt", **options)
    assert service.upload(root, f"no sound of {SPEAKER}".encode() * 20, f"{SPEAKER}.mp3", group=SPEAKER)["failure"]
    service.upload(root, bursts(1), "other.wav", group="Other")
    *tasks, other = [task["id"] for task in service.call("GET", f"{root}/tasks")["tasks"]]

    aids = {"tags": [PROJECT], "speaker_tags": [f"{PROJECT}1"], "glossary": [PROJECT], "suggests_settled_words": True}
    service.call("PUT", f"{root}/transcription-aids", aids)
    model = ProjectModel(service.client(), {"id": root.rpartition("/")[2]})
    model.connect(
        f"{model_url}/{PROJECT}", name=PROJECT, version=PROJECT, prompt=PROJECT, key="secret", automatic=False)
    model.run(max_tasks=1)
    words = [{"word": SPEAKER, "start": 0, "end": 1}]
    service.load(root, [{"task": tasks[0], "label": SPEAKER, "words": words}], content="predictions", model=PROJECT)

    # The first task settles and is corrected. The others are contested, and then decided singly or as a group.
    for task in [*tasks, other]:
        for name in (USER, "ann"):
            answer = KEPT if task == other else f"said by {SPEAKER}" + ("" if task == tasks[0] else f" to {name[1]}")
            served = service.answer(root, name, answer)
            assert served["task"]["id"] == task
    draft = {"errors": [f"{PROJECT} slip"], "note": f"{SPEAKER} mumbles"}
    replaces = service.call("GET", f"/tasks/{tasks[0]}")["consensus"]["label"]
    service.call("POST", f"/tasks/{tasks[0]}/corrections", draft | {"replaces": replaces, "label": f"{SPEAKER} again"})
    service.call("POST", f"/tasks/{tasks[1]}/adjudication", draft | {"action": "decide", "label": SPEAKER})
    spelling = {"find": SPEAKER, "replacement": f"{SPEAKER}e"}
    respelling = {"action": "replace_spelling", "spelling": spelling, "tasks": [tasks[1]]}
    service.call("POST", f"{root}/task-actions", respelling)
    returned = service.call("GET", f"/tasks/{tasks[2]}")["annotations"][1]["id"]
    service.call("POST", f"{root}/annotations/{returned}/return", {"remark": f"That is {SPEAKER}"})
    [group] = service.call("POST", f"{root}/groups", {"basis": "answer"})["groups"]
    acts = f"{root}/groups/{group}/acts"
    revision = service.call("POST", acts, {"action": "confirm", "revision": 0})["group"]["revision"]
    service.call("POST", acts, {"action": "settle", "revision": revision, "label": SPEAKER, "note": SPEAKER})
    service.load(root, [{"task": tasks[2], "label": f"{SPEAKER} in gold"}], content="gold")
    service.call("POST", f"/tasks/{tasks[0]}/flags", {"reason": "private", "note": f"This is {SPEAKER}"}, by="ann")
    service.call("POST", f"{root}/allocations", {"basis": "group", "value": SPEAKER, "people": [service.ids["bob"]]})

    # What the user writes about a task that stays.
    service.call("POST", f"/tasks/{other}/flags", {"reason": "question", "note": f"{USER} asks"}, by=USER)
    service.call("POST", f"/tasks/{other}/corrections", {"replaces": KEPT, "label": "kept", "note": USER}, by=USER)
    return root


def classify(service: Deployment, webhook_url: str) -> str:
    """A project of tables, with labels, versions and exports."""
    cat, dog = f"{PROJECT} cat", f"{PROJECT} dog"
    root = service.project(f"{PROJECT} notes", {USER: "manager", "ann": "annotator"}, labels=[cat, dog])
    service.call("PATCH", root, {"guidelines": f"Ask {PROJECT}.", "labels": [cat, dog, f"{PROJECT} fox"]})
    service.call("PATCH", root, {"question": f"{PROJECT}?", "label_descriptions": {cat: f"As {PROJECT} has one"}})
    service.call("POST", f"{root}/webhooks", {"url": f"{webhook_url}/{PROJECT}", "events": ["training.ready"]})
    rows = [
        {"id": f"{name}-{n}", "text": f"Text {n // 2} of {name}", "group": name, "email": f"{name}@example.org"}
        for name in (SPEAKER, "Other") for n in range(3)]
    service.load(root, rows, f"{SPEAKER} and others.jsonl", consent=f"{SPEAKER} and the others agreed")
    service.load(root, [{"id": "f", "text": f"Text of {FILE}", "group": FILE, FILE: FILE}], f"{FILE}.jsonl",
                 keep_table="true")
    service.upload(root, f"A letter from {FILE}.".encode(), f"{FILE}.txt", group=FILE)
    pages = [printed([FILE], top=800) + printed([f"The {side} of a sheet."], top=500) for side in ("front", "back")]
    assert FILE in service.upload(root, pdf(pages), f"{FILE}.pdf", group=FILE)["warnings"][0]
    service.load(root, [{"id": "d", "text": "From doccano", "label": [cat]}], f"{USER}.jsonl", format="doccano")
    predictions = [{"id": row["id"], "label": cat, "score": 1} for row in rows[:4]]
    service.load(root, predictions, content="predictions", model=PROJECT)
    service.call("PUT", f"{root}/model/retraining", {"threshold": 1})
    service.call("PUT", f"{root}/members/{service.ids['ann']}/skills", {"skills": [PROJECT]})
    for column, value in [("email", f"{SPEAKER}@example.org"), (FILE, FILE)]:
        terms = {"basis": "column", "column": column, "value": value, "skill": PROJECT}
        service.call("POST", f"{root}/allocations", terms)
    service.call("POST", f"{root}/assignments", by="ann", headers={"Idempotency-Key": "0123456789abcdef"})
    for _ in range(2):
        service.answer(root, "ann", cat)
    service.call("POST", f"{root}/acceptances", {"model": PROJECT, "threshold": 0.5, "checked_share": 0})
    while service.answer(root, "ann", cat):
        pass
    first = service.call("GET", f"{root}/tasks")["tasks"][0]["id"]
    service.call("POST", f"/tasks/{first}/corrections", {"replaces": cat, "label": dog})

    version = service.freeze(root)
    service.call("POST", f"{version}/tags", {"tag": PROJECT.lower()})
    service.freeze(root, filter={"group": SPEAKER})
    strict = {"groups": [SPEAKER, "Other"], "fail_on": "warn"}
    assert service.export(version, reason=f"{SPEAKER} repeats", **strict)["gate"]["reason"]
    service.quorum("export", "--project", root.rpartition("/")[2], "--version", "v1", "--format", "jsonl",
                   "--fail-on", "none", "--out", service.folder / PROJECT)
    service.finish(root, service.call("POST", f"{version}/report"))
    problem = service.call("GET", f"{version}/report.json")["problems"][0]
    decision = {"problem": problem["id"], "splits": problem["splits"], "reason": f"{SPEAKER} repeats"}
    service.call("POST", f"{version}/accepted-problems", decision)
    service.finish(root, service.call("POST", f"{version}/report"))
    for label in (cat, dog):
        change = {"action": "rename", "labels": [label], "to": f"{label} too", "confirm": True}
        service.call("POST", f"{root}/label-changes", change)
    service.call("POST", f"{root}/import-previews", "\n".join(["text", *MARKERS]).encode(), filename="a.csv")
    wait_for(lambda: "webhook_delivery.payload" in service.columns_with(PROJECT), "a delivery")
    return root


def fill_in(service: Deployment) -> str:
    """A form with a comment, frozen before its label is renamed."""
    questions = [
        {"name": "pet", "kind": "classification", "labels": [PROJECT, "dog"]},
        {"name": "note", "kind": "text", "match": "none"},
        {"name": "breed", "kind": "text", "when": {"pet": ["dog"]}}]
    form = {"fields": [{"name": "text"}], "questions": questions}
    root = service.project(f"{PROJECT} form", {USER: "annotator"}, kind="form", labels=[], form=form)
    service.load(root, [{"text": "Which pet?"}])
    held = service.call("POST", f"{root}/assignments", by=USER)["assignment"]["id"]
    service.call("POST", f"/assignments/{held}/drafts", {"answer": {"pet": PROJECT}}, by=USER)
    service.answer(root, USER, {"pet": PROJECT, "note": f"Says {USER}"})
    service.export(service.freeze(root))
    change = {"action": "rename", "question": "pet", "labels": [PROJECT], "to": f"{PROJECT} too", "confirm": True}
    service.call("POST", f"{root}/label-changes", change)
    return root


def disagree(service: Deployment) -> str:
    """A version that is frozen while the speaker's task is contested, and a question that reopens it later."""
    form = {"fields": [{"name": "text"}], "questions": [{"name": "who", "kind": "text", "match": "answer"}]}
    people = {"ann": "annotator", "bob": "annotator"}
    root = service.project(f"{PROJECT} names", people, kind="form", labels=[], form=form, policy="2/2")
    service.load(root, [{"text": "Who is first?", "group": SPEAKER}, {"text": "Who is next?", "group": "Other"}])
    for name in people:
        service.answer(root, name, {"who": f"{SPEAKER} says {name}"})
        service.answer(root, name, {"who": "nobody"})
    service.freeze(root)
    label = {"action": "label", "label": f'{{"who": "{SPEAKER}"}}', "filter": {"group": SPEAKER}}
    service.call("POST", f"{root}/task-actions", label)
    form["questions"].append({"name": "sure", "kind": "rating", "earlier_tasks": "ask"})
    service.call("PATCH", root, {"form": form})
    return root


def ask_for_offer(service: Deployment) -> str:
    root = service.project(f"{PROJECT} budget", labels=[PROJECT, "dog"])
    service.load(root, [{"text": f"Pet {n}", "prediction": PROJECT, "score": 1} for n in range(30)], model=PROJECT)
    tasks = service.call("PUT", f"{root}/sample", {"share": 0.5})["sample"]["undecided"]
    service.call("POST", f"{root}/task-actions", {"action": "label", "label": PROJECT, "tasks": tasks})
    service.call("POST", f"{root}/offers", {"model": PROJECT, "budget": 0.9})
    return root


def judge(service: Deployment) -> str:
    """A judge whose reason quotes the speaker's text, and a version with its verdicts."""
    labels = [PROJECT, "dog"]
    form = {"fields": [{"name": PROJECT}], "questions": [{"name": "pet", "kind": "classification", "labels": labels}]}
    root = service.project(f"{PROJECT} judge", kind="form", labels=[], form=form, guidelines=f"As {PROJECT} says.")
    strays = [{PROJECT: f"Stray {n}", "group": f"Other {n}"} for n in range(20)]
    service.load(root, [{PROJECT: f"Pet of {SPEAKER}", "group": SPEAKER}, *strays])
    drawn = service.call("PUT", f"{root}/sample", {"share": 0.5})["sample"]["undecided"]
    with ModelServer(lambda request: chat_answer(reason=asked(request), answer={"pet": PROJECT})) as server:
        model = ProjectModel(service.client(), {"id": root.rpartition("/")[2]})
        model.connect(server.url, "chat", name=PROJECT, prompt=PROJECT)
        model.run()
    other = next(task["id"] for task in service.call("GET", f"{root}/tasks")["tasks"] if task["id"] not in drawn)
    label = {"action": "label", "label": f'{{"pet": "{PROJECT}"}}', "tasks": [*drawn, other]}
    service.call("POST", f"{root}/task-actions", label)
    service.freeze(root, judge=PROJECT)
    return root


def plant_speech_results(service: Deployment, root: str) -> None:
    """What a training and a caption job store. test_training.py and test_caption_jobs.py run the real ones."""
    project = root.rpartition("/")[2]
    add_job = f"INSERT INTO job (project, state, created_at, kind, version) SELECT {project}, 'done', 0,"
    service.sql(f"{add_job} 'train', MAX(id) FROM version WHERE project = {project}")
    service.sql(f"""
        INSERT INTO training (job, base_model, result, epochs, learning_rate, train_clips, train_seconds, test_clips,
                              test_seconds, estimated_seconds)
        SELECT id, '{PROJECT}', '{SPEAKER}', 1, 0, 1, 1, 1, 1, 1 FROM job WHERE kind = 'train'""")
    [(job,)] = service.sql("SELECT job FROM training")
    for name in ("config.json", "model.safetensors"):
        service.store(f"models/{job}/0/{name}", SPEAKER.encode())
    service.sql(f"{add_job} 'caption', NULL")
    service.sql(f"""
        INSERT INTO caption_file (job, uploader, model, content_sha256, filename, language, detected_language, cues,
                                  group_name, licence, consent, tracks, transcript, places, warnings)
        SELECT id, {service.ids["lead"]}, '{PROJECT}', '0', {", ".join([f"'{SPEAKER}'"] * 11)}
        FROM job WHERE kind = 'caption'""")


def write_everywhere(service: Deployment, model_url: str, webhook_url: str) -> list[str]:
    talks, notes = transcribe(service, model_url), classify(service, webhook_url)
    pairs = service.project(f"{PROJECT} pairs", kind="pairwise", labels=[])
    service.load(pairs, [{"text": "Which?", "a": SPEAKER, "b": f"not {SPEAKER}", "group": SPEAKER}])
    call = service.project(f"{PROJECT} call", kind="transcription", labels=[])
    service.upload(call, wav(call_samples()), "call.wav")
    service.call("POST", f"{call}/imports", rttm().replace("Ada", SPEAKER).encode(), filename="call.rttm")
    service.upload(call, bursts(2), "shared.wav", cut="whole")
    cues = f"WEBVTT\n\n00:00.000 --> 00:01.200\n<v {SPEAKER}>Hello\n\n00:01.800 --> 00:03.000\n<v Other>Good day\n"
    service.upload(call, cues.encode(), "shared.vtt")
    service.call("POST", f"{talks}/versions", {})
    plant_speech_results(service, talks)
    service.call("POST", f"{talks}/source-language", {"language": f"y-{SPEAKER}", "q": f"{SPEAKER}.wav"})
    ends = {"lowest": f"not {PROJECT}", "highest": PROJECT}
    ratings = service.project(f"{PROJECT} ratings", kind="rating", labels=[], scale_ends=ends)
    config = f'<View><Text name="text" value="$text"/><Choices name="{PROJECT}" toName="text"/></View>'
    ProjectModel(service.client(), {"id": notes.rpartition("/")[2]}).connect(
        model_url, "label-studio", quorum_url=f"{service.visitor.base}/{PROJECT}", label_config=config, automatic=False)
    service.call("POST", "/preferences", {"preferences": {USER.lower(): USER}}, by=USER)
    service.call("POST", "/tokens", {"name": f"{USER}'s laptop", "scopes": ["read"]}, by=USER)
    service.call("POST", f"{talks}/invitations", {"role": "viewer", "name": f"A friend of {USER}"}, by=USER)
    service.call("POST", f"{pairs}/invitations", {"role": "viewer", "name": USER})
    start_upload(service, talks, USER, by=USER)
    return [talks, notes, pairs, ratings, call]


@pytest.mark.slow_variants("postgres")
def test_no_marker_outlives_its_erasure(service):
    declared = inventory()
    with ModelServer(lambda _: (400, {"error": {"message": f"{SPEAKER}?"}})) as model, Receiver() as receiver:
        talks, notes, pairs, ratings, call = write_everywhere(service, model.url, receiver.url)
    form, budget, names, judged = fill_in(service), ask_for_offer(service), disagree(service), judge(service)

    # The declaration is complete and true, and the markers are wherever it expects anything personal.
    columns = {place for place, entry in declared.items() if entry["kind"] == "column"}
    assert service.text_columns() == columns, "Declare every text column in DeclaredTable+All.swift."
    personal = {place for place in columns if declared[place]["holds"] != "nothing personal"}
    marked = service.columns_with("|".join(MARKERS))
    assert not marked - personal, f"Declare what {marked - personal} hold."
    assert not personal - UNREADABLE - marked, f"Put a marker into {personal - UNREADABLE - marked}."
    marked = service.files_with("|".join(MARKERS))
    for name in service.files():
        entry = next((entry for place, entry in declared.items()
                      if entry["kind"] == "file" and fnmatch.fnmatch(name, place)), None)
        assert entry, f"Declare {name} in DeclaredFile+All.swift."
        assert name not in marked or entry["holds"] != "nothing personal"
    backup = service.back_up("backup")

    for root in (talks, notes, pairs, call, names, judged):
        service.erase(root, speaker=SPEAKER)
    for source in service.call("GET", f"{notes}/sources")["sources"]:
        if FILE in source["filename"]:
            service.erase(notes, source=source["id"])
    service.export(f"{notes}/versions/v1")
    assert any(name.startswith("exports/") for name in service.files_with(USER))
    service.quorum("erase", "--user", USER, "--yes")

    def check_people() -> None:
        wait_for(lambda: not service.sql("SELECT 1 FROM erasure_file"), "erased files to be deleted")
        assert service.export(f"{notes}/versions/v1")["state"] == "done"
        assert any(name.startswith("exports/") for name in service.files_with("Text 1 of Other"))
        service.assert_erased(f"{SPEAKER}|{USER}")
        [task] = service.call("GET", f"{talks}/tasks")["tasks"]
        assert [annotation["answer"] for annotation in task["annotations"]] == [KEPT, KEPT]
        assert task["consensus"]["label"] == "kept"
        # The name of a column is a setting of the allocation that used it.
        assert service.columns_with(FILE) == {"allocation.column_name"}

    check_people()
    service.restore(backup)
    check_people()
    for root in (talks, notes, pairs, ratings, call, form, budget, names, judged):
        service.purge(root)
    service.assert_erased("|".join([*MARKERS, KEPT]))


def test_erasure_reaches_what_a_place_holds():
    subjects = {
        "nothing personal": set(), "setting": {"project"}, "identity": {"user"}, "erasure subject": {"speaker"},
        "note": {"speaker", "source", "user", "project"}, "anything": {"speaker", "source", "user", "project"},
    }
    for place, entry in inventory().items():
        needed = subjects.get(entry["holds"], {"speaker", "source", "project"})
        assert needed <= {subject for subject, fate in entry["erasure"].items() if "names them" not in fate}, place
