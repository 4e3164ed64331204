"""The same three clips in each layout of speech corpora."""

import gzip
import io

import pyarrow
import pyarrow.parquet

from support.corpora import clip, json_lines, tarred

A, B, C = clip(0.5), clip(0.6), clip(0.7)
QUOTED, ACCENTED = '"Yes," she said', "déjà vu"
EXAMPLES = [(0.5, QUOTED, "train"), (0.6, "no", "train"), (0.7, ACCENTED, "test")]
COMMON_VOICE = "client_id\tpath\tsentence\tup_votes\tlocale\n"


def hub_parquet(*rows: tuple[bytes, str]) -> bytes:
    file = io.BytesIO()
    records = [{"audio": {"bytes": audio, "path": None}, "sentence": text} for audio, text in rows]
    audio = pyarrow.struct([("bytes", pyarrow.binary()), ("path", pyarrow.string())])
    schema = pyarrow.schema([("audio", audio), ("sentence", pyarrow.string())])
    pyarrow.parquet.write_table(pyarrow.Table.from_pylist(records, schema), file)
    return file.getvalue()


def lhotse_recording(name: str, seconds: float, **source) -> dict:
    sources = [{"type": "file", "channels": [0], "source": f"/export/corpus/audio/{name}.wav"} | source]
    return {"id": name, "sources": sources, "sampling_rate": 8000, "duration": seconds}


def supervision(name: str, seconds: float, text: str, start: float = 0) -> dict:
    return {"id": f"{name}-{start}", "recording_id": name, "start": start, "duration": seconds, "text": text}


LAYOUTS = {
    "nemo": {
        "test-data/audio/a.wav": A, "test-data/audio/long.wav": clip(3),
        "test-data/train_manifest.json": json_lines(
            {"audio_filepath": "/home/ann/data/audio/a.wav", "duration": 0.5, "text": QUOTED},
            {"audio_filepath": "D:\\data\\audio\\long.wav", "offset": 0.25, "duration": 0.6, "text": "no"},
        ),
        "test-data/test_manifest.json": json_lines(
            {"audio_filepath": "audio/long.wav", "offset": 2, "duration": 0.7, "text": ACCENTED}
        ),
    },
    "audiofolder": {
        "train/1.wav": A, "train/2.wav": B, "test/1.wav": C,
        "train/metadata.csv": 'file_name,transcription\r\n1.wav,"""Yes,"" she said"\r\n2.wav,no\r\n',
        "test/metadata.jsonl": json_lines({"file_name": "1.wav", "transcription": ACCENTED}),
    },
    "embedded-audio": {
        "data/train-00000-of-00001.parquet": hub_parquet((A, QUOTED), (B, "no")),
        "data/test-00000-of-00001.parquet": hub_parquet((C, ACCENTED)),
    },
    "common-voice": {
        "fr/clips/a.wav": A, "fr/clips/b.wav": B, "fr/clips/c.wav": C,
        "fr/train.tsv": f"{COMMON_VOICE}ann\ta.wav\t{QUOTED}\t2\tfr\nann\tb.wav\tno\t2\tfr\n",
        "fr/test.tsv": f"{COMMON_VOICE}bob\tc.wav\t{ACCENTED}\t2\tfr\n".encode("utf-16"),
        "fr/validated.tsv": f'{COMMON_VOICE}ann\ta.wav\t"""Yes,"" she said"\t2\tfr\nbob\tc.wav\t{ACCENTED}\t2\tfr\n',
    },
    "ljspeech": {
        "train/wavs/a.wav": A, "train/wavs/b.flac": clip(0.6, "FLAC"), "test/wavs/c.wav": C,
        "train/metadata.csv": f"\ufeffa|{QUOTED}|yes she said\rb|no|no\r",
        "test/metadata.csv": f"c|{ACCENTED}\r\n".encode("cp1252"),
    },
    "kaldi": {
        "db/a.flac": clip(0.5, "FLAC"), "db/b.wav": B, "db/call.wav": clip(2, channels=2),
        "data/train/wav.scp": "a flac -c -d -s /export/db/a.flac |\nb db/b.wav\n",
        "data/train/text": f"a {QUOTED}\nb\tno\n", "data/train/utt2spk": "a ann\nb ann\n",
        "data/test/wav.scp": "call-B sox '/export/db/call.wav' -t wav - remix 2 |\n",
        "data/test/segments": "c call-B 1.3 -1\n", "data/test/text": f"c {ACCENTED}\n",
    },
    "lhotse": {
        "audio/a.wav": A, "audio/b.wav": B, "audio/long.wav": clip(3),
        "recordings_train.jsonl.gz": gzip.compress(
            json_lines(
                lhotse_recording("a", 0.5), lhotse_recording("b", 0.6, type="command", source="cat audio/b.wav")
            ).encode()
        ),
        "supervisions_train.jsonl": json_lines(supervision("a", 0.5, QUOTED), supervision("b", 0.6, "no")),
        "cuts_test.jsonl": json_lines({
            "id": "cut", "start": 2, "duration": 1, "channel": 0, "recording": lhotse_recording("long", 3),
            "supervisions": [supervision("long", 0.7, ACCENTED, start=0.3)], "type": "MonoCut",
        }),
    },
    "librispeech": {
        "train/19/198/19-198-0000.flac": clip(0.5, "FLAC"), "train/19/198/19-198-0001.flac": clip(0.6, "FLAC"),
        "train/19/198/19-198.trans.txt": f"19-198-0000 {QUOTED}\n19-198-0001 no\n",
        "test/26/4/26-4-0000.flac": clip(0.7, "FLAC"), "test/26/4/26-4.trans.txt": f"26-4-0000 {ACCENTED}\n",
    },
    "webdataset": {
        "train-000.tar": tarred({"a.wav": A, "a.txt": QUOTED, "b.wav": B, "b.json": '{"text": "no"}'}),
        "test-000.tar": tarred({"a.wav": C, "a.txt": ACCENTED}),
    },
    "text-pairs": {
        "train/ann/1.wav": A, "train/ann/1.lab": '"Yes,"\r\nshe said\r\n', "train/ann/2.wav": B,
        "train/ann/2.txt": "no", "test/bob/1.wav": C, "test/bob/1.lab": ACCENTED.encode("utf-16"),
    },
}
