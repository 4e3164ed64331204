"""What can befall a server's machine: a disk that is full or cannot be written, a clock that jumps, a lost database."""

import ctypes
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from support.program import REPOSITORY

SHIFT = """
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>

/* Moves the clock by the seconds that stand in the file SHIFT, a 64-bit integer that may change at any time. */
static volatile long *shift;

__attribute__((constructor)) static void start(void) {
    int file = open(getenv("SHIFT"), O_RDONLY);
    void *place = file < 0 ? MAP_FAILED : mmap(0, sizeof(long), PROT_READ, MAP_SHARED, file, 0);
    if (place != MAP_FAILED) shift = place;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    static int (*next)(clockid_t, struct timespec *);
    if (!next) next = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
    int result = next(clock, time);
    if (result == 0 && clock == CLOCK_REALTIME && shift) time->tv_sec += *shift;
    return result;
}
"""


class MovedClock:
    """A clock that processes started with `environment` go by."""

    def __init__(self, folder: Path):
        source, library = folder / "shift.c", folder / "shift.so"
        self.file = folder / "shift"
        source.write_text(SHIFT)
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, source, "-ldl"], check=True)
        self.by(0)
        self.environment = {"LD_PRELOAD": str(library), "SHIFT": str(self.file)}

    def by(self, seconds: int) -> None:
        """Puts the clock so many seconds before the machine's, or behind it."""
        value = bytes(ctypes.c_long(seconds))
        if self.file.exists():
            with open(self.file, "r+b") as file:
                file.write(value)
        else:
            self.file.write_bytes(value)


COUNT = """
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>

/* Counts in the file SYNCS, a 64-bit integer, how often a file was put on the disk. */
static volatile long *count;

__attribute__((constructor)) static void start(void) {
    int file = open(getenv("SYNCS"), O_RDWR);
    void *place = file < 0 ? MAP_FAILED : mmap(0, sizeof(long), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (place != MAP_FAILED) count = place;
}

int fdatasync(int file) {
    static int (*next)(int);
    if (!next) next = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
    int result = next(file);
    if (count) __sync_fetch_and_add(count, 1);
    return result;
}
"""


class CountedSyncs:
    """How often processes started with `environment` waited until what they had written was on the disk."""

    def __init__(self, folder: Path):
        source, library = folder / "syncs.c", folder / "syncs.so"
        self.file = folder / "syncs"
        source.write_text(COUNT)
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, source, "-ldl"], check=True)
        self.file.write_bytes(bytes(8))
        self.environment = {"LD_PRELOAD": str(library), "SYNCS": str(self.file)}

    @property
    def count(self) -> int:
        return int.from_bytes(self.file.read_bytes(), sys.byteorder)


FAULT = """
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

/* The file FAULT says at which call from now on it happens, a 64-bit integer: 0 for none, -1 once it has. */
static volatile long *left;
static int is_kill, is_disk, is_lost;

__attribute__((constructor)) static void start(void) {
    int file = open(getenv("FAULT"), O_RDWR);
    void *place = file < 0 ? MAP_FAILED : mmap(0, sizeof(long), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    const char *kind = getenv("FAULT_KIND");
    is_kill = !strcmp(kind, "kill"), is_disk = is_kill || !strcmp(kind, "full"), is_lost = !strcmp(kind, "lost");
    if (place != MAP_FAILED) left = place;
}

static int strikes(int is_concerned) {
    if (!is_concerned || !left || *left == 0) return 0;
    if (*left > 0 && __sync_sub_and_fetch(left, 1) > 0) return 0;
    *left = -1;
    if (is_kill) kill(getpid(), SIGKILL);
    return 1;
}

#define DISK(kind, result, name, parameters, arguments) \\
    result name parameters { \\
        static result (*next) parameters; \\
        if (!next) next = (result (*) parameters)dlsym(RTLD_NEXT, #name); \\
        if (strikes(kind)) { errno = ENOSPC; return -1; } \\
        return next arguments; \\
    }

DISK(is_disk, ssize_t, pwrite, (int file, const void *bytes, size_t count, off_t at), (file, bytes, count, at))
DISK(is_disk, ssize_t, pwrite64, (int file, const void *bytes, size_t count, off64_t at), (file, bytes, count, at))
DISK(is_disk, int, fdatasync, (int file), (file))
DISK(is_disk, int, fsync, (int file), (file))
DISK(is_disk, int, rename, (const char *from, const char *to), (from, to))
DISK(is_disk, int, link, (const char *from, const char *to), (from, to))
DISK(is_disk, int, mkdir, (const char *path, mode_t mode), (path, mode))
DISK(is_kill, int, unlink, (const char *path), (path))

/* Only libpq sends by this. What it asks for is done, and the answer never comes. */
ssize_t send(int to, const void *bytes, size_t count, int flags) {
    static ssize_t (*next)(int, const void *, size_t, int);
    if (!next) next = (ssize_t (*)(int, const void *, size_t, int))dlsym(RTLD_NEXT, "send");
    ssize_t sent = next(to, bytes, count, flags);
    if (strikes(is_lost)) shutdown(to, SHUT_RDWR);
    return sent;
}
"""


class Fault:
    """What befalls processes started with `environment` at one of their system calls: `kill` ends them there, `full`
    fills the disk, `lost` takes the connections to PostgreSQL away."""

    def __init__(self, folder: Path, kind: str):
        folder.mkdir(parents=True, exist_ok=True)
        source, library = folder / "fault.c", folder / "fault.so"
        self.file = folder / "fault"
        source.write_text(FAULT)
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, source, "-ldl"], check=True)
        self.mend()
        self.environment = {"LD_PRELOAD": str(library), "FAULT": str(self.file), "FAULT_KIND": kind}

    def at(self, call: int) -> None:
        """Lets it happen at that call from now on, and last until it is mended."""
        self._write(call)

    def mend(self) -> None:
        self._write(0)

    @property
    def has_happened(self) -> bool:
        return int.from_bytes(self.file.read_bytes(), sys.byteorder, signed=True) == -1

    def _write(self, value: int) -> None:
        with open(self.file, "r+b" if self.file.exists() else "wb") as file:
            file.write(value.to_bytes(8, sys.byteorder, signed=True))


CHILD_FAULT = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_VARIABLES = 1024 };

static typeof(execve) *next_execve;
static typeof(posix_spawn) *next_spawn;
static int is_job, is_series;

static void read_start(const char *path, char *text, size_t capacity) {
    int file = open(path, O_RDONLY);
    ssize_t count = read(file, text, capacity - 1);
    text[count > 0 ? count : 0] = 0;
    close(file);
}

/* The file CONTROL has the fault, the command and perhaps its step. A job has its step in its file of arguments. */
static void inject(const char *job, const char *arguments) {
    char text[64], fault[32] = "", command[32] = "", step[32] = "";
    read_start(CONTROL, text, sizeof text);
    sscanf(text, "%31s %31s %31s", fault, command, step);
    read_start(arguments, text, sizeof text);
    if (!strcmp(fault, "none") || strcmp(job, command) || strncmp(text + 2, step, strlen(step))) return;
    if (!strcmp(fault, "crash")) {
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
        /* Swift's handler would return, and expect the fault to recur. */
        signal(SIGSEGV, SIG_DFL);
        raise(SIGSEGV);
    }
    if (!strcmp(fault, "report")) {
        for (int file = 1; file <= 2; file++) fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 1 << 16);
    }
    /* The filler is removed with the job's folder. */
    static char path[4096], block[1 << 16];
    snprintf(path, sizeof path, "%s.filler", arguments);
    int filler = open(path, O_WRONLY | O_CREAT | O_APPEND, 0600);
    while (write(filler, block, sizeof block) > 0) {}
    close(filler);
}

__attribute__((constructor)) static void start(int count, char **words) {
    next_execve = dlsym(RTLD_NEXT, "execve");
    next_spawn = dlsym(RTLD_NEXT, "posix_spawn");
    is_job = getenv("QUORUM_PARENT") != NULL;
    is_series = is_job && count == 2 && !strcmp(words[1], "predict-series");
    if (is_job && count == 3 && strchr(words[2], '=')) inject(words[1], strchr(words[2], '=') + 1);
}

/* A job of a series begins when its file of errors, which is beside its arguments, becomes standard error. */
int dup2(int from, int to) {
    int result = syscall(SYS_dup3, from, to, 0);
    static char errors[4096];
    if (is_series && to == 2 && realpath("/proc/self/fd/2", errors)) inject("predict", errors);
    return from == to ? to : result;
}

/* A server gives its jobs an environment of their own. It starts them with either of the two functions below. */
static char **with_library(char *const environment[], char *extended[MAX_VARIABLES]) {
    int count = 0;
    for (; environment[count] && count < MAX_VARIABLES - 2; count++) extended[count] = environment[count];
    if (!is_job) extended[count++] = "LD_PRELOAD=" LIBRARY;
    extended[count] = NULL;
    return extended;
}

int execve(const char *path, char *const words[], char *const environment[]) {
    char *extended[MAX_VARIABLES];
    return next_execve(path, words, with_library(environment, extended));
}

int posix_spawn(pid_t *child, const char *path, const posix_spawn_file_actions_t *actions,
                const posix_spawnattr_t *attributes, char *const words[], char *const environment[]) {
    char *extended[MAX_VARIABLES];
    return next_spawn(child, path, actions, attributes, words, with_library(environment, extended));
}
"""


class ChildFault:
    """What happens to the jobs of a server that is started with `environment`, and has its data on a `SmallDisk`."""

    def __init__(self, folder: Path):
        source, library = folder / "child.c", folder / "child.so"
        self.file = folder / "fault"
        source.write_text(CHILD_FAULT)
        paths = [f'-DCONTROL="{self.file}"', f'-DLIBRARY="{library}"']
        subprocess.run(["gcc", "-shared", "-fPIC", *paths, "-o", library, source, "-ldl"], check=True)
        self.file.write_text("none")
        self.environment = {"LD_PRELOAD": str(library)}

    @contextmanager
    def during(self, fault: str, command: str) -> Iterator[None]:
        """The fault is `none`, `crash`, `full` (the disk), or `report`: full but for standard output and error."""
        self.file.write_text(f"{fault} {command}")
        try:
            yield
        finally:
            self.file.write_text("none")


class SmallDisk:
    """A file system of its own, of few bytes."""

    def __init__(self, place: Path, size: str):
        self.place = place
        place.mkdir(parents=True, exist_ok=True)
        mounted = subprocess.run(
            ["mount", "-t", "tmpfs", "-o", f"size={size},mode=700", "tmpfs", str(place)], capture_output=True,
            check=False)
        if mounted.returncode != 0:
            pytest.skip("only root can mount a disk")

    def __enter__(self) -> "SmallDisk":
        return self

    def __exit__(self, *_):
        subprocess.run(["umount", "--lazy", str(self.place)], check=True)

    def set(self, mode: str) -> None:
        """Mounts it again, as `ro` or `rw`."""
        subprocess.run(["mount", "-o", f"remount,{mode}", str(self.place)], check=True)

    def fill(self) -> Path:
        """Takes all room that is left; returns the file that has it."""
        filler = self.place / "filler"
        with open(filler, "wb", buffering=0) as file:
            for size in (1 << 16, 1 << 12):
                try:
                    while True:
                        file.write(bytes(size))
                except OSError:
                    pass
        return filler


class OwnPostgres:
    """A PostgreSQL of its own, while the block runs, that can be stopped and run again."""

    NAMES = ("postgres_programs", "postgres_folder", "QUORUM_TEST_POSTGRES")

    def __enter__(self) -> "OwnPostgres":
        shown = self._shell("start_postgres; printf '%s\\n' " + " ".join(f'"${name}"' for name in self.NAMES), {})
        self.environment = dict(zip(self.NAMES, shown.splitlines(), strict=True))
        self.url = self.environment["QUORUM_TEST_POSTGRES"]
        return self

    def __exit__(self, *_):
        self._shell("stop_postgres", self.environment)

    def halt(self) -> None:
        """Ends it as a crash does."""
        self._shell("halt_postgres", self.environment)

    def run(self) -> None:
        self._shell("run_postgres", self.environment)

    @staticmethod
    def _shell(command: str, environment: dict[str, str]) -> str:
        return subprocess.run(
            ["bash", "-c", f". scripts/postgres.sh; {command}"], cwd=REPOSITORY, env=os.environ | environment,
            stdout=subprocess.PIPE, check=True, text=True).stdout
