"""A compressed file gives all of its rows or an error, as Python's own readers judge it."""

import bz2
import gzip
import io
import json
import lzma
import random
import subprocess
import tarfile

import pyarrow
import pytest

from support.program import quorum_binary

ROWS = [{"id": number, "text": f"Row {number} says {number * 7919 % 1009}."} for number in range(400)]
CSV = ("id,text\n" + "".join(f"{row['id']},{row['text']}\n" for row in ROWS)).encode()


def arrow_stream():
    table, sink = pyarrow.Table.from_pylist(ROWS), io.BytesIO()
    with pyarrow.ipc.new_stream(sink, table.schema) as writer:
        writer.write(table)
    return sink.getvalue()


def tar():
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        member = tarfile.TarInfo("rows.csv")
        member.size = len(CSV)
        archive.addfile(member, io.BytesIO(CSV))
    # More padding than any reader takes at once.
    return packed.getvalue() + bytes(1 << 20)


def quorum(*arguments):
    return subprocess.run([quorum_binary(), *map(str, arguments)], capture_output=True, text=True, check=False)


def rows_in(path, content):
    """How many rows `measure` reads, or None if it refuses the file by its name."""
    path.write_bytes(content)
    done = quorum("measure", path, "--checks", "duplicates.exact", "--fail-on", "none", "--json", "-")
    if done.returncode == 0:
        return sum(split["rows"] for split in json.loads(done.stdout)["inputs"])
    assert done.returncode == 2 and path.name in done.stderr, done.stderr
    return None


def with_changed_letter(content):
    """A gzip file that is valid but for its checksum."""
    return gzip.compress(content, compresslevel=0, mtime=0).replace(b"Row 200", b"Rov 200")


@pytest.mark.parametrize(("name", "content"), [
    ("rows.csv.gz", CSV),
    ("rows.jsonl.gz", "".join(json.dumps(row) + "\n" for row in ROWS).encode()),
    ("rows.json.gz", json.dumps(ROWS).encode() + b"\n" * (1 << 20)),
    ("rows.arrow.gz", arrow_stream()),
], ids=["csv", "jsonl", "json", "arrow"])
def test_a_wrong_checksum_is_refused(tmp_path, name, content):
    assert rows_in(tmp_path / name, gzip.compress(content)) == len(ROWS)
    assert rows_in(tmp_path / name, with_changed_letter(content)) is None


def test_no_flipped_bit_goes_unnoticed(tmp_path):
    sound, generator = gzip.compress(CSV, mtime=0), random.Random(1)
    # The first ten bytes are the header, which has no checksum.
    for position in [*generator.sample(range(10, len(sound) - 8), 12), -8, -1]:
        damaged = bytearray(sound)
        damaged[position] ^= 1 << generator.randrange(8)
        assert rows_in(tmp_path / "rows.csv.gz", damaged) is None, position


@pytest.mark.slow
@pytest.mark.parametrize(("suffix", "compress"), [("gz", gzip.compress), ("bz2", bz2.compress), ("xz", lzma.compress)])
def test_every_member_is_read_or_the_file_is_refused(tmp_path, suffix, compress):
    path, first, second = tmp_path / f"rows.csv.{suffix}", compress(CSV[:5000]), compress(CSV[5000:])
    assert rows_in(path, first + second) == len(ROWS)
    assert rows_in(path, first + second + bytes(512)) == len(ROWS)
    assert rows_in(path, first + bytes(16) + second) == (None if suffix == "bz2" else len(ROWS))
    assert rows_in(path, first + b"?" + second[1:]) is None
    assert rows_in(path, first + second[:-3]) is None


@pytest.mark.parametrize(("name", "content"), [("rows.csv.gz", CSV), ("rows.tar.gz", tar())], ids=["csv", "tar"])
def test_an_import_adds_nothing_from_a_damaged_file(site, tmp_path, name, content):
    project = site.create_project(name, kind="classification", labels=["a", "b"])
    command = ["import", tmp_path / name, "--data", site.data, "--project", name]
    (tmp_path / name).write_bytes(with_changed_letter(content))
    done = quorum(*command)
    assert done.returncode == 2 and "the gzip data is damaged" in done.stderr, done.stderr
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"] == []
    (tmp_path / name).write_bytes(gzip.compress(content))
    assert quorum(*command).returncode == 0


def test_a_zstandard_file_may_start_with_a_skippable_frame(tmp_path):
    """pzstd writes one before each frame, with that frame's length."""
    frame = pyarrow.compress(CSV, "zstd", asbytes=True)
    skippable = b"".join(number.to_bytes(4, "little") for number in (0x184D2A50, 4, len(frame)))
    assert rows_in(tmp_path / "rows.csv.zst", skippable + frame) == len(ROWS)
