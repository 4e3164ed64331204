"""Spark's file systems: local disks, HDFS, and object stores with their connectors."""

import atexit
import functools
import tempfile
import zipfile
from pathlib import Path
from typing import Any

from pyspark.sql import Column, SparkSession
from pyspark.sql import functions as F

_CLASS = "QuorumFiles"


class Location:
    """A file or folder, for use on the driver."""

    def __init__(self, session: SparkSession, path: str) -> None:
        context: Any = session.sparkContext
        unqualified = context._jvm.org.apache.hadoop.fs.Path(path)
        self._session = session
        self._system = unqualified.getFileSystem(context._jsc.hadoopConfiguration())
        self._path = self._system.makeQualified(unqualified)
        self.url: str = self._path.toString()

    def __truediv__(self, name: str) -> "Location":
        return Location(self._session, f"{self.url}/{name}")

    def __str__(self) -> str:
        return self.url.removeprefix("file:")

    def exists(self) -> bool:
        return bool(self._system.exists(self._path))

    def sizes(self) -> dict[str, int]:
        """Return the size of each file in the folder, by name."""
        return {file.getPath().getName(): file.getLen() for file in self._system.listStatus(self._path)}

    def write_text(self, text: str) -> None:
        file = self._system.create(self._path)
        try:
            file.write(text.encode())
        finally:
            file.close()

    def rename(self, target: "Location") -> None:
        if not self._system.rename(self._path, target._path):
            raise OSError(f"{self} could not be renamed to {target}")

    def delete(self) -> None:
        self._system.delete(self._path, True)


class FileColumns:
    """Column functions that read files on executors.

    Spark's `binaryFile` source loads each file whole, stops at 2 GB and needs all paths on the driver, and Python
    workers cannot reach Spark's connectors. So a small Java class does the reading. It is compiled with the compiler
    that Spark has for its queries, so there is no jar to install.
    """

    def __init__(self, session: SparkSession) -> None:
        self._folder = Location(session, ".").url
        session.sql(f'ADD JAR "{_compile(session)}"')

    def resolve(self, path: Column) -> Column:
        return _call("resolve", F.lit(self._folder), path)

    def size(self, url: Column) -> Column:
        """The size in bytes, or -1 if there is no such file."""
        return _call("size", url).cast("long")

    def read(self, url: Column, offset: Column, count: Column) -> Column:
        return F.unbase64(_call("read", url, offset, count))


def _call(method: str, *arguments: Column) -> Column:
    return F.java_method(F.lit(_CLASS), F.lit(method), *arguments)


def _compile(session: SparkSession) -> Path:
    jar = _jar_folder() / "quorum-files.jar"
    if not jar.exists():
        jvm: Any = session.sparkContext._jvm
        compiler = jvm.org.codehaus.janino.SimpleCompiler()
        compiler.cook(Path(__file__).with_name(f"{_CLASS}.java").read_text())
        bytecode = compiler.getBytecodes()[_CLASS]
        with zipfile.ZipFile(jar, "w") as archive:
            archive.writestr(f"{_CLASS}.class", bytecode)
    return jar


@functools.cache
def _jar_folder() -> Path:
    """Executors that join later fetch the jar too, so it stays until Python exits."""
    directory = tempfile.TemporaryDirectory(prefix="quorum-")
    atexit.register(directory.cleanup)
    return Path(directory.name)
