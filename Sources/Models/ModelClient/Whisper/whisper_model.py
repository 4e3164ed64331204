"""Transcribes speech with Whisper, and finds each word's time and probability."""

import unicodedata
import zlib
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import numpy
import torch
from transformers import WhisperForConditionalGeneration, WhisperProcessor

from whisper_timing import FRAME, RATE, WINDOW, Array, align, pause_near_middle, windows

# The decoder's 448 positions are shared between the prompt and the transcript.
MAX_TOKENS = 220
# English takes about 4 tokens a second, Devanagari 12 and Telugu 19. A model that writes more than this repeats itself.
MAX_TOKENS_PER_SECOND = 50


@dataclass(frozen=True)
class Word:
    """Its time may include a pause beside it. Quorum removes that, since it knows where the speech is."""

    word: str
    start: float
    end: float
    probability: float


@dataclass(frozen=True)
class Segment:
    """The transcript of up to 30 seconds."""

    start: float
    end: float
    language: str
    text: str
    tokens: list[int]
    words: list[Word]
    avg_logprob: float
    no_speech_prob: float
    #: Whether the model ended the transcript itself, before the limit of tokens.
    is_complete: bool

    @property
    def compression_ratio(self) -> float:
        return len(self.text.encode()) / len(zlib.compress(self.text.encode()))

    @property
    def is_speech(self) -> bool:
        """Whisper invents words for silence and noise, but it also estimates whether anybody speaks."""
        return bool(self.words) and self.no_speech_prob < (0.6 if self.avg_logprob < -1 else 0.9)


class Whisper:
    def __init__(self, model: WhisperForConditionalGeneration, processor: WhisperProcessor) -> None:
        self.model = model.to("cuda" if torch.cuda.is_available() else "cpu")
        self.processor = processor
        self.config = model.generation_config
        if not getattr(self.config, "alignment_heads", None):
            raise ValueError("word times need the alignment_heads of the base model's generation_config.json")
        self.is_multilingual = getattr(self.config, "is_multilingual", False)
        self.languages = sorted(tag.strip("<|>") for tag in self.config.lang_to_id) if self.is_multilingual else ["en"]
        self.tuned_language: str | None = getattr(self.config, "language", None)
        self._last_encoded: tuple[Array, Any] | None = None

    @classmethod
    def load(cls, name: str) -> "Whisper":
        """Loads a folder, or a model of the Hub. Only the first use of a model needs the network."""

        def read(offline: bool) -> Whisper:
            return cls(
                WhisperForConditionalGeneration.from_pretrained(name, local_files_only=offline, dtype=torch.float32),
                WhisperProcessor.from_pretrained(name, local_files_only=offline),
            )

        try:
            return read(offline=True)
        except OSError:
            return read(offline=False)

    @torch.inference_mode()
    def detect_language(self, samples: Array) -> tuple[str, float]:
        """Returns the most likely language of the first 30 seconds, and its probability."""
        start = torch.tensor([[self.config.decoder_start_token_id]], device=self.model.device)
        logits = self.model(encoder_outputs=self._encode(samples[: WINDOW * FRAME]), decoder_input_ids=start).logits
        probabilities = logits[0, 0, [self.config.lang_to_id[f"<|{code}|>"] for code in self.languages]].softmax(dim=0)
        return self.languages[int(probabilities.argmax())], float(probabilities.max())

    @torch.inference_mode()
    def transcribe(self, samples: Array, language: str | None, prompt: str | None) -> list[Segment]:
        if self.is_multilingual and not (language or self.tuned_language):
            language, _ = self.detect_language(samples)
        return self._windows(samples, 0, self._options(language, prompt))

    @torch.inference_mode()
    def align(self, samples: Array, language: str | None, text: str, start: float, end: float) -> list[Segment]:
        """Times the words of a known text. A passage that the model cannot take at once is transcribed instead."""
        samples = samples[max(0, round(start * RATE)) : round(end * RATE)]
        options = self._options(language, None)
        tokens = self.processor.tokenizer.encode(" " + text, add_special_tokens=False, split_special_tokens=True)
        if not FRAME <= len(samples) <= WINDOW * FRAME or len(tokens) > 2 * MAX_TOKENS:
            return self._windows(samples, start, options)
        encoded = self._encode(samples)
        opening = self._generate(encoded, 1, options)
        first = opening.index(self.config.no_timestamps_token_id) + 1
        return [self._segment(samples, start, encoded, [*opening[:first], *tokens, self.config.eos_token_id])]

    def _options(self, language: str | None, prompt: str | None) -> dict[str, Any]:
        """Without a language, a tuned model uses the one that it was saved with, and any other detects it."""
        options: dict[str, Any] = {"language": language, "task": "transcribe"} if self.is_multilingual else {}
        if prompt:
            marker, *tokens = self.processor.get_prompt_ids(prompt, return_tensors="np").tolist()
            options["prompt_ids"] = torch.tensor([marker, *tokens[-MAX_TOKENS:]], device=self.model.device)
        return options

    def _windows(self, samples: Array, offset: float, options: dict[str, Any]) -> list[Segment]:
        return [
            segment
            for start, end in windows(samples)
            for segment in self._segments(samples[start:end], offset + start / RATE, options)
        ]

    def _segments(self, samples: Array, offset: float, options: dict[str, Any]) -> Iterator[Segment]:
        """Transcribes a window, and then each half of it if the tokens ran out before the speech ended."""
        plausible_tokens = 5 + MAX_TOKENS_PER_SECOND * len(samples) // RATE
        encoded = self._encode(samples)
        sequence = self._generate(encoded, min(MAX_TOKENS, plausible_tokens), options)
        segment = self._segment(samples, offset, encoded, sequence)
        if not segment.is_speech:
            return
        if segment.is_complete:
            yield segment
        elif plausible_tokens > MAX_TOKENS:
            middle = pause_near_middle(samples)
            yield from self._segments(samples[:middle], offset, options)
            yield from self._segments(samples[middle:], offset + middle / RATE, options)
        else:
            # A model is very sure of the words that it repeats, which would give the worst draft the best score.
            yield replace(segment, words=[replace(word, probability=0) for word in segment.words])

    def _encode(self, samples: Array) -> Any:
        """Keeps the last result, because a clip is encoded for its language and then for its words."""
        self.model.set_attn_implementation("sdpa")
        if self._last_encoded is None or not numpy.array_equal(self._last_encoded[0], samples):
            features = self.processor(samples, sampling_rate=RATE, return_tensors="pt").input_features
            self._last_encoded = (samples, self.model.get_encoder()(features.to(self.model.device)))
        return self._last_encoded[1]

    def _generate(self, encoded: Any, max_tokens: int, options: dict[str, Any]) -> list[int]:
        sequence: list[int] = self.model.generate(
            encoder_outputs=encoded, max_new_tokens=max_tokens, force_unique_generate_call=True, **options
        )[0].tolist()
        return sequence

    def _segment(self, samples: Array, offset: float, encoded: Any, sequence: list[int]) -> Segment:
        start = sequence.index(self.config.decoder_start_token_id)
        first = sequence.index(self.config.no_timestamps_token_id) + 1
        tokens = [token for token in sequence[first:] if token < self.config.eos_token_id]

        # A second pass over the finished text gives the probabilities and the attention. Only "eager" reports that.
        self.model.set_attn_implementation("eager")
        inputs = torch.tensor([sequence[:first] + tokens], device=self.model.device)
        output = self.model(encoder_outputs=encoded, decoder_input_ids=inputs, output_attentions=True)
        logprobs = output.logits[0].log_softmax(dim=-1).cpu().numpy()
        # Each position predicts the next token. The last one predicts the end, and takes the silence after the speech.
        chosen = logprobs[numpy.arange(first - 1, len(logprobs)), [*tokens, self.config.eos_token_id]]
        heads = [output.cross_attentions[layer][0, head, first - 1 :] for layer, head in self.config.alignment_heads]
        frames = max(len(samples) // FRAME, len(chosen))
        edges = align(torch.stack(heads)[..., :frames].cpu().numpy())

        words = []
        for text, begin, end in self._words(tokens):
            since, until = (round(offset + edges[token] * FRAME / RATE, 2) for token in (begin, end))
            words.append(Word(text, since, until, probability=float(numpy.exp(chosen[begin:end].sum()))))
        return Segment(
            start=offset, end=offset + len(samples) / RATE, text=self._text(tokens), tokens=tokens, words=words,
            language=self._text([sequence[start + 1]]).strip("<|>") if self.is_multilingual else "en",
            avg_logprob=float(chosen.mean()),
            no_speech_prob=float(numpy.exp(logprobs[start, self.config.no_timestamps_token_id - 1])),
            is_complete=sequence[-1] == self.config.eos_token_id,
        )

    def _words(self, tokens: list[int]) -> Iterator[tuple[str, int, int]]:
        """Yields each word with its range of tokens. Chinese and Japanese have a word for each token or character."""
        begin = 0
        for end in range(1, len(tokens) + 1):
            text, following = self._text(tokens[begin:end]), self._text(tokens[end : end + 1])
            if not any(character.isalnum() for character in text):
                # Punctuation is left out, since it has no sound. U+FFFD is the first part of a character.
                begin = begin if "\ufffd" in text else end
            elif not following or not continues(text, following):
                yield text.strip(), begin, end
                begin = end

    def _text(self, tokens: list[int]) -> str:
        return str(self.processor.tokenizer.decode(tokens, clean_up_tokenization_spaces=False))


def continues(word: str, token: str) -> bool:
    if token[0].isspace() or unicodedata.east_asian_width(word[-1]) == "W":
        return False
    return word[-1] == "\ufffd" or not all(unicodedata.category(character).startswith("P") for character in token)
