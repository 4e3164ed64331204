"""A judge's versions never mix, and its reasons stay hidden and go with their tasks."""

import zlib

from support.histories.event import Event
from support.histories.model import Model
from support.models import Request

REASON_MARKER = "Verily"
# These calls show reasons to a reviewer or manager who has asked for them.
SHOWING_REASONS = {"search_tasks", "download_tasks"}


def reason_for(instructions: str) -> str:
    """The reason that the stand-in judge gives. It identifies the instructions."""
    return f"{REASON_MARKER} {zlib.crc32(instructions.encode())}"


def versions_never_mix(event: Event, model: Model) -> None:
    rows = event.after.rows["judge_versions"]
    assert len({(row.judge, row.instructions) for row in rows}) == len(rows), f"two versions are alike: {rows}"
    versions = {row.model: reason_for(row.instructions) for row in rows}
    for row in event.after.rows["reasons"]:
        assert row.reason.endswith(versions[row.model]), f"{row} was made with other instructions than its version's"


def no_reason_outlives_its_task(event: Event, model: Model) -> None:
    orphans = {row.task for row in event.after.rows["reasons"]} - event.after.tasks.keys()
    assert not orphans, f"the erased tasks {orphans} still have reasons"


def no_webhook_carries_a_reason(requests: list[Request]) -> None:
    assert not [request.path for request in requests if REASON_MARKER.encode() in request.body]


def reasons_are_hidden(event: Event, model: Model) -> None:
    if event.operation not in SHOWING_REASONS:
        assert REASON_MARKER.encode() not in event.reply.content, f"{event.operation} shows a judge's reason"
