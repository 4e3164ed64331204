"""The training scripts, on two ranks with two loader workers each.

The models have the real architectures and tokenizers, which are downloaded from the Hub, but tiny random weights.
"""

import json
import math
import os
import subprocess

import pytest
import transformers

from support.program import REPOSITORY
from support.text_projects import exported

RANKS = 2
EPOCHS = 2


def tiny_model(folder, name, architecture, **sizes):
    transformers.set_seed(0)
    architecture.from_config(transformers.AutoConfig.from_pretrained(name, **sizes)).save_pretrained(folder)
    transformers.AutoProcessor.from_pretrained(name).save_pretrained(folder)
    return folder


def json_lines(path):
    return [json.loads(line) for line in path.read_bytes().splitlines()]


@pytest.fixture
def check_training(python_in, tmp_path):
    def check(script, export, model, *options):
        out = tmp_path / "trained"
        program = [REPOSITORY / "examples/training" / script] if script.endswith(".py") else script.split()
        arguments = [
            "--master-port=29500", *program, export, f"--model={model}",
            f"--output_dir={out}", f"--num_train_epochs={EPOCHS}", "--per_device_train_batch_size=2",
            "--learning_rate=0.01", *options,
        ]
        # torchrun listens on all interfaces, so it gets a network namespace that has only the loopback.
        isolated = ["unshare", "--net", "--map-root-user", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
        torchrun = [python_in("training"), "-m", "torch.distributed.run", f"--nproc-per-node={RANKS}"]
        settings = {"HF_HUB_OFFLINE": "1", "HF_HOME": str(tmp_path / "cache"), "GLOO_SOCKET_IFNAME": "lo"}
        settings["PYTHONPATH"] = str(REPOSITORY / "clients/python")
        subprocess.run([*isolated, *torchrun, *arguments], env=os.environ | settings, check=True, timeout=900)

        expected = sorted(row["id"] for row in json_lines(export / "lineage.jsonl") if row["split"] == "train")
        steps = [step for rank in range(RANKS) for step in json_lines(out / f"steps-{rank}.jsonl")]
        first, second = ([id for step in steps if step["epoch"] == n for id in step["ids"]] for n in range(EPOCHS))
        assert sorted(first) == sorted(second) == expected
        assert first != second
        before, after = (sum(step["loss"] for step in steps if step["epoch"] == n) for n in range(EPOCHS))
        assert 0 < after < before < math.inf
        assert (out / "model.safetensors").exists()

    return check


def test_whisper(check_training, speech, tmp_path):
    export = exported(speech, "parquet", tmp_path / "export", "--features=whisper-80", "--dtype=float16")
    model = tiny_model(
        tmp_path / "model", "openai/whisper-tiny", transformers.AutoModelForSpeechSeq2Seq,
        d_model=12, encoder_layers=1, decoder_layers=1, encoder_attention_heads=1, encoder_ffn_dim=12,
    )
    transformers.GenerationConfig.from_pretrained("openai/whisper-tiny").save_pretrained(model)
    check_training("-m quorum_data.whisper train", export, model)


def test_ctc(check_training, speech, tmp_path):
    export = exported(speech, "parquet", tmp_path / "export", "--features=wav2vec2", "--columns=normalized")
    model = tiny_model(
        tmp_path / "model", "facebook/wav2vec2-base-960h", transformers.AutoModelForCTC,
        hidden_size=48, num_hidden_layers=1, intermediate_size=48, conv_dim=[16] * 7,
    )
    check_training("train_ctc.py", export, model)


def test_classifier(check_training, text_projects, tmp_path):
    export = exported(text_projects["classification"], "parquet", tmp_path / "export", "--columns=soft-labels,weight")
    model = tiny_model(
        tmp_path / "model", "distilbert/distilbert-base-uncased", transformers.AutoModel, dim=24, n_layers=1
    )
    check_training("train_classifier.py", export, model)


def test_preference(check_training, text_projects, tmp_path):
    export = exported(text_projects["pairwise"], "preference", tmp_path / "export")
    model = tiny_model(
        tmp_path / "model", "distilbert/distilgpt2", transformers.AutoModelForCausalLM, n_embd=24, n_layer=1
    )
    check_training("train_preference.py", export, model, "--bf16=false")
