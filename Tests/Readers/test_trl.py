"""TRL's trainers take chat and preference exports as they are."""

import json
import subprocess

import pytest

from support.frozen_forms import Frozen
from support.gallery import LabeledJob
from support.graded_chats import TOOLS, Graded, agent_run, turn
from support.site import running_site
from support.text_projects import GUIDELINES, exported

# Trains a tiny model for one step, and saves the decoded tokens of every example that the trainer prepared.
TRAIN = """
import json, pathlib, sys
import datasets, tokenizers, transformers, trl

vocabulary = ["<end>", *sorted(tokenizers.pre_tokenizers.ByteLevel.alphabet())]
backend = tokenizers.Tokenizer(tokenizers.models.BPE({token: n for n, token in enumerate(vocabulary)}, []))
backend.pre_tokenizer = tokenizers.pre_tokenizers.ByteLevel(add_prefix_space=False)
backend.decoder = tokenizers.decoders.ByteLevel()
tokenizer = transformers.PreTrainedTokenizerFast(tokenizer_object=backend, eos_token="<end>", pad_token="<end>")
tokenizer.chat_template = "{% for m in messages %}[{{ m.role }}]{{ m.content }}{% endfor %}"
transformers.LlamaForCausalLM(transformers.LlamaConfig(
    vocab_size=len(vocabulary), hidden_size=8, intermediate_size=8, num_hidden_layers=1, num_attention_heads=1,
)).save_pretrained("model")

for name in sys.argv[1:]:
    data = datasets.load_dataset(name, cache_dir="cache", split="all").sort("group")
    Trainer, Config = (trl.SFTTrainer, trl.SFTConfig) if name.startswith("chat") else (trl.DPOTrainer, trl.DPOConfig)
    config = Config("run", max_steps=1, use_cpu=True, bf16=False, report_to="none", save_strategy="no")
    trainer = Trainer("model", args=config, train_dataset=data, processing_class=tokenizer)
    rows = [{key: tokenizer.decode(row[key]) for key in row if key.endswith("_ids")} for row in trainer.train_dataset]
    assert trainer.train().training_loss > 0
    pathlib.Path(name + ".json").write_text(json.dumps(rows))
"""


@pytest.fixture(scope="module")
def prepared(text_projects, python_in, tmp_path_factory):
    root = tmp_path_factory.mktemp("trl")
    names = ["chat-multilabel", "preference-pairwise", "preference-conversation"]
    for name in names:
        format, kind = name.split("-")
        exported(text_projects[kind], format, root / name, "--columns", "all")
    subprocess.run(["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, *names], cwd=root, check=True)
    return {name: json.loads((root / f"{name}.json").read_text()) for name in names}


def test_sft_trains_on_chat(prepared, text_projects):
    for item, row in zip(text_projects["multilabel"].items, prepared["chat-multilabel"], strict=True):
        prompt, answer = row["input_ids"].split("[assistant]")
        assert (prompt, json.loads(answer)) == (f"[system]{GUIDELINES}[user]{item['text']}", item["answer"])


def test_dpo_trains_on_texts(prepared, text_projects):
    assert [(row["prompt_ids"], row["chosen_ids"]) for row in prepared["preference-pairwise"]] == [
        (item["text"], item[item["answer"]] + "<end>")
        for item in text_projects["pairwise"].items
        if item["answer"] != "tie"
    ]


def test_dpo_trains_on_conversations(prepared):
    assert prepared["preference-conversation"][0] == {
        "prompt_ids": "[system]Be brief.[user]Hi[assistant]Hello[user]2+2?",
        "chosen_ids": "[assistant]4",
        "rejected_ids": "[assistant]5",
    }


@pytest.mark.parametrize("job, format, column, text", [
    ("write-reply", "chat", "input_ids", "[user]Used maps and globes.[assistant]Old Worlds."),
    ("compare-replies", "preference", "chosen_ids", "Jupiter.<end>"),
])
def test_a_job_of_the_gallery_trains(site, new_page, python_in, tmp_path, job, format, column, text):
    LabeledJob(site, new_page, job).export(format, tmp_path / format)
    subprocess.run(["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, format], cwd=tmp_path, check=True)
    assert any(row[column].endswith(text) for row in json.loads((tmp_path / f"{format}.json").read_text()))


def test_dpo_trains_on_a_ranking(python_in, tmp_path):
    rows = [{"prompt": prompt, "replies": ["x", "y", "z"]} for prompt in ("One?", "Two?")]
    fields = [{"name": "prompt"}, {"name": "replies", "list": True}]
    # The gallery's annotators would join a project on the shared site.
    with running_site(tmp_path / "data") as site:
        team = Frozen(site, [{"name": "order", "kind": "ranking"}], rows, lambda *_: {"order": [2, [0, 1]]}, fields)
        team.export("preference", tmp_path / "pairs", "--fail-on", "none")
    subprocess.run(["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, "pairs"], cwd=tmp_path, check=True)
    pairs = [row["chosen_ids"] + row["rejected_ids"] for row in json.loads((tmp_path / "pairs.json").read_text())]
    assert pairs == ["z<end>x<end>", "z<end>y<end>"] * 2


def test_trainers_take_graded_chats_and_their_pairs(python_in, tmp_path):
    rows = [
        {"messages": agent_run(order, f"{label}ed") + [turn("user", "Bye")] * order, "tools": TOOLS, "verdict": label}
        for order in range(2) for label in ("pass", "fail")]
    with running_site(tmp_path / "data") as site:
        graded = Graded(site, rows).freeze()
        for format in ("chat", "preference"):
            graded.rows(format, tmp_path / format, "--keep", "verdict=pass")
    command = ["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, "chat", "preference"]
    subprocess.run(command, cwd=tmp_path, check=True)
    chats, pairs = (json.loads((tmp_path / f"{name}.json").read_text()) for name in ("chat", "preference"))
    assert {row["input_ids"].split("shipped.")[1] for row in chats} == {
        "[assistant]passed", "[assistant]passed[user]Bye"}
    assert all(row["prompt_ids"].endswith("shipped.") for row in pairs)
    assert {(row["chosen_ids"], row["rejected_ids"]) for row in pairs} == {
        ("[assistant]passed", "[assistant]failed"), ("[assistant]passed[user]Bye", "[assistant]failed[user]Bye")}


def test_dpo_trains_on_corrections(python_in, tmp_path):
    rows = [{"prompt": "Spell it.", "reply": "Teh cat", "better": "The cat"}]
    question = {"name": "better", "kind": "text", "prefill": "reply"}
    with running_site(tmp_path / "data") as site:
        graded = Graded(site, rows, [{"name": "prompt"}, {"name": "reply"}], [question]).freeze()
        graded.rows("preference", tmp_path / "p")
    subprocess.run(["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, "p"], cwd=tmp_path, check=True)
    assert json.loads((tmp_path / "p.json").read_text()) == [
        {"prompt_ids": "Spell it.", "chosen_ids": "The cat<end>", "rejected_ids": "Teh cat<end>"}]


# Renders the exported chat and the one that was imported with each template of TRL that can render the latter.
RENDER = """
import json, pathlib, sys
import datasets, trl
from transformers.utils.chat_template_utils import render_jinja_template

def render(messages, template):
    return render_jinja_template([messages], chat_template=template, bos_token="<s>", eos_token="</s>")[0]

exported = datasets.load_dataset("chat", cache_dir="cache", split="all")[0]["messages"]
equal = {}
for file in (pathlib.Path(trl.__file__).parent / "chat_templates").glob("*.jinja"):
    try:
        expected = render(json.loads(sys.argv[1]), file.read_text())
    except Exception:
        continue
    if "Oslo" in expected[0]:
        equal[file.stem] = render(exported, file.read_text()) == expected
print(json.dumps(equal))
"""


def test_real_chat_templates_render_tool_calls_as_they_were_imported(python_in, tmp_path):
    call = {
        "id": "call12345",
        "type": "function",
        "function": {"name": "weather", "arguments": {"city": "Oslo", "days": 2}},
    }
    turns = [
        {"role": "user", "content": "Will it rain?"}, {"role": "assistant", "content": "", "tool_calls": [call]},
        {"role": "tool", "content": "Rain", "name": "weather", "tool_call_id": "call12345"}]
    with running_site(tmp_path / "data") as site:
        fields = [{"name": "messages", "type": "chat"}]
        team = Frozen(
            site, [{"name": "reply", "kind": "text"}], [{"messages": turns}], lambda *_: {"reply": "Yes."}, fields
        )
        team.export("chat", tmp_path / "chat", "--fail-on", "none").check_returncode()
    whole = json.dumps([*turns, {"role": "assistant", "content": "Yes."}])
    command = ["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", RENDER, whole]
    equal = json.loads(subprocess.run(command, cwd=tmp_path, check=True, stdout=subprocess.PIPE).stdout)
    assert len(equal) > 50 and [name for name in equal if not equal[name]] == []


def test_dpo_applies_the_chat_template_to_pairs_as_messages(text_projects, python_in, tmp_path):
    exported(text_projects["pairwise"], "preference", tmp_path / "pairs", "--style", "messages")
    subprocess.run(["env", "HF_HUB_OFFLINE=1", python_in("training"), "-c", TRAIN, "pairs"], cwd=tmp_path, check=True)
    rows = json.loads((tmp_path / "pairs.json").read_text())
    assert rows and all(
        row["prompt_ids"].startswith("[user]") and row["chosen_ids"].startswith("[assistant]") for row in rows
    )
