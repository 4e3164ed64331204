"""An erased speaker's audio stays erased in a backup that has other chunks of the recording, or none yet."""

import re

import pytest

from support.calls import RATE, call_samples, rttm, turns, wav
from support.erasure import deployment
from support.server import wait_for

CHUNKING = {"min": 0.5, "max": 4, "pause": 0.3}
ADAS_TURNS = [(start, end) for _, speaker, start, end in turns() if speaker == "Ada"]


@pytest.fixture
def server(tmp_path):
    with deployment(tmp_path, "sqlite") as running:
        yield running


@pytest.fixture
def root(server):
    """A project with a call that is cut at its pauses."""
    root = server.project("Calls", kind="transcription", labels=[], chunking=CHUNKING)
    server.upload(root, wav(call_samples().sum(axis=1, dtype="int16")), "call.wav")
    return root


def cut_at_turns(server, root):
    server.call("POST", f"{root}/imports", rttm().encode(), filename="call.rttm", cut="segments")


def chunks(server):
    return server.sql("SELECT start_time, end_time FROM chunk ORDER BY start_time")


def assert_stored_audio(server, count):
    """The uploaded recording is gone, and only the files of the remaining chunks are left."""
    def is_clean():
        files = server.files()
        has_upload = any(content.startswith(b"RIFF") for content in files.values())
        return not has_upload and sum(name.endswith(".flac") for name in files) == count

    wait_for(is_clean, "the erased audio to be deleted")


def test_a_backup_from_before_a_new_cut_loses_every_chunk_with_her_audio(server, root):
    before = chunks(server)
    backup = server.back_up("backup")
    cut_at_turns(server, root)
    assert chunks(server) != before
    server.erase(root, speaker="Ada")
    server.restore(backup)
    others = [(start, end) for start, end in before if not any(start < b and a < end for a, b in ADAS_TURNS)]
    assert others and chunks(server) == others
    assert_stored_audio(server, len(others))


def test_a_backup_with_the_same_cut_keeps_the_chunk_that_she_talks_over(server, root):
    cut_at_turns(server, root)
    backup = server.back_up("backup")
    server.erase(root, speaker="Ada")
    left = chunks(server)
    assert any(start < b and a < end for start, end in left for a, b in ADAS_TURNS)
    server.restore(backup)
    assert chunks(server) == left
    assert_stored_audio(server, len(left))


@pytest.mark.slow
def test_a_backup_from_before_any_cut_loses_the_file(server, root):
    server.sql("UPDATE source SET state = 'queued'")
    backup = server.back_up("backup")
    server.sql("UPDATE source SET state = 'ready'")
    cut_at_turns(server, root)
    server.erase(root, speaker="Ada")
    server.restore(backup)
    assert server.call("GET", f"{root}/sources")["sources"] == []
    assert_stored_audio(server, 0)


@pytest.mark.slow
@pytest.mark.parametrize("is_cut_again", [True, False])
def test_an_entry_without_times_erases_the_file_only_if_its_chunks_are_unknown(server, root, is_cut_again):
    if not is_cut_again:
        cut_at_turns(server, root)
    backup = server.back_up("backup")
    if is_cut_again:
        cut_at_turns(server, root)
    server.erase(root, speaker="Ada")
    left = chunks(server)
    for entry in (server.data / "revocations").glob("[0-9]*"):
        entry.write_text(re.sub(r" ~\S+", "", entry.read_text()))
    server.restore(backup)
    assert chunks(server) == ([] if is_cut_again else left)


@pytest.mark.slow
def test_an_earlier_cut_that_names_her_elsewhere_goes_whole(server, root):
    swapped = rttm().replace("Ada", "?").replace("Bo", "Ada").replace("?", "Bo").replace(" 12.000 ", " 11.500 ")
    server.call("POST", f"{root}/imports", swapped.encode(), filename="call.rttm", cut="segments")
    backup = server.back_up("backup")
    cut_at_turns(server, root)
    server.erase(root, speaker="Ada")
    server.restore(backup)
    assert server.sql("SELECT speaker FROM chunk") == []


@pytest.mark.slow
def test_a_replaced_chunk_goes_if_a_moved_cut_gave_her_part_of_it(server, root):
    adjacent = "".join(f"SPEAKER call 1 {start} 5 <NA> <NA> {name} <NA> <NA>\n"
                       for start, name in [(0, "Bo"), (5, "Ada"), (10, "Bo")])
    server.call("POST", f"{root}/imports", adjacent.encode(), filename="call.rttm", cut="segments")
    hers = server.call("GET", f"{root}/tasks")["tasks"][1]["id"]
    server.call("POST", f"/tasks/{hers}/cut", {"edge": "end", "sample": 12 * RATE})
    server.erase(root, speaker="Ada")
    assert chunks(server) == [(0, 5), (12, 15)]
