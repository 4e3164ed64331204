"""Searches for the tokens that Whisper writes for one window.

`generate` of transformers copies the encoded audio for each beam, and samples from PyTorch's global random numbers.
Here, all beams share one copy, and every search has random numbers of its own.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import torch
from transformers import DynamicCache, EncoderDecoderCache

BEAMS = 5
SEED = 0


@dataclass(frozen=True)
class Attempt:
    """The tokens of a text, without the opening and the end token."""

    tokens: list[int]
    logprob: float = 0
    #: Whether the model ended the text itself, before the limit of tokens.
    is_complete: bool = True
    temperature: float = 0

    @property
    def avg_logprob(self) -> float:
        return self.logprob / (len(self.tokens) + self.is_complete)

    def continued(self, token: int, logprob: float, end: int) -> "Attempt":
        """Returns the text with one more token, which may be the `end` token. `logprob` is that of the whole text."""
        return Attempt(self.tokens if token == end else [*self.tokens, token], logprob, token == end, self.temperature)


class Decoder:
    """Continues several texts at once, which have the same audio and the same opening tokens."""

    def __init__(self, model: Any, encoded: Any, opening: list[int]) -> None:
        self._model = model
        self._encoded = encoded
        self._cache = EncoderDecoderCache(DynamicCache(), DynamicCache())
        config = model.generation_config
        self.end: int = config.eos_token_id
        # The tokens after the end token are languages, tasks and times.
        self._barred = [*(config.suppress_tokens or []), *range(self.end + 1, model.config.vocab_size)]
        #: The log probabilities of the next token, with a row for each text.
        self.logprobs = self._step([opening], [*self._barred, *(config.begin_suppress_tokens or [])])

    def advance(self, rows: list[int], tokens: list[int]) -> None:
        """Keeps the texts in `rows`, which may name a text more than once, and adds a token to each."""
        self._cache.self_attention_cache.reorder_cache(torch.tensor(rows, device=self._model.device))
        for layer in self._cache.cross_attention_cache.layers:
            layer.keys, layer.values = (each[:1].expand(len(rows), -1, -1, -1) for each in (layer.keys, layer.values))
        self.logprobs = self._step([[token] for token in tokens], self._barred)

    def _step(self, tokens: list[list[int]], barred: list[int]) -> torch.Tensor:
        inputs = torch.tensor(tokens, device=self._model.device)
        audio = self._encoded.last_hidden_state.expand(len(tokens), -1, -1)
        # The cache is passed by position, because its name differs between releases of transformers.
        output = self._model.get_decoder()(inputs, None, audio, self._cache, use_cache=True)
        logits: torch.Tensor = self._model.proj_out(output.last_hidden_state[:, -1]).cpu()
        logits[:, barred] = -torch.inf
        return logits.log_softmax(dim=-1)


def beam_search(decoder: Decoder, max_tokens: int, width: int = BEAMS) -> tuple[Attempt, Attempt]:
    """Returns the text with the best average log probability that `width` beams find, and the greedy text.

    The greedy text always takes the likeliest token. It stays in the batch even where other beams are better.
    """
    greedy = Attempt([], is_complete=False)
    beams = [greedy]
    ended: list[Attempt] = []
    while True:
        totals = decoder.logprobs + torch.tensor([[beam.logprob] for beam in beams])
        steps = [divmod(index, totals.shape[1]) for index in totals.flatten().topk(width).indices.tolist()]
        if not greedy.is_complete:
            row = beams.index(greedy)
            token = int(decoder.logprobs[row].argmax())
            greedy = greedy.continued(token, float(totals[row, token]), decoder.end)
            steps = list(dict.fromkeys([*steps, (row, token)]))
        longer = [(row, beams[row].continued(token, float(totals[row, token]), decoder.end)) for row, token in steps]
        ended += [attempt for _, attempt in longer if attempt.is_complete]
        beams = [attempt for _, attempt in longer if not attempt.is_complete]
        leader = max(ended + beams, key=lambda attempt: attempt.avg_logprob)
        if (leader.is_complete and greedy.is_complete) or len(beams[0].tokens) >= max_tokens:
            return leader, greedy
        rows = [row for row, attempt in longer if not attempt.is_complete]
        decoder.advance(rows, [beam.tokens[-1] for beam in beams])


def sample(decoder: Decoder, max_tokens: int, temperatures: Sequence[float]) -> list[Attempt]:
    """Draws a text at each temperature, all in one batch. The same audio always gives the same texts."""
    generator = torch.Generator().manual_seed(SEED)
    drafts = [(0, Attempt([], is_complete=False, temperature=each)) for each in temperatures]
    ended = []
    while drafts:
        rows, longer = [], []
        for row, draft in drafts:
            logprobs = decoder.logprobs[row]
            token = int(torch.multinomial((logprobs / draft.temperature).softmax(dim=0), 1, generator=generator))
            attempt = draft.continued(token, draft.logprob + float(logprobs[token]), decoder.end)
            if attempt.is_complete or len(attempt.tokens) >= max_tokens:
                ended.append(attempt)
            else:
                rows.append(row)
                longer.append(attempt)
        if drafts := list(enumerate(longer)):
            decoder.advance(rows, [draft.tokens[-1] for draft in longer])
    return ended
