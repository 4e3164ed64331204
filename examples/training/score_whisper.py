"""Prints the word error rate of Whisper models on the test split of an export that has their features.

    python score_whisper.py shards openai/whisper-small model
"""

import argparse
from pathlib import Path

import jiwer
import torch
from datasets import disable_progress_bars, load_dataset
from huggingface_hub import DatasetCard
from transformers import WhisperForConditionalGeneration, WhisperProcessor, logging
from transformers.models.whisper.english_normalizer import BasicTextNormalizer


def transcribe(name: str, features: list[torch.Tensor], language: str | None) -> list[str]:
    model = WhisperForConditionalGeneration.from_pretrained(name, dtype=torch.float32)
    processor = WhisperProcessor.from_pretrained(name)
    options = {"language": language} if getattr(model.generation_config, "is_multilingual", True) else {}
    tokens = [model.generate(each[None].float(), **options)[0] for each in features]
    return [processor.decode(each, skip_special_tokens=True) for each in tokens]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("export", help="the folder that `quorum export` wrote")
    parser.add_argument("models", nargs="+", help="models on the Hugging Face Hub, or folders")
    parser.add_argument("--language", help="what is spoken, such as en (default: the export's language)")
    options = parser.parse_args()
    disable_progress_bars()
    logging.disable_progress_bar()
    logging.set_verbosity_error()

    data = load_dataset(options.export)
    if "test" not in data:
        raise SystemExit(f"{options.export} has no test split; label more recordings")
    test = data["test"].select_columns(["input_features", "text"]).with_format("torch")
    stated = DatasetCard.load(Path(options.export, "README.md")).data.get("language") or []
    language = options.language or (stated[0] if len(stated) == 1 else None)
    # Case and punctuation do not count as errors.
    normalise = BasicTextNormalizer()
    labels = [normalise(text) for text in test["text"]]
    for name in options.models:
        heard = [normalise(text) for text in transcribe(name, list(test["input_features"]), language)]
        words = sum(len(label.split()) for label in labels)
        print(f"{name}: word error rate {100 * jiwer.wer(labels, heard):.1f} % on {words} words")


if __name__ == "__main__":
    main()
