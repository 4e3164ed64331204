"""Each how-to guide's commands print what it shows, and the controls that it names in bold exist."""

import json
import re

import pytest

from support.models import ModelServer
from support.predict import asked, chat_answer
from support.program import REPOSITORY
from support.server import PASSWORD, Server, set_up_token
from support.tutorial import Tutorial

GUIDES = REPOSITORY / "docs/how-to"
NAMES = sorted(path.stem for path in GUIDES.glob("*.md") if path.stem != "whisper")
CONTROLS = set(json.loads((REPOSITORY / "static/locales/en.json").read_text()).values())
SLOW = {"active-learning"}


def stand_in_answer(request) -> dict:
    """Routes every ticket to billing. As a judge, it fails only the chats with a tool error, and so is too lenient."""
    return chat_answer(label="billing", answer={"verdict": "fail" if "locked" in asked(request) else "pass"})


def save_files(guide: Tutorial) -> None:
    """Saves each code block whose first line is a comment with a file name, as the guide's reader does."""
    for content, name in re.findall(r"```(?:python|yaml)\n(# (\w+\.(?:py|yaml))\n.*?)```", guide.text, re.DOTALL):
        (guide.folder / name).write_text(content)


@pytest.fixture
def addresses(tmp_path):
    """The server and account that the guides' first page asks for, and a stand-in for Ollama."""
    data = tmp_path / "quorum-data"
    with Server(data, ["--private-models"]) as visitor, ModelServer(stand_in_answer) as model:
        visitor.call("POST", "/api/v1/setup", {"token": set_up_token(data), "name": "lead", "password": PASSWORD})
        yield {"http://127.0.0.1:8080": visitor.base, "http://localhost:11434": model.url}


@pytest.mark.slow_variants("asr", "ci")
@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.slow(release=True)) if name in SLOW else name for name in NAMES])
def test_guide_works_as_written(name, tmp_path, addresses):
    guide = Tutorial(name, tmp_path, GUIDES, addresses)
    save_files(guide)
    guide.run_all()
    assert guide.names <= CONTROLS


@pytest.mark.slow
def test_recorded_verdicts_take_the_place_of_the_judge(tmp_path, addresses):
    """The recorded judge passes other chats than the stand-in, so its own pass rate differs."""
    changes = {"my-model": "recorded", "Judge alone: 86%": "Judge alone: 81%"}
    guide = Tutorial("judge-api", tmp_path, GUIDES, addresses | changes)
    save_files(guide)
    [import_verdicts] = re.findall(r"```sh\n(quorum import .*)\n", guide.text)
    grading = [command for command, _ in guide.commands].index("python grade.py")
    guide.commands[grading] = (import_verdicts, "verdicts.csv: 1000 predictions added …")
    guide.run_all()


@pytest.mark.slow(release=True)
def test_whisper_is_tuned_on_the_export_of_the_asr_guide(tmp_path, addresses):
    Tutorial("asr", tmp_path, GUIDES, addresses).run_all()
    (tmp_path / "examples").unlink()
    guide = Tutorial("whisper", tmp_path, GUIDES)
    guide.run_all()
    steps = [json.loads(line) for line in (tmp_path / "model/steps-0.jsonl").read_text().splitlines()]
    first, second = (sum(step["loss"] for step in steps if step["epoch"] == epoch) for epoch in (0, 1))
    assert second < first
    assert "-->" in (tmp_path / "captions/clip-1.srt").read_text()
    assert guide.names <= CONTROLS
