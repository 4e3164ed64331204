"""A small data set from elsewhere, and the calls that check it."""

import io
import zipfile
from pathlib import Path
from urllib.parse import quote

from support.gate import sentence
from support.server import Client, wait_for

HEADER = ["id", "text", "label", "note"]
# In train, row 30 repeats row 2, and row 31 is row 3 with the other label. Test begins with rows 0 and 1 of train.
TRAIN = [[str(row), sentence(row), ["no", "yes"][row % 2], ""] for row in range(30)] + [
    ["30", sentence(2), "no", ""], ["31", sentence(3), "no", ""]]
TEST = [[str(100 + row), sentence(row if row < 2 else 100 + row), ["no", "yes"][row % 2], ""] for row in range(12)]
TRAIN[5][3] = TEST[5][3] = "kept; as it is"


def as_csv(rows: list[list[str]]) -> bytes:
    return "".join(",".join(row) + "\n" for row in [HEADER, *rows]).encode()


def table(numbers, header: str = "text,label") -> bytes:
    """A row for each number. Equal numbers give equal rows."""
    return "".join([header + "\n", *(f"{sentence(n)},{['no', 'yes'][n % 2]}\n" for n in numbers)]).encode()


# The first two test rows of `de` and of `it` are also training rows there.
SHOPS = {
    f"shops/{name}/{split}.csv": table(numbers)
    for start, name, leaks in [(1000, "de", 2), (2000, "fr", 0), (3000, "it", 2)]
    for split, numbers in [("train", range(start, start + 60)), ("test", range(start + 60 - leaks, start + 80))]
}
# The same rows, divided in three ways.
SEEDS = {
    f"seeds/{split}{seed}.csv": table(n for n in range(90) if (n % 3 == seed) == (split == "test"))
    for seed in range(3) for split in ("train", "test")
}


def zipped(members: dict[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def write_files(folder: Path, members: dict[str, bytes]) -> None:
    for name, content in members.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)


class DataCheck:
    def __init__(self, admin: Client, files: dict[str, bytes]):
        self.admin, self.names = admin, list(files)
        self.id = admin.call("POST", "/api/v1/data-checks")["id"]
        self.root = f"/api/v1/data-checks/{self.id}"
        for name, content in files.items():
            self.add(name, content)

    def add(self, name: str, content: bytes) -> None:
        self.admin.call("POST", f"{self.root}/files?filename={quote(name, safe='')}", content, "text/csv")

    def run(self, **settings) -> dict:
        """Checks all files. Those with "test" in their names are the test split."""
        files = [{"name": name, "split": "test" if "test" in name else "train"} for name in self.names]
        return self._finish("runs", {"files": files} | settings)

    def run_as_folder(self, **settings) -> dict:
        return self._finish("runs", settings)

    def accept(self, problem: str, reason: str) -> dict:
        return self._finish("accepted-problems", {"problem": problem, "reason": reason})

    def report(self) -> dict:
        return self.admin.call("GET", f"{self.root}/results/report.json")

    def ask(self) -> int:
        """Returns the ID of the new project, in which one answer settles a task."""
        draft = {"name": f"Doubts {self.id}", "policy": "1/1"}
        return self.admin.call("POST", f"{self.root}/project", draft)["project"]

    def correct(self) -> dict:
        return self._finish("corrections")

    def _finish(self, step: str, body=None) -> dict:
        def poll():
            check = self.admin.call("GET", self.root)
            return check["state"] in ("done", "failed") and check

        self.admin.call("POST", f"{self.root}/{step}", body)
        return wait_for(poll, f"the {step} to end")
