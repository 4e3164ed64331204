"""The keys that each person sets."""

import pytest
from playwright.sync_api import expect

from support.answer_inputs import answers, open_desk, press, press_in_layout, text_project
from support.browser import NARROW, faults_of
from support.server import wait_for


@pytest.fixture(scope="module")
def mood(site):
    for name in ("ann", "bob", "cem"):
        site.add_annotator(name)
    texts = [f"Message {number}" for number in range(40)]
    return text_project(site, "Mood", texts, kind="multilabel", labels=["good", "bad"], policy="2/3")


def add_key(page, action: str, key: str, code: str, **modifiers) -> None:
    page.get_by_role("button", name=f"Add a key: {action}").click()
    press_in_layout(page, key, code, **modifiers)


@pytest.mark.slow(release=True)
def test_a_pedal_is_assigned_follows_its_owner_and_is_reset(site, new_page, mood):
    page = open_desk(new_page(site.base), mood, "ann")
    press(page, "?")
    status = page.get_by_role("dialog").get_by_role("status")
    add_key(page, "Skip the task", "F13", "F13")
    add_key(page, "Submit", "1", "Digit1")
    expect(status).to_contain_text("Digits choose labels")
    press_in_layout(page, "F13", "F13")
    expect(status).to_have_text("F13 now runs “Submit”. It was removed from: Skip the task.")
    expect(page.locator("#submit kbd")).to_have_text("F13")
    ann = site.visitor.log_in("ann")
    stored = {"skip": ["Escape"], "submit": ["F13", "Enter", "Ctrl+Enter"]}
    wait_for(lambda: ann.call("GET", "/api/v1/preferences")["preferences"] == {"keys": stored}, "the keys to be sent")

    expect(open_desk(new_page(site.base), mood, "bob").locator("#submit kbd")).to_have_text("Enter")
    elsewhere = open_desk(new_page(site.base), mood, "ann")
    expect(elsewhere.locator("#submit kbd")).to_have_text("F13")
    press(elsewhere, "2")
    press_in_layout(elsewhere, "F13", "F13")
    assert answers(site, mood, 1) == ['["bad"]']
    press(elsewhere, "F1")
    elsewhere.get_by_role("button", name="Restore default keys").click()
    expect(elsewhere.locator("#submit kbd")).to_have_text("Enter")


@pytest.mark.slow
def test_a_key_that_is_set_offline_works_and_is_sent_later(site, new_page, mood):
    page = open_desk(new_page(site.base, viewport=NARROW), mood, "cem")
    page.expected.append("ERR_INTERNET_DISCONNECTED")
    press(page, "F1")
    assert faults_of(page) == []
    page.context.set_offline(True)
    add_key(page, "Show the shortcuts", "MediaTrackNext", "MediaTrackNext")
    press(page, "Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)
    press_in_layout(page, "MediaTrackNext", "MediaTrackNext")
    expect(page.get_by_role("dialog")).to_be_visible()
    page.context.set_offline(False)
    cem = site.visitor.log_in("cem")
    wait_for(lambda: "keys" in cem.call("GET", "/api/v1/preferences")["preferences"], "the key to be sent")


def test_alt_keys_work_in_every_layout_but_not_behind_a_dialog(site, new_page, mood):
    page = open_desk(new_page(site.base), mood, "bob")
    guidelines = page.get_by_text("Write every word in small letters.")
    for key, is_visible in [("g", True), ("©", False), ("ل", True), ("g", False)]:
        press_in_layout(page, key, "KeyG", altKey=True)
        expect(guidelines).to_be_visible(visible=is_visible)
    press(page, "F1", "Alt+g", "1")
    expect(guidelines).to_be_hidden()
    expect(page.locator(".answer-input input:checked")).to_have_count(0)


@pytest.mark.slow(release=True)
def test_tab_plays_while_typing_unless_it_is_turned_off(site, new_page, mood):
    project = site.create_project("Digits")
    site.upload_speech(project)
    page = open_desk(new_page(site.base), project, "bob")
    field = page.get_by_label("What do you hear?")
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()
    press(page, "Tab")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    expect(field).to_be_focused()
    press(page, "F1")
    page.get_by_label("Tab in the answer plays").uncheck()
    press(page, "Escape")
    expect(field).to_be_focused()
    press(page, "Alt+p", "Tab")
    expect(field).not_to_be_focused()
    bob = site.visitor.log_in("bob")
    wait_for(lambda: "player" in bob.call("GET", "/api/v1/preferences")["preferences"], "the settings to be sent")
    elsewhere = open_desk(new_page(site.base), project, "bob")
    spectrogram = elsewhere.get_by_role("button", name="Spectrogram", include_hidden=True)
    expect(spectrogram).to_have_attribute("aria-pressed", "true")
