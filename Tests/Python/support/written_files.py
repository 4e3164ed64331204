"""Random text files in every dialect, with a record of what each line is."""

import bz2
import csv
import gzip
import io
import json
import lzma
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

SEPARATORS = {"comma": ",", "semicolon": ";", "tab": "\t", "pipe": "|", "tilde": "~", "caret": "^"}
SYNTAXES = [*SEPARATORS, "jsonl", "conll"]
COMPRESSIONS = {"": bytes, ".gz": gzip.compress, ".bz2": bz2.compress, ".xz": lzma.compress}
WORDS = "café über garden river naïve stone window market señor bridge letter forest".split()


@dataclass
class WrittenFile:
    """`parts` are pieces of whole lines, each with its kind: `row`, or the reason why the reader skips it."""

    name: str
    encoding: str
    line_break: str
    rows: list[dict] = field(default_factory=list)
    parts: list[tuple[str, str]] = field(default_factory=list)

    def add(self, kind: str, *lines: str) -> None:
        self.parts.append((kind, "".join(line + self.line_break for line in lines)))

    def skipped(self) -> dict[str, list[int]]:
        kinds = [kind for kind, text in self.parts for _ in text.splitlines()]
        return {kind: [n for n, each in enumerate(kinds, 1) if each == kind] for kind in set(kinds) - {"row"}}

    def save(self, folder: Path, chance: Random) -> Path:
        text = "".join(text for _, text in self.parts)
        if self.parts[-1][0] != "blank" and chance.random() < 0.5:
            text = text.removesuffix(self.line_break)
        suffix = chance.choice(["", *COMPRESSIONS])
        path = folder / (self.name + suffix)
        path.write_bytes(COMPRESSIONS[suffix](text.encode(self.encoding)))
        return path


def random_file(syntax: str, chance: Random) -> WrittenFile:
    """It has 40 different rows, and copies of five of them."""
    is_delimited = syntax in SEPARATORS
    extension = "tsv" if syntax == "tab" else "csv" if is_delimited else syntax
    encoding = chance.choice(["utf-8", "utf-8-sig", *(["utf-16", "cp1252"] if is_delimited else [])])
    file = WrittenFile(f"data.{extension}", encoding, chance.choice(["\n", "\r\n"]))
    rows = [
        {"town": f"{chance.choice(WORDS)}{number % 7}", "remark": " ".join(chance.choices(WORDS, k=7)),
         "amount": chance.randrange(1000), "share": chance.randrange(1, 100) / 4}
        for number in range(40)]
    rows[7]["remark"] += ' said "so",\nand left'
    file.rows = chance.sample(rows + rows[:5], 45)
    if is_delimited:
        _add_delimited(file, SEPARATORS[syntax], chance)
        return file
    for number, row in enumerate(file.rows):
        if syntax == "jsonl":
            file.add("row", json.dumps(row, ensure_ascii=chance.random() < 0.5))
        else:
            tokens = [f"{word}\tlemma\t{'B-X' if word < 'd' else 'O'}" for word in row["remark"].split()]
            file.add("row", f"# sent_id = {number}", *tokens)
            file.add("blank", "")
        if chance.random() < 0.1:
            file.add("blank", "")
    return file


def _add_delimited(file: WrittenFile, separator: str, chance: Random) -> None:
    quoting = chance.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])

    def line(cells) -> str:
        text = io.StringIO()
        csv.writer(text, delimiter=separator, quoting=quoting).writerow(cells)
        return text.getvalue().removesuffix("\r\n")

    def perhaps(share: float, kind: str, *lines: str) -> None:
        if chance.random() < share:
            file.add(kind, *lines)

    # The rare separators are only recognised in a plain table.
    extras = 0 if separator in "~^" else 0.5
    perhaps(extras, *chance.choice([("comment", "# exported in May", "# by the office"), ("title", "Harbour report")]))
    file.add("header", line(file.rows[0]))
    for number, row in enumerate(file.rows):
        file.add("row", line(row.values()))
        perhaps(0.05, "blank", "")
        perhaps(0.5 * (number == 20), "repeated_header", line(row))
    perhaps(0.5, "totals", line(["Total", "", sum(row["amount"] for row in file.rows), ""]))
    perhaps(extras, "footnote", "Source: the harbour office")
