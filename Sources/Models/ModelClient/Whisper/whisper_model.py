"""Transcribes speech with Whisper, and finds each word's time and probability."""

import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import numpy
import torch
from transformers import WhisperForConditionalGeneration, WhisperProcessor
from transformers.models.whisper.tokenization_whisper import TO_LANGUAGE_CODE

import whisper_doubts as doubts
from whisper_search import Attempt, Decoder, beam_search, sample
from whisper_timing import FRAME, RATE, WINDOW, Array, align, pause_near_middle, windows

# The decoder's 448 positions are shared between the prompt and the transcript.
MAX_TOKENS = 220
# English takes about 4 tokens a second, Devanagari 12 and Telugu 19. A model that writes more than this repeats itself.
MAX_TOKENS_PER_SECOND = 50
TEMPERATURES = (0.2, 0.4, 0.6, 0.8, 1.0)
# Repeats that have their time in the audio give way only to a text that is 20 times as probable.
REPEATS_LOGPROB_MARGIN = 3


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
    words: list[Word]
    attempt: Attempt
    no_speech_prob: float
    loops: list[doubts.Loop]
    #: The start and the end of the time in which the model looped or ran out of tokens.
    runaway: tuple[float, float] | None

    @property
    def compression_ratio(self) -> float:
        return doubts.compression_ratio(self.text)

    @property
    def is_repetitive(self) -> bool:
        return bool(self.loops) or self.compression_ratio > doubts.MAX_COMPRESSION_RATIO

    @property
    def is_improbable(self) -> bool:
        return self.attempt.avg_logprob < doubts.MIN_AVG_LOGPROB


@dataclass(frozen=True)
class Window:
    """Up to 30 seconds of audio, ready for the decoder."""

    samples: Array
    offset: float
    language: str
    encoded: Any
    hearing: doubts.Hearing

    @property
    def max_tokens(self) -> int:
        return min(MAX_TOKENS, 5 + MAX_TOKENS_PER_SECOND * len(self.samples) // RATE)

    def rules_out(self, attempt: Attempt) -> bool:
        return self.hearing.rules_out(attempt.logprob, len(attempt.tokens))


class Whisper:
    def __init__(self, model: WhisperForConditionalGeneration, processor: WhisperProcessor) -> None:
        self.model = model.to("cuda" if torch.cuda.is_available() else "cpu")
        self.processor = processor
        self.config = model.generation_config
        if not getattr(self.config, "alignment_heads", None):
            raise ValueError("word times need the alignment_heads of the base model's generation_config.json")
        self.is_multilingual = getattr(self.config, "is_multilingual", False)
        self.languages = sorted(tag.strip("<|>") for tag in self.config.lang_to_id) if self.is_multilingual else ["en"]
        # transformers saves a language as it was given: as `hi`, `Hindi` or `<|hi|>`.
        saved = str(getattr(self.config, "language", None)).lower().strip("<|>")
        code = TO_LANGUAGE_CODE.get(saved, saved)
        self.tuned_language: str | None = code if code in self.languages else None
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
    def speech_probability(self, samples: Array) -> float:
        """Returns the probability that somebody speaks, in the window in which that is likeliest."""
        parts = (samples[start:end] for start, end in windows(samples))
        return max((self._window(part, 0, self._language(part, None)).hearing.speech_prob for part in parts), default=0)

    @torch.inference_mode()
    def transcribe(self, samples: Array, language: str | None, prompt: str | None) -> list[Segment]:
        return list(self._windows(samples, 0, self._language(samples, language), prompt))

    @torch.inference_mode()
    def align(self, samples: Array, language: str | None, text: str, start: float, end: float) -> list[Segment]:
        """Times the words of a known text. A passage that the model cannot take at once is transcribed instead."""
        samples = samples[max(0, round(start * RATE)) : round(end * RATE)]
        if len(samples) < FRAME:
            return []
        language = self._language(samples, language)
        tokens = self._tokens(text)
        if len(samples) > WINDOW * FRAME or len(tokens) > 2 * MAX_TOKENS:
            return list(self._windows(samples, start, language, None))
        return [replace(self._segment(self._window(samples, start, language), None, Attempt(tokens)), runaway=None)]

    def _language(self, samples: Array, stated: str | None) -> str:
        """Without a stated language, a tuned model uses the one that it was saved with, and any other detects it."""
        if not self.is_multilingual:
            return "en"
        return stated or self.tuned_language or self.detect_language(samples)[0]

    def _windows(self, samples: Array, offset: float, language: str, prompt: str | None) -> Iterator[Segment]:
        for start, end in windows(samples):
            yield from self._segments(self._window(samples[start:end], offset + start / RATE, language), prompt)

    def _segments(self, window: Window, prompt: str | None, has_looped: bool = False) -> Iterator[Segment]:
        """Transcribes a window, and then each half of it if the model loops or the tokens run out.

        Halves that loop too are not halved again, since every loop costs the full number of tokens.
        """
        segment = self._prompted(window, prompt) or self._decode(window, None)
        if not segment or not segment.words:
            return
        if not segment.runaway:
            yield segment
        elif window.max_tokens == MAX_TOKENS and not (has_looped and segment.is_repetitive):
            middle = pause_near_middle(window.samples)
            for start, end in (0, middle), (middle, len(window.samples)):
                half = self._window(window.samples[start:end], window.offset + start / RATE, window.language)
                yield from self._segments(half, prompt, has_looped or segment.is_repetitive)
        elif not window.hearing.is_doubtful:
            yield self._cut(window, segment)

    def _prompted(self, window: Window, prompt: str | None) -> Segment | None:
        """Returns the transcript with the prompt, or None if the prompt may have misled the model."""
        if not prompt or window.hearing.is_doubtful:
            return None
        segment = self._decode(window, prompt)
        if not segment or not segment.words or segment.is_repetitive:
            return None
        if doubts.shares_words(prompt, segment.text):
            _, unprompted = beam_search(self._decoder(window, None), window.max_tokens, width=1)
            if doubts.echoes(prompt, segment.text, self._text(unprompted.tokens)):
                return None
        return segment

    def _decode(self, window: Window, prompt: str | None) -> Segment | None:
        """Searches with beams, and samples further texts if the result is suspect. Returns None if nobody speaks."""
        attempt, greedy = beam_search(self._decoder(window, prompt), window.max_tokens)
        if window.rules_out(attempt):
            return None
        first = self._segment(window, prompt, attempt)
        # Beams favour a text that leaves out the words of which the model is unsure.
        if doubts.skips(first.text, self._text(greedy.tokens)):
            fuller = self._segment(window, prompt, greedy)
            first = first if fuller.is_repetitive or fuller.is_improbable else fuller
        if prompt and first.is_repetitive:
            # The caller drops the prompt, which is the likeliest cause.
            return first
        # A script with many tokens to a word fills a long window at any temperature.
        is_full = len(first.attempt.tokens) == MAX_TOKENS
        if not first.is_repetitive and (is_full or not (first.runaway or first.is_improbable)):
            return first
        samples = sample(self._decoder(window, prompt), window.max_tokens, TEMPERATURES)
        others = [each for each in (attempt, greedy, *samples) if each.is_complete and each != first.attempt]
        best = best_of([first, *(self._segment(window, prompt, each) for each in others)])
        return None if window.rules_out(best.attempt) else best

    def _cut(self, window: Window, segment: Segment) -> Segment:
        """Removes the copies of a phrase that were not spoken, and keeps the time of the runaway."""
        unheard = {position for loop in segment.loops for copy in loop.unheard for position in copy}
        tokens = [token for position, token in enumerate(segment.attempt.tokens) if position not in unheard]
        # The tokens may have run out within a character.
        while self._text(tokens).endswith("\ufffd"):
            tokens.pop()
        cut = self._segment(window, None, replace(segment.attempt, tokens=tokens))
        # A model is very sure of the words that it repeats, which would give the worst draft the best score.
        return replace(cut, words=[replace(word, probability=0) for word in cut.words], runaway=segment.runaway)

    def _window(self, samples: Array, offset: float, language: str) -> Window:
        encoded = self._encode(samples)
        opening = torch.tensor([self._opening(language, None)], device=self.model.device)
        logits = self.model(encoder_outputs=encoded, decoder_input_ids=opening).logits[0]
        after_start, first_token = logits[[0, -1]].softmax(dim=-1)
        no_speech = float(after_start[self.config.no_timestamps_token_id - 1])
        spoken = after_start[list(self.config.lang_to_id.values())].max() if self.is_multilingual else 1 - no_speech
        banned = {*(self.config.suppress_tokens or []), *(self.config.begin_suppress_tokens or [])}
        wordless = first_token[[*banned | {self.config.eos_token_id}]].sum()
        hearing = doubts.Hearing(no_speech, speech_prob=max(0, float(spoken * (1 - wordless))))
        return Window(samples, offset, language, encoded, hearing)

    def _encode(self, samples: Array) -> Any:
        """Keeps the last result, because a clip is encoded for its language and then for its words."""
        if self._last_encoded is None or not numpy.array_equal(self._last_encoded[0], samples):
            features = self.processor(samples, sampling_rate=RATE, return_tensors="pt").input_features
            self._last_encoded = (samples, self.model.get_encoder()(features.to(self.model.device)))
        return self._last_encoded[1]

    def _opening(self, language: str, prompt: str | None) -> list[int]:
        """Returns the tokens before the text."""
        config = self.config
        marker = self.processor.tokenizer.convert_tokens_to_ids("<|startofprev|>")
        previous = [marker, *self._tokens(prompt)[-MAX_TOKENS:]] if prompt else []
        task = [config.lang_to_id[f"<|{language}|>"], config.task_to_id["transcribe"]] if self.is_multilingual else []
        return [*previous, config.decoder_start_token_id, *task, config.no_timestamps_token_id]

    def _decoder(self, window: Window, prompt: str | None) -> Decoder:
        return Decoder(self.model, window.encoded, self._opening(window.language, prompt))

    def _segment(self, window: Window, prompt: str | None, attempt: Attempt) -> Segment:
        opening, tokens = self._opening(window.language, prompt), attempt.tokens
        inputs = torch.tensor([opening + tokens], device=self.model.device)
        # A second pass over the finished text gives the probabilities and the attention. Only "eager" reports that.
        self.model.set_attn_implementation("eager")
        output = self.model(encoder_outputs=window.encoded, decoder_input_ids=inputs, output_attentions=True)
        self.model.set_attn_implementation("sdpa")
        # Each position predicts the next token. The last one predicts the end, and takes the silence after the speech.
        first = len(opening) - 1
        logprobs = output.logits[0, first:].log_softmax(dim=-1).cpu().numpy()
        chosen = logprobs[numpy.arange(len(logprobs)), [*tokens, self.config.eos_token_id]]
        heads = [output.cross_attentions[layer][0, head, first:] for layer, head in self.config.alignment_heads]
        frames = max(len(window.samples) // FRAME, len(chosen))
        edges = align(torch.stack(heads)[..., :frames].cpu().numpy())
        times = [round(window.offset + edge * FRAME / RATE, 2) for edge in edges]

        end = window.offset + len(window.samples) / RATE
        loops = doubts.loops(tokens, edges)
        runaway = None
        if loops or not attempt.is_complete:
            since = min((times[loop.extent.start] for loop in loops), default=window.offset)
            until = max(times[loop.extent.stop] for loop in loops) if attempt.is_complete else end
            runaway = (min(since, end), min(until, end))
        words = [
            Word(text, times[begin], times[stop], probability=float(numpy.exp(chosen[begin:stop].sum())))
            for text, begin, stop in self._words(tokens)
        ]
        return Segment(
            start=window.offset, end=end, language=window.language, text=self._text(tokens), words=words,
            attempt=attempt, no_speech_prob=window.hearing.no_speech_prob, loops=loops, runaway=runaway,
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

    def _tokens(self, text: str) -> list[int]:
        tokenizer = self.processor.tokenizer
        return list(tokenizer.encode(" " + text.strip(), add_special_tokens=False, split_special_tokens=True))

    def _text(self, tokens: list[int]) -> str:
        return str(self.processor.tokenizer.decode(tokens, clean_up_tokenization_spaces=False))


def best_of(segments: list[Segment]) -> Segment:
    """Returns the transcript without a runaway that has the best average log probability, or else the first one.

    An improbable transcript does not replace the first one, because sampling at a high temperature writes nonsense.
    """
    first, *retries = segments
    sound = [each for each in [first, *(each for each in retries if not each.is_improbable)] if not each.runaway]
    best = max(sound, key=lambda each: each.attempt.avg_logprob, default=first)
    if best.is_repetitive:
        # Repeating raises the average, so the probabilities of the whole texts decide.
        needed = best.attempt.logprob + REPEATS_LOGPROB_MARGIN
        rivals = [each for each in sound if not each.is_repetitive and each.attempt.logprob > needed]
        return max(rivals, key=lambda each: each.attempt.avg_logprob, default=best)
    return best


def text_of(segments: list[Segment]) -> str:
    """Joins the texts with spaces, except in scripts that have none. A tuned model may not begin its text with one."""
    joined = ""
    for text in filter(None, (segment.text.strip() for segment in segments)):
        is_spaced = joined and not (doubts.is_unspaced(joined[-1]) or doubts.is_unspaced(text[0]))
        joined += " " + text if is_spaced else text
    return joined


def continues(word: str, token: str) -> bool:
    if token[0].isspace() or unicodedata.east_asian_width(word[-1]) == "W":
        return False
    return word[-1] == "\ufffd" or not all(unicodedata.category(character).startswith("P") for character in token)
