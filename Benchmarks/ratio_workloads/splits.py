"""Divides rows into train and test, with planted copies and leaks."""

from dataclasses import dataclass
from pathlib import Path

import polars


@dataclass(frozen=True)
class Splits:
    train: polars.DataFrame
    test: polars.DataFrame
    #: The rows of train that are repeated exactly in train, and in test.
    copies: int
    leaks: int

    def write(self, folder: Path, suffix: str) -> list[Path]:
        folder.mkdir()
        paths = [folder / f"train.{suffix}", folder / f"test.{suffix}"]
        for frame, path in zip((self.train, self.test), paths, strict=True):
            if suffix == "csv":
                frame.write_csv(path)
            else:
                frame.write_ndjson(path)
        return paths


def shuffled(parts: list[polars.DataFrame], first_id: int = 0) -> polars.DataFrame:
    return polars.concat(parts).sample(fraction=1, shuffle=True, seed=0).with_row_index("id", first_id)


def divide(rows: polars.DataFrame, edited: polars.DataFrame | None = None) -> Splits:
    """Only the first 3 % of the rows are copied. As many near copies as exact ones come from `edited`, if given."""
    copies, leaks, held_out = len(rows) // 100, len(rows) // 200, len(rows) // 10
    train = [rows.head(-held_out), rows.head(copies)]
    test = [rows.tail(held_out), rows.slice(copies, leaks)]
    if edited is not None:
        train.append(edited.slice(copies + leaks, copies))
        test.append(edited.slice(2 * copies + leaks, leaks))
    return Splits(shuffled(train), shuffled(test, sum(map(len, train))), copies, leaks)
