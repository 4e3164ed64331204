"""One short talk as each tool writes it. Its words are the tones of `bursts(6)`, two to a sentence."""

import itertools
import json
import re

from support.cuts import bursts, current_tasks
from support.predict import desk, prefilled_project

WORDS = ["Grüße,", "café.", '"Third', 'word"!', "Fifth", "6"]
SENTENCES = [" ".join(WORDS[first : first + 2]) for first in (0, 2, 4)]
TIMES = [(round(1.8 * index, 1), round(1.8 * index + 1.2, 1)) for index in range(6)]
# Start, end, text, and the words with their times.
SEGMENTS = [
    (TIMES[first][0], TIMES[first + 1][1], SENTENCES[first // 2], [(WORDS[n], *TIMES[n]) for n in (first, first + 1)])
    for first in (0, 2, 4)]
SPEAKERS = ["ann", "bob", "ann"]
TALK = bursts(6)
A_WORD_A_TASK = {"min": 0.5, "max": 2.5, "pause": 0.2}
ONE_TASK = {"min": 12, "max": 30, "pause": 0.2}
names = (f"Talk {number}" for number in itertools.count())


def talk_project(site, chunking=A_WORD_A_TASK, recording: str | None = "talk.wav") -> dict:
    project = prefilled_project(site, next(names), chunking=chunking)
    if recording:
        site.upload(project, recording, TALK)
    return project


def drafts(site, project) -> list[str | None]:
    tasks = desk(site, project)
    # A lease keeps its suggestion, which would hide the drafts of later imports.
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/assignments/release", {"keep": []})
    return [task.get("suggestion") for task in tasks]


def labels(site, project) -> list[str | None]:
    return [(task["consensus"] or {}).get("label") for task in current_tasks(site.lead, project)]


def ms(seconds: float) -> int:
    return round(seconds * 1000)


def whisper(segments=SEGMENTS, **more) -> str:
    listed = [
        {"start": start, "end": end, "text": f" {text}", "tokens": [50364, 415], "avg_logprob": -0.2,
         "words": [{"word": f" {word}", "start": a, "end": b, "probability": 0.9} for word, a, b in words]}
        for start, end, text, words in segments]
    return json.dumps({"text": "".join(each["text"] for each in listed), "segments": listed} | more)


def whisperx() -> str:
    """It cannot align numbers, and writes NaN for some scores."""
    listed = [
        {"start": start, "end": end, "text": text, "speaker": speaker, "words": [
            {"word": word} | ({} if word.isdigit() else {"start": a, "end": b, "score": float("nan")})
            for word, a, b in words]}
        for (start, end, text, words), speaker in zip(SEGMENTS, SPEAKERS, strict=True)]
    return json.dumps({"segments": listed, "word_segments": [word for each in listed for word in each["words"]]})


def whisper_cpp(translate: bool = False) -> str:
    def token(text, start, end):
        return {"text": text, "offsets": {"from": ms(start), "to": ms(end)}, "p": 0.8}

    listed = [
        token(f" {text} [SPEAKER_TURN]", start, end) | {"tokens": [
            token("[_BEG_]", start, start),
            *(part for word, a, b in words for part in (token(f" {word[:2]}", a, a), token(word[2:], a, b))),
            token("[_TT_150]", end, end)]}
        for start, end, text, words in SEGMENTS]
    listed.append(token(" [BLANK_AUDIO]", 10.2, 10.8))
    return json.dumps({"systeminfo": "AVX = 1", "params": {"translate": translate}, "transcription": listed})


def openai() -> str:
    """Its words are in one list, without punctuation."""
    return json.dumps({
        "task": "transcribe", "language": "german", "text": " ".join(SENTENCES),
        "words": [{"word": word.strip(',.!"'), "start": a, "end": b} for a, b, word in WORD_TIER],
        "segments": [{"start": start, "end": end, "text": text} for start, end, text, _ in SEGMENTS]})


def srt(segments=SEGMENTS) -> str:
    def clock(seconds):
        return f"00:00:{seconds:06.3f}".replace(".", ",")

    return "".join(
        f"{number}\n{clock(start)} --> {clock(end)}\n<i>{text}</i>\n\n"
        for number, (start, end, text, _) in enumerate(segments, 1))


def textgrid(tiers: dict[str, list[tuple[float, float, str]]], short: bool = False) -> str:
    def value(name, content):
        content = '"{}"'.format(content.replace('"', '""')) if isinstance(content, str) else content
        return f"{content}" if short else f"{name} = {content} "

    lines = ['File type = "ooTextFile"', 'Object class = "TextGrid"', "", value("xmin", 0), value("xmax", 10.8)]
    lines += ["<exists>" if short else "tiers? <exists>", value("size", len(tiers))]
    for number, (name, intervals) in enumerate(tiers.items(), 1):
        lines += ["" if short else f"item [{number}]:", value("class", "IntervalTier"), value("name", name)]
        lines += [value("xmin", 0), value("xmax", 10.8), value("intervals: size", len(intervals))]
        for index, (start, end, text) in enumerate(intervals, 1):
            lines += ["" if short else f"intervals [{index}]:", value("xmin", start), value("xmax", end)]
            lines.append(value("text", text))
    return "\n".join(lines) + "\n"


def eaf() -> str:
    """Toolbox's layout: the text refers to numbered spans, and the words meet at a slot without a time."""
    slots, tiers = "", {"ref": "", "tx": "", "ft": "", "words": ""}

    def annotation(tier, kind, attributes, text):
        value = f"<ANNOTATION_VALUE>{text}</ANNOTATION_VALUE>"
        tiers[tier] += f"<ANNOTATION><{kind}_ANNOTATION {attributes}>{value}</{kind}_ANNOTATION></ANNOTATION>\n"

    for n, (start, end, text, words) in enumerate(SEGMENTS):
        slots += f'<TIME_SLOT TIME_SLOT_ID="s{n}" TIME_VALUE="{ms(start)}"/><TIME_SLOT TIME_SLOT_ID="m{n}"/>'
        slots += f'<TIME_SLOT TIME_SLOT_ID="e{n}" TIME_VALUE="{ms(end)}"/>\n'
        annotation("ref", "ALIGNABLE", f'ANNOTATION_ID="r{n}" TIME_SLOT_REF1="s{n}" TIME_SLOT_REF2="e{n}"', n)
        annotation("tx", "REF", f'ANNOTATION_ID="t{n}" ANNOTATION_REF="r{n}"', text)
        annotation("ft", "REF", f'ANNOTATION_ID="f{n}" ANNOTATION_REF="t{n}"', "A translation")
        for (word, *_), (a, b) in zip(words, ("sm", "me"), strict=True):
            annotation("words", "ALIGNABLE", f'TIME_SLOT_REF1="{a}{n}" TIME_SLOT_REF2="{b}{n}"', word)
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n<ANNOTATION_DOCUMENT><HEADER>'
        '<MEDIA_DESCRIPTOR MEDIA_URL="file:///C:/My%20talks/talk.wav" MIME_TYPE="audio/x-wav"/></HEADER>\n'
        f"<TIME_ORDER>{slots}</TIME_ORDER>"
        + "".join(f'<TIER TIER_ID="{name}@ann">{content}</TIER>' for name, content in tiers.items())
        + "</ANNOTATION_DOCUMENT>")


def spoken_words() -> list[tuple[str, float, float, int]]:
    """Each word with its times and the number of its speaker."""
    return [(*word, number % 2) for number, segment in enumerate(SEGMENTS) for word in segment[3]]


def amazon(by_channel: bool = False) -> str:
    """Punctuation is an item without times, and the speakers have a list of their own."""
    items = []
    for word, start, end, who in spoken_words():
        bare, times = word.rstrip(",.!"), {"start_time": str(start), "end_time": str(end)}
        items.append((who, times | {"type": "pronunciation", "alternatives": [{"confidence": "0.9", "content": bare}]}))
        if bare != word:
            items.append((who, {"type": "punctuation", "alternatives": [{"confidence": "0.0", "content": word[-1]}]}))
    turns = [{"start_time": str(a), "end_time": str(b), "speaker_label": f"spk_{n}"} for _, a, b, n in spoken_words()]
    channels = [{"channel_label": f"ch_{n}", "items": [item for who, item in items if who == n]} for n in (1, 0)]
    results = {"transcripts": [{"transcript": " ".join(WORDS)}], "items": [item for _, item in items]}
    results |= {"channel_labels": {"channels": channels}} if by_channel else {"speaker_labels": {"segments": turns}}
    return json.dumps({"jobName": "job", "results": results})


def deepgram(by_channel: bool = False) -> str:
    def channel(speakers):
        words = [
            {"word": word.lower(), "start": a, "end": b, "punctuated_word": word, "speaker": speakers.index(who)}
            for word, a, b, who in spoken_words() if who in speakers]
        return {"alternatives": [{"words": words}, {"words": [{"word": "unlikely", "start": 0, "end": 1}]}]}

    return json.dumps({"results": {"channels": [channel([0]), channel([1])] if by_channel else [channel([0, 1])]}})


def assemblyai(by_channel: bool = False) -> str:
    words = [
        {"text": word, "start": ms(a), "end": ms(b)} | ({"channel": str(n + 1)} if by_channel else {"speaker": "AB"[n]})
        for word, a, b, n in spoken_words()]
    return json.dumps({"status": "completed", "text": " ".join(WORDS), "words": words, "utterances": None})


def vosk() -> str:
    results = [
        {"result": [{"conf": 1, "end": b, "start": a, "word": word} for word, a, b in words], "text": text}
        for _, _, text, words in SEGMENTS]
    return "\n".join(json.dumps(result, indent=1) for result in [{"partial": ""}, *results, {"text": ""}])


def chat(body: str | None = None) -> str:
    body = body or "".join(
        f"*{who.upper()}:\t{text}\n\t•{ms(start)}_{ms(end)}•\n%com:\tslowly\n%wor:\t"
        + " ".join(f"{word} •{ms(a)}_{ms(b)}•" for word, a, b in words) + "\n"
        for (start, end, text, words), who in zip(SEGMENTS, SPEAKERS, strict=True))
    head = "@UTF8\n@Begin\n@Participants:\tANN Ann_Lee Adult,\n\tBOB Child\n@Media:\ttalk, audio\n"
    return head + body.replace("•", "\x15") + "@End\n"


def trs(turns: str | None = None, encoding: str = "UTF-8") -> str:
    turns = turns or "".join(
        f'<Turn speaker="{who}" startTime="{start}" endTime="{end + 0.6:.1f}">\n<Sync time=" {start}"/>\n{words[0][0]}'
        f'\n<Event desc="b" type="noise"/>\n{words[1][0]}\n<Sync time="{end}"/>\n</Turn>\n'
        for (start, end, _, words), who in zip(SEGMENTS, SPEAKERS, strict=True))
    return (
        f'<?xml version="1.0" encoding="{encoding}"?>\n<!DOCTYPE Trans SYSTEM "trans-14.dtd">\n'
        '<Trans audio_filename="talk"><Speakers><Speaker id="ann" name="Ann"/><Speaker id="bob" name="speaker#2"/>'
        f'</Speakers><Episode><Section type="report" startTime="0" endTime="10.8">{turns}</Section></Episode></Trans>')


def ass() -> str:
    """Each cue is on two layers, and has a comment, an override and a drawing."""
    return "[Script Info]\n\n[Events]\nFormat: Layer, Start, End, Style, Name, Effect, Text\n" + "".join(
        f"{kind},0:00:{start:05.2f},0:00:{end:05.2f},Default,{who},,"
        rf"{{check this}}{words[0][0]}\N{{\i1}}{words[1][0]}{{\p1}}m 0 0 l 9 9" + "\n"
        for (start, end, _, words), who in zip(SEGMENTS, SPEAKERS, strict=True)
        for kind in ("Comment: 0", "Dialogue: 0", "Dialogue: 1"))


WORD_TIER = [(start, end, word) for word, (start, end) in zip(WORDS, TIMES, strict=True)]
SENTENCE_TIER = [(start, end, text) for start, end, text, _ in SEGMENTS]
TURNS = "".join(
    f"SPEAKER talk 1 {start} {end - start:.3f} <NA> <NA> {speaker} <NA> <NA>\n"
    for (start, end, *_), speaker in zip(SEGMENTS, SPEAKERS, strict=True))

WITH_WORD_TIMES = {
    "talk.json": whisper(),
    "talk.whisperx.json": whisperx(),
    "talk.wav.json": whisper_cpp(),
    "talk_transcript.json": openai(),
    "talk_words.TextGrid": textgrid({"ann - words": WORD_TIER, "ann - phones": [(0, 0.2, "G")]}),
    "talk.TextGrid": textgrid(
        {"Satz": SENTENCE_TIER, "Wort": [(start, end, word.lower()) for start, end, word in WORD_TIER]},
        short=True),
    "all.ctm": ";; A comment\n" + "".join(f"talk 1 {start} 1.2 {word} 0.9\n" for start, _, word in WORD_TIER),
    "interview.eaf": eaf(),
    "talk.aws.json": amazon(),
    "talk.deepgram.json": deepgram(),
    "talk.assemblyai.json": assemblyai(),
    "talk.vosk.json": vosk(),
    "session.cha": chat(),
}
WITHOUT_WORD_TIMES = {
    "talk.tsv": "start\tend\ttext\n" + "".join(f"{ms(a)}\t{ms(b)}\t{text}\n" for a, b, text in SENTENCE_TIER),
    "talk.wav.csv": "".join('"{}",{},{:.2f}\n'.format(text.replace('"', '""'), a, b) for a, b, text in SENTENCE_TIER),
    "talk.segments.json": json.dumps([{"start": a, "end": b, "text": text} for a, b, text in SENTENCE_TIER]),
    "session.trs": trs(),
    "talk.ass": ass(),
    "talk.de.srt": srt(),
    "talk.vtt": "WEBVTT\n\n" + re.sub(r"(\d),", r"\1.", srt()),
    "all.stm": "".join(f"talk A ann {start} {end} <o,f0,female> {text}\n" for start, end, text in SENTENCE_TIER),
}
