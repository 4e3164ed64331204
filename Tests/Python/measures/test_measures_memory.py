"""`quorum measure --memory`: the same report with less in memory, and what is said where that cannot be."""

import io
import json
import os
import random
import re
import signal
import subprocess
import tarfile
from pathlib import Path

import numpy
import pandas
import pyarrow
import pyarrow.parquet
import pytest

from support.measure import run
from support.program import REPOSITORY, quorum_binary

CHECKS = "stats.columns,stats.labels,duplicates.exact,integrity.values"


def texts():
    """Some megabytes, with copies, beside numbers and missing cells."""
    random_numbers = random.Random(3)
    words = [f"word{place}" for place in range(50)] + ["épée", "日本"]
    lines = [" ".join(random_numbers.choices(words, k=200)) for _ in range(2000)]
    lines += lines[:40]
    return pandas.DataFrame({
        "text": lines, "number": [float(place % 97) for place in range(len(lines))],
        "note": [None if place % 3 == 0 else f"note {place % 11}" for place in range(len(lines))],
        "label": ["yes" if place % 5 else "no" for place in range(len(lines))]})


def tar(table, path):
    with tarfile.open(path, "w") as archive:
        for place, row in enumerate(table.to_dict("records")):
            content = json.dumps({key: None if pandas.isna(each) else each for key, each in row.items()}).encode()
            member = tarfile.TarInfo(f"{place:06}.json")
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))


WRITERS = {
    "csv": lambda table, path: table.to_csv(path, index=False),
    "tsv": lambda table, path: table.to_csv(path, index=False, sep="\t"),
    "jsonl": lambda table, path: table.to_json(path, orient="records", lines=True, force_ascii=False),
    "parquet": lambda table, path: table.to_parquet(path),
    "arrow": lambda table, path: table.to_feather(path, compression="uncompressed"),
    "tar": tar,
}


def taken(output):
    """Bytes of memory and of disk, as the command says."""
    memory, disk = re.search(r"Took (\d+) MB of memory and (\d+) MB of disk", output).groups()
    return int(memory) * 10**6, int(disk) * 10**6


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix", WRITERS)
def test_the_report_is_the_same(suffix, tmp_path):
    path = tmp_path / f"data.{suffix}"
    WRITERS[suffix](texts(), path)
    reports = []
    for bound in ([], ["--memory", "256MB", "--temporary", tmp_path]):
        target = tmp_path / "report.json"
        output = run(path, "--checks", CHECKS, "--json", target, *bound).stdout
        report = json.loads(target.read_text())
        report.pop("seconds")
        reports.append(json.dumps(report))
    assert reports[0] == reports[1]
    assert taken(output)[1] > 0
    assert sorted(each.name for each in tmp_path.iterdir()) == [path.name, "report.json"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["-", "/dev/stdin"])
def test_piped_data_of_unknown_size_is_measured(name):
    command = [quorum_binary(), "measure", name, "--checks", "stats.columns", "--json", "-"]
    [split] = json.loads(subprocess.check_output(command, input=b"a,b\n1,2\n3,4\n"))["inputs"]
    assert (split["rows"], split["sha256"]) == (2, None)


@pytest.mark.slow
def test_memory_stays_below_the_bound(tmp_path):
    path = tmp_path / "data.parquet"
    rows = 3000
    blocks = [numpy.random.default_rng(place).bytes(1000) * 100 for place in range(10)]
    pyarrow.parquet.write_table(
        pyarrow.table({
            "picture": pyarrow.array([blocks[place % 10] for place in range(rows)], pyarrow.binary()),
            "label": [place % 2 for place in range(rows)]}), path, row_group_size=200)
    sizes = [
        taken(run(path, "--label", "label", "--checks", "stats.labels", "--memory", bound,
                  "--temporary", tmp_path).stdout)
        for bound in ("2GB", "256MB")]
    assert sizes[0][0] > 300_000_000
    assert sizes[1][0] < 256_000_000 and sizes[1][1] > 300_000_000


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("limit, may_refuse", [("256MB", True), ("768MB", False)])
def test_every_check_of_many_texts_under_a_small_limit(limit, may_refuse, tmp_path):
    schema = REPOSITORY / "Benchmarks/schemas/texts.yaml"
    subprocess.run([quorum_binary(), "generate", schema, "--out", tmp_path / "texts"], check=True)
    reports = []
    for bound in (["--memory", limit, "--temporary", tmp_path], []):
        result = run(tmp_path / "texts", "--json", tmp_path / "report.json", *bound, expect=(1, 2))
        if result.returncode == 2:
            assert may_refuse and "too few for this data" in result.stderr, result.stderr
            return
        assert not bound or taken(result.stdout)[1] > 100_000_000
        reports.append(json.loads((tmp_path / "report.json").read_text())["checks"])
    assert reports[0] == reports[1]


@pytest.mark.slow(release=True)
def test_a_limit_under_which_a_check_only_pages_is_refused(tmp_path):
    path = tmp_path / "data.parquet"
    numbers = numpy.random.default_rng(1).integers(1 << 60, size=20_000_000)
    pyarrow.parquet.write_table(pyarrow.table({"amount": numbers}), path)
    result = run(path, "--checks", "duplicates.exact", "--memory", "256MB", "--temporary", tmp_path, expect=(2,))
    assert "too few for this data" in result.stderr and "raise --memory" in result.stderr


def in_container(*arguments, used=0, cached=0, swap="max", **variables):
    """Runs `quorum measure` in a mount namespace whose cgroup files claim a limit of 4 GB."""
    if subprocess.run(["unshare", "-rm", "true"], capture_output=True, check=False).returncode:
        pytest.skip("this user cannot create a mount namespace")
    script = f"""
        mount -t tmpfs none /sys/fs/cgroup; cd /sys/fs/cgroup
        echo 4000000000 > memory.max; echo max > memory.high; echo {used} > memory.current
        printf 'inactive_file {cached}\\nactive_file 0\\n' > memory.stat
        echo {swap} > memory.swap.max
        sed 's/^SwapTotal:.*/SwapTotal: {0 if swap == "max" else 16_000_000} kB/' /proc/meminfo > meminfo
        mount --bind meminfo /proc/meminfo
        exec "$@"
    """
    command = ["unshare", "-rm", "sh", "-ec", script, "sh", quorum_binary(), "measure", *arguments]
    return subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, check=False)


@pytest.mark.slow
@pytest.mark.parametrize("limit", [[], ["--memory", "1TB"]])
def test_a_container_with_little_free_memory_spills_by_itself(limit, tmp_path):
    path = tmp_path / "data.jsonl"
    WRITERS["jsonl"](texts(), path)
    arguments = [path, "--checks", CHECKS, "--json", "-", *limit]
    roomy = in_container(*arguments, used=3_800_000_000, cached=3_000_000_000)
    tight = in_container(*arguments, used=3_800_000_000, TMPDIR=str(tmp_path))
    assert roomy.stderr == ""
    assert f"some of the data is kept in {tmp_path}" in tight.stderr
    assert json.loads(roomy.stdout)["checks"] == json.loads(tight.stdout)["checks"]


@pytest.mark.slow
@pytest.mark.parametrize(("swap", "gives_way"), [(0, True), (10_000_000_000, False)])
def test_a_container_has_only_the_swap_that_it_may_use(swap, gives_way, tmp_path):
    path = tmp_path / "data.jsonl"
    WRITERS["jsonl"](texts(), path)
    result = in_container(path, "--checks", CHECKS, "--memory", "8GB", used=3_800_000_000,
                          swap=swap, TMPDIR=str(tmp_path))
    assert ("some of the data is kept in" in result.stderr) == gives_way


@pytest.mark.slow
def test_spilling_works_on_a_file_system_without_unnamed_files(tmp_path, monkeypatch):
    source = """
        #define _GNU_SOURCE
        #include <errno.h>
        #include <fcntl.h>
        #include <stdio.h>
        int refusing_open(const char *path, int flags, int mode) __asm__("open");
        int refusing_open(const char *path, int flags, int mode) {
            if ((flags & O_TMPFILE) != O_TMPFILE) return openat(AT_FDCWD, path, flags, mode);
            fputs("refused", stderr);
            errno = EOPNOTSUPP;
            return -1;
        }
    """
    library, folder, path = tmp_path / "overlay.so", tmp_path / "temporary", tmp_path / "data.jsonl"
    subprocess.run(["clang", "-shared", "-fPIC", "-xc", "-", "-o", library], input=source, text=True, check=True)
    folder.mkdir()
    WRITERS["jsonl"](texts(), path)
    monkeypatch.setenv("LD_PRELOAD", str(library))
    result = run(path, "--checks", CHECKS, "--memory", "256MB", "--temporary", folder)
    assert "refused" in result.stderr and taken(result.stdout)[1] > 0 and not list(folder.iterdir())


def test_data_that_memory_and_disk_cannot_hold_is_refused_unread(small_disk, tmp_path):
    path = tmp_path / "data.csv"
    path.touch()
    os.truncate(path, 5_000_000_000)
    result = in_container(path, "--json", "-", TMPDIR=str(small_disk))
    assert (result.returncode, json.loads(result.stdout)["error"]["code"]) == (2, "disk_full")
    assert "5000 MB of data" in result.stderr and str(small_disk) in result.stderr


@pytest.mark.slow
def test_without_a_stated_limit_a_small_disk_is_no_error(small_disk, tmp_path):
    path = tmp_path / "data.jsonl"
    WRITERS["jsonl"](pandas.concat([texts()] * 12), path)
    result = in_container(path, "--checks", "stats.labels", used=3_800_000_000, TMPDIR=str(small_disk))
    assert result.returncode == 0, result.stderr


@pytest.mark.slow
def test_nothing_stays_after_a_failure(tmp_path):
    folder = tmp_path / "temporary"
    folder.mkdir()
    path = tmp_path / "data.csv"
    texts().to_csv(path, index=False)
    with open(path, "a") as file:
        file.write("one,field,too,many,here\n")
    result = run(path, "--memory", "256MB", "--temporary", folder, expect=(2,))
    assert "5 fields where the header has 4" in result.stderr
    assert not list(folder.iterdir())


@pytest.mark.slow_variants
@pytest.mark.parametrize("end", [signal.SIGTERM, signal.SIGKILL])
def test_nothing_stays_however_it_ends(end, tmp_path):
    folder = tmp_path / "temporary"
    folder.mkdir()
    path = tmp_path / "data.csv"
    os.mkfifo(path)
    process = subprocess.Popen([quorum_binary(), "measure", path, "--memory", "256MB", "--temporary", folder])
    # The command has opened its file before it opens the data, and waits for more of that.
    with open(path, "w") as file:
        file.write("a,b\n")
        file.flush()
        with open(f"/proc/{process.pid}/maps") as maps:
            assert f"{folder}/#" in maps.read(), "a file that never had a name"
        process.send_signal(end)
        assert process.wait() == -end
    assert not list(folder.iterdir())


@pytest.mark.slow_variants
@pytest.mark.parametrize("flags, words", [
    (["--memory", "much"], ["'much' is not a size", "4GB"]),
    (["--memory", "1XB"], ["'1XB' is not a size"]),
    (["--memory", "99999999TB"], ["'99999999TB' is not a size"]),
    (["--memory", "10MB"], ["too few", "256MB"]),
    (["--memory", "1GB", "--temporary", "/nowhere"], ["/nowhere", "No such file", "--temporary"]),
    (["--temporary", "/nowhere"], ["/nowhere", "No such file"]),
])
def test_bad_bounds_are_named(tmp_path, flags, words):
    path = tmp_path / "data.csv"
    path.write_text("a\n1\n")
    result = run(path, *flags, "--json", "-", expect=(2,))
    message = json.loads(result.stdout)["error"]["message"]
    for word in words:
        assert word in result.stderr and word in message


@pytest.mark.slow_variants
@pytest.mark.parametrize("limit", [[], ["--memory", "1GB"]])
def test_a_folder_in_memory_is_refused(limit, tmp_path):
    kinds = {line.split()[1]: line.split()[2] for line in Path("/proc/mounts").read_text().splitlines()}
    if kinds.get("/dev/shm") != "tmpfs":
        pytest.skip("/dev/shm is not in memory here")
    path = tmp_path / "data.csv"
    path.write_text("a\n1\n")
    result = run(path, *limit, "--temporary", "/dev/shm", expect=(2,))
    assert "/dev/shm is itself in memory" in result.stderr


@pytest.fixture
def small_disk(tmp_path):
    """A disk with room for some megabytes, whose files are really on it."""
    image, place = tmp_path / "disk.img", tmp_path / "disk"
    image.write_bytes(b"")
    os.truncate(image, 24 << 20)
    place.mkdir()
    made = subprocess.run(["mkfs.ext4", "-q", "-O", "^has_journal", image], capture_output=True, check=False)
    mounted = subprocess.run(["mount", "-o", "loop", image, place], capture_output=True, check=False)
    if made.returncode or mounted.returncode:
        pytest.skip("only root can mount a disk")
    yield place
    subprocess.run(["umount", place], check=True)


def with_heap(source, folder):
    sources, headers = REPOSITORY / "Sources/Native/HeapLibrary", REPOSITORY / "Sources/Native/CFileHeap/include"
    program, main = folder / "program", folder / "main.c"
    main.write_text(source)
    subprocess.run(["clang", "-O1", "-I", headers, main, *sources.glob("*.c"), "-o", program], check=True)
    return program


FREED_BETWEEN = """
#include "CFileHeap.h"
#include <stdio.h>
#include <stdlib.h>

int main(int count, char **words) {
    if (file_heap_open(words[1], 1 << 18, 1 << 16, true, "", "") != 0) return 3;
    size_t small = 5 << 16, large = 130 << 20;
    volatile char *before = malloc(small), *freed = malloc(large), *after = malloc(small);
    before[small - 1] = freed[0] = freed[large - 1] = after[0] = 7;
    free((void *)freed);
    volatile char *reused = malloc(large);
    printf("%d %d %d %d", before[small - 1], reused[0], reused[large - 1], after[0]);
}
"""


@pytest.mark.slow
def test_a_large_freed_block_is_dropped_without_its_neighbours(tmp_path):
    assert subprocess.check_output([with_heap(FREED_BETWEEN, tmp_path), tmp_path], text=True) == "7 0 0 7"


# Takes a block while there is room, fills the disk, and only then fills the block.
FILLED_LATE = """
#include "CFileHeap.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int main(int count, char **words) {
    if (file_heap_open(words[1], 1 << 18, 1 << 16, false, "the disk is full", "{}") != 0) return 3;
    size_t length = 8 << 20;
    char *block = malloc(length), part[1 << 16] = "x", name[4096];
    snprintf(name, sizeof name, "%s/filler", words[1]);
    int filler = open(name, O_CREAT | O_WRONLY, 0600), source = open(words[2], O_RDONLY);
    while (write(filler, part, sizeof part) > 0) {}
    if (errno != ENOSPC) return 4;
    if (!strcmp(words[3], "write")) memset(block, 1, length);
    for (size_t done = 0; done < length;) {
        ssize_t step = !strcmp(words[3], "read") ? read(source, block + done, length - done)
                                                 : pread(source, block + done, length - done, (off_t)done);
        if (step <= 0) return 5;
        done += (size_t)step;
    }
    return 0;
}
"""


@pytest.mark.slow
@pytest.mark.parametrize("way", ["write", "read", "pread"])
def test_a_disk_that_fills_up_is_named(way, small_disk, tmp_path):
    """Whoever touches the page without room: the program, or the system that fills a buffer for it."""
    program, data = with_heap(FILLED_LATE, tmp_path), tmp_path / "data"
    data.write_bytes(b"x" * (8 << 20))
    done = subprocess.run([program, small_disk, data, way], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr, done.stdout) == (2, "the disk is full", "{}")


@pytest.mark.slow
def test_a_full_disk_ends_the_command(small_disk, tmp_path):
    path = tmp_path / "data.jsonl"
    WRITERS["jsonl"](pandas.concat([texts()] * 12), path)
    result = run(path, "--checks", "stats.columns", "--memory", "256MB", "--temporary", small_disk, "--json", "-",
                 expect=(2,))
    assert "the disk is full" in result.stderr and "--temporary" in result.stderr
    assert json.loads(result.stdout)["error"]["code"] == "disk_full"
