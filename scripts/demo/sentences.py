"""Recordings of whole sentences, which are the announcements of a telephone system, and their published script."""

import gzip
import subprocess
import tempfile
from pathlib import Path

from vocabulary import SOUNDS

_PACKAGE = "asterisk-core-sounds-en"
_SCRIPT = f"usr/share/doc/{_PACKAGE}/core-sounds-en.txt.gz"
_RECORDINGS = """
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


def spoken() -> dict[Path, str]:
    """What each recording says."""
    lines = gzip.decompress(_script()).decode().splitlines()
    texts = dict(line.split(": ", 1) for line in lines if ": " in line)
    return {SOUNDS / f"{name}.wav": texts[name].strip() for name in _RECORDINGS}


def _script() -> bytes:
    installed = Path("/", _SCRIPT)
    if installed.exists():
        return installed.read_bytes()
    # Slim container images install packages without their documentation.
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["apt-get", "download", "-qq", _PACKAGE], cwd=folder, check=True, capture_output=True)
        subprocess.run(["dpkg-deb", "--extract", *Path(folder).glob("*.deb"), folder], check=True)
        return Path(folder, _SCRIPT).read_bytes()
