"""What still works on a full disk: getting in, finding what is large, and deleting it."""

import urllib.error

import pytest

from support.adversity import SmallDisk
from support.erasure import Deployment, deployment
from support.lifecycle import quorum, refusal
from support.server import wait_for


def fill(disk: SmallDisk, service: Deployment) -> None:
    """Also uses up the room that is left in the database's log: most of it with large writes, the rest with small."""
    disk.fill()
    for repeats in (3000, 1):
        with refusal(507, "disk is full"):
            for number in range(10_000):
                service.call("POST", "/preferences", {"preferences": {"filler": f"{number:05}" * repeats}})


def test_an_admin_logs_in_and_frees_space(tmp_path):
    with SmallDisk(tmp_path / "disk", "48m") as disk, deployment(disk.place, "sqlite") as service:
        root = service.project("Nightly")
        version = service.labeled_version(root, 1500)
        service.export(version)
        fill(disk, service)
        assert service.gauges()["quorum_disk_free_bytes"] < 100_000

        for _ in range(3):
            service.tokens.clear()
            [export] = service.call("GET", f"{root}/exports")["exports"]
            # The reserve is not left to other writers.
            with refusal(507):
                service.project("Another")
        service.call("DELETE", f"{version}/exports/{export['name']}")
        assert service.gauges()["quorum_disk_free_bytes"] > export["bytes"] / 2
        service.project("Another")


@pytest.mark.slow
def test_a_stop_leaves_room_to_start_again_and_a_lack_of_it_is_named(tmp_path):
    with SmallDisk(tmp_path / "disk", "48m") as disk, deployment(disk.place, "sqlite") as service:
        fill(disk, service)
        service.restart()
        service.tokens.clear()
        service.project("After the restart")
        service.running.close()
        disk.fill()
        assert "disk is full" in quorum("serve", "--port", "0", "--data", service.data).stderr


@pytest.mark.slow
def test_a_purge_frees_a_full_disk(tmp_path):
    with SmallDisk(tmp_path / "disk", "48m") as disk, deployment(disk.place, "sqlite") as service:
        root = service.project("Large")
        service.export(service.labeled_version(root, 1500))
        fill(disk, service)
        service.purge(root)
        wait_for(lambda: not any((service.data / "exports").iterdir()), "the purge")


@pytest.mark.slow
@pytest.mark.parametrize("format", ["csv", "xlsx"])
def test_a_download_is_refused_or_whole(tmp_path, format):
    with SmallDisk(tmp_path / "disk", "48m") as disk, deployment(disk.place, "sqlite") as service:
        root = service.project("Notes", policy="2/3")
        service.load(root, [{"id": n, "text": f"Note {n}"} for n in range(3000)])
        # Only the last page has answers, whose viewing must be recorded.
        answers = [{"id": n, "annotator": "earlier", "label": "cat"} for n in range(2500, 3000)]
        service.load(root, answers, "labels.jsonl", "annotations")
        path = f"{root}/task-search/download?format={format}&reveal=true"
        fill(disk, service)
        with pytest.raises(urllib.error.HTTPError, match="507"):
            service.download(path)
        (disk.place / "filler").unlink()
        assert len(service.download(path)) > 30_000
