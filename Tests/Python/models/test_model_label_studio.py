"""Label Studio's ML backend protocol: with real backends of label-studio-ml, and with a server that sends the rest."""

import base64
import contextlib
import itertools
import json
import os
import re
import socket
import subprocess
import sys
import time
import urllib.parse
import urllib.request
from pathlib import Path
from xml.etree import ElementTree

import pytest

from support.answer_inputs import text_project
from support.cuts import bursts
from support.lifecycle import refusal
from support.models import ModelServer, ProjectModel
from support.site import running_site

AWKWARD = 'R&D <"new">'
MOODS = {"kind": "classification", "labels": ["good", "bad"]}
ENTITIES = {"kind": "span", "labels": ["Ada", AWKWARD]}
ZERO_TO_FOUR = {"kind": "rating", "scale": {"lowest": 0, "highest": 4}}
TONES = ["tone300", "tone400", "tone500"]
names = (f"Backend {number}" for number in itertools.count())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


@contextlib.contextmanager
def real_backend(model: str, folder: Path, **environment: str):
    """Yields the URL of a backend of `label_studio_backend.py`, which logs to `folder / "log"`."""
    script = Path(__file__).parents[1] / "support/label_studio_backend.py"
    environment = os.environ | {"XDG_CACHE_HOME": str(folder), "XDG_DATA_HOME": str(folder)} | environment
    with socket.create_server(("127.0.0.1", 0)) as listener, open(folder / "log", "ab") as log:
        process = subprocess.Popen(
            [sys.executable, "-P", script, model, str(listener.fileno())], pass_fds=[listener.fileno()], cwd=folder,
            env=environment, stdout=log, stderr=log)
        url = f"http://127.0.0.1:{listener.getsockname()[1]}"
    try:
        yield url
    finally:
        process.kill()
        process.wait()


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("keywords")


@pytest.fixture(scope="module")
def keywords(folder):
    with real_backend("Keywords", folder) as url:
        yield url


@pytest.fixture(scope="module")
def pitch(site, tmp_path_factory):
    # A backend that was set up for Label Studio sends that token along with its downloads.
    credentials = {"LABEL_STUDIO_URL": site.base, "LABEL_STUDIO_API_KEY": "from-label-studio"}
    with real_backend("Pitch", tmp_path_factory.mktemp("pitch"), **credentials) as url:
        yield url


def backend(predict, version=lambda: "1") -> ModelServer:
    """A server whose `results` are `predict(tasks)`."""

    def respond(request):
        if request.path.endswith("/setup"):
            return {"model_version": version()}
        return {"results": predict(request.json["tasks"])}

    return ModelServer(respond)


def prediction(type: str, value: dict, name: str = "fixed", **fields) -> dict:
    return {"result": [{"from_name": name, "to_name": "text", "type": type, "value": value}]} | fields


def choice(*labels: str, **fields) -> dict:
    return prediction("choices", {"choices": labels}, **fields)


def all_good(tasks: list[dict]) -> list[dict]:
    return [choice("good") for _ in tasks]


def connected(site, url: str, rows: list, question: dict = MOODS, **settings) -> ProjectModel:
    model = ProjectModel(site.lead, text_project(site, next(names), rows, **question))
    model.connect(url, "label-studio", **settings)
    return model


def drafts(model: ProjectModel) -> list:
    """Each task's suggestion, in order, with lists decoded."""
    texts = [task.get("suggestion") for task in sorted(model.desk(), key=lambda task: task["id"])]
    return [json.loads(text) if text and text.startswith("[") else text for text in texts]


def details(model: ProjectModel) -> list[str]:
    return [failure["problem"]["detail"] for failure in model.failures()]


def counts(run: dict) -> tuple:
    return run["state"], run["predicted"], run["empty"], run["failed"]


def batches(server: ModelServer) -> list[int]:
    return [len(request.json["tasks"]) for request in server.requests if request.path.endswith("/predict")]


def mean_score(model: ProjectModel) -> float | None:
    quality = model.client.call("GET", f"/api/v1/projects/{model.project['id']}/quality")
    return quality["models"][0]["days"][0]["mean_score"]


def view(*tags: str, content: str = '<Text name="text" value="$text"/>') -> str:
    return f"<View>{content}{''.join(tags)}</View>"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("question", "rows", "expected"),
    [
        (MOODS | {"labels": ["good", AWKWARD]}, ["so good", f"for {AWKWARD}", "neither"], ["good", AWKWARD, None]),
        (MOODS | {"kind": "multilabel"}, ["good and bad", "neither"], [["bad", "good"], []]),
        (ZERO_TO_FOUR, ["*", "*****", "no star"], ["0", "4", None]),
        (
            ENTITIES, [f"😀 Ada in {AWKWARD}", "nobody"],
            [[{"start": 2, "end": 5, "label": "Ada"}, {"start": 9, "end": 20, "label": AWKWARD}], []],
        ),
        ({"kind": "pairwise"}, [{"a": "longer", "b": "short"}, {"a": "short", "b": "longer"}], ["a", "b"]),
    ],
    ids=["classification", "multilabel", "rating", "span", "pairwise"],
)
def test_a_real_backend_drafts_texts(site, keywords, question, rows, expected):
    model = connected(site, keywords, rows, question)
    run = model.run()
    assert (run["state"], run["failed"], run["model"]) == ("done", 0, "tiny@INITIAL")
    assert drafts(model) == expected
    assert mean_score(model) == 0.75


@pytest.mark.slow
@pytest.mark.parametrize("question", [{}, {"kind": "classification", "labels": TONES}], ids=["transcript", "label"])
def test_a_real_backend_downloads_the_audio_of_an_upload(site, pitch, question):
    one_tone_a_chunk = {"min": 0.5, "max": 2.5, "pause": 0.2}
    project = site.create_project(next(names), policy="1/1", chunking=one_tone_a_chunk, **question)
    model = ProjectModel(site.lead, project)
    model.connect(pitch, "label-studio")
    site.upload(project, "tones.wav", bursts(3))
    assert counts(model.wait()) == ("done", 3, 0, 0)
    assert drafts(model) == TONES


@pytest.mark.slow
def test_a_real_backend_is_set_up_again_after_a_restart(site, keywords, folder):
    model = connected(site, keywords, ["good, then restart", "bad"], limits={"batch_size": 1})
    assert counts(model.run()) == ("done", 2, 0, 0)
    assert drafts(model) == ["good", "bad"]
    assert "Model is not loaded" in (folder / "log").read_text()


@pytest.mark.slow
def test_an_exception_in_a_real_backend_fails_only_its_task(site, keywords):
    model = connected(site, keywords, ["good", "crash", "bad"])
    assert counts(model.run()) == ("done", 2, 0, 1)
    assert drafts(model) == ["good", None, "bad"]
    assert details(model) == ["ValueError: cannot read this"]


@pytest.mark.slow
def test_the_requests_are_those_of_label_studio(site):
    rows = [{"text": f"Text {number}", "private": "x"} for number in range(5)]
    with backend(all_good) as server:
        model = connected(site, server.url + "/ml/predict", rows, key="ada:pass:word", limits={"batch_size": 2})
        assert counts(model.run()) == ("done", 5, 0, 0)
    setup, predict = server.requests[0], server.requests[-1]
    assert (setup.path, predict.path, batches(server)) == ("/ml/setup", "/ml/predict", [2, 2, 1])
    credentials = "Basic " + base64.b64encode(b"ada:pass:word").decode()
    assert {request.headers["Authorization"] for request in server.requests} == {credentials}
    project, config = setup.json["project"], setup.json["schema"]
    assert re.fullmatch(rf"{model.project['id']}\.\d{{10}}", project)
    assert [tag.get("value") for tag in ElementTree.fromstring(config).iter("Choice")] == ["good", "bad"]
    assert setup.json == {
        "project": project, "schema": config, "hostname": "", "access_token": "", "extra_params": None}
    task = {
        "id": max(task["id"] for task in model.desk()), "project": model.project["id"], "data": {"text": "Text 4"},
        "meta": {}, "is_labeled": False, "annotations": [], "predictions": []}
    assert predict.json == {
        "tasks": [task], "project": project, "label_config": config,
        "params": {"login": None, "password": None, "context": None}}


@pytest.mark.slow
def test_batches_of_long_texts_are_smaller(site):
    with backend(all_good) as server:
        connected(site, server.url, [f"{number} " + "word " * 12_000 for number in range(10)]).run()
    assert batches(server) == [8, 2]


@pytest.mark.slow
def test_every_shape_of_results_is_read_and_a_bad_one_fails_only_its_task(site):
    shapes = [
        ([choice("bad", score=0.2), choice("good", score=0.9), choice("ugly", score=1)], "good"),
        ({"model_version": "1", "predictions": [choice("bad")]}, "bad"),
        (choice("good", score=float("nan"), note='"NaN\\'), "good"),
        (prediction("taxonomy", {"taxonomy": [["bad"]]}), "bad"),
        ([], None),
        (None, None),
        (choice("NaN"), None),
        (choice("good", "bad"), None),
        ({"score": 1}, None),
        (prediction("rectanglelabels", {"x": 1}), None),
    ]
    with backend(lambda _: {"predictions": [shape for shape, _ in shapes]}) as server:
        model = connected(site, server.url, [f"Text {number}" for number in range(len(shapes))])
        assert counts(model.run()) == ("done", 4, 2, 4)
    assert batches(server) == [len(shapes)]
    assert drafts(model) == [draft for _, draft in shapes]
    reasons = ['"NaN" is not a label', "does not answer a classification", 'no list "result"', "rectanglelabels"]
    assert all(reason in detail for reason, detail in zip(reasons, details(model), strict=True))


@pytest.mark.slow
@pytest.mark.parametrize(("score", "stored"), [("0.5", 0.5), (-3.2, None), (87, None)])
def test_only_a_probability_is_kept_as_the_score(site, score, stored):
    with backend(lambda _: [choice("good", score=score)]) as server:
        model = connected(site, server.url, ["Text"])
        assert counts(model.run()) == ("done", 1, 0, 0)
    assert mean_score(model) == stored


@pytest.mark.slow
def test_spans_are_found_however_the_backend_counts(site):
    spans = [{"start": 3, "end": 6, "text": "Ada"}, {"start": 0, "end": 3, "text": "Bob"}, {"start": 2, "end": 99}]
    with backend(lambda _: [prediction("labels", span | {"labels": ["Ada"]}) for span in spans]) as server:
        model = connected(site, server.url, ["😀 Ada!", "😀 Ada?", "😀 Ada."], ENTITIES)
        model.run()
    assert drafts(model) == [[{"start": 2, "end": 5, "label": "Ada"}], None, None]
    assert details(model) == ["a span does not match the text"] * 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("control", "results", "expected"),
    [
        ('<Rating name="r" toName="text" maxRating="4"/>', [{"rating": 0}, {"rating": 4.0}], ["0", "4"]),
        ('<Number name="r" toName="text"/>', [{"number": 2.6}, {"number": 1e300}], ["3", None]),
    ],
    ids=["stars", "number"],
)
def test_ratings_land_on_the_scale(site, control, results, expected):
    with backend(lambda _: [prediction(next(iter(value)), value, "r") for value in results]) as server:
        model = connected(site, server.url, ["One", "Two"], ZERO_TO_FOUR, label_config=view(control))
        model.run()
    assert drafts(model) == expected


@pytest.mark.slow
def test_a_backend_that_reads_only_the_first_task_gets_them_one_by_one(site):
    with backend(lambda tasks: [choice(tasks[0]["data"]["text"].split()[0])]) as server:
        model = connected(site, server.url, ["good 1", "bad 2", "bad 3", "good 4"], limits={"batch_size": 2})
        assert counts(model.run()) == ("done", 4, 0, 0)
    assert batches(server) == [2, 1, 1, 1, 1]
    assert drafts(model) == ["good", "bad", "bad", "good"]


@pytest.mark.slow
def test_results_are_not_shifted_when_a_backend_leaves_tasks_out(site):
    def predict(tasks):
        return [choice(task["data"]["text"]) for task in tasks if task["data"]["text"] != "unsure"]

    with backend(predict) as server:
        model = connected(site, server.url, ["unsure", "good", "bad"])
        assert counts(model.run()) == ("done", 2, 1, 0)
    assert drafts(model) == [None, "good", "bad"]


@pytest.mark.slow
def test_a_backend_that_leaves_tasks_out_gets_only_one_batch(site):
    with backend(lambda tasks: all_good(tasks)[len(tasks) > 1:]) as server:
        model = connected(site, server.url, list("ABCDEF"), limits={"batch_size": 3})
        assert counts(model.run()) == ("done", 6, 0, 0)
    assert batches(server) == [3] + [1] * 6


@pytest.mark.slow
def test_each_link_to_audio_has_a_file_name_of_its_own(site):
    """The SDK caches a download under its file name and 32 bits of its URL's hash."""
    names = []

    def predict(tasks):
        for url in (task["data"]["audio"] for task in tasks):
            names.append(urllib.parse.urlsplit(url).path.rpartition("/")[2])
            for link in (url, url.replace(f"/{names[-1]}", "/audio.flac")):
                with urllib.request.urlopen(link) as response:
                    assert response.read(4) == b"fLaC"
        return [None] * len(tasks)

    project = site.create_project("Links", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(2))
    model = ProjectModel(site.lead, project)
    with backend(predict) as server:
        model.connect(server.url, "label-studio", quorum_url=site.base)
        assert counts(model.run()) == ("done", 0, 2, 0)
    assert len(set(names)) == 2 and all(name.endswith(".flac") for name in names)


@pytest.mark.slow
def test_a_new_version_of_the_backend_predicts_again(site):
    versions = [f"/models/{'long ' * 20}\n{number}" for number in (1, 2)]
    with backend(all_good, lambda: versions[0]) as server:
        model = connected(site, server.url, ["Text"])
        runs = [model.run(), model.run()]
        versions.pop(0)
        runs.append(model.run())
    assert [run["predicted"] for run in runs] == [1, 0, 1]
    assert all(re.fullmatch(r"tiny@/models/long-[\w-]{47}", run["model"]) for run in runs)


@pytest.mark.slow
@pytest.mark.parametrize("version", [itertools.count().__next__, lambda: int(time.time())], ids=["counter", "clock"])
def test_a_version_that_changes_at_every_setup_is_ignored(site, version):
    with backend(all_good, version) as server:
        model = connected(site, server.url, ["Text"])
        assert [(run["model"], run["predicted"]) for run in (model.run(), model.run())] == [("tiny", 1), ("tiny", 0)]


@pytest.mark.slow
def test_a_setup_that_breaks_off_within_a_run_costs_nothing(site):
    with backend(all_good) as server:
        model = connected(site, server.url, ["Text"], version="1", prices={"request": 1})
        server.faults = [None, (500, {"detail": "Model is not loaded"}), "half"]
        run = model.run()
    assert [request.path for request in server.requests] == ["/setup", "/predict", "/setup", "/setup", "/predict"]
    assert (counts(run), run["usage"]["cost"]) == (("done", 1, 0, 0), 1)


@pytest.mark.slow
def test_a_configuration_names_the_fields_the_control_and_the_labels(site):
    config = view(
        '<Header value="By $author, $year$missing"/>',
        '<Choices name="spam" toName="review"><Choice value="yes"/></Choices>',
        '<Taxonomy name="mood" toName="review"><Choice value="Mood" alias="m">',
        '<Choice value="good" alias="&amp;"/><Choice value="Poor" alias="bad"/></Choice></Taxonomy>',
        content='<Text name="review" value="$body"/>')
    spam = choice("yes", name="spam")["result"]
    moods = [prediction("taxonomy", {"taxonomy": [["m", alias]]}, "mood")["result"] for alias in ("&", "bad")]
    rows = [{"text": text, "author": "Ada", "year": 1843, "private": "x"} for text in ("Fine", "Dull")]
    with backend(lambda _: [{"result": spam + mood} for mood in moods]) as server:
        model = connected(site, server.url, rows, label_config=config)
        model.run()
    request = server.requests[-1].json
    assert request["label_config"] == config
    assert request["tasks"][0]["data"] == {"body": "Fine", "author": "Ada", "year": 1843, "missing": ""}
    assert drafts(model) == ["good", "bad"]


@pytest.mark.slow
def test_a_configuration_gets_the_prompt_of_a_pair_and_the_labels_that_it_leaves_open(site):
    texts = "".join(f'<Text name="{name}" value="${name}"/>' for name in ("prompt", "left", "right"))
    pairs = view('<Pairwise name="best" toName="left,right"/>', content=texts)
    options = view('<Choices name="mood" toName="text" value="$options"/>')
    with backend(lambda _: []) as server:
        rows = [{"text": "Why?", "a": "A", "b": "B"}]
        connected(site, server.url, rows, {"kind": "pairwise"}, label_config=pairs).run()
        assert server.requests[-1].json["tasks"][0]["data"] == {"prompt": "Why?", "left": "A", "right": "B"}
        connected(site, server.url, ["Text"], label_config=options).run()
        assert server.requests[-1].json["tasks"][0]["data"]["options"] == [{"value": "good"}, {"value": "bad"}]


@pytest.mark.slow
def test_a_text_is_not_sent_under_a_configuration_for_audio(site):
    config = view('<Choices name="mood" toName="audio"/>', content='<Audio name="audio" value="$audio"/>')
    with backend(all_good) as server:
        model = connected(site, server.url, ["Text"], label_config=config)
        assert counts(model.run()) == ("done", 0, 0, 1)
    assert (batches(server), details(model)) == ([], ["the labeling configuration is not for text"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("question", "config", "error"),
    [
        (MOODS, "<View>\n<Text></View>", "not valid XML; correct line 2"),
        (MOODS, '<!DOCTYPE View [<!ENTITY a "b">]><View/>', "has a DOCTYPE"),
        (MOODS, view('<TextArea name="a" toName="text"/>'), "add one of these: <Choices>, <Taxonomy>"),
        (MOODS, view('<Choices name="a" toName="image"/>'), "must refer to the task's content"),
        (MOODS, view('<Choices name="a" toName="text"><Choice value="Good"/></Choices>'), "has the label ..Good"),
        (ZERO_TO_FOUR, view('<Rating name="a" toName="text" maxRating="10"/>'), "set maxRating to 5"),
        ({"kind": "transcription"}, view('<TextArea name="a" toName="text"/>'), "such as <Audio"),
        ({"kind": "pairwise"}, view('<Pairwise name="a" toName="text,text"/>'), "text1.*text2"),
    ],
    ids=["xml", "doctype", "control", "object", "label", "stars", "medium", "pair"],
)
def test_a_configuration_that_does_not_fit_the_project_is_refused(site, question, config, error):
    model = ProjectModel(site.lead, site.create_project(next(names), **question))
    with backend(all_good) as server, refusal(422, error):
        model.connect(server.url, "label-studio", label_config=config)
