"""The third column of an imported LJSpeech corpus."""

from support.transcribed import Transcribed, caveat_rows, tones


def test_it_is_exported_until_its_transcript_is_corrected(site):
    listing = "a|It was $5.|It was five dollars.\nb|Room 12.|Room twelve.\nc|Good day!|good day\n"
    project = Transcribed(site).load({f"wavs/{name}.wav": tones() for name in "abc"} | {"metadata.csv": listing})
    task = project.call("GET", "tasks")["tasks"][1]["id"]
    site.lead.call("POST", f"/api/v1/tasks/{task}/corrections", {"replaces": "Room 12.", "label": "Room 20."})
    export = project.exported("ljspeech")
    rows = [line.partition("|")[2] for line in (export / "train/metadata.csv").read_text().splitlines()]
    assert rows == ["It was $5.|It was five dollars.", "Room 20.|Room 20.", "Good day!|Good day!"]
    assert caveat_rows(export, "spelled-out") == 1
