"""Agents' runs with tool calls, which a model made up."""

import json

from support.forms import FormTeam

RUN = [{"name": "run", "type": "chat"}]
RULES = "# Rules for the delivery desk\n\n" + "Look up the order before you promise anything.\n\n" * 20
SLOTS = [{"slot": f"SL-{number}", "window": {"from": "08:00", "to": "12:00"}, "crew": 1} for number in range(14)]
QUESTIONS = [
    {"name": "call", "title": "Is this call right?", "kind": "classification", "each": "run", "calls": True,
     "labels": ["Right", "Wrong arguments", "Not needed"]},
    {"name": "rules", "title": "Did the agent follow the rules?", "kind": "classification", "labels": ["Yes", "No"]},
    {"name": "why", "title": "What went wrong?", "kind": "text", "match": "none", "optional": True},
]


def said(role: str, content: str) -> dict:
    return {"role": role, "content": content}


def calling(*calls: tuple[str | None, str, str]) -> dict:
    """A turn with calls, each given as its ID, its tool and its arguments."""
    return said("assistant", "") | {"tool_calls": [
        {"type": "function", "function": {"name": name, "arguments": arguments}} | ({"id": id} if id else {})
        for id, name, arguments in calls]}


def result(id: str | None, content: str, **more) -> dict:
    return said("tool", content) | ({"tool_call_id": id} if id else {}) | more


def delivery(request: str, rules: str = RULES) -> list[dict]:
    """Four calls. The first two share a turn, and a long reply puts the last two out of sight."""
    return [
        said("system", rules), said("user", request),
        calling(("a", "get_order", '{"order": "88-41027"}'), ("b", "find_slots", '{"postcode": "ZX4 9QT"}')),
        result("b", json.dumps(SLOTS)), result("a", '{"id": 12345678901234567890, "floor": 3, "floor": 4}'),
        said("assistant", "I can offer Saturday.\n\n" * 40), said("user", "نعم، من فضلك."),
        calling(("a", "book_slot", '{"slot": "SL-0"}')), result("a", '{"error": {"code": 409}}'),
        calling(("c", "book_slot", '{"slot": "SL-1"}')), result("c", "Booked."),
        said("assistant", "You are booked.")]


def agent_project(site, prompts=(RULES, RULES), questions=QUESTIONS, policy: str = "2/2") -> FormTeam:
    rows = [{"run": delivery(f"Where is wardrobe {number}?", rules)} for number, rules in enumerate(prompts)]
    return FormTeam(site, questions, rows, RUN, policy)
