"""Helpers for tests that use the answer inputs and their keys on the desk."""

import json

from support.browser import log_in
from support.server import wait_for


def text_project(site, name: str, rows: list[str] | list[dict], **settings) -> dict:
    """A project whose tasks are these texts or rows, in this order. Unless changed, the first answer settles each."""
    project = site.create_project(name, **{"policy": "1/1"} | settings)
    table = "".join(json.dumps({"text": row} if isinstance(row, str) else row) + "\n" for row in rows)
    path = f"/api/v1/projects/{project['id']}/imports?filename=items.jsonl"
    site.lead.call("POST", path, table.encode(), "application/octet-stream")
    return project


def open_desk(page, project: dict, name: str):
    log_in(page, name, f"/annotate/{project['id']}")
    return page


def press(page, *keys: str) -> None:
    for key in keys:
        page.keyboard.press(key)


def press_in_layout(page, key: str, code: str, **modifiers) -> None:
    """Presses a key as another keyboard layout or a pedal reports it. Playwright itself knows only the US layout."""
    for kind in ("keydown", "keyup"):
        page.locator(":focus").dispatch_event(kind, {"key": key, "code": code, **modifiers})


def annotations(site, project: dict, count: int) -> list[dict]:
    """The project's answers in the order of their tasks, once there are this many. The desk sends in the background."""

    def stored() -> list[dict]:
        tasks = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
        return [annotation for task in tasks for annotation in task["annotations"]]

    wait_for(lambda: len(stored()) >= count, f"{count} answers")
    return stored()


def answers(site, project: dict, count: int) -> list[str]:
    return [annotation["answer"] for annotation in annotations(site, project, count)]
