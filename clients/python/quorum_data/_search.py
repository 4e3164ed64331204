"""`search`: find similar rows."""

from __future__ import annotations

from typing import cast

from ._command import Command
from ._errors import CommandError
from ._inputs import Inputs
from ._output import parse_table
from ._types import Column, Data, FrameT, Split, StrPath, Values
from ._vectors import add_embeddings


def search(
    data: Data[FrameT] | None = None,
    text: str | None = None,
    *,
    sound: StrPath | None = None,
    picture: StrPath | None = None,
    row: int | tuple[str, int] | None = None,
    limit: int = 10,
    by_meaning: bool = False,
    embed: StrPath | None = None,
    embed_endpoint: str | None = None,
    vectors: StrPath | Values | None = None,
    train: Split[FrameT] | None = None,
    validation: Split[FrameT] | None = None,
    test: Split[FrameT] | None = None,
    text_column: Column | None = None,
    label: Column | None = None,
    id: Column | None = None,
    split: Column | None = None,
    audio: Column | None = None,
    config: str | None = None,
    header: bool | None = None,
    separator: str | None = None,
    encoding: str | None = None,
    sheet: str | int | None = None,
    memory: str | None = None,
    temporary: StrPath | None = None,
    progress: bool | None = None,
) -> FrameT:
    """Find the rows that are most similar to a text, a recording, an image or another row.

    The arguments that are not listed here are those of `measure`.

    Args:
        text: A text to search for.
        sound: A recording to search for.
        picture: An image file to search for.
        row: A row to search for, by the `split` and `position` that results show, such as `("test", 17)`. The
            position is enough if the data is one table.
        limit: The maximum number of rows.
        by_meaning: Compare weighted words in any order, or vectors. `embed` and `vectors` imply this. To search
            `vectors` for a text, also pass their model as `embed`.
        text_column: The column to search in. By default it is inferred.

    Returns:
        The matching rows, best first, with `split`, `position`, `similarity` and, for texts that are compared by
        their wording, `containment`.

    Raises:
        CommandError: The data cannot be searched. Finding nothing is not an error.

    Example:
        >>> commands = pd.DataFrame({"text": ["play some music", "please turn the lights off"]})
        >>> quorum_data.search(commands, text="turn the lights off")[["containment", "text"]]
           containment                        text
        1          1.0  please turn the lights off
    """
    if sum(query is not None for query in (text, sound, picture, row)) != 1:
        raise TypeError("pass exactly one thing to search for: text=, sound=, picture= or row=")
    if text is not None and vectors is not None and embed is None:
        raise TypeError("vectors has none for the text; pass their model as embed=, or search for a row=")
    by_meaning = by_meaning or embed is not None or vectors is not None
    inputs = Inputs(data, train=train, validation=validation, test=test)
    with Command("search", temporary) as command:
        command.add_options(config=config)
        inputs.add_to(command, text=text_column, label=label, id=id, split=split, audio=audio)
        command.add_file_options(header, separator, encoding, sheet)
        command.limit_memory(memory)
        command.add_options(for_=text, row=_row_argument(row, inputs, command), limit=limit)
        command.add_paths(sound=sound, picture=picture)
        add_embeddings(command, list(inputs.sources), embed, embed_endpoint, vectors)
        command.add_flags(by_meaning=by_meaning, json=True, progress=True)
        matches = command.run(progress)["examples"]

    names = ["split", "position", "file", "row", "similarity"]
    reported = {name for match in matches for name in match}
    if (text is not None and not by_meaning) or "containment" in reported:
        names.append("containment")
    if any(source.paths for source in inputs.sources.values()):
        names += [name for name in ("id", "text", "label") if name in reported]
    details = {name: [match.get(name) for match in matches] for name in names}
    return cast(FrameT, inputs.rows(inputs.without_redundant_files(details)))


def _row_argument(row: int | tuple[str, int] | None, inputs: Inputs, command: Command) -> str | None:
    if row is None:
        return None
    split, position = row if isinstance(row, tuple) else (None, row)
    splits = list(inputs.sources)
    if not inputs.has_named_splits:
        measure = command.copy_as("measure")
        measure.add_options(checks="none", fail_on="none", json="-")
        report = measure.run()
        splits = [part["split"] for part in report["inputs"]]
        if report["settings"]["columns"]["split"] and len(splits) > 1:
            return _row_within_split(split, position, command.copy_as("clean"))
    if split is None and len(splits) > 1:
        raise TypeError(f"there are several splits; name one, as in row=({splits[0]!r}, {row})")
    return f"{split or splits[0]}:{position}"


def _row_within_split(split: str | None, position: int, clean: Command) -> str:
    """Convert a position in a table with a split column to `--row`, which counts within the split."""
    # The cleaning plan is the only output that lists every row's split.
    plan_file = clean.folder / "plan.csv"
    clean.add_paths(plan=plan_file)
    clean.add_options(json="-")
    clean.run()
    plan = parse_table(clean.read(plan_file))
    rows = list(zip(plan["split"], plan["position"], strict=True))
    found = next((name for name, other in rows if other == position and split in (None, name)), None)
    if found is None:
        message = f"{split or 'the table'} has no row at position {position}; positions count across the whole table"
        raise CommandError(message, "usage")
    return f"{found}:{sum(name == found and other < position for name, other in rows)}"
