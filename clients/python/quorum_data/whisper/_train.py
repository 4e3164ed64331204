"""Fine-tunes Whisper on the log-mel features of an export, without decoding any audio."""

import sys
from collections import Counter
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

import torch
from datasets import concatenate_datasets
from torch.nn.utils.rnn import pad_sequence
from transformers import TrainerCallback

from ..training import Batch, ExportTrainer, Row, argument_parser
from ._export import LANGUAGE_HELP, MAX_SECONDS, Export
from ._model import Whisper

#: The label that the loss leaves out.
IGNORED = -100
MIN_TRANSCRIPTS_TO_BEGIN = 3


def main(arguments: list[str], callbacks: Sequence[TrainerCallback] = ()) -> None:
    parser = argument_parser("openai/whisper-small")
    parser.prog = "python -m quorum_data.whisper train"
    parser.description = __doc__
    parser.add_argument("--language", help=LANGUAGE_HELP)
    parser.add_argument("--splits", default="train", help="the splits to train on, separated by commas")
    options, inputs = parser.parse_args_into_dataclasses(arguments)
    export = Export(inputs.export)
    splits = sorted(set(inputs.splits.split(",")))
    training = _training_clips(export, splits)
    validation = export.clips("validation") if "validation" in set(export.splits) - set(splits) else None
    clips = concatenate_datasets([training, validation]) if validation else training

    whisper = Whisper(inputs.model, export, inputs.language)
    whisper.warn_of_other_languages(clips)
    languages = whisper.languages(clips)
    labels = _labels(whisper, clips, languages)
    _configure_generation(whisper, set(languages.values()), labels)
    print(f"Training on {len(training)} of the export's {len(export.languages)} clips (split: {', '.join(splits)})")
    ExportTrainer(
        whisper.model, options, data_collator=partial(_collate, labels, whisper.config),
        processing_class=whisper.processor, train_dataset=training, eval_dataset=validation or None,
        callbacks=list(callbacks),
    ).run()
    if options.should_save:
        whisper.save_converter_files(Path(options.output_dir))
        # A model is easier to trust and to share without a pickle in its folder.
        Path(options.output_dir, "training_args.bin").unlink(missing_ok=True)
        print(f"Saved the model in {options.output_dir}")


def _training_clips(export: Export, splits: list[str]) -> Any:
    for split in splits:
        if split not in export.splits:
            sys.exit(f"error: {export.folder} has no split {split!r}; give --splits some of: {','.join(export.splits)}")
    clips = concatenate_datasets([export.clips(split) for split in splits])
    if not clips:
        sys.exit(f"error: no clip is left to train on; cut the recordings into tasks of up to {MAX_SECONDS} s")
    return clips


def _labels(whisper: Whisper, clips: Any, languages: dict[str, str]) -> dict[str, list[int]]:
    """Each clip's tokens. Those that are cut short lack the end token, so the model does not learn to stop early."""
    limit = whisper.model.config.max_target_positions
    texts = zip(clips["id"], clips["text"], strict=True)
    labels = {key: whisper.labels(text, languages[key]) for key, text in texts}
    if too_long := [key for key, tokens in labels.items() if len(tokens) > limit]:
        print(f"Using only the first {limit} tokens of {len(too_long)} of the transcripts, such as {too_long[0]}")
    return {key: tokens[:limit] for key, tokens in labels.items()}


def _configure_generation(whisper: Whisper, languages: set[str], labels: dict[str, list[int]]) -> None:
    """Makes the saved model transcribe as it was trained to."""
    config = whisper.config
    if whisper.is_multilingual:
        config.language = min(languages) if len(languages) == 1 else None
        config.task = "transcribe"
        config.forced_decoder_ids = None
    transcripts = [[token for token in tokens if token < config.eos_token_id] for tokens in labels.values()]
    _allow_written_tokens(config, transcripts)


def _allow_written_tokens(config: Any, transcripts: list[list[int]]) -> None:
    """Lifts Whisper's bans on an empty text, and on the brackets and other symbols that the transcripts have.

    A symbol stays banned as the first token unless transcripts often begin with it. Otherwise, a single "(1)" would let
    the model describe sounds, as in "(gentle music)".
    """
    banned = set(config.suppress_tokens or [])
    symbols = banned & {token for tokens in transcripts for token in tokens}
    firsts = Counter(tokens[0] for tokens in transcripts if tokens)
    rare_firsts = {token for token in symbols if firsts[token] < MIN_TRANSCRIPTS_TO_BEGIN}
    config.suppress_tokens = sorted(banned - symbols)
    config.begin_suppress_tokens = sorted(
        set(config.begin_suppress_tokens or []) - {config.eos_token_id, *firsts} | rare_firsts
    )


def _collate(labels: dict[str, list[int]], config: Any, rows: list[Row]) -> Batch:
    """Leaves the first label of each clip out of the loss.

    In that position, Whisper chooses between a language and <|nospeech|>. A model that is always taught a language
    there stops noticing that nobody speaks.
    """
    tokens = [labels[row["id"]] for row in rows]
    inputs = [torch.tensor([config.decoder_start_token_id, *each[:-1]]) for each in tokens]
    targets = [torch.tensor([IGNORED, *each[1:]]) for each in tokens]
    return {
        "input_features": torch.stack([row["input_features"] for row in rows]),
        "decoder_input_ids": pad_sequence(inputs, batch_first=True, padding_value=config.eos_token_id),
        "labels": pad_sequence(targets, batch_first=True, padding_value=IGNORED),
    }
