"""One corpus with speakers and splits, written plainly in each layout. `corpus_layouts` has the layouts' oddities."""

import io
import json
from collections.abc import Callable
from typing import NamedTuple

import pyarrow
import pyarrow.parquet

from support.corpora import Files, clip, json_lines, tarred


class Clip(NamedTuple):
    name: str
    split: str
    speaker: str
    seconds: float
    text: str
    label: str

    @property
    def audio(self) -> bytes:
        return clip(self.seconds)


CLIPS = [
    Clip("ann-1-0", "train", "ann", 0.31, '"Yes," she said.', "owl"),
    Clip("ann-1-1", "train", "ann", 0.32, "Not today, thank you.", "wren"),
    Clip("bob-1-0", "train", "bob", 0.34, "It is déjà vu.", "owl"),
    Clip("cyd-1-0", "train", "cyd", 0.38, "The kettle is on.", "wren"),
    Clip("bob-2-0", "test", "bob", 0.46, "Where is the station?", "owl"),
    Clip("dee-2-0", "test", "dee", 0.62, "Turn left at the mill.", "wren"),
]
SPLITS = {split: [each for each in CLIPS if each.split == split] for split in ("train", "test")}


def recordings(path: str) -> Files:
    return {path.format(**each._asdict()): each.audio for each in CLIPS}


def lists(path: str, line: str, header: str = "") -> Files:
    """A line for each clip, in the file that `path` names for it."""
    files: dict[str, str] = {}
    for each in CLIPS:
        fields = each._asdict() | {"chapter": each.name[:-2], "quoted": '"' + each.text.replace('"', '""') + '"'}
        name = path.format(**fields)
        files[name] = files.get(name, header) + line.format(**fields) + "\n"
    return {**files}


def per_split(path: str, content: Callable[[list[Clip]], bytes | str]) -> Files:
    return {path.format(split=split): content(clips) for split, clips in SPLITS.items()}


def nemo(clips: list[Clip]) -> str:
    return json_lines(*(
        {"audio_filepath": f"/export/audio/{each.name}.wav", "duration": each.seconds, "text": each.text,
         "speaker": each.speaker} for each in clips))


def lhotse(clips: list[Clip]) -> str:
    def cut(each: Clip) -> dict:
        times = {"start": 0, "duration": each.seconds}
        source = {"type": "file", "channels": [0], "source": f"audio/{each.name}.wav"}
        recording = {"id": each.name, "sources": [source], "sampling_rate": 8000, "duration": each.seconds}
        supervision = {"id": each.name, "recording_id": each.name, "text": each.text, "speaker": each.speaker} | times
        return {"id": each.name, "channel": 0, "recording": recording, "supervisions": [supervision],
                "type": "MonoCut"} | times

    return json_lines(*map(cut, clips))


def parquet(clips: list[Clip]) -> bytes:
    rows = [{"audio": {"bytes": each.audio, "path": f"{each.name}.wav"}, "sentence": each.text,
             "speaker_id": each.speaker} for each in clips]
    pyarrow.parquet.write_table(pyarrow.Table.from_pylist(rows), file := io.BytesIO())
    return file.getvalue()


def shard(clips: list[Clip]) -> bytes:
    members: Files = {}
    for each in clips:
        members[f"{each.name}.wav"] = each.audio
        members[f"{each.name}.json"] = json.dumps({"text": each.text, "speaker": each.speaker})
    return tarred(members)


#: The layouts with a transcript and a speaker for each clip.
TRANSCRIBED: dict[str, Files] = {
    "nemo": recordings("audio/{name}.wav") | per_split("{split}_manifest.json", nemo),
    "kaldi": recordings("audio/{name}.wav") | lists("{split}/wav.scp", "{name} audio/{name}.wav")
    | lists("{split}/text", "{name} {text}") | lists("{split}/utt2spk", "{name} {speaker}"),
    "lhotse": recordings("audio/{name}.wav") | per_split("cuts_{split}.jsonl", lhotse),
    "librispeech": recordings("{split}/{speaker}/{name}.wav")
    | lists("{split}/{speaker}/{chapter}.trans.txt", "{name} {text}"),
    "ljspeech": recordings("{split}/wavs/{name}.wav") | lists("{split}/metadata.csv", "{name}|{speaker}|{text}"),
    "audiofolder": recordings("{split}/{name}.wav")
    | lists("{split}/metadata.csv", "{name}.wav,{quoted},{speaker}", "file_name,transcription,speaker\n"),
    "webdataset": per_split("{split}-000.tar", shard),
    "clip-list": recordings("{split}/{name}.wav") | lists("{split}/line_index.tsv", "{name}\t{speaker}\t{text}"),
    "common-voice": recordings("clips/{name}.wav")
    | lists("{split}.tsv", "{speaker}\t{name}.wav\t{text}\t2", "client_id\tpath\tsentence\tup_votes\n"),
    "embedded-audio": per_split("data/{split}-00000-of-00001.parquet", parquet),
    "text-pairs": recordings("{split}/{speaker}/{name}.wav") | lists("{split}/{speaker}/{name}.lab", "{text}"),
}

#: The layouts with a label for each clip, and no speakers.
LABELED: dict[str, Files] = {
    "class-folders": recordings("{split}/{label}/{name}.wav"),
    "events": recordings("audio/{name}.wav")
    | lists("{split}.tsv", "{name}.wav\t0\t{seconds}\t{label}", "filename\tonset\toffset\tevent_label\n"),
}
