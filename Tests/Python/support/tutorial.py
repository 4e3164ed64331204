"""Following a tutorial or a how-to guide as its reader does, and checking that it tells the truth.

Each `$` line of its `console` blocks is run, and must print what is shown, where `…` stands for any text. Each name in
bold must be on a page. With QUORUM_SCREENSHOTS set, as by `make screenshots`, its pictures are taken anew.
"""

import contextlib
import io
import os
import re
import subprocess
import sys
from pathlib import Path

from PIL import Image

from support.program import REPOSITORY, quorum_binary
from support.server import Server, wait_for

FOLDER = REPOSITORY / "docs/tutorials"
TAKES_PICTURES = bool(os.environ.get("QUORUM_SCREENSHOTS"))
WINDOW = {"width": 1100, "height": 720}


class Tutorial:
    def __init__(self, name: str, folder: Path, section: Path = FOLDER, addresses: dict[str, str] | None = None):
        """`addresses` replaces those of the servers on the page with the test's own."""
        self.text = (section / f"{name}.md").read_text()
        for shown, actual in (addresses or {}).items():
            self.text = self.text.replace(shown, actual)
        self.folder = folder
        (folder / "examples").symlink_to(REPOSITORY / "examples")
        blocks = re.findall(r"```console\n(.*?)```", self.text, re.DOTALL)
        steps = [step for block in blocks for step in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]]
        #: What is left to do: commands with their output, names to find on a page, and pictures.
        self.commands = [re.fullmatch(r"(.*?[^\\])\n(.*)", step, re.DOTALL).groups() for step in steps]
        prose = re.sub(r"```.*?```", "", self.text, flags=re.DOTALL)
        self.names = {_flat(name) for name in re.findall(r"\*\*(.+?)\*\*", prose, re.DOTALL)}
        self.pictures = set(re.findall(r"\]\(images/(\S+)\.png\)", self.text))

    def run(self, start: str, status: int = 0) -> str:
        """Runs the next command, which must begin with `start`."""
        command, shown = self._next(start)
        path = os.pathsep.join([os.path.dirname(quorum_binary()), os.path.dirname(sys.executable), os.environ["PATH"]])
        variables = {"PATH": path, "PYTHONPATH": str(REPOSITORY / "clients/python")}
        done = subprocess.run(
            ["bash", "-o", "pipefail", "-c", command], cwd=self.folder, env=os.environ | variables,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8-sig", check=False)
        assert done.returncode == status, done.stdout
        print(f"$ {command}\n{done.stdout}")
        assert _matches(shown, done.stdout), command
        return done.stdout

    def run_all(self) -> None:
        """Runs the remaining commands. One whose output is shown with a failed check must exit with 1."""
        while self.commands:
            self.run("", status=1 if "FAIL" in self.commands[0][1] else 0)

    @contextlib.contextmanager
    def serve(self, environment: dict[str, str] | None = None):
        """Runs `quorum serve` on a free port, and yields the link that it prints."""
        command, shown = self._next("quorum serve")
        server = Server(self.folder / "quorum-data", command.split()[2:], environment)
        with server as visitor:
            log = Path(server.log.name)
            link = wait_for(lambda: re.search(r"http://\S+/setup\S+", log.read_text()), "the setup link")[0]
            assert _matches(shown, log.read_text().replace(visitor.base, "http://127.0.0.1:8080")), log.read_text()
            yield visitor, link

    def read(self, page) -> None:
        """Ticks off the names that the page shows now."""
        shown = _flat(page.locator("body").inner_text())
        self.names = {name for name in self.names if name not in shown}

    def press(self, page, name: str) -> None:
        """Clicks the button or link that the tutorial names."""
        assert f"**{name}**" in _flat(self.text), f"the tutorial does not name {name}"
        controls = [page.get_by_role(role, name=name, exact=True) for role in ("button", "link")]
        control = controls[0].or_(controls[1]).locator("visible=true").last
        control.wait_for()
        self.read(page)
        control.click()

    def picture(self, page, name: str, height: int = WINDOW["height"]) -> None:
        self.pictures.remove(name)
        self.read(page)
        if TAKES_PICTURES:
            page.mouse.move(0, 0)
            page.wait_for_function("() => document.fonts.status === 'loaded'")
            page.set_viewport_size(WINDOW | {"height": max(height, WINDOW["height"])})
            page.evaluate("scrollTo(0, 0)")
            clip = WINDOW | {"x": 0, "y": 0, "height": height}
            taken = Image.open(io.BytesIO(page.screenshot(clip=clip, animations="disabled")))
            # With a palette, the file has a third of the size.
            palette = taken.convert("RGB").quantize(256, Image.Quantize.MAXCOVERAGE, dither=Image.Dither.NONE)
            palette.save(FOLDER / "images" / f"{name}.png", optimize=True)

    def finish(self) -> None:
        left = [*self.commands, *self.names, *self.pictures]
        assert not left, f"not run, not found on a page, or not taken: {left}"

    def _next(self, start: str) -> tuple[str, str]:
        command, shown = self.commands.pop(0)
        assert f"{command}\n".startswith(start), command
        return command, shown


def _flat(text: str) -> str:
    """A terminal wraps lines, and so does the manual."""
    return " ".join(text.split())


def _matches(shown: str, printed: str) -> bool:
    pattern = ".*".join(re.escape(part.strip()) for part in _flat(shown).split("…"))
    return re.fullmatch(pattern, _flat(printed)) is not None
