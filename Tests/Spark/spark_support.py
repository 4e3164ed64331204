"""Failures on executors, caused by a script that stands in for the program."""

import os
from contextlib import contextmanager

from python_support import PROGRAM


@contextmanager
def failing_once(spark, folder, arguments: str, action: str = "exit 70"):
    """The first run of the program on an executor whose arguments match a shell pattern does `action` instead.

    Yields a function that tells whether that has happened.
    """
    script, marker = folder / "quorum", folder / "failed"
    script.write_text(
        f'#!/bin/sh\ncase "$*" in {arguments}) if mkdir "{marker}" 2>/dev/null; then {action}; fi ;; esac\n'
        f'exec "{PROGRAM}" "$@"\n'
    )
    script.chmod(0o755)
    # Spark starts other Python workers for tasks with other variables.
    spark.sparkContext.environment["QUORUM_BIN"] = os.fspath(script)
    try:
        yield marker.exists
    finally:
        del spark.sparkContext.environment["QUORUM_BIN"]
