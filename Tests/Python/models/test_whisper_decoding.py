"""The decoder of the built-in Whisper. The example server's folder has its scripts as ordinary modules."""

import importlib
import io
from types import SimpleNamespace

import numpy
import pytest
import soundfile
from scipy.signal import lfilter, resample_poly

from support.program import REPOSITORY
from support.recordings import recording
from support.training import SENTENCES, save_toy_whisper, tiny_whisper

RATE = 16_000
SENTENCE = " Fold the dough from the edge to the middle."
PHRASE = " and fold it"
GLOSSARY = "Kubernetes, Grafana, Nguyen, Prometheus, SQL."


@pytest.fixture(scope="module")
def scripts():
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(REPOSITORY / "examples/models")
        names = ("doubts", "search", "model")
        return SimpleNamespace(**{name: importlib.import_module(f"whisper_{name}") for name in names})


@pytest.fixture(scope="module")
def toy(scripts, tmp_path_factory):
    import torch

    torch.manual_seed(1)
    return scripts.model.Whisper.load(str(save_toy_whisper(tmp_path_factory.mktemp("toy"))))


@pytest.fixture(scope="module")
def tiny(scripts):
    return scripts.model.Whisper.load(str(tiny_whisper()))


def hiss(seconds: float) -> numpy.ndarray:
    return numpy.random.default_rng(1).normal(0, 0.01, int(seconds * RATE)).astype("float32")


def said(text: str, unheard: str = "", logprob: float = -0.2, ends: bool = True) -> SimpleNamespace:
    """A scripted result of a search. The audio has no time for `unheard`, and `logprob` is that of each token."""
    return SimpleNamespace(text=text, unheard=unheard, logprob=logprob, ends=ends)


@pytest.fixture
def scripted(scripts, toy, monkeypatch):
    """Transcribes with the given results of each search in turn, all of which must be asked for.

    A list is the samples at each temperature, and a pair is the best beam with the greedy text.
    """
    from whisper_search import Attempt

    def transcribe(*searches, seconds=4.0, prompt=None, speech=0.9):
        remaining, frames = list(searches), {}

        def attempt(result) -> Attempt:
            heard, unheard = (toy.processor.tokenizer.encode(text, add_special_tokens=False)
                              for text in (result.text, result.unheard))
            tokens = heard + unheard
            frames[len(tokens)] = [4] * len(heard) + [1] * len(unheard)
            return Attempt(tokens, result.logprob * (len(tokens) + result.ends), result.ends)

        def align(attention) -> list[int]:
            count = attention.shape[1] - 1
            return numpy.cumsum([0, *frames.get(count, [4] * count)]).tolist()

        def beam_search(*_, **__) -> tuple[Attempt, Attempt]:
            result = remaining.pop(0)
            best, greedy = result if isinstance(result, tuple) else (result, result)
            return attempt(best), attempt(greedy)

        hearing = scripts.doubts.Hearing(0.1, speech)
        with monkeypatch.context() as patch:
            patch.setattr(scripts.model, "beam_search", beam_search)
            patch.setattr(scripts.model, "sample", lambda *_: [attempt(each) for each in remaining.pop(0)])
            patch.setattr(scripts.model, "align", align)
            patch.setattr(scripts.doubts, "Hearing", lambda *_, **__: hearing)
            segments = toy.transcribe(hiss(seconds), "en", prompt)
        assert not remaining
        return " " + scripts.model.text_of(segments), segments

    return transcribe


def test_sound_text_is_decoded_once(scripted):
    text, [segment] = scripted(said(SENTENCE))
    assert (text, segment.runaway) == (SENTENCE, None)


@pytest.mark.slow
@pytest.mark.parametrize("first", [
    said(PHRASE, PHRASE * 3), said(PHRASE, PHRASE * 20, ends=False), said(" Old dough.", logprob=-1.5),
    said(PHRASE * 12)], ids=["short loop that ends", "endless loop", "improbable", "compresses too well"])
def test_suspect_text_gives_way_to_the_best_sample(scripted, first):
    samples = [said(PHRASE, PHRASE * 5, logprob=-0.01), said(" Hold the door.", logprob=-0.6), said(SENTENCE)]
    text, [segment] = scripted(first, samples)
    assert (text, segment.runaway) == (SENTENCE, None)


def test_greedy_text_restores_a_skipped_passage_but_adds_no_loop(scripted):
    assert scripted((said(" Fold the middle."), said(SENTENCE, logprob=-0.4)))[0] == SENTENCE
    assert scripted((said(SENTENCE), said(SENTENCE.replace("dough", "door in"))))[0] == SENTENCE
    assert scripted((said(SENTENCE), said(SENTENCE, PHRASE * 4)))[0] == SENTENCE


def test_spoken_repeats_are_not_replaced_by_a_shorter_sample(scripted):
    text, [segment] = scripted(said(PHRASE * 12, logprob=-0.1), [said(PHRASE, logprob=-0.3)])
    assert (text, segment.runaway) == (PHRASE * 12, None)


def test_lasting_loop_is_cut_and_marked_and_not_replaced_by_nonsense(scripted):
    text, [segment] = scripted(said(" Rest" + PHRASE, PHRASE * 20, ends=False), [said(" Zip quo.", logprob=-3)])
    assert (text, segment.runaway) == (" Rest" + PHRASE, (0.08, 4))
    assert [word.probability for word in segment.words] == [0] * 4


@pytest.mark.slow
def test_looping_window_is_halved_only_once(scripted):
    loop = said(PHRASE, PHRASE * 20, ends=False)
    text, [first, second] = scripted(loop, [loop], said(SENTENCE), loop, [loop], seconds=28)
    assert (text, first.runaway, second.runaway) == (SENTENCE + PHRASE, None, (round(second.start, 2), 28))


@pytest.mark.slow
def test_doubtful_window_keeps_only_a_probable_text(scripted):
    assert scripted(said(" Thank you.", logprob=-0.65), speech=0.05, prompt=GLOSSARY)[1] == []
    assert scripted(said(PHRASE, PHRASE * 20, ends=False), [], speech=0.05)[1] == []
    assert scripted(said(SENTENCE), speech=0.05)[0] == SENTENCE


def test_long_text_in_an_unfamiliar_language_stays(scripted):
    text = " Mba'éichapa reiko, che angirũ? Ko ára iporã, ha jaháta ñemuhãme ko pyhareve."
    assert scripted(said(text, logprob=-1.4), [], speech=0.2)[0] == text


@pytest.mark.slow
def test_prompt_is_dropped_after_an_echo_or_a_loop(scripted):
    assert scripted(said(SENTENCE + " Grafana."), said(SENTENCE), said(SENTENCE), prompt=GLOSSARY)[0] == SENTENCE
    assert scripted(said(" SQL,", " SQL," * 9), said(SENTENCE), prompt=GLOSSARY)[0] == SENTENCE
    assert scripted(said(" Ask Nguyen."), said(" Ask win."), prompt=GLOSSARY)[0] == " Ask Nguyen."


@pytest.mark.slow_variants
@pytest.mark.parametrize(("text", "unprompted", "is_echo"), [
    ("We run Kubernetes and SQL.", "We run Cooper Netties and sequel.", False),
    ("Kubernetes, Grafana, Prometheus.", "Cuba netties, graph Anna, promethius.", False),
    ("We run Grafana. Then we rest for a while.", "We run Grafana.", False),
    ("Kubernetes, Grafana, Prometheus.", "Let the bread cool on a wire rack.", True),
    ("Grafana.", "Let the bread cool on a wire rack.", True),
    ("Nguyen, Prometheus. Good morning.", "Good morning.", True)])
def test_echo_differs_from_a_respelled_term(scripts, text, unprompted, is_echo):
    assert scripts.doubts.echoes(GLOSSARY, text, unprompted) == is_echo


@pytest.mark.slow_variants
@pytest.mark.parametrize(("texts", "joined"), [
    (["a month.", "Two"], "a month. Two"), ([" a month.", "", " Two"], "a month. Two"),
    (["좋다.", "오늘"], "좋다. 오늘"), ([" 你好。", " 今天"], "你好。今天"), (["สวัสดี", "ครับ"], "สวัสดีครับ")])
def test_windows_are_joined_as_their_script_is_written(scripts, texts, joined):
    assert scripts.model.text_of([SimpleNamespace(text=text) for text in texts]) == joined


@pytest.mark.slow
def test_searches_agree_with_transformers_and_repeat(scripts, toy):
    import torch

    model, config = toy.model, toy.config
    features = toy.processor(hiss(2), sampling_rate=RATE, return_tensors="pt").input_features
    opening = [config.decoder_start_token_id, config.lang_to_id["<|en|>"], config.task_to_id["transcribe"],
               config.no_timestamps_token_id]

    def decoder():
        return scripts.search.Decoder(model, model.get_encoder()(features), opening)

    def logprob(tokens: list[int]) -> float:
        logits = model(features, decoder_input_ids=torch.tensor([opening + tokens[:-1]])).logits[0, 3:]
        logits[:, [*config.suppress_tokens, *range(config.eos_token_id + 1, logits.shape[1])]] = -torch.inf
        logits[0, config.begin_suppress_tokens] = -torch.inf
        return float(logits.log_softmax(-1)[range(len(tokens)), tokens].sum())

    with torch.inference_mode():
        beams, greedy = scripts.search.beam_search(decoder(), 8)
        assert greedy.tokens == model.generate(features, language="en", max_new_tokens=8)[0].tolist()
        samples = scripts.search.sample(decoder(), 8, [0.2, 1.0])
        assert samples == scripts.search.sample(decoder(), 8, [0.2, 1.0])
        for attempt in (beams, *samples):
            assert attempt.logprob == pytest.approx(logprob(attempt.tokens), abs=1e-3)


def test_beams_find_the_text_that_begins_with_the_second_best_token(scripts):
    import torch

    class Chain:
        """The probabilities of the end and of two tokens depend only on the previous token."""

        end = 0
        table = torch.tensor([[0.0001, 0.6, 0.4], [0.4, 0.3, 0.3], [0.98, 0.01, 0.01]]).log()
        logprobs = table[:1]

        def advance(self, _, tokens):
            self.logprobs = self.table[tokens]

    assert [attempt.tokens for attempt in scripts.search.beam_search(Chain(), 9, width=2)] == [[2], [1]]


def tune(notes: list[int], seconds: float) -> numpy.ndarray:
    time = numpy.arange(RATE // 3) / RATE
    sounds = [sum(numpy.sin(2 * numpy.pi * 196 * 2 ** (note / 12) * k * time) / k for k in (1, 2, 4)) for note in notes]
    return numpy.resize(0.1 * numpy.exp(-5 * time) * sounds, int(seconds * RATE)).astype("float32")


def speech(names: list[str]) -> numpy.ndarray:
    samples, rate = soundfile.read(io.BytesIO(recording(names, seed=1)))
    return resample_poly(samples, RATE, rate).astype("float32")


@pytest.mark.slow(release=True)
def test_music_and_noise_get_no_words_and_speech_over_music_does(scripts, tiny):
    rumble = lfilter([1], [1, -0.95], hiss(9)).astype("float32")
    for sound in (tune([0, 4, 7, 12], 25), tune([9, 7, 5, 4, 2], 12), tune([0, 3, 5], 3), 10 * hiss(8), rumble):
        assert tiny.transcribe(sound, "en", GLOSSARY) == []
    voice = speech(["conf-leaderhasleft"])
    mixed = tune([0, 4, 7, 12], 20) / 2
    mixed[-len(voice) :] += voice
    assert scripts.model.text_of(tiny.transcribe(mixed, "en", GLOSSARY)) == SENTENCES["conf-leaderhasleft"]


@pytest.mark.slow(release=True)
def test_real_alignment_tells_spoken_repeats_from_a_loop(scripts, tiny):
    sentence = SENTENCES["conf-leaderhasleft"]
    [repeated] = tiny.transcribe(speech(["conf-leaderhasleft"] * 4), "en", None)
    assert (repeated.text.count("has left"), repeated.runaway) == (4, None)
    once = speech(["conf-leaderhasleft"])
    [looped] = tiny.align(once, "en", " ".join([sentence] * 5), 0, len(once) / RATE)
    assert looped.loops
