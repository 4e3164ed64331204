"""`integrity.texts` on chats, whose one column has several parts."""

from support.form_imports import lines
from support.gate import sentence
from support.graded_chats import turn
from support.measure import measure


def test_fault_in_prompts_and_replies_is_stated_once(tmp_path):
    def text(row: int, role: str) -> str:
        whole = " ".join(sentence((row, role, part)) for part in range(12))
        return whole[:200 if row % 4 == 0 else 60 + row % 131]

    chats = [{"messages": [turn(role, text(row, role)) for role in ("user", "assistant")]} for row in range(400)]
    (tmp_path / "chats.jsonl").write_text(lines(*chats))
    [found] = measure(tmp_path / "chats.jsonl", "--checks", "integrity.texts")["checks"]
    assert found["summary"].count("end after exactly 200") == 1
