"""Fine-tunes Whisper on the log-mel features of an export, without decoding any audio."""

import sys
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

import torch
from datasets import concatenate_datasets
from torch.nn.utils.rnn import pad_sequence
from transformers import TrainerCallback

from ..training import Batch, ExportTrainer, Row, argument_parser
from ._export import MAX_SECONDS, Export
from ._model import LANGUAGE_HELP, Whisper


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
        whisper.model, options, data_collator=partial(_collate, labels), processing_class=whisper.processor,
        train_dataset=training, eval_dataset=validation or None, callbacks=list(callbacks),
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
    # By default, Whisper is barred from writing brackets, quotation marks and other symbols.
    written = {token for tokens in labels.values() for token in tokens if token < config.eos_token_id}
    config.suppress_tokens = [token for token in config.suppress_tokens or [] if token not in written]


def _collate(labels: dict[str, list[int]], rows: list[Row]) -> Batch:
    tokens = [torch.tensor(labels[row["id"]]) for row in rows]
    return {
        "input_features": torch.stack([row["input_features"] for row in rows]),
        "labels": pad_sequence(tokens, batch_first=True, padding_value=-100),
    }
