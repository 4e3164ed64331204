"""The ways in which datasets write a question and its answer as a chat."""

import json


def with_keys(speaker, text, roles=("user", "assistant")):
    return lambda *texts: [{speaker: role, text: each} for role, each in zip(roles, texts, strict=True)]


openai = with_keys("role", "content")
CHAT_LAYOUTS = {
    "openai": openai,
    "json text": lambda *texts: json.dumps(openai(*texts)),
    "python text": lambda *texts: repr(openai(*texts)),
    "wrapped": lambda *texts: {"messages": openai(*texts)},
    "plain turns": lambda *texts: list(texts),
    "transcript": lambda question, answer: f"\n\nHuman: {question}\n\nAssistant: {answer}",
    "sharegpt": with_keys("from", "value", ("human", "gpt")),
    "utterances": with_keys("speaker", "utterance"),
    "authors": with_keys("author", "message"),
    "texts": with_keys("role", "text", ("prompter", "bot")),
    "parts": lambda question, answer: [
        {"role": "user", "content": [{"type": "text", "text": question}]},
        {"role": "model", "parts": [{"text": answer}]},
    ],
}
