"""Connecting a model tries it."""

import io
import re

import pytest
import soundfile
from playwright.sync_api import expect

from support.browser import log_in
from support.models import ModelServer, ProjectModel
from support.review import Project
from support.site import running_site


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


def respond(request):
    if request.path != "/v1/chat/completions":
        return 404, {"detail": "Not Found"}
    if request.headers.get("Authorization") != "Bearer right":
        return 401, {"error": {"message": "Incorrect API key"}}
    if request.json["model"] != "tiny":
        return 404, {"error": {"message": f"The model `{request.json['model']}` does not exist."}}
    return {"choices": [{"message": {"content": '{"label": "a"}'}, "finish_reason": "stop"}]}


@pytest.mark.slow
def test_a_wrong_address_key_or_name_shows_at_its_field_before_anything_is_saved(site, new_page):
    project = Project.create(site.lead)
    project.import_rows("items", [{"text": "a private letter"}])
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/model")
    page.get_by_role("radio", name="A model that writes suggestions").check()
    url, key, name = (page.get_by_label(label, exact=True) for label in ("Address", "API key", "Model name"))
    connect = page.get_by_role("button", name="Connect", exact=True)
    with ModelServer(respond) as server:
        url.fill(f"{server.url}/wrong")
        key.fill("wrong")
        name.fill("huge")
        for field, message, right in [
            (url, "does not know this address", server.url), (key, "Incorrect API key", "right"),
            (name, "`huge` does not exist", "tiny"),
        ]:
            connect.click()
            expect(field).to_have_accessible_description(re.compile(message))
            assert project.call("GET", "/model")["model"] is None
            field.fill(right)
        connect.click()
        expect(page.locator("h1")).to_contain_text("tiny is connected")
        assert not any(b"private" in request.body for request in server.requests)

        page.get_by_role("button", name="Edit the settings").click()
        name.fill("later")
        save = page.get_by_role("dialog").get_by_role("button", name="Save")
        save.click()
        expect(name).to_have_accessible_description(re.compile("`later` does not exist"))
        page.get_by_label("Save without trying").check()
        save.click()
        expect(page.locator("h1")).to_contain_text("later is connected")


def test_a_speech_model_is_sent_a_second_of_silence(site):
    model = ProjectModel(site.lead, site.create_project("Speech"))
    with ModelServer(lambda _: {"text": ""}) as server:
        draft = {"api": "transcriptions", "url": server.url, "name": "tiny"}
        assert site.lead.call("POST", f"{model.root}/trials", draft) == {"problem": None}
        samples, rate = soundfile.read(io.BytesIO(server.requests[0].form["file"][0]))
        assert (len(samples), rate, samples.any()) == (16_000, 16_000, False)
        server.faults.append("hang up")
        assert site.lead.call("POST", f"{model.root}/trials", draft)["problem"]["code"] == "interrupted"
