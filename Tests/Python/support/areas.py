"""The areas of Tests/areas.txt."""

from dataclasses import dataclass, field
from pathlib import PurePath

from support.program import REPOSITORY


@dataclass
class Area:
    name: str
    swift_targets: list[str]
    tested_paths: list[str] = field(default_factory=list)

    @property
    def test_folders(self) -> list[str]:
        return [f"Tests/Python/{self.name}", *(["clients/python/tests"] if self.name == "python" else [])]

    def has_test(self, path: str) -> bool:
        return any(PurePath(path).is_relative_to(folder) for folder in self.test_folders)

    def is_touched_by(self, path: str) -> bool:
        return self.has_test(path) or any(PurePath(path).is_relative_to(tested) for tested in self.tested_paths)


def _read() -> list[Area]:
    areas = []
    for line in (REPOSITORY / "Tests/areas.txt").read_text().splitlines():
        if line[:1].isalpha():
            name, _budget, *targets = line.split()
            areas.append(Area(name, targets))
        elif line.startswith(" "):
            areas[-1].tested_paths += line.split()
    return areas


AREAS = _read()
