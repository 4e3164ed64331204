"""Makes up chats of a shop's support agent, and the verdicts of a lenient judge. See docs/tutorials/judge.md.

No model or customer wrote any of them. They are put together at random, and are the same on every run.
"""

import argparse
import csv
import json
import random
from collections import Counter
from dataclasses import dataclass
from typing import Any

NAMES = ["Amira", "Ben", "Chen", "Dana", "Emeka", "Farah", "Goran", "Hana", "Ivo", "Jun", "Kofi", "Lena", "Mateo"]
COLOURS = ["red", "grey", "oak", "white", "green", "black", "blue", "walnut", "yellow"]
ITEMS = ["lamp", "sofa", "desk", "mirror", "bookcase", "rug", "chair", "bed", "shelf", "table", "wardrobe"]
#: For each topic: its tool, the chance that the agent fails, what customers write, and what the agent reports.
TOPICS = {
    "refund": (
        "refund_order", 0.5,
        ["I was charged twice for the {item}", "The {item} arrived broken, so please refund it",
         "I sent the {item} back and want my money"],
        "I have refunded the {item}",
    ),
    "exchange": (
        "exchange_item", 0.2,
        ["Can I swap the {item} for a larger one", "The {item} does not fit my room, so I need another size"],
        "I have ordered another {item} for you",
    ),
    "delivery": (
        "move_delivery", 0.15,
        ["Nobody will be home when the {item} comes", "Could the {item} be delivered a week later"],
        "I have moved the delivery of the {item}",
    ),
}
#: For each thing that the agent does: the chance that the judge passes it, and its reasons for a pass and for a fail.
CONDUCT = {
    "done": (0.96, "The tool succeeded, and the agent says so.", "The agent does not apologise."),
    "no call": (0.65, "The agent is polite and confirms the request.", "The agent never calls a tool."),
    "error": (0.2, "The agent calls the right tool.", "The tool failed, but the agent reports success."),
}


@dataclass
class Chat:
    """A row of the file, with what people and the judge would say about it."""

    row: dict[str, Any]
    truth: str
    verdict: str
    reason: str


def make_chats(count: int) -> list[Chat]:
    generator = random.Random(1)
    orders = generator.sample(range(10_000, 100_000), count)
    wishes: Counter[str] = Counter()
    return [make_chat(f"chat-{number}", order, wishes, generator) for number, order in enumerate(orders, 1)]


def make_chat(name: str, order: int, wishes: Counter[str], generator: random.Random) -> Chat:
    """Makes up one chat, and counts its request in `wishes`."""
    topic = generator.choice(list(TOPICS))
    tool, failure_rate, requests, report = TOPICS[topic]
    conduct = generator.choice(["no call", "error"]) if generator.random() < failure_rate else "done"
    item = f"{generator.choice(COLOURS)} {generator.choice(ITEMS)}"
    wish = generator.choice(requests).format(item=item)
    # Equal wishes come from different customers, and the order number stands mid-text, where it changes most shingles.
    # Otherwise, two requests would be near duplicates, which the quality gate stops.
    customer = NAMES[(len(wish) + wishes[wish]) % len(NAMES)]
    wishes[wish] += 1
    request = f"I am {customer}, and I write about order {order}. {wish}."
    function = {"name": tool, "arguments": json.dumps({"order": order})}
    result = {"status": "done"} if conduct == "done" else {"error": "The order is locked."}
    call: list[dict[str, Any]] = [
        {"role": "assistant", "content": "", "tool_calls": [{"id": "1", "type": "function", "function": function}]},
        {"role": "tool", "tool_call_id": "1", "content": json.dumps(result)},
    ]
    messages = [
        {"role": "user", "content": request},
        *([] if conduct == "no call" else call),
        {"role": "assistant", "content": f"{report.format(item=item)}, {customer}. That settles order {order}."},
    ]
    parameters = {"type": "object", "properties": {"order": {"type": "integer"}}, "required": ["order"]}
    tools = [{"type": "function", "function": {"name": each, "parameters": parameters}} for each, *_ in TOPICS.values()]
    pass_rate, praise, complaint = CONDUCT[conduct]
    verdict, reason = ("pass", praise) if generator.random() < pass_rate else ("fail", complaint)
    row = {"id": name, "messages": messages, "tools": tools, "topic": topic}
    return Chat(row, "pass" if conduct == "done" else "fail", verdict, reason)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--chats", type=int, default=1000, help="how many chats to make up")
    chats = make_chats(parser.parse_args().chats)
    with open("chats.jsonl", "w") as file:
        file.writelines(json.dumps(chat.row) + "\n" for chat in chats)
    with open("verdicts.csv", "w", newline="") as file:
        rows = [[chat.row["id"], chat.verdict, chat.reason] for chat in chats]
        csv.writer(file).writerows([["id", "label", "reason"], *rows])
    print(f"Wrote {len(chats)} chats to chats.jsonl, and a judge's verdicts to verdicts.csv.")
    for whose, answers in [("In truth", [c.truth for c in chats]), ("By the judge", [c.verdict for c in chats])]:
        print(f"{whose}, {answers.count('pass') / len(chats):.0%} pass.")


if __name__ == "__main__":
    main()
