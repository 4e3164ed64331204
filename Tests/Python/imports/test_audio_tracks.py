"""Choosing one of a video's audio tracks."""

import subprocess

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.corpora import Project, zipped
from support.server import wait_for


@pytest.fixture(scope="module")
def video(tmp_path_factory):
    """Its first track is 1 s of silence, and its second a tone of 3 s."""
    path = tmp_path_factory.mktemp("video") / "talk.mkv"
    command = ["ffmpeg", "-v", "error"]
    for source in ("color=s=16x16:d=3", "anullsrc=r=8000:d=1", "sine=r=8000:d=3"):
        command += ["-f", "lavfi", "-i", source]
    command += ["-map", "0", "-map", "1", "-map", "2", "-c:v", "mpeg4", "-c:a", "flac", "-disposition:a:0", "default"]
    subprocess.run([*command, path], check=True)
    return path


def ends(site, root: str) -> list[float]:
    wait_for(lambda: site.lead.call("GET", f"{root}/tasks")["tasks"], "the video to be cut")
    return [round(task["chunk"]["end"], 1) for task in site.lead.call("GET", f"{root}/tasks")["tasks"]]


def test_the_track_of_an_upload_stays_when_it_is_cut_again_and_copied(site, video, tmp_path):
    project = Project(site)
    assert project.post("sources?filename=talk.mkv&stream=1", video.read_bytes())["stream"] == 1
    assert ends(site, project.root) == [3]
    (tmp_path / "talk.csv").write_text("start,end,text\n1.5,2.5,Hello\n")
    project.load(tmp_path / "talk.csv", "--cut=segments")
    copy = site.lead.call("POST", f"{project.root}/copies", {"name": "Copied video", "data": True})
    assert ends(site, project.root) == ends(site, f"/api/v1/projects/{copy['id']}") == [2.5]


@pytest.mark.slow
def test_the_command_chooses_a_track_once(site, video):
    project = Project(site)
    assert "no audio stream 2" in project.refusal(video, "--stream=2")
    project.load(video, "--stream=1")
    assert "erase it to choose another" in project.run(video, "--stream=0").stderr
    assert project.load(video)["items_present"] == 1 and ends(site, project.root) == [3]


@pytest.mark.slow
@pytest.mark.parametrize(("query", "end"), [("", 1), ("&stream=1", 3)])
def test_the_track_applies_to_an_archive(site, video, query, end):
    project = Project(site)
    project.post(f"sources?filename=talks.zip{query}", zipped({"talk.mkv": video.read_bytes()}))
    assert ends(site, project.root) == [end]


@pytest.mark.slow(release=True)
def test_the_page_offers_the_tracks(site, video, new_page):
    project, page = Project(site), new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/sources")
    page.get_by_label("Audio track").select_option(label="Second")
    page.locator("#files").set_input_files(video)
    expect(page.locator("main")).to_contain_text("talk.mkv")
    assert ends(site, project.root) == [3]
