"""Recordings of whole sentences, which are the announcements of a telephone system, and their published script."""

import gzip
import re
import subprocess
import tempfile
from pathlib import Path

from text import normalised

SOUNDS = Path("/usr/share/asterisk/sounds/en_US_f_Allison")
_PACKAGE = "asterisk-core-sounds-en"
_SCRIPT = f"usr/share/doc/{_PACKAGE}/core-sounds-en.txt.gz"
# Their script is exact, so they can score a model.
_FOR_MODEL = """
    agent-newlocation agent-pass cannot-complete-as-dialed check-number-dial-again conf-getpin conf-invalidpin
    conf-kicked conf-leaderhasleft conf-now-recording conf-onlyperson conf-placeintoconf conf-roll-callcomplete
    conf-waitforleader confbridge-invalid confbridge-lock-no-join confbridge-pin-bad confbridge-pin
    confbridge-removed demo-echodone demo-nomatch dir-first dir-nomatch dir-nomore enter-num-blacklist
    feature-not-avail-line followme/pls-hold-while-try followme/sorry please-try-call-later pls-hold-while-try
    priv-recordintro privacy-incorrect privacy-prompt privacy-unident queue-callswaiting queue-holdtime
    queue-youarenext speed-dial-empty transfer tt-monkeysintro tt-weasels vm-dialout vm-enter-num-to-call
    vm-helpexit vm-mailboxfull vm-msgforwarded vm-nobodyavail vm-nobox vm-nonumber vm-rec-busy vm-savefolder
    vm-sorry vm-starmain vm-tempgreetactive vm-tempremoved vm-tmpexists vm-tocancelmsg vm-whichbox
""".split()


def for_model() -> dict[Path, str]:
    """The recordings that a model transcribes, and what each says."""
    texts = _texts()
    return {SOUNDS / f"{name}.wav": texts[name] for name in _FOR_MODEL}


def distinct() -> dict[Path, str]:
    """Recordings of short sentences, and what each says. No two share four words in a row, because the publisher
    joined some of them from the same takes.
    """
    chosen: dict[Path, str] = {}
    seen: set[tuple[str, ...]] = set()
    for name, text in _texts().items():
        words, path = normalised(text).split(), SOUNDS / f"{name}.wav"
        phrases = {tuple(words[start : start + 4]) for start in range(len(words) - 3)}
        # Brackets hold remarks, dots mark a fragment, and a symbol does not say how it is read.
        is_plain = not re.search(r"[][()<*#]|\.\.\.|[A-Z] [A-Z] ", text)
        if 4 <= len(words) <= 9 and is_plain and not phrases & seen and path.is_file():
            chosen[path] = " ".join(words)
            seen |= phrases
    if not chosen:
        raise FileNotFoundError(f"{SOUNDS} has no recordings; install {_PACKAGE}-wav")
    return chosen


def _texts() -> dict[str, str]:
    lines = gzip.decompress(_script()).decode().splitlines()
    return {name: text.strip() for name, _, text in (line.partition(": ") for line in lines) if text}


def _script() -> bytes:
    installed = Path("/", _SCRIPT)
    if installed.exists():
        return installed.read_bytes()
    # Slim container images install packages without their documentation.
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["apt-get", "download", "-qq", _PACKAGE], cwd=folder, check=True, capture_output=True)
        subprocess.run(["dpkg-deb", "--extract", *Path(folder).glob("*.deb"), folder], check=True)
        return Path(folder, _SCRIPT).read_bytes()
