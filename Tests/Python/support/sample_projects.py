"""Made-up projects of every kind and in every stage, so that each page has something to show."""

import json
import random
from urllib.parse import urlencode

from support.models import ModelServer, ProjectModel, transcribe_as
from support.recordings import recording
from support.server import PASSWORD, wait_for

ANNOTATORS = ["ada", "ben", "cem", "dora"]
# Recorded telephone prompts, what they say, and how somebody might mishear them.
PROMPTS = {
    "conf-onlyperson": ("you are currently the only person in this conference", ("only", "lonely")),
    "vm-nobodyavail": ("nobody is available to take your call at the moment", ("call", "goal")),
    "agent-pass": ("please enter your password followed by the pound key", ("pound", "pond")),
    "conf-getpin": ("please enter the conference pin number", ("pin", "bin")),
    "vm-msgsaved": ("your message has been saved", ("saved", "sent")),
    "queue-thankyou": ("thank you for your patience", ("patience", "patients")),
    "conf-kicked": ("you have been kicked from this conference", ("kicked", "picked")),
    "conf-locked": ("this conference is locked", ("locked", "logged")),
}
TOPICS = [
    "billing", "delivery", "refund", "account", "warranty", "installation", "cancellation", "complaint", "praise",
    "spare parts", "opening hours", "privacy", "discount", "other",
]
REQUESTS = [
    "I was charged twice for order {}, and I would like one of the payments back.",
    "Parcel {} was due on Monday. Can you tell me where it is now?",
    "Die Waschmaschine aus Bestellung {} macht beim Schleudern ungewöhnliche Geräusche.",
    "لم أستلم الطلب رقم {} حتى الآن، متى سيصل؟",
]
RATIOS = {"train": 0.6, "validation": 0.2, "test": 0.2}


def create_sample_projects(site) -> dict[str, int]:
    """Returns the projects' IDs by a short name. "rae" is a reviewer and "vic" a viewer of the first two."""
    for name in ANNOTATORS:
        site.add_annotator(name)
    projects = {"speech": _speech(site), "topics": _topics(site)}
    for name, role in [("rae", "reviewer"), ("vic", "viewer")]:
        site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
        for project in projects.values():
            site.lead.call("POST", f"{_root(project)}/members", {"name": name, "role": role})
    texts = [{"text": text.format(4_100 + index)} for index, text in enumerate(REQUESTS)]
    pairs = [row | {"a": "We are sorry. The money is on its way back to you.", "b": "Call us."} for row in texts]
    for kind, name, rows, settings in [
        ("multilabel", "Moods", texts, {"labels": ["angry", "polite", "urgent"]}),
        ("rating", "Urgency", texts, {"scale": {"lowest": 1, "highest": 5}}),
        ("span", "Orders and dates", texts, {"labels": ["order", "date", "product"]}),
        ("pairwise", "Replies", pairs, {}),
    ]:
        projects[kind] = site.create_project(name, kind=kind, guidelines="Judge only what is written.", **settings)
        _import(site, projects[kind], rows, "items")
    projects["empty"] = site.create_project("Interviews")
    projects["finished"] = site.create_project("Spam", kind="classification", labels=["spam", "fine"], policy="1/1")
    _import(site, projects["finished"], [row | {"annotator": "ada", "label": "fine"} for row in texts], "annotations")
    return {name: project["id"] for name, project in projects.items()}


def create_model_project(site) -> int:
    """A project whose model wrote drafts, failed on a task and reached its limit. Needs `--private-models`."""
    project = site.create_project("Voicemail", chunking={"min": 1, "max": 4, "pause": 0.55})
    site.upload(project, "voicemail.wav", recording(list(PROMPTS), 1))
    with ModelServer(transcribe_as("you are currently the lonely? person in this conference?")) as server:
        server.faults = [None, None, "nonsense"]
        model = ProjectModel(site.lead, project)
        model.connect(server.url, key="sk-sample", prices={"request": 0.25}, limits={"window": 0, "spending": 1})
        model.run()
    model.turn_off_holdout()
    return project["id"]


def _speech(site) -> dict:
    guidelines = "- Word for word, in small letters.\n- Numbers as words: *seven*, not *7*.\n- Only noise: `[noise]`"
    chunking = {"min": 1, "max": 4, "pause": 0.55}
    project = site.create_project("Telephone prompts", guidelines=guidelines, chunking=chunking, match="word")
    for seed in (1, 2):
        site.upload(project, f"prompts-{seed}.wav", recording(list(PROMPTS), seed))
    tasks = site.lead.call("GET", f"{_root(project)}/tasks")["tasks"]
    ordinals = {task["id"]: task["chunk"]["ordinal"] for task in tasks}
    for person, name in enumerate(ANNOTATORS[:3]):
        client = site.visitor.log_in(name)
        for _ in range(9 if person < 2 else 4):
            served = client.call("POST", f"{_root(project)}/assignments")
            task = served["task"]["id"]
            text, (word, misheard) = list(PROMPTS.values())[ordinals[task] % len(PROMPTS)]
            variants = [word, misheard, "[unclear]"] if task % 2 else [word] * 3
            answer = {"answer": text.replace(word, variants[person])}
            client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", answer)
        flag = [{"reason": "question", "note": "Do we write pin or p i n?"}, {"reason": "cut"}, None][person]
        if flag:
            client.call("POST", f"/api/v1/tasks/{task}/flags", flag)
    return project


def _topics(site) -> dict:
    project = site.create_project(
        "Support requests", kind="classification", labels=TOPICS, guidelines="Choose the **main** topic.")
    chance = random.Random(1)
    items = [
        {"id": f"ticket-{number}", "text": REQUESTS[number % 4].format(4_000 + number),
         "group": f"customer-{number % 9}", "channel": ["mail", "chat"][number % 2]}
        for number in range(120)
    ]
    _import(site, project, items, "items")
    answers = [
        item | {"annotator": name, "label": TOPICS[number % 4] if chance.random() < skill else chance.choice(TOPICS)}
        for number, item in enumerate(items[:90])
        for name, skill in [("ada", 0.9), ("ben", 0.45), ("cem", 0.85)]
    ]
    _import(site, project, answers, "annotations")
    predictions = [
        {"id": item["id"], "label": TOPICS[number % 3], "score": round(chance.uniform(0.5, 1), 2)}
        for number, item in enumerate(items)
    ]
    _import(site, project, predictions, "predictions", model="baseline")
    root = _root(project)
    site.lead.call("PUT", f"{root}/spot-checks/share", {"share": 0.5})
    site.lead.call("POST", f"{root}/groups", {"basis": "text", "likeness": 0.5})
    site.lead.call("POST", f"{root}/invitations", {"role": "annotator"})
    site.lead.call("POST", f"{root}/versions", {"ratios": RATIOS, "seed": 0})
    site.lead.call("POST", f"{root}/versions/v1/report")
    site.lead.call("POST", f"{root}/versions/v1/exports", {"format": "jsonl", "fail_on": "none"})
    jobs = lambda: site.lead.call("GET", f"{root}/jobs")["jobs"]  # noqa: E731
    wait_for(lambda: all(job["state"] == "done" for job in jobs()), "the report and the export")
    return project


def _import(site, project: dict, rows: list[dict], kind: str, **query) -> None:
    table = "".join(json.dumps(row) + "\n" for row in rows).encode()
    address = f"{_root(project)}/imports?" + urlencode({"filename": f"{kind}.jsonl", "as": kind} | query)
    site.lead.call("POST", address, table, "application/octet-stream")


def _root(project: dict) -> str:
    return f"/api/v1/projects/{project['id']}"
