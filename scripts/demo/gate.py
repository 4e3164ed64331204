"""The planted leak: the quality gate stops the first version's export, and passes the second one."""

import textwrap
from typing import Any

from quorum_client import Client, JobFailed, Ratios, Version
from stages import note

RATIOS: Ratios = {"train": 0.64, "validation": 0.18, "test": 0.18}
FORMATS = ("parquet", "webdataset")


class GateError(Exception):
    """The gate or the report did not say what the demo is there to show."""


def show_leak(admin: Client, project: int) -> None:
    """Freezes a version with the leak, and prints why its export stops."""
    version = _freeze(admin, project)
    job = admin.export(project, version["name"], FORMATS[0])
    try:
        admin.wait_for_jobs(project, [job])
    except JobFailed:
        gate = next(each for each in admin.jobs(project) if each["id"] == job["id"]).get("gate")
        if not gate or not gate["failures"]:
            raise
        for failure in gate["failures"]:
            note(f"STOPPED by {failure['check']}: {failure['summary']}")
            note(f"such as {failure['examples'][0]}")
        return
    raise GateError("the export was not stopped, although a leak was planted")


def export_without(admin: Client, project: int, filename: str) -> Version:
    """Erases a file, then freezes, measures and exports what is left."""
    source = next(source for source in admin.sources(project) if source["filename"] == filename)
    admin.api.erase_data(project, {"source": source["id"], "confirm": True})
    version = _freeze(admin, project)
    name = version["name"]
    jobs = [admin.measure(project, name), *(admin.export(project, name, format) for format in FORMATS)]
    admin.wait_for_jobs(project, jobs, seconds=300)
    _show_report(admin.report(project, name))
    note(f"the gate PASSED the exports as {' and '.join(FORMATS)}")
    return version


def _freeze(admin: Client, project: int) -> Version:
    version = admin.freeze(project, RATIOS, seed=1)
    note(f"version {version['name']}: {version['examples']} examples, digest {version['digest'][:12]}…")
    return version


def _show_report(report: dict[str, Any]) -> None:
    """One line for each warning, one for the checks that pass and one for those that do not apply."""

    def checks(verdict: str) -> list[dict[str, Any]]:
        return [check for check in report["checks"] if check["verdict"] == verdict]

    if failed := checks("fail"):
        raise GateError("; ".join(f"{check['id']} fails: {check['summary']}" for check in failed))
    for check in checks("warn"):
        note(textwrap.shorten(f"warn: {check['id']}: {check['summary']}", 94, placeholder=" …"))
    note(f"pass: {len(checks('pass'))} checks")
    note(f"skipped: {len(checks('skipped'))} checks that do not apply to this data")
