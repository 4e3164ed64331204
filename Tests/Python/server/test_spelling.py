"""A reviewer replaces a spelling in all transcripts, after a preview, and can undo it."""

import json

import pytest

from support.cuts import bursts, download
from support.dictation import Dictation
from support.erasure import deployment
from support.meetings import Meetings
from support.review import refused
from support.server import wait_for
from support.timed_talks import Talk, spoken

CELADON = {"find": "sell it on", "replacement": "celadon"}
# What to find, its replacement, and a transcript before and after.
CASES = [
    ("sell it on", "celadon", "Sell it on, or sell it online.", "Celadon, or sell it online."),
    ("don", "Dawn", "Don's kiln, don't abandon (don).", "Dawn's kiln, don't abandon (Dawn)."),
    ("github", "GitHub", "Github-hosted github_token", "GitHub-hosted github_token"),
    ("York", "New York", "York is New York", "New York is New York"),
    ("e\u0301mail", "glaçure", "l’émail, email, émailler", "l’glaçure, email, émailler"),
    ("o'neil", "O’Neill", "Ask O’Neil", "Ask O’Neill"),
    ("3", "three", "3 or 3.5 or 13 or 3.", "three or 3.5 or 13 or three."),
    ("c++", "$1 \\ %", "c++ and ccc", "$1 \\ % and ccc"),
    ("кот", "кит", "Кот, который кот", "Кит, который кит"),
    ("οδός", "δρόμος", "ΟΔΌΣ", "Δρόμος"),
    ("كتب", "قرأ", "كتب في مكتبة", "قرأ في مكتبة"),
    ("कम", "ज़्यादा", "कम कमी कमल", "ज़्यादा कमी कमल"),
    ("青磁", "青瓷", "我喜欢青磁碗。", "我喜欢青瓷碗。"),
    ("ifone", "iPhone", "我用ifone拍照", "我用iPhone拍照"),
]


def action(spelling: dict, **selection) -> dict:
    return {"action": "replace_spelling", "spelling": spelling} | (selection or {"filter": {}})


def replace(project, spelling: dict, **selection) -> dict:
    return project.call("rae", "POST", "/task-actions", action(spelling, **selection))


def preview(project, spelling: dict) -> dict:
    return project.call("rae", "POST", "/spelling-preview", spelling)


def transcribed(crew, *texts: str):
    """Returns a project with one more task than texts, and the ID of each text's task."""
    project = crew.recording(len(texts) + 1, "1/1")
    return project, [project.answer("ann", text)["task"]["id"] for text in texts]


def detail(crew, task: int) -> dict:
    return crew.call("lead", "GET", f"/tasks/{task}")


def unchanged(result: dict) -> dict:
    return {entry["reason"]: entry["count"] for entry in result["unchanged"]}


@pytest.mark.slow
def test_whole_words_are_replaced_in_any_script_as_previewed(crew):
    project, tasks = transcribed(crew, *(case[2] for case in CASES))
    for task, (find, replacement, before, after) in zip(tasks, CASES, strict=True):
        spelling = {"find": find, "replacement": replacement}
        assert preview(project, spelling)["examples"] == [{"task": task, "before": before, "after": after}]
        result = replace(project, spelling)
        assert (result["changed"], result["unchanged"]) == (1, [])
        assert detail(crew, task)["consensus"]["label"] == after
        assert preview(project, spelling)["changed"] == 0


@pytest.mark.slow
def test_case_can_be_matched(crew):
    project, [task] = transcribed(crew, "Mark will mark it")
    replace(project, {"find": "Mark", "replacement": "Marc", "match_case": True})
    assert detail(crew, task)["consensus"]["label"] == "Marc will mark it"


def test_answers_stay_and_undo_restores_the_label_unless_it_was_corrected_since(crew):
    project, [first, second] = transcribed(crew, "a sell it on bowl", "sell it on again")
    before = detail(crew, first)
    result = replace(project, CELADON)
    after = detail(crew, first)
    assert [answer["answer"] for answer in after["annotations"]] == ["a sell it on bowl"]
    assert after["consensus"] == before["consensus"] | {"label": "a celadon bowl"}
    crew.call("lead", "POST", f"/tasks/{second}/corrections", {"label": "celadon glaze", "replaces": "celadon again"})
    undone = project.call("lead", "DELETE", f"/task-actions/{result['id']}")
    assert (undone["undone"], unchanged(undone)) == (1, {"changed_since": 1})
    assert detail(crew, first)["consensus"] == before["consensus"]
    assert detail(crew, second)["consensus"]["label"] == "celadon glaze"


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("database", ["sqlite", "postgres"])
def test_method_support_and_accuracy_outlast_respelling_freezing_and_undo(tmp_path, database):
    with deployment(tmp_path, database) as service:
        project = Dictation(service, policy="2/3", match="word")
        *_, corrected = project.add(
            ["ask Katherine today", "Ask katherine today."],
            ["Katherine has one", "Katherine had won", "Katherine had one"],
            ["nobody else", "nobody else"], ["Katherine sings", "Katherine sings"])
        correction = {"label": "Katherine swims", "replaces": "Katherine sings"}
        service.call("POST", f"/tasks/{corrected}/corrections", correction)

        def state() -> tuple[list[str], dict]:
            """The labels, and all that must not change with them."""
            tasks, version = project.tasks(), project.freeze()["name"]
            rows = project.export(version, "--columns", "all").values()
            return [task["consensus"]["label"] for task in tasks], {
                "labels": [task["consensus"] | {"label": None} for task in tasks],
                "typed": [[answer["answer"] for answer in task["annotations"]] for task in tasks],
                "annotators": project.call("GET", "quality")["annotators"],
                "rows": [(row["id"], row["split"], row["agreement"], row["weight"]) for row in rows],
                "agreed": list(project.export(version, "--min-agreement", "0.75"))}

        def respell(find: str, replacement: str) -> int:
            spelling = {"find": find, "replacement": replacement, "match_case": True}
            result = project.call("POST", "task-actions", action(spelling))
            assert result["changed"] == 3
            return result["id"]

        labels, standing = state()
        frozen = project.export("v1", "--columns", "all")
        first = respell("Katherine", "Catherine")
        assert state() == ([label.replace("Katherine", "Catherine") for label in labels], standing)
        second = respell("Catherine", "Cathryn")
        assert state() == ([label.replace("Katherine", "Cathryn") for label in labels], standing)
        assert project.export("v1", "--columns", "all") == frozen

        assert unchanged(project.call("DELETE", f"task-actions/{first}")) == {"changed_since": 3}
        assert [project.call("DELETE", f"task-actions/{each}")["undone"] for each in (second, first)] == [3, 3]
        assert state() == (labels, standing)
        assert project.freeze()["name"] == "v1"


@pytest.mark.slow
def test_new_spelling_outlasts_its_authors_and_the_undoing_of_an_earlier_correction(crew):
    project = crew.recording(2, "1/1")
    served = project.answer("ann", "sell it on bowl")
    task = served["task"]["id"]
    correction = {"label": "sell it on vase", "replaces": "sell it on bowl"}
    decision = crew.call("lead", "POST", f"/tasks/{task}/corrections", correction)["adjudication"]["id"]
    replace(project, CELADON)
    crew.call("lead", "DELETE", f"/adjudications/{decision}")
    assert [detail(crew, task)["consensus"][field] for field in ("label", "support")] == ["celadon bowl", 1]

    other = project.answer("ann", "sell it on cup")
    replace(project, CELADON)
    with refused(409, ""):
        project.send("ann", "PUT", other, "sell it on mug")
    assert detail(crew, other["task"]["id"])["consensus"]["label"] == "celadon cup"


def test_private_tasks_and_a_models_labels_are_left_and_counted(crew):
    project, tasks = transcribed(crew, "sell it on", "something else")
    [last] = {task["id"] for task in project.tasks()} - set(tasks)
    project.load("predictions", [{"task": last, "model": "m", "label": "sell it on", "score": 1}])
    project.accept_predictions()
    crew.call("ann", "POST", f"/tasks/{tasks[0]}/flags", {"reason": "private"})
    assert preview(project, CELADON) == {"changed": 0, "withheld": 1, "labeled_by_model": 1, "examples": []}
    result = replace(project, CELADON, tasks=[*tasks, last])
    assert unchanged(result) == {"withheld": 1, "labeled_by_model": 1, "no_match": 1}
    assert detail(crew, last)["consensus"]["method"] == "prediction"


@pytest.mark.slow
def test_bad_requests_are_refused(crew):
    project = crew.texts(1)
    for call in (preview, replace):
        with refused(422, "no transcripts"):
            call(project, CELADON)
        with refused(422, "is empty"):
            call(project, CELADON | {"replacement": " "})
        with refused(422, "200"):
            call(project, CELADON | {"find": "a" * 201})
    with refused(422, "and with no other"):
        project.call("rae", "POST", "/task-actions", action(CELADON) | {"action": "discard"})


@pytest.mark.slow
def test_word_times_are_kept(site, tmp_path):
    words = spoken("dip it in _ sell it on _ and wait")
    talk = Talk(site, tmp_path).draft(words, "annotations")
    site.lead.call("POST", f"{talk.root}/task-actions", action(CELADON))
    assert [word[:3] for word in talk.words()] == [*words[:3], ("celadon", words[3][1], words[5][2]), *words[6:]]


@pytest.mark.slow
def test_in_a_form_only_the_transcripts_change(site):
    team = Meetings(site)
    before = json.loads(team.tasks()[0]["consensus"]["label"])
    team.call("lead", "POST", f"{team.path}/task-actions", action({"find": "start", "replacement": "stop"}))
    after = json.loads(team.tasks()[0]["consensus"]["label"])
    assert after == {"turns": before["turns"], "words": ["Shall we <stop> & go?", *before["words"][1:]]}


@pytest.mark.both_databases
@pytest.mark.parametrize("database", ["sqlite", "postgres"])
def test_it_survives_a_crash_leaves_versions_alone_and_is_erased_with_its_tasks(tmp_path, database):
    count = 30
    with deployment(tmp_path, database, QUORUM_MAX_BATCH="1") as service:
        root = service.project("Talk", kind="transcription", labels=[], chunking={"min": 1, "max": 2.5, "pause": 0.3})
        source = service.upload(root, bursts(count, rate=8000), "talk.wav")
        for number in range(count):
            service.answer(root, "lead", f"Vilhelmeena {number}")
        earlier = service.freeze(root)
        spelling = {"find": "Vilhelmeena", "replacement": "Wilhelmina"}
        started = service.call("POST", f"{root}/task-actions", action(spelling))
        service.kill()
        assert started["pending"] > 0
        service.start()
        path = f"{root}/task-actions/{started['id']}"
        wait_for(lambda: service.call("GET", path)["changed"] == count, "the action")

        def exported(version: str) -> str:
            export = f"{version}/exports/{service.export(version)['export_name']}"
            [shard] = service.call("GET", export)["shards"]
            rows = download(service.client(), f"/api/v1{export}/{shard['path']}").splitlines()
            return " ".join(json.loads(row)["text"] for row in rows)

        assert exported(earlier).count("Vilhelmeena") == exported(service.freeze(root)).count("Wilhelmina") == count
        service.erase(root, source=source["id"])
        service.assert_erased("Vilhelmeena|Wilhelmina")
        assert service.call("DELETE", path)["undone"] == 0
