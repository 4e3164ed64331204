"""The program's own list of file formats, and one table in each of them."""

import functools
import io
import json
import subprocess

import pyarrow
import pyarrow.ipc
import pyarrow.parquet

from support.program import quorum_binary
from support.workbooks import workbook


@functools.cache
def file_formats() -> dict:
    """The `tables` with their names and extensions, and the extensions of other `groups` of files."""
    return json.loads(subprocess.check_output([quorum_binary(), "file-formats"]))


def spellings(table_format: dict) -> list[str]:
    """Every extension of a format, in small letters and in capitals."""
    return [spelling for extension in table_format["extensions"] for spelling in (extension, extension.upper())]


def content(format_name: str, rows: list[dict], classes: list[str] | None = None) -> bytes:
    """The rows as a file. With `classes`, Parquet and Arrow store `label` as a `ClassLabel` of Hugging Face."""
    cells = [list(rows[0]), *(list(row.values()) for row in rows)]
    match format_name:
        case "csv" | "tsv":
            separator = "," if format_name == "csv" else "\t"
            return "".join(separator.join(map(str, row)) + "\n" for row in cells).encode()
        case "jsonl":
            return "".join(json.dumps(row) + "\n" for row in rows).encode()
        case "xlsx":
            return workbook(Rows=cells)
    table, file = pyarrow.Table.from_pylist(rows), io.BytesIO()
    if classes:
        features = {"info": {"features": {"label": {"names": classes, "_type": "ClassLabel"}}}}
        numbered = [row | {"label": classes.index(row["label"])} for row in rows]
        table = pyarrow.Table.from_pylist(numbered, metadata={"huggingface": json.dumps(features)})
    writer = {"parquet": pyarrow.parquet.ParquetWriter, "arrow": pyarrow.ipc.new_file}[format_name]
    with writer(file, table.schema) as out:
        out.write_table(table)
    return file.getvalue()
