"""Chat models and recognisers that answer a form."""

import base64
import io
import json
import math
import re
import subprocess
from xml.etree import ElementTree

import jsonschema
import pytest
from PIL import Image
from playwright.sync_api import expect

from support.browser import log_in
from support.cuts import bursts
from support.forms import FormTeam, choice
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.program import quorum_binary
from support.review import refused
from support.site import running_site


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


def chat(answer, **probabilities: float) -> ModelServer:
    """A model that gives `answer(message)`, and is sure of all words but these."""

    def respond(request):
        reply = {"reason": "It is so.", "answer": answer(request.json["messages"][-1]["content"])}
        jsonschema.validate(reply, request.json["response_format"]["json_schema"]["schema"])
        text = json.dumps(reply)
        tokens = [
            {"token": word, "logprob": math.log(probabilities.get(word, 1))} for word in re.findall(r"\w+|\W", text)
        ]
        return {"choices": [{"message": {"content": text}, "logprobs": {"content": tokens}, "finish_reason": "stop"}]}

    return ModelServer(respond)


def model_of(team: FormTeam) -> ProjectModel:
    return ProjectModel(team.site.lead, {"id": team.id})


def suggestions(team: FormTeam, server: ModelServer, api: str = "chat") -> list[dict]:
    model = model_of(team)
    model.connect(server.url, api)
    assert model.run()["problem"] is None and model.failures() == []
    return [json.loads(task["suggestion"]) for task in model.desk()]


def quorum(team: FormTeam, *arguments) -> None:
    command = [quorum_binary(), *arguments, "--data", team.site.data, "--project", str(team.id)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_chat_model_answers_the_whole_form(site):
    team = FormTeam(
        site,
        [
            choice("safe", title="Is it safe?", label_descriptions={"no": "It harms."}),
            choice("grave", when={"safe": ["no"]}),
            {"name": "names", "kind": "span", "labels": ["person"], "on": "reply"},
            {"name": "fame", "kind": "rating", "each": "names"},
            {"name": "gist", "kind": "text"},
            choice("odd", optional=True),
            {"name": "note", "kind": "text", "match": "none"},
        ],
        [{"text": "Who?", "reply": "Ada met Bo", "secret": "x"}],
        [{"name": "text"}, {"name": "reply"}],
    )
    quotes = [{"text": name, "occurrence": 1, "label": "person"} for name in ("Bo", "Nobody", "Ada")]
    answer = {"safe": "yes", "grave": "no", "names": quotes, "fame": [1, 3, 5], "gist": "They met.", "odd": None}
    with chat(lambda _: answer) as server:
        assert suggestions(team, server) == [
            {
                "safe": "yes",
                "fame": [5, 1],
                "gist": "They met.",
                "names": [{"start": 0, "end": 3, "label": "person"}, {"start": 8, "end": 10, "label": "person"}],
            }
        ]
    system, user = (message["content"] for message in server.requests[0].json["messages"])
    assert json.loads(user) == {"text": "Who?", "reply": "Ada met Bo"}
    assert "Is it safe?" in system and '"no": It harms.' in system


def test_swapped_sides_are_swapped_back(site):
    team = FormTeam(
        site,
        [
            {"name": "item", "kind": "pairwise", "options": "replies"},
            choice("fine", each="replies"),
            {"name": "field", "kind": "pairwise", "options": ["old", "new"]},
        ],
        [{"text": f"Task {n}", "replies": ["good", "bad"], "old": "bad", "new": "good"} for n in range(10)],
    )
    orders = set()

    def judge(message):
        fields = json.loads(message)
        replies = fields["replies"]
        orders.add((replies[0], fields["A"]))
        fine = ["yes" if reply == "good" else "no" for reply in replies]
        return {"item": ["first", "second"][replies.index("good")], "fine": fine, "field": place(fields, "good")}

    with chat(judge) as server:
        suggestions(team, server)
    team.release("lead")
    for _ in range(10):
        [served] = team.take("ann")
        suggestion = served["task"]["suggestion"]
        assert json.loads(suggestion) == {"item": "a", "fine": ["yes", "no"], "field": "b"}
        team.send("ann", "POST", served, suggestion)
    assert orders == {("good", "bad"), ("bad", "good")}


def place(fields: dict, text: str) -> str:
    """The name under which a model sees a text."""
    return next(name for name, value in fields.items() if value == text)


def compared(site, *questions) -> FormTeam:
    rows = [{"prompt": f"Task {n}", "chosen": "good", "rejected": "bad"} for n in range(10)]
    fields = [{"name": "prompt"}, {"name": "chosen", "title": "Tuned"}, {"name": "rejected", "title": "Baseline"}]
    return FormTeam(site, questions, rows, fields)


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", ["pairwise", "ranking"])
def test_a_model_is_blind_to_the_names_of_compared_fields(site, kind):
    team = compared(
        site, {"name": "better", "kind": kind, "options": ["chosen", "rejected"]},
        {"name": "chosen_stars", "title": "How good is it?", "kind": "rating", "about": "chosen"})

    def judge(message):
        good, bad = (place(json.loads(message), text) for text in ("good", "bad"))
        assert f'This is about "{good}"' in server.requests[-1].json["messages"][0]["content"]
        return {"better": good if kind == "pairwise" else [[good], [bad]], "question_2": 5}

    with chat(judge) as server:
        suggestions(team, server)
    assert not re.search("chosen|rejected|Tuned|Baseline", json.dumps([request.json for request in server.requests]))
    shown = {tuple(json.loads(request.json["messages"][-1]["content"]).items())[1] for request in server.requests}
    assert shown == {("A", "good"), ("A", "bad")}
    team.release("lead")
    for served in team.take("ann", 10):
        expected = {"better": "a" if kind == "pairwise" else [[0], [1]], "chosen_stars": 5}
        assert json.loads(served["task"]["suggestion"]) == expected


@pytest.mark.slow
@pytest.mark.parametrize(("names", "shown"), [
    (["reply_a", "reply_b"], ["reply_a", "reply_b"]),
    (["tuned_a", "base_b"], ["A", "B"]), (["v_1", "v_2"], ["A", "B"])])
def test_only_names_that_differ_in_a_letter_stay(site, names, shown):
    fields = [{"name": "prompt"}, {"name": names[0], "title": "Tuned"}, {"name": names[1], "title": "Baseline"}]
    rows = [{"prompt": f"Task {n}", names[0]: "good", names[1]: "bad"} for n in range(10)]
    team = FormTeam(site, [{"name": "better", "kind": "pairwise", "options": names}], rows, fields)
    with chat(lambda message: {"better": place(json.loads(message), "good")}) as server:
        suggestions(team, server)
    for request in server.requests:
        assert set(json.loads(request.json["messages"][-1]["content"])) == {"prompt", *shown}
        assert not re.search("Tuned|Baseline", json.dumps(request.json))
    team.release("lead")
    assert {json.loads(served["task"]["suggestion"])["better"] for served in team.take("ann", 10)} == {"a"}


@pytest.mark.slow
@pytest.mark.parametrize(("title", "name"), [
    ("Is chosen polite?", "chosen"), ("Is Tuned polite?", "A"), ("Is A polite?", "A")])
def test_a_compared_field_that_another_question_names_stays_recognisable(site, title, name):
    better = {"name": "better", "kind": "pairwise", "options": ["chosen", "rejected"]}
    team = compared(site, better, choice("polite", title=title))
    with chat(lambda _: {"better": name, "polite": "yes"}) as server:
        suggestions(team, server)
    for request in server.requests:
        system, user = (message["content"] for message in request.json["messages"])
        assert json.loads(user)[name] == "good" and f'"{name}": Tuned' in system


@pytest.mark.slow
def test_pictures_are_sent_in_a_trial_and_in_a_run(site):
    file = io.BytesIO()
    Image.new("RGB", (8, 8), "red").save(file, "PNG")
    url = "data:image/png;base64," + base64.b64encode(file.getvalue()).decode()
    team = FormTeam(
        site, [choice("red")], [{"text": "Red?", "photo": url}], [{"name": "text"}, {"name": "photo", "type": "image"}]
    )
    with chat(lambda _: {"red": "yes"}) as server:
        trial = team.call(
            "lead", "POST", f"{team.path}/model/trials", {"api": "chat", "url": server.url, "name": "tiny"}
        )
        assert trial == {"problem": None} and suggestions(team, server) == [{"red": "yes"}]
    made_up, real = (request.json["messages"][-1]["content"][1]["image_url"]["url"] for request in server.requests)
    assert real == url and Image.open(io.BytesIO(base64.b64decode(made_up.split(",")[1]))).getbbox() is None


@pytest.mark.slow
def test_a_recogniser_fills_the_transcript(site, tmp_path):
    team = FormTeam(
        site,
        [choice("noisy"), {"name": "said", "kind": "transcription"}],
        (),
        [{"name": "clip", "type": "audio"}],
        chunking={"min": 0.5, "max": 2.5, "pause": 0.2},
    )
    recording, out = tmp_path / "tones.wav", tmp_path / "out.jsonl"
    recording.write_bytes(bursts(2))
    site.upload({"id": team.id}, recording.name, recording.read_bytes())
    with ModelServer(transcribe_tones) as server:
        answers = suggestions(team, server, "transcriptions")
        quorum(team, "predict", recording, "--out", out, "--model", "other", "--endpoint", server.url)
    assert answers[0]["said"].startswith("tone")
    assert [{"said": json.loads(line)["said"]} for line in out.read_text().splitlines()] == answers
    team.import_table(out.read_text().replace("tone", "beep"), "filename=out.jsonl&as=predictions")
    team.release("lead")
    assert json.loads(team.take("ann")[0]["task"]["suggestion"])["said"].startswith("beep")


def test_a_protocol_that_cannot_answer_is_refused(site):
    team = FormTeam(site, [choice("same")], (), [{"name": name, "type": "audio"} for name in ("one", "two")])
    with chat(dict) as server:
        for api, words in {
            "chat": "other recordings",
            "transcriptions": "no transcript",
            "label-studio": "further recordings",
        }.items():
            with refused(422, words):
                model_of(team).connect(server.url, api)


@pytest.mark.slow
def test_the_command_resumes_and_its_rows_import(site, tmp_path):
    rows = [{"dialog": [{"role": "user", "content": "Hi"}], "reply": reply} for reply in ("Hello", "Bye")]
    team = FormTeam(
        site,
        [choice("label"), {"name": "stars", "kind": "rating"}, choice("grave", when={"label": ["no"]})],
        rows,
        [{"name": "dialog", "type": "chat"}, {"name": "reply"}],
        dispatch={"prefill": True},
    )
    table, out = tmp_path / "rows.jsonl", tmp_path / "out.jsonl"
    table.write_text("".join(json.dumps(row) + "\n" for row in rows))
    with chat(lambda _: {"label": "yes", "stars": 4, "grave": "no"}, yes=0.9, no=0.1, **{"4": 0.6}) as server:
        for _ in range(2):
            quorum(team, "predict", table, "--out", out, "--model", "tiny", "--endpoint", server.url)
    assert len(server.requests) == 2
    assert [json.loads(line)["score"] for line in out.read_text().splitlines()] == pytest.approx([0.6, 0.6])
    team.import_table(out.read_text(), "filename=out.jsonl&as=predictions")
    assert [task["suggestion"] for task in model_of(team).desk()] == ['{"label":"yes","stars":4}'] * 2


@pytest.mark.slow(release=True)
def test_the_page_offers_the_protocols_of_a_form(site, new_page):
    team = FormTeam(site, [{"name": "said", "kind": "transcription"}], (), [{"name": "clip", "type": "audio"}])
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/model")
    expect(page.get_by_label("Protocol").locator("option")).to_contain_text(["transcriptions", "chat"])
    with chat(lambda _: {"said": "Nothing"}) as server:
        page.get_by_label("Protocol").select_option("chat")
        page.get_by_label("Address", exact=True).fill(server.url)
        page.get_by_label("Model name").fill("tiny")
        page.get_by_role("button", name="Connect", exact=True).click()
        expect(page.locator("h1")).to_contain_text("tiny is connected")


@pytest.mark.slow
def test_a_chat_model_ranks_and_chooses(site):
    team = FormTeam(
        site,
        [
            {"name": "order", "kind": "ranking", "options": "replies"},
            {"name": "sides", "kind": "ranking", "options": ["old", "new"], "ties": False},
            {"name": "needs", "kind": "ranking", "labels": ["speed", "price"]},
            {"name": "turn", "kind": "classification", "options": "dialog"},
            {"name": "fine", "kind": "multilabel", "options": ["old", "new"]},
            {"name": "fault", "kind": "classification", "labels": ["Style/Odd", "Sense"], "match": "path"},
        ],
        [
            {"dialog": [{"role": "user", "content": text} for text in (f"Hi {n}", "Bye")]}
            | {"replies": ["bad", "poor", "good"], "old": "x", "new": "y"}
            for n in range(10)
        ],
        [{"name": "dialog", "type": "chat"}, {"name": "replies", "list": True}, {"name": "old"}, {"name": "new"}],
    )
    same, places = {"needs": [["price"], ["speed"]], "fault": "Style"}, set()

    def judge(message):
        fields = json.loads(message)
        number = {text: key for key, text in fields["replies"].items()}
        places.add((number["good"], fields["dialog"]["2"]["content"]))
        order = [[number["good"]], [number["bad"], number["poor"]]]
        old, new = place(fields, "x"), place(fields, "y")
        return same | {"order": order, "sides": [new, old], "turn": "2", "fine": [new, new]}

    with chat(judge) as server:
        suggestions(team, server)
    team.release("lead")
    for _ in range(10):
        [served] = team.take("ann")
        suggestion = served["task"]["suggestion"]
        assert json.loads(suggestion) == same | {"order": [[2], [0, 1]], "sides": [[1], [0]], "turn": 1, "fine": [1]}
        team.send("ann", "POST", served, suggestion)
    assert places == {("1", "Bye"), ("3", "Bye")}


@pytest.mark.slow
def test_links_follow_their_quotes(site):
    team = FormTeam(
        site,
        [
            {"name": "names", "kind": "span", "labels": ["person"]},
            {"name": "links", "kind": "relations", "on": "names", "labels": ["met"]},
            {"name": "needs", "kind": "relations", "on": "steps"},
        ],
        [{"text": "Ada met Bo", "steps": ["Go", "Greet"]}],
    )
    quotes = [{"text": name, "occurrence": 1, "label": "person"} for name in ("Bo", "Nobody", "Ada")]
    links = [{"from": 3, "to": to, "label": "met"} for to in (1, 2, 3, 9)]
    with chat(lambda _: {"names": quotes, "links": links, "needs": [{"from": 2, "to": 1}]}) as server:
        [found] = suggestions(team, server)
    assert (found["links"], found["needs"]) == ([{"from": 0, "to": 1, "label": "met"}], [{"from": 1, "to": 0}])


def speakers(site, *more, **settings) -> FormTeam:
    turns = [
        {"name": "turns", "kind": "segments", **settings},
        {"name": "words", "kind": "transcription", "each": "turns"},
    ]
    team = FormTeam(site, [*turns, *more], (), [{"name": "clip", "type": "audio"}], chunking={"min": 15, "max": 30})
    site.upload({"id": team.id}, "tones.wav", bursts(2))
    return team


def spoken(answer: dict) -> list[tuple]:
    return [
        (turn["start"], turn["end"], turn.get("speaker") or turn["label"], words)
        for turn, words in zip(answer["turns"], answer["words"], strict=True)
    ]


@pytest.mark.slow
def test_timed_words_become_segments(site, tmp_path):
    team, recording, out = speakers(site), tmp_path / "tones.wav", tmp_path / "out.jsonl"
    recording.write_bytes(bursts(2))
    times = {"Well": (0, 0.2), "hello": (0.2, 0.5), "So": (0.5, 0.7), "long": (2.5, 2.5)}
    words = [{"word": word, "start": start, "end": end} for word, (start, end) in times.items()]
    with ModelServer(lambda _: {"text": "Well, hello. So long", "words": words}) as server:
        [found] = suggestions(team, server, "transcriptions")
        quorum(team, "predict", recording, "--out", out, "--model", "other", "--endpoint", server.url)
    assert spoken(found) == [(0, 500, "S1", "Well, hello."), (500, 700, "S1", "So"), (2500, 2510, "S1", "long")]
    team.import_table(out.read_text().replace("So", "Not"), "filename=out.jsonl&as=predictions")
    team.release("lead")
    assert json.loads(team.take("ann")[0]["task"]["suggestion"]) == found | {"words": ["Well, hello.", "Not", "long"]}


@pytest.mark.slow
def test_a_diarising_model_names_the_speakers(site):
    def respond(request):
        if (request.form["response_format"], request.form.get("chunking_strategy")) != (["diarized_json"], ["auto"]):
            return 400, {"error": {"message": "response_format is not compatible with this model"}}
        turns = [(0.8, 1.5, "B", " Yes."), (-0.02, 1, "A", " Ready?")]
        return {
            "text": "Ready? Yes.",
            "segments": [{"start": a, "end": b, "speaker": c, "text": d} for a, b, c, d in turns],
        }

    with ModelServer(respond) as server:
        [found] = suggestions(speakers(site), server, "transcriptions")
    assert spoken(found) == [(0, 1000, "A", "Ready?"), (800, 1500, "B", "Yes.")]


@pytest.mark.slow
def test_a_backend_labels_regions_which_other_models_cannot(site):
    team = speakers(site, labels=["agent", "caller"])
    regions = [
        {"id": who, "from_name": name, "type": kind, "value": {"start": start, "end": 1.5, member: [value]}}
        for start, who, text in [(1, "caller", "Hi"), (0.25, "agent", "Hello")]
        for name, kind, member, value in [
            ("labels", "labels", "labels", who),
            ("transcription", "textarea", "text", text),
        ]
    ]
    with ModelServer(lambda _: {"results": [{"result": regions}]}) as server:
        for api, words in {"chat": "cannot mark segments", "transcriptions": "cannot choose the labels"}.items():
            with refused(422, words):
                model_of(team).connect(server.url, api)
        [found] = suggestions(team, server, "label-studio")
    assert spoken(found) == [(250, 1500, "agent", "Hello"), (1000, 1500, "caller", "Hi")]
    assert '<Label value="agent"/>' in server.requests[-1].json["label_config"]


@pytest.mark.slow
def test_times_are_never_made_up(site):
    team = speakers(site, choice("noisy"))
    with ModelServer(lambda _: {"text": "Hello"}) as server:
        model_of(team).connect(server.url, "transcriptions", name="untimed")
        assert "no times" in str([model_of(team).run(), model_of(team).failures()])
    with chat(lambda _: {"noisy": "no"}) as server:
        assert suggestions(team, server) == [{"noisy": "no"}]


@pytest.mark.slow
def test_a_label_studio_backend_answers_each_question_of_a_form(site):
    questions = [
        choice("safe"),
        {"name": "stars", "kind": "rating"},
        {"name": "names", "kind": "span", "labels": ["person"]},
    ]
    team = FormTeam(site, [*questions, {"name": "note", "kind": "text", "match": "none", "optional": True}])
    values = {
        "Choices": {"choices": ["no"]},
        "Rating": {"rating": 4},
        "Labels": {"start": 0, "end": 3, "labels": ["person"]},
    }

    def respond(request):
        if request.path == "/setup":
            return {"model_version": "1"}
        controls = [tag for tag in ElementTree.fromstring(request.json["label_config"]) if tag.get("toName")]
        result = [{"from_name": tag.get("name"), "to_name": tag.get("toName"), "type": tag.tag.lower(),
                   "value": values[tag.tag]} for tag in controls]
        return {"results": [{"result": result} for _ in request.json["tasks"]]}

    with ModelServer(respond) as server:
        assert suggestions(team, server, "label-studio") == [
            {"safe": "no", "stars": 4, "names": [{"start": 0, "end": 3, "label": "person"}]}]


@pytest.mark.slow
def test_each_question_is_prefilled_by_the_latest_model_that_answered_it(site):
    team = FormTeam(
        site, [choice("safe"), choice("kind"), {"name": "stars", "kind": "rating"}], dispatch={"prefill": True}
    )
    [task] = team.tasks()
    for model, answer in [("old", {"safe": "no", "kind": "no"}), ("judge", {"stars": 2}), ("new", {"safe": "yes"})]:
        team.import_rows([{"task": task["id"]} | answer], f"&as=predictions&model={model}")
    [served] = model_of(team).desk()
    assert json.loads(served["suggestion"]) == {"safe": "yes", "kind": "no", "stars": 2}


@pytest.mark.slow
def test_a_schema_has_at_most_a_thousand_labels_in_all(site):
    labels = [f"label {number}" for number in range(600)]
    team = FormTeam(site, [choice(name, labels=labels) for name in ("one", "two")])
    answer = {"one": labels[1], "two": labels[599]}
    with chat(lambda _: answer) as server:
        assert suggestions(team, server) == [answer]
    assert json.dumps(server.requests[-1].json["response_format"]).count('"label ') <= 1000
