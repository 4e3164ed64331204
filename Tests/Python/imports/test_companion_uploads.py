"""Transcripts, texts and archives that are uploaded beside recordings."""

import base64
import hashlib
import io
import urllib.parse
import urllib.request
import zipfile

import pytest

from support import transcripts as talk
from support.cuts import bursts
from support.server import Client, Server, files_below, wait_for
from support.site import Site, running_site
from support.transcripts import ONE_TASK, SENTENCES, TALK, WORDS, drafts, labels, talk_project


@pytest.fixture
def site(site_on_each_database):
    return site_on_each_database


def send(site, project, name: str, content: str | bytes, **options) -> dict:
    path = f"/api/v1/projects/{project['id']}/sources?{urllib.parse.urlencode({'filename': name} | options)}"
    body = content.encode() if isinstance(content, str) else content
    return site.lead.call("POST", path, body, "application/octet-stream")


def settled_sources(site, project) -> dict[str, dict]:
    def sources():
        found = site.lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"]
        are_done = all(each["state"] in ("ready", "failed") for each in found)
        return are_done and {each["filename"]: each for each in found}

    return wait_for(sources, "the jobs of the uploads")


@pytest.mark.slow
def test_a_transcript_waits_for_its_recording_across_a_restart(tmp_path):
    with running_site(tmp_path / "data") as site:
        project = talk_project(site, recording=None)
        assert send(site, project, "talk.json", talk.whisper())["companion"]["waits_for"] == "recording"
        send(site, project, "talk_2.wav", bursts(1))
        assert settled_sources(site, project)["talk.json"]["companion"] == {
            "state": "waiting", "waits_for": "recording", "recordings": [], "report": []}
    with Server(site.data) as visitor:
        site = Site(visitor, Client(visitor.base, site.lead.token))
        recording = send(site, project, "talk.wav", TALK)
        companion = settled_sources(site, project)["talk.json"]["companion"]
        assert (companion["state"], companion["recordings"]) == (
            "applied", [{"source": recording["id"], "name": "talk.wav"}])
        assert companion["report"][0] == "6 predictions added"
        assert drafts(site, project) == [None, *WORDS]


@pytest.mark.slow
@pytest.mark.parametrize("order", [(0, 1, 2), (2, 1, 0), (1, 0, 2)], ids=str)
def test_turns_words_and_recording_may_be_dropped_in_any_order(site, order):
    project = talk_project(site, recording=None)
    files = [("talk.wav", TALK), ("talk.json", talk.whisper()), ("diarization.rttm", talk.TURNS)]
    for index in order:
        send(site, project, *files[index])
    sources = settled_sources(site, project)
    assert [sources[name]["companion"]["state"] for name, _ in files[1:]] == ["applied", "applied"]
    assert drafts(site, project) == SENTENCES


@pytest.mark.slow
def test_a_resumable_upload_keeps_its_options(site):
    project, content = talk_project(site), talk.srt().encode()
    fields = {"filename": "talk.srt", "as": "annotations", "author": "the typist", "cut": "segments"}
    metadata = ",".join(f"{name} {base64.b64encode(text.encode()).decode()}" for name, text in fields.items())
    headers = {
        "Authorization": f"Bearer {site.lead.token}", "Tus-Resumable": "1.0.0", "Upload-Length": str(len(content)),
        "Upload-Metadata": metadata}
    url = f"{site.base}/api/v1/projects/{project['id']}/uploads"
    with urllib.request.urlopen(urllib.request.Request(url, b"", headers)) as response:
        url = urllib.parse.urljoin(url, response.headers["Location"])
    headers |= {"Upload-Offset": "0", "Content-Type": "application/offset+octet-stream"}
    urllib.request.urlopen(urllib.request.Request(url, content, headers, method="PATCH")).close()
    assert 'answers of "the typist"' in settled_sources(site, project)["talk.srt"]["companion"]["report"][1]
    assert labels(site, project) == SENTENCES


@pytest.mark.slow
def test_a_damaged_transcript_is_linked_at_once_and_fails_with_its_line(site):
    project = talk_project(site)
    assert send(site, project, "talk.ctm", "talk 1 soon 1 a\n")["companion"]["recordings"][0]["name"] == "talk.wav"
    source = settled_sources(site, project)["talk.ctm"]
    assert source["companion"]["state"] == "failed" and source["failure"].startswith("talk.ctm: line 1: ")
    with pytest.raises(Exception, match="not the transcript of a recording"):
        send(site, project, "other.wav", bursts(1), **{"as": "gold"})


@pytest.mark.slow
def test_a_text_waits_for_timed_words(site):
    project = talk_project(site)
    send(site, project, "talk.txt", " ".join(WORDS))
    assert settled_sources(site, project)["talk.txt"]["companion"]["waits_for"] == "timed_words"
    send(site, project, "talk.json", talk.whisper().lower())
    assert settled_sources(site, project)["talk.txt"]["companion"]["state"] == "applied"
    assert drafts(site, project) == WORDS


@pytest.mark.parametrize("subject", ["source", "speaker"])
def test_a_transcript_is_copied_and_erased_with_its_recording(site, subject):
    project, content = talk_project(site, recording=None), talk.whisperx() + " " * len(subject)
    recording = send(site, project, "talk.wav", TALK)
    send(site, project, "talk.json", content)
    settled_sources(site, project)
    root = f"/api/v1/projects/{project['id']}"
    copy = site.lead.call("POST", f"{root}/copies", {"name": project["name"] + " copy", "data": True})
    copied = settled_sources(site, copy)["talk.wav"]
    assert drafts(site, copy) == WORDS

    for each, source in ((project, recording), (copy, copied)):
        request = {subject: source["id"] if subject == "source" else "bob", "confirm": True}
        site.lead.call("POST", f"/api/v1/projects/{each['id']}/erasures", request)
        left = site.lead.call("GET", f"/api/v1/projects/{each['id']}/sources")["sources"]
        assert [source["filename"] for source in left] == ([] if subject == "source" else ["talk.wav"])
    digest = hashlib.sha256(content.encode()).hexdigest()
    wait_for(lambda: not files_below(site.data / "blobs", f"*{digest[-40:]}*"), "the transcript's file to go")


@pytest.mark.slow
def test_an_archive_is_imported_and_accounts_for_a_transcript_without_recording(site):
    project, content = talk_project(site, ONE_TASK, recording=None), io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, member in {"a/talk.srt": talk.srt(), "a/lost.srt": talk.srt(), "b/talk.wav": TALK}.items():
            archive.writestr(name, member)
    send(site, project, "all.zip", content.getvalue(), licence="CC0")
    sources = settled_sources(site, project)
    assert "lost" in " ".join(sources["all.zip"]["companion"]["report"]) and sources["talk.wav"]["licence"] == "CC0"
    assert drafts(site, project) == [" ".join(SENTENCES)]
