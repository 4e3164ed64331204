"""Plants faults in sound public datasets, and counts the defects that `quorum measure` names, and its false alarms.

    faults.py [--datasets FILE] [--clones FOLDER] [--only NAME ...] [--seed 0] [--keep FOLDER]
"""

import tempfile
from collections import Counter, defaultdict
from pathlib import Path
from random import Random

from common import report, require_binary
from planted_faults.dataset import Dataset, defects
from planted_faults.injectors import FAULTS, harmless_twin
from planted_faults.public import listed, parse_arguments


class Tally:
    def __init__(self, program: Path, folder: Path, seed: int) -> None:
        self.program, self.folder, self.seed = program, folder, seed
        self.planted: Counter[str] = Counter()
        self.stopped: Counter[str] = Counter()
        self.observed: Counter[str] = Counter()
        self.missed: defaultdict[str, list[str]] = defaultdict(list)
        self.sound: list[list[object]] = []

    def add(self, sound: Dataset) -> None:
        folder = self.folder / sound.name
        before = sound.measure(self.program, folder / "sound")
        harmless = harmless_twin(sound, Random(self.seed)).measure(self.program, folder / "harmless")
        known = defects(before)
        failed = [name for name, check in known.items() if check["verdict"] == "fail"]
        warned = [name for name in known if name not in failed]
        lucky = [name for name in defects(harmless) if name not in known]
        self.sound.append([sound.name, len(sound.rows), *(" ".join(names) for names in (failed, warned, lucky))])
        for fault in FAULTS:
            if twin := fault.twin(sound, self.seed):
                after = twin.measure(self.program, folder / fault.name, "--checks", ",".join(fault.checks))
                found = defects(after)
                checks = fault.caught_by(known, found)
                self.planted[fault.name] += 1
                self.stopped[fault.name] += any(found[name]["verdict"] == "fail" for name in checks)
                if not checks:
                    self.observed[fault.name] += bool(fault.caught_by(before, after))
                    self.missed[fault.name].append(sound.name)

    def show(self) -> None:
        rows: list[list[object]] = [
            [name, count, count - len(self.missed[name]), self.stopped[name], self.observed[name],
             " ".join(self.missed[name])]
            for name, count in self.planted.items()
        ]
        caught = self.planted.total() - sum(map(len, self.missed.values()))
        rows.append(["all", self.planted.total(), caught, self.stopped.total(), self.observed.total(), ""])
        report("Planted faults", ["fault", "planted", "defect", "failed", "only observed", "no defect in"], rows)
        report("Sound datasets", ["dataset", "rows", "fails", "warns", "new with 3 % fewer rows"], self.sound)


def main() -> None:
    arguments = parse_arguments(__doc__)
    with tempfile.TemporaryDirectory() as scratch:
        tally = Tally(require_binary(), arguments.keep or Path(scratch), arguments.seed)
        for public in listed(arguments.datasets):
            if not arguments.only or public.name in arguments.only:
                tally.add(public.load(arguments.clones, arguments.seed))
    tally.show()


if __name__ == "__main__":
    main()
