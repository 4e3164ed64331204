"""Generated datasets in the shapes that people fine-tune on, with duplicates and leaks. They are the same on every run.

    tuning_data.py chats|preferences|short|wide ROWS FOLDER
"""

import json
import random
import string
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

import polars

from common import ROOT, require_binary, timed

#: The manual of this commit supplies English words with their frequencies, capitals and punctuation.
MANUAL = "fbda78c2"
RARE_WORDS = 200_000


def text(median_words: int) -> dict[str, Any]:
    words = {"distribution": "lognormal", "median": median_words, "sigma": 0.6, "min": 3, "max": 10 * median_words}
    return {"type": "text", "words": words, "vocabulary": "words.txt"}


LABEL = {"type": "category", "values": 5, "zipf": 0.5}
COLUMNS: dict[str, dict[str, Any]] = {
    "chats": {"user0": text(25), "assistant0": text(90), "user1": text(14), "assistant1": text(85)},
    "preferences": {"prompt": text(35), "chosen": text(100), "rejected": text(90)},
    "short": {"text": text(12), "label": LABEL},
    "wide": {f"number{index}": {"type": "float", "distribution": "normal", "decimals": 4} for index in range(150)}
    | {f"kind{index}": {"type": "category", "values": 2 + index, "zipf": 1} for index in range(50)}
    | {"label": LABEL},
}


def write_vocabulary(path: Path) -> None:
    """Made-up rare words are a tenth of the text, so that the vocabulary keeps growing as in real data."""
    manual = subprocess.check_output(["git", "grep", "-h", "^[A-Za-z]", MANUAL, "--", "docs/*.md"], cwd=ROOT, text=True)
    counts = Counter(word for word in manual.split() if len(word) < 20)
    chance, scale = random.Random(1), counts.total() * 20
    lines = [f"{word} {count * 1000}" for word, count in counts.items()]
    for rank in range(1000, 1000 + RARE_WORDS):
        word = "".join(chance.choices(string.ascii_lowercase * 4 + "é’", k=chance.randint(5, 11)))
        lines.append(f"{word} {scale // rank}")
    path.write_text("\n".join(lines) + "\n")


def as_chats(rows: polars.DataFrame) -> polars.DataFrame:
    turns = [
        polars.struct(role=polars.lit(name[:-1]), content=polars.col(name).str.replace(". ", ".\n\n", literal=True))
        for name in COLUMNS["chats"]
    ]
    return rows.select("id", messages=polars.concat_list(turns))


def write(shape: str, rows: int, folder: Path) -> Path:
    """Writes a train and a test split into a new folder: CSV for the wide table, and otherwise JSON Lines."""
    folder.mkdir()
    schema = {
        "seed": 5, "rows": {"train": rows - rows // 10, "test": rows // 10}, "columns": {"id": "id"} | COLUMNS[shape],
        "duplicates": {"exact": 0.01, "near": 0.01}, "leaks": {"exact": 0.01, "near": 0.01},
    }
    with tempfile.TemporaryDirectory(dir=folder) as name:
        work = Path(name)
        write_vocabulary(work / "words.txt")
        (work / "schema.json").write_text(json.dumps(schema))
        parts = str(1 + rows // 200_000)
        timed([require_binary(), "generate", work / "schema.json", "--out", work / "parts", "--parts", parts])
        for part in sorted(work.glob("parts/*.parquet")):
            table, split = polars.read_parquet(part), part.stem.split("-")[0]
            with open(folder / f"{split}.{'csv' if shape == 'wide' else 'jsonl'}", "ab") as file:
                if shape == "wide":
                    table.write_csv(file, include_header=file.tell() == 0)
                else:
                    (as_chats(table) if shape == "chats" else table).write_ndjson(file)
            part.unlink()
    return folder


if __name__ == "__main__":
    write(sys.argv[1], int(sys.argv[2]), Path(sys.argv[3]))
