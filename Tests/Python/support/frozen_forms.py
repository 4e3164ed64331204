"""Frozen versions of small forms."""

import json

import datasets

from support.exports import LabeledProject
from support.forms import PEOPLE, FormTeam
from support.measure import measure


class Frozen(FormTeam):
    """A version whose first half of the rows is train. `answer(row, person)` is what people say."""

    def __init__(self, site, questions, rows, answer, fields=None, people=1, files=None, predicted=None):
        super().__init__(site, questions, (), fields or [{"name": name} for name in rows[0]], f"{people}/{people}")
        rows = [row | {"split": "train" if 2 * n < len(rows) else "test"} for n, row in enumerate(rows)]
        if files:
            self.upload(files | {"metadata.jsonl": "".join(json.dumps(row) + "\n" for row in rows)})
        else:
            self.import_rows(rows)
        if predicted:
            self.import_rows([row | predicted for row in rows], "&as=predictions&model=m")
        for person, name in enumerate(PEOPLE[:people]):
            for row in range(len(rows)):
                self.answer(name, answer(row, person))
        self.call("lead", "POST", f"{self.path}/versions", {"keep_splits": True})
        self.export = LabeledProject(site.data, str(self.id), "").export
        self.where = ["--data", site.data, "--project", str(self.id), "--version", "v1"]

    def load(self, format, out, *options):
        result = self.export(format, out, *options)
        assert result.returncode == 0, result.stderr
        return datasets.load_dataset(str(out), split="train", cache_dir=f"{out}-cache")


def alarms(*where):
    checks = measure(*where, "--checks", "leakage,duplicates")["checks"]
    return {check["id"]: check["verdict"] for check in checks if check["verdict"] in ("warn", "fail")}
