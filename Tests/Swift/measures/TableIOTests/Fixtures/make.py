"""Makes the files of this folder: every Arrow type that a table may come with, and workbooks as people save them.

    .venv/bin/pip install openpyxl==3.1.5
    .venv/bin/python Tests/Swift/measures/TableIOTests/Fixtures/make.py
"""

import bz2
import datetime
import decimal
import gzip
import io
import lzma
import zipfile
from pathlib import Path

import openpyxl
import pyarrow as pa
import pyarrow.parquet as pq

here = Path(__file__).parent
utc = datetime.UTC
moment = datetime.datetime(2024, 2, 29, 12, 30, 15, 250000)
columns = {
    "int8": pa.array([1, None, -3], pa.int8()),
    "uint32": pa.array([1, None, 4294967295], pa.uint32()),
    "uint64": pa.array([1, None, 18446744073709551615], pa.uint64()),
    "half": pa.array([0.5, None, -2.0], pa.float32()).cast(pa.float16()),
    "float": pa.array([0.25, None, -2.0], pa.float32()),
    "bool": pa.array([True, None, False]),
    "null": pa.nulls(3),
    "string": pa.array(["été", None, ""]),
    "large_string": pa.array(["été", None, ""], pa.large_string()),
    "string_view": pa.array(["a string longer than twelve bytes", None, ""], pa.string_view()),
    "binary": pa.array([b"\x00\xff", None, b""]),
    "fixed": pa.array([b"ab", None, b"cd"], pa.binary(2)),
    "dictionary": pa.array(["x", None, "x"]).dictionary_encode(),
    "date": pa.array([moment.date(), None, moment.date()]),
    "timestamp": pa.array([moment, None, moment], pa.timestamp("ms")),
    "zoned": pa.array([moment.replace(tzinfo=utc)] * 2 + [None], pa.timestamp("us", "Europe/Paris")),
    "duration": pa.array([datetime.timedelta(seconds=90), None, datetime.timedelta(0)]),
    "decimal": pa.array([decimal.Decimal("12.50"), None, decimal.Decimal("-0.01")]),
    "list": pa.array([[1, None], None, []], pa.list_(pa.int32())),
    "strings": pa.array([["a\"b", "c\n"], None, ["é"]], pa.large_list(pa.string())),
    "pair": pa.array([[1.5, 2.0], None, [0.1, 1e300]], pa.list_(pa.float64(), 2)),
    "struct": pa.array([{"a": 1, "b": {"c": [True]}}, None, {"a": None, "b": None}]),
    "map": pa.array([[("k", 1)], None, []], pa.map_(pa.string(), pa.int64())),
    "audio": pa.array(
        [{"bytes": b"fLaC", "path": "1.flac"}, None, {"bytes": b"", "path": None}],
        pa.struct([("bytes", pa.binary()), ("path", pa.string())]),
    ),
}
table = pa.table(columns)
with pa.ipc.new_file(here / "types.arrow", table.schema) as file:
    file.write_table(table)
with pa.ipc.new_stream(here / "types-stream.arrow", table.schema) as stream:
    stream.write_table(table, max_chunksize=2)
with pa.ipc.new_stream(here / "no-batches.arrow", table.schema) as stream:
    pass
pq.write_table(table.drop_columns(["string_view"]), here / "types.parquet", row_group_size=2)

# Parquet has no run ends.
runs = pa.RunEndEncodedArray.from_arrays
numbers = runs(pa.array([2, 3, 6], pa.int16()), pa.array([7, None, -1], pa.int32()))
texts = runs(pa.array([1, 4, 6], pa.int64()), pa.array(["été", "", None], pa.string_view()))
encoded = {
    "number": numbers,
    "real": runs([4, 6], pa.array([0.5, 2.0], pa.float32())),
    "text": texts,
    "flag": runs([5, 6], pa.array([True, False])),
    "binary": runs([5, 6], pa.array([b"\x00", b"\xff\x01"])),
    "date": runs([5, 6], pa.array([moment.date(), None])),
    "dictionary": runs([5, 6], pa.array(["x", "y"]).dictionary_encode()),
    "list": runs([1, 6], pa.array([[1], [2, None]])),
    "struct": pa.StructArray.from_arrays([numbers, texts], ["n", "t"]),
    "lists": pa.ListArray.from_arrays([0, 2, 2, 3, 4, 5, 6], texts),
}
batch = pa.record_batch(encoded)
with pa.ipc.new_file(here / "runs.arrow", batch.schema) as file:
    file.write_batch(batch.slice(0, 1))
    file.write_batch(batch.slice(1, 4))
    file.write_batch(batch.slice(5, 1))

people = openpyxl.Workbook()
notes = people.active
notes.title = "Notes"
notes["A1"] = "Collected in spring"
hidden = people.create_sheet("Old")
hidden.append(["name", "age"])
hidden.append(["nobody", 1])
hidden.append(["nobody", 2])
hidden.sheet_state = "hidden"
sheet = people.create_sheet("People")
born = datetime.date(1990, 2, 28)
# Starts at C3; "seen" has cells with a gap and an error, "sum" a formula without a result.
rows = [
    ["name", "height", "born", "seen", "member", "sum"],
    ["Zoë, \"Z\"", 0.1 + 0.2, born, moment.replace(microsecond=0), True, "=1+1"],
    ["two\nlines", 180, born, None, False, None],
    ["007", 1e20, datetime.date(1900, 1, 1), "#N/A", None, 3],
]
for number, row in enumerate(rows, 3):
    for column, value in enumerate(row, 3):
        sheet.cell(number, column, value)
people.save(here / "people.xlsx")

text = "id,text\n1,é\n2,\"a, b\"\n".encode()
(here / "rows.csv.gz").write_bytes(gzip.compress(text, mtime=0))
(here / "rows.csv.bz2").write_bytes(bz2.compress(text))
(here / "rows.csv.xz").write_bytes(lzma.compress(text))
(here / "rows.csv.zst").write_bytes(pa.compress(text, "zstd", asbytes=True))
with zipfile.ZipFile(here / "rows.zip", "w") as archive:
    for name, content in [("data/rows.csv", text), ("__MACOSX/data/._rows.csv", b"\0"), ("data/README.md", b"# Rows")]:
        archive.writestr(zipfile.ZipInfo(name), content)
with zipfile.ZipFile(here / "two.zip", "w") as archive:
    for name in ["test.csv", "été.csv"]:
        archive.writestr(zipfile.ZipInfo(name), text)
parquet = io.BytesIO()
pq.write_table(pa.table({"text": ["é", "a, b"]}), parquet)
(here / "rows.parquet.gz").write_bytes(gzip.compress(parquet.getvalue(), mtime=0))
# What data frames write beyond the types above.
keys = pa.array([1, None, 0], pa.uint32())
category = pa.DictionaryArray.from_arrays
storage = pa.ExtensionArray.from_storage
frames = {
    "category": category(keys, pa.array(["a category of more than twelve bytes", "é"], pa.string_view())),
    "number_category": category(keys, pa.array([0.5, 2.0])),
    "list_category": category(keys, pa.array([["a"], [None]])),
    "decimal32": pa.array([decimal.Decimal("1.50"), None, decimal.Decimal("-0.01")], pa.decimal32(9, 2)),
    "decimal256": pa.array([decimal.Decimal("1.50"), None, decimal.Decimal("-0.01")], pa.decimal256(60, 2)),
    "midnight": pa.array([86400000000, None, 0]).view(pa.time64("us")),
    "forever": pa.array([9223372036854775807, None, 0]).view(pa.timestamp("us")),
    "seconds": pa.array([1500, None, -250]).cast(pa.duration("ms")),
    "interval": pa.array([(14, 3, 250000000), None, (0, 0, 0)], pa.month_day_nano_interval()),
    "binary_view": pa.array([b"\xff", None, b""], pa.binary_view()),
    "uuid": storage(pa.uuid(), pa.array([bytes(range(16)), None, bytes(16)], pa.binary(16))),
    "flag": storage(pa.bool8(), pa.array([1, None, 0], pa.int8())),
    "json": storage(pa.json_(), pa.array(['{"a": 1}', None, "[]"])),
    "opaque": storage(pa.opaque(pa.int64(), "point", "maker"), pa.array([7, None, 8])),
    "list_view": pa.array([["a", None], None, []], pa.list_view(pa.string_view())),
    "half_pair": pa.FixedSizeListArray.from_arrays(pa.array([0.5, float("nan")] * 3, pa.float16()), 2),
    "union": pa.UnionArray.from_sparse(
        pa.array([0, 1, 1], pa.int8()), [pa.array([1, 2, 3]), pa.array(["a", "b", None])], ["number", "text"]
    ),
}
frames["struct"] = pa.StructArray.from_arrays(
    [frames[name] for name in ("category", "seconds", "uuid", "flag", "union", "binary_view")], list("abcdef")
)
frame = pa.table(frames)
with pa.ipc.new_file(here / "frames.arrow", frame.schema, options=pa.ipc.IpcWriteOptions(compression="zstd")) as file:
    file.write_table(frame)

# Latin-1 in a column that says it is UTF-8, and strings that do not say they are text, as Impala writes them.
latin = pa.Array.from_buffers(pa.string(), 2, pa.array([b"K\xf6ln", "Köln".encode()]).buffers())
pq.write_table(pa.table({"town": latin, "row": [1, 2]}), here / "latin.parquet")
unmarked = pa.table({"text": [b"hello", "é".encode()], "bytes": [b"\x00\x01", b"a"]})
pq.write_table(unmarked, here / "unmarked-text.parquet", store_schema=False)

# A dictionary that grows, then another one.
with pa.ipc.new_stream(
    here / "dictionaries.arrow",
    pa.schema([("label", pa.dictionary(pa.int8(), pa.string()))]),
    options=pa.ipc.IpcWriteOptions(emit_dictionary_deltas=True),
) as stream:
    for indices, labels in (([0, 1], ["a", "b"]), ([2, 1], ["a", "b", "c"]), ([0], ["z"])):
        part = pa.DictionaryArray.from_arrays(pa.array(indices, pa.int8()), pa.array(labels))
        stream.write_batch(pa.record_batch({"label": part}))

# As polars writes categories.
labels = pa.DictionaryArray.from_arrays(pa.array([1, None, 0], pa.uint32()), pa.array(["x", "y"], pa.string_view()))
with pa.ipc.new_file(here / "categories.arrow", pa.schema([("label", labels.type)])) as file:
    file.write_batch(pa.record_batch({"label": labels}))

# Spark's old timestamps, with its date for "no end".
days = pa.array([datetime.datetime(9999, 12, 31), moment], pa.timestamp("us"))
pq.write_table(pa.table({"until": days}), here / "int96.parquet", use_deprecated_int96_timestamps=True,
               store_schema=False)
