"""Annotators flag tasks and ask questions, experts reply, and nobody learns another annotator's vote."""

import subprocess

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.program import quorum_binary
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site

TEXTS = b"Is this one so?\n\nIs this one so too?\n"
MARKUP = "<img src=x> fifteen or fifty?"


def test_a_conversation_is_private_unless_an_expert_shares_a_reply(tmp_path, database):
    with Server(tmp_path / "data", database) as visitor:
        account = {"token": set_up_token(tmp_path / "data"), "name": "lead", "password": PASSWORD}
        site = Site(visitor, Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"]))
        for name in ("ada", "ben", "cem"):
            site.add_annotator(name)
        project = site.create_project("Flags", kind="classification", labels=["x", "y"])
        site.upload(project, "texts.txt", TEXTS)
        root = f"/api/v1/projects/{project['id']}"
        ada, ben, cem = (visitor.log_in(name) for name in ("ada", "ben", "cem"))
        (task,) = {person.call("POST", f"{root}/assignments")["task"]["id"] for person in (ada, ben)}

        question = {"reason": "question", "note": MARKUP}
        flag = ada.call("POST", f"/api/v1/tasks/{task}/flags", question)
        assert ada.call("POST", f"/api/v1/tasks/{task}/flags", question) == flag
        comments = f"{root}/flags/{flag['id']}/comments"
        site.lead.call("POST", comments, {"text": "Only for Ada"})
        site.lead.call("POST", comments, {"text": "For everybody", "shared": True})

        (own,) = ada.call("GET", f"{root}/flags")["flags"]
        assert [comment["text"] for comment in own["comments"]] == [MARKUP, "Only for Ada", "For everybody"]
        assert ben.call("GET", f"{root}/flags")["flags"] == []
        assert [note["text"] for note in ben.call("GET", f"/api/v1/tasks/{task}/notes")["notes"]] == ["For everybody"]
        for person, path, body, status in [
            (ben, comments, {"text": "It is x"}, 404),
            (ada, comments, {"text": "It is x", "shared": True}, 422),
            (ada, f"/api/v1/tasks/{task}/flags", {"reason": "other", "note": " "}, 422),
            (cem, f"/api/v1/tasks/{task}/flags", {"reason": "cut"}, 403),
        ]:
            with pytest.raises(AssertionError, match=f": {status} "):
                person.call("POST", path, body)

        site.lead.call("PUT", f"{root}/flags/{flag['id']}/resolution")
        assert site.lead.call("GET", f"{root}/counts")["flags"] == 0
        assert ada.call("POST", comments, {"text": "One more thing"})["resolved_at"] is None
        assert site.lead.call("GET", f"{root}/counts")["flags"] == 1

        command = [quorum_binary(), "person", "--user", "ada", "--data", tmp_path / "data", *database]
        personal_data = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        assert "One more thing" in personal_data and "Only for Ada" not in personal_data

        (source,) = site.lead.call("GET", f"{root}/sources")["sources"]
        site.lead.call("POST", f"{root}/erasures", {"source": source["id"], "confirm": True})
        assert site.lead.call("GET", f"{root}/flags")["flags"] == []


@pytest.mark.slow
def test_a_question_goes_from_the_desk_to_the_lead_and_back(site, new_page):
    site.add_annotator("ada")
    project = site.create_project("Questions")
    site.upload_speech(project)
    desk, lead = new_page(site.base), new_page(site.base)
    log_in(desk, "ada", f"/annotate/{project['id']}")
    answer = desk.get_by_role("main").locator("textarea")
    expect(answer).to_be_focused()
    desk.keyboard.type("four")
    desk.keyboard.press("Alt+KeyF")
    desk.keyboard.press("5")
    desk.keyboard.type(MARKUP)
    desk.keyboard.press("Enter")
    expect(desk.get_by_text("Your question was sent.")).to_be_visible()
    expect(answer).to_have_value("four")

    log_in(lead, "lead", f"/projects/{project['id']}/review?show=flags")
    expect(lead.get_by_role("heading", name="An annotator has a question.")).to_be_visible()
    expect(lead.get_by_text(MARKUP)).to_be_visible()
    lead.get_by_label("Reply to ada").fill("Write it as you hear it")
    lead.get_by_role("button", name="More actions").click()
    lead.get_by_role("button", name="Only send the reply").click()
    expect(lead.get_by_role("listitem").filter(has_text="Write it as you hear it")).to_be_visible()
    lead.get_by_role("button", name="Resolve", exact=True).click()
    expect(lead.get_by_text("Nobody is waiting for a reply.")).to_be_visible()
    lead.locator(".toast").get_by_role("button", name="Undo").click()
    expect(lead.get_by_text(MARKUP)).to_be_visible()

    desk.reload()
    desk.get_by_role("button", name="New reply").click()
    expect(desk.get_by_role("dialog")).to_contain_text("Write it as you hear it")
