"""What a training teaches Whisper, and what it leaves alone."""

import os
from types import SimpleNamespace

import pytest

from quorum_data.whisper._cores import limit_threads
from support.training import save_toy_whisper


@pytest.fixture(scope="module")
def toy(tmp_path_factory) -> str:
    return str(save_toy_whisper(tmp_path_factory.mktemp("toy")))


@pytest.fixture
def whisper(toy):
    from quorum_data.whisper._model import Whisper

    return Whisper(toy, SimpleNamespace(features="whisper-80"), None)


def test_loss_covers_a_leading_space_and_not_the_position_of_no_speech(whisper):
    import torch

    from quorum_data.whisper._train import _collate

    labels = {"a": whisper.labels("Two loaves.", "en"), "b": whisper.labels("[silence]", "en")}
    batch = _collate(labels, whisper.config, [{"id": key, "input_features": torch.zeros(80, 3000)} for key in labels])
    decode = whisper.processor.tokenizer.decode
    task = "<|transcribe|><|notimestamps|>"
    assert decode(batch["decoder_input_ids"][0]) == f"<|startoftranscript|><|en|>{task} Two loaves."
    assert batch["labels"][:, 0].tolist() == [-100, -100]
    assert [decode(row[row >= 0]) for row in batch["labels"]] == [
        f"{task} Two loaves.<|endoftext|>", f"{task}<|endoftext|>"]


@pytest.mark.slow
@pytest.mark.parametrize(("texts", "may_begin"), [(["See (1).", "(2) Rest."], False), (["(laughs) Yes."] * 3, True)])
def test_bracket_may_begin_a_text_only_if_transcripts_often_do(whisper, texts, may_begin):
    from quorum_data.whisper._train import _configure_generation

    _configure_generation(whisper, {"en"}, {n: whisper.labels(text, "en") for n, text in enumerate(texts)})
    config, tokenizer = whisper.config, whisper.processor.tokenizer
    [written], [unwritten] = (tokenizer.encode(text, add_special_tokens=False) for text in (" (", " ["))
    assert written not in config.suppress_tokens and unwritten in config.suppress_tokens
    assert (written not in config.begin_suppress_tokens) == may_begin
    assert config.eos_token_id not in config.begin_suppress_tokens


@pytest.mark.slow_variants
@pytest.mark.parametrize(("files", "chosen", "threads"), [
    ({"cpu.max": "250000 100000"}, None, "3"), ({"cpu.max": "250000 100000"}, "5", "5"),
    ({"cpu.max": "max 100000"}, None, None), ({}, None, None),
    ({"cpu/cpu.cfs_quota_us": "200000", "cpu/cpu.cfs_period_us": "100000"}, None, "2"),
    ({"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, None, None)])
def test_threads_respect_a_containers_limit(tmp_path, monkeypatch, files, chosen, threads):
    (tmp_path / "cpu").mkdir()
    for name, text in files.items():
        (tmp_path / name).write_text(text + "\n")
    with monkeypatch.context() as patch:
        patch.setattr(os, "cpu_count", lambda: 64)
        patch.setattr(os, "environ", {"OMP_NUM_THREADS": chosen} if chosen else {})
        limit_threads(tmp_path)
        assert os.environ.get("OMP_NUM_THREADS") == threads
