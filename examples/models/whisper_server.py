"""Serves Whisper through OpenAI's transcription API, with a time and a probability for each word.

    pip install flask scipy soundfile torch transformers
    python whisper_server.py --model openai/whisper-small

It asks for no key, and serves its one model whatever name a request gives.
"""

import argparse
import io
import math
import sys
import threading
from dataclasses import asdict
from typing import Any

import soundfile
from flask import Flask, Response, request
from scipy.signal import resample_poly
from transformers import logging
from werkzeug.exceptions import BadRequest, HTTPException, RequestEntityTooLarge
from werkzeug.serving import make_server

from whisper_model import Segment, Whisper, text_of
from whisper_timing import RATE, Array

FORMATS = ("json", "text", "verbose_json")
MAX_MEGABYTES = 25
MAX_MINUTES = 30
JSON = dict[str, Any]


class InvalidParameter(BadRequest):
    def __init__(self, parameter: str, message: str) -> None:
        super().__init__(message)
        self.parameter = parameter


def create_app(whisper: Whisper) -> Flask:
    app = Flask(__name__)
    app.config["MAX_CONTENT_LENGTH"] = MAX_MEGABYTES << 20
    # One transcription already uses every core.
    lock = threading.Lock()

    @app.post("/v1/audio/transcriptions")
    def transcribe() -> Response | JSON:
        response_format = request.form.get("response_format", "json")
        if response_format not in FORMATS:
            raise InvalidParameter("response_format", f"The format must be one of {', '.join(FORMATS)}.")
        language = request.form.get("language") or None
        if language and language not in whisper.languages:
            raise InvalidParameter("language", f"This model knows only {', '.join(whisper.languages)}.")
        if "file" not in request.files:
            raise InvalidParameter("file", "Send the audio as the field 'file' of a multipart form.")
        samples = decode(request.files["file"].read())

        with lock:
            segments = whisper.transcribe(samples, language, request.form.get("prompt"))

        text = text_of(segments)
        if response_format == "text":
            return Response(text + "\n", mimetype="text/plain")
        if response_format == "json":
            return {"text": text}
        has_words = "word" in request.form.getlist("timestamp_granularities[]")
        return {"text": text, "duration": len(samples) / RATE} | details(segments, language, has_words)

    @app.errorhandler(HTTPException)
    def report(error: HTTPException) -> tuple[JSON, int]:
        status = error.code or 500
        is_too_large = isinstance(error, RequestEntityTooLarge)
        body = {
            "message": f"A request can have at most {MAX_MEGABYTES} MB." if is_too_large else error.description,
            "type": "invalid_request_error" if status < 500 else "server_error",
            "param": error.parameter if isinstance(error, InvalidParameter) else None,
            "code": None,
        }
        return {"error": body}, status

    return app


def decode(content: bytes) -> Array:
    """Returns a file's audio in mono, at Whisper's sample rate."""
    try:
        with soundfile.SoundFile(io.BytesIO(content)) as file:
            if file.frames > MAX_MINUTES * 60 * file.samplerate:
                raise InvalidParameter("file", f"The audio is longer than {MAX_MINUTES} minutes; send it in parts.")
            mono = file.read(dtype="float32", always_2d=True).mean(axis=1)
            samples: Array = resample_poly(mono, RATE, file.samplerate)
    except soundfile.LibsndfileError as error:
        raise InvalidParameter("file", "The audio cannot be decoded; send WAV, FLAC, MP3 or Ogg.") from error
    if not math.isfinite(samples.sum()):
        raise InvalidParameter("file", "The audio has samples that are not numbers.")
    return samples


def details(segments: list[Segment], language: str | None, has_words: bool) -> JSON:
    """The fields of `verbose_json`. A word's `probability` is an addition to OpenAI's API, as in other servers."""
    fields: JSON = {
        "task": "transcribe",
        "language": segments[0].language if segments else language or "",
        "segments": [
            {
                "id": index, "seek": round(segment.start * 100), "start": segment.start, "end": segment.end,
                "text": segment.text, "tokens": segment.attempt.tokens, "temperature": segment.attempt.temperature,
                "avg_logprob": segment.attempt.avg_logprob, "compression_ratio": segment.compression_ratio,
                "no_speech_prob": segment.no_speech_prob,
            }
            for index, segment in enumerate(segments)
        ],
    }
    if has_words:
        fields["words"] = [asdict(word) for segment in segments for word in segment.words]
    return fields


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--model", default="openai/whisper-small", help="a model on the Hugging Face Hub, or a folder")
    parser.add_argument("--host", default="127.0.0.1", help="the address to listen on (default: %(default)s)")
    parser.add_argument("--port", type=int, default=8000, help="0 picks a free one (default: %(default)s)")
    options = parser.parse_args()
    try:
        whisper = Whisper.load(options.model)
    except (OSError, ValueError) as error:
        sys.exit(f"error: cannot load {options.model}: {' '.join(str(error).split())}")
    # Otherwise, each request logs the same notes on generation settings.
    logging.set_verbosity_error()
    server = make_server(options.host, options.port, create_app(whisper), threaded=True)
    print(f"Serving {options.model} at http://{options.host}:{server.port}/v1", flush=True)
    server.serve_forever()


if __name__ == "__main__":
    main()
