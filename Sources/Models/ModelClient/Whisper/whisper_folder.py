"""Reads a tuned Whisper from its folder, as data only.

`from_pretrained` obeys a folder's files, which can name pickled weights, adapters, kernels on the Hub and code for
generating. So the model is built here from its numbers and its safetensors, and transformers never sees its folder.
"""

import json
from pathlib import Path
from typing import Any

import torch
from safetensors.torch import load_file
from transformers import (
    GenerationConfig,
    WhisperConfig,
    WhisperFeatureExtractor,
    WhisperForConditionalGeneration,
    WhisperProcessor,
    WhisperTokenizer,
)

ARCHITECTURE = {
    "vocab_size", "num_mel_bins", "d_model", "activation_function", "scale_embedding", "tie_word_embeddings",
    "encoder_layers", "encoder_attention_heads", "encoder_ffn_dim", "max_source_positions",
    "decoder_layers", "decoder_attention_heads", "decoder_ffn_dim", "max_target_positions",
}
TOKENS = {"bos_token_id", "eos_token_id", "pad_token_id", "decoder_start_token_id"}
GENERATION = {
    "alignment_heads", "is_multilingual", "language", "lang_to_id", "task_to_id", "max_length",
    "no_timestamps_token_id", "prev_sot_token_id", "suppress_tokens", "begin_suppress_tokens",
}


def read_folder(folder: Path) -> tuple[WhisperForConditionalGeneration, WhisperProcessor]:
    config = WhisperConfig(**settings(folder / "config.json", ARCHITECTURE | TOKENS))
    files = [*folder.glob("model.safetensors")] or sorted(folder.glob("model-*-of-*.safetensors"))
    # A copy, because the file is mapped into memory and may be saved again while the model runs.
    weights = {name: each.to(torch.float32, copy=True) for file in files for name, each in load_file(file).items()}
    model, report = WhisperForConditionalGeneration.from_pretrained(
        None, config=config, state_dict=weights, dtype=torch.float32, output_loading_info=True
    )
    if report["missing_keys"]:
        raise ValueError(f"its weights lack {min(report['missing_keys'])}")
    generation = settings(folder / "generation_config.json", GENERATION | TOKENS)
    if isinstance(generation.get("eos_token_id"), list):
        # The Trainer saves it as a list.
        generation["eos_token_id"] = generation["eos_token_id"][0]
    model.generation_config = GenerationConfig(**generation)
    tokenizer = WhisperTokenizer.from_pretrained(folder, local_files_only=True, trust_remote_code=False)
    return model, WhisperProcessor(WhisperFeatureExtractor(feature_size=config.num_mel_bins), tokenizer)


def settings(file: Path, names: set[str]) -> dict[str, Any]:
    return {name: value for name, value in json.loads(file.read_text("utf-8")).items() if name in names}
