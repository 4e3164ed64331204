"""Random examples of every shape that `quorum measure` knows."""

import base64
import json
import random
import struct
import zlib

import pandas

SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
# The last letter keeps them from being real words.
WORDS = [a + b + "q" for a in SYLLABLES for b in SYLLABLES[:30]]
SYSTEM = "You are a careful assistant who answers in a few plain words and says so when something is not known."


def sentence(generator, words=12):
    return " ".join(generator.choices(WORDS, k=words)) + "."


def png(number):
    """A picture of one pixel, whose colour is the number."""
    def chunk(kind, body):
        return struct.pack(">I", len(body)) + kind + body + struct.pack(">I", zlib.crc32(kind + body))

    header = struct.pack(">IIBBBBB", 1, 1, 8, 2, 0, 0, 0)
    pixel = zlib.compress(b"\0" + number.to_bytes(3))
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", pixel) + chunk(b"IEND", b"")


def turns(*texts, system=SYSTEM):
    messages = [{"role": ("user", "assistant")[index % 2], "content": text} for index, text in enumerate(texts)]
    return [{"role": "system", "content": system}, *messages] if system else messages


def tool_call(generator):
    call = {"id": f"call_{generator.random()}", "function": {"name": "look_up", "arguments": sentence(generator, 3)}}
    return {"messages": [*turns(sentence(generator)), {"role": "assistant", "tool_calls": [call]}]}


def implicit_preference(generator):
    prompt = sentence(generator) + "\n"
    return {"chosen": prompt + sentence(generator), "rejected": prompt + sentence(generator)}


def tagged(generator):
    return {"tokens": sentence(generator).split(), "ner_tags": generator.choices(["O", "O", "B-X", "B-Y"], k=12)}


# For each kind of data, its shape and a function that makes one example.
KINDS = {
    "text": ("text", lambda g: {"text": sentence(g), "label": g.choice("abc")}),
    "multi-label": ("text", lambda g: {"text": sentence(g), "labels": g.sample("abcdef", g.randint(1, 3))}),
    "inference": ("texts", lambda g: {"premise": sentence(g), "hypothesis": sentence(g, 7), "label": g.choice("abc")}),
    "pairs": ("pair", lambda g: {"question1": sentence(g), "question2": sentence(g), "label": g.choice("ab")}),
    "choices": ("multiple_choice", lambda g: {
        "question": sentence(g), "choices": [sentence(g, 4) for _ in range(4)], "answer": g.randrange(4)}),
    "alpaca": ("completion", lambda g: {
        "instruction": sentence(g), "input": g.choice(["", sentence(g)]), "output": sentence(g)}),
    "openai": ("chat", lambda g: {"messages": turns(*(sentence(g) for _ in range(g.choice([2, 4]))))}),
    "sharegpt": ("chat", lambda g: {
        "conversations": [{"from": "human", "value": sentence(g)}, {"from": "gpt", "value": sentence(g)}]}),
    "gemini": ("chat", lambda g: {
        "contents": [{"role": role, "parts": [{"text": sentence(g)}]} for role in ("user", "model")]}),
    "plain turns": ("chat", lambda g: {"data": [sentence(g) for _ in range(g.choice([2, 4]))]}),
    "tools": ("chat", tool_call),
    "documents": ("chat", lambda g: {"messages": turns("Sum this up.", sentence(g), system=sentence(g, 40))}),
    "preference": ("preference", lambda g: {"chosen": sentence(g), "rejected": sentence(g), "prompt": sentence(g)}),
    "implicit": ("preference", implicit_preference),
    "unpaired": ("unpaired_preference", lambda g: {
        "prompt": sentence(g), "completion": sentence(g), "label": g.random() < 0.5}),
    "triplets": ("retrieval", lambda g: {"anchor": sentence(g), "positive": sentence(g), "negative": sentence(g)}),
    "translation": ("translation", lambda g: {"translation": {"de": sentence(g), "en": sentence(g)}}),
    "tokens": ("tokens", tagged),
    "pictures": ("picture", lambda g: {
        "image": "data:image/png;base64," + base64.b64encode(png(g.getrandbits(24))).decode(),
        "label": g.choice("ab")}),
    "windows": ("windows", lambda g: {f"lag_{step}": round(g.gauss(0, 1), 4) for step in range(6)}),
}


def examples(kind, count, seed):
    generator = random.Random(f"{kind} {seed}")
    return [KINDS[kind][1](generator) for _ in range(count)]


def save(rows, path):
    """Writes rows as JSON Lines, or as pandas writes CSV and Parquet."""
    path.parent.mkdir(parents=True, exist_ok=True)
    if path.suffix == ".jsonl":
        path.write_text("".join(json.dumps(row) + "\n" for row in rows))
    elif path.suffix == ".csv":
        pandas.DataFrame(rows).to_csv(path, index=False)
    else:
        pandas.DataFrame(rows).to_parquet(path, index=False)
    return path


def split_options(folder, train, test, suffix=".jsonl"):
    return ["--train", save(train, folder / f"train{suffix}"), "--test", save(test, folder / f"test{suffix}")]


def by_id(report):
    return {check["id"]: check for check in report["checks"]}


def failures(report):
    return [check["id"] for check in report["checks"] if check["verdict"] == "fail"]
