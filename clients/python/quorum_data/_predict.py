"""`predict`: run a model over recordings, texts and tables."""

import json
import sys
import warnings
from collections.abc import Iterable
from typing import Any, Literal

from ._command import Command, comma_separated, expand
from ._errors import CommandError, QuorumWarning
from ._frames import default_adapter
from ._source import Source
from ._types import StrPath

_LEADING_COLUMNS = ("id", "source", "start", "end", "text", "a", "b", "example", "label", "score", "reason")
#: JSON writes 0.0 as 0, which would make a column's type depend on its values.
_FLOAT_COLUMNS = {"start", "end", "score"}


def predict(
    data: object,
    *,
    endpoint: str | None = None,
    model: str,
    out: StrPath,
    captions: Literal["srt", "vtt"] | None = None,
    overwrite: bool = False,
    api: Literal["transcriptions", "chat", "label-studio"] | None = None,
    kind: Literal["transcription", "classification", "multilabel", "rating", "span", "pairwise"] | None = None,
    labels: Iterable[str] | None = None,
    scale: tuple[int, int] | None = None,
    guidelines: StrPath | None = None,
    reasons: bool | None = None,
    retry_failed: bool = False,
    progress: bool | None = None,
    **options: str | float,
) -> Any:
    """Run a model over recordings, texts or a table. Calling it again with the same `out` sends only what is missing.

    The model gets a table's whole examples, such as prompts with their responses, but never their labels. The chosen
    columns are printed to standard error. `text="review"` sends only that column.

    Args:
        data: A data frame, or the paths of recordings, texts, tables or folders.
        endpoint: The address of the model's server. Its key is read from `QUORUM_MODEL_KEY`.
        model: The name by which the server knows the model. Without `endpoint`, a Whisper that Quorum runs itself,
            such as `openai/whisper-small` or the folder of a tuned one; this needs `quorum-data[models]`.
        out: The `.jsonl` file that keeps the predictions, for `quorum import --as predictions`, or a new `.srt` or
            `.vtt` file for the captions of one recording.
        captions: Write `NAME.srt` or `NAME.vtt` into the folder `out` for each recording that has none there.
        overwrite: Replace existing captions.
        api: The protocol. The default is `transcriptions` for transcripts, and `chat` for other questions.
        kind: The question. The default is a classification with `labels`, a rating with `scale`, or a transcript.
        labels: The labels to choose from.
        scale: The lowest and the highest rating.
        guidelines: A file with guidelines for a chat model.
        reasons: Whether a chat model writes a reason before each answer. It does by default, unless `out` was begun
            without reasons.
        retry_failed: Also send what failed earlier and may have been billed.
        progress: Whether to show a tqdm bar. By default, long runs show one in terminals and notebooks.
        **options: Other options of `quorum predict`, such as `text="review"`, `concurrency=4` or `spending_limit=5`.

    Returns:
        The rows of `out`, in the order of the answers, with the `label` and `score` of each chunk, passage or row.
        `example` is what the model got, if that was more than `text`, and `reason` is why a chat model answered so.
        For one caption file, the `start`, `end` and `text` of each cue. With `captions`, the `recording`, `out` and
        number of `cues` of each new file.

    Raises:
        CommandError: An input cannot be read, or the run stopped. What was answered until then is in `out`.

    Warns:
        QuorumWarning: Some items failed, and have no row, or a recording sounds like another `language`.

    Example:
        >>> transcripts = quorum_data.predict("talk.wav", endpoint=endpoint, model="whisper", out="transcripts.jsonl")
        >>> transcripts["source"][0], transcripts["model"][0]
        ('talk.wav', 'whisper')
    """
    source = Source("data", data)
    if labels is not None and not isinstance(labels, str):
        labels = list(labels)
        if any("," in label for label in labels):
            raise ValueError("a label cannot contain a comma; rename it")
    with Command("predict") as command:
        command.add_operands([source.file(command)] if source.adapter else source.paths)
        command.add_options(endpoint=endpoint, model=model, api=api, kind=kind, labels=comma_separated(labels))
        command.add_options(scale=scale and f"{scale[0]}-{scale[1]}", captions=captions, **options)
        command.add_paths(out=out, guidelines=guidelines)
        command.add_flags(reasons=reasons is True, no_reasons=reasons is False)
        command.add_flags(retry_failed=retry_failed, overwrite=overwrite, json=True, progress=True)
        summary = command.run(progress)

    sys.stderr.writelines(f"{table['note']}\n" for table in summary.get("columns", []) if "note" in table)
    if stop := summary.get("stopped"):
        raise CommandError(stop["message"], stop["code"])
    for failure in summary["failures"]:
        message = f"{failure['count']} failed, first {failure['first']}: {failure['message']}"
        warnings.warn(message, QuorumWarning, stacklevel=2)
    for each in summary["language_mismatches"]:
        message = f"{each['recording']} is transcribed as {each['stated']}, but sounds like {each['detected']}"
        warnings.warn(message, QuorumWarning, stacklevel=2)
    if captions:
        return default_adapter().from_records(summary["files"], first=["recording", "out", "cues"])
    if "cues" in summary:
        records = [_with_floats(cue) for cue in summary["cues"]]
    else:
        records = _read_records(expand(out)) if summary["predicted"] else []
    leading = [name for name in _LEADING_COLUMNS if not records or any(name in record for record in records)]
    return (source.adapter or default_adapter()).from_records(records, first=leading)


def _read_records(path: str) -> list[dict[str, Any]]:
    with open(path, "rb") as lines:
        return [_with_floats(json.loads(line)) for line in lines]


def _with_floats(record: dict[str, Any]) -> dict[str, Any]:
    return {name: float(value) if name in _FLOAT_COLUMNS else value for name, value in record.items()}
