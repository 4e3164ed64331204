"""Makes documents, and cuts them with `quorum chunk`."""

import io
import json
import subprocess
import tempfile
import zipfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from .program import quorum_binary

WORD = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"'
)
# Draws a picture over the whole page.
PICTURE = "q 595 0 0 842 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID 80> EI Q"


@dataclass
class Cut:
    folder: Path
    records: list[dict]
    report: dict

    @property
    def texts(self) -> list[str]:
        return [record["text"].strip() for record in self.records]

    @property
    def warnings(self) -> str:
        return "\n".join(self.report["warnings"])


def run_chunk(folder: Path, name: str, content: str | bytes, *options: str) -> tuple[Path, dict]:
    """Returns the output folder and what `--json` prints."""
    folder = Path(tempfile.mkdtemp(dir=folder))
    (folder / name).write_bytes(content.encode() if isinstance(content, str) else content)
    command = [quorum_binary(), "chunk", name, "--out=out", "--json", "--detector=energy", *options]
    done = subprocess.run(command, cwd=folder, capture_output=True, timeout=120, check=False)
    assert done.returncode in (0, 2), (done.returncode, folder, done.stderr[-500:])
    return folder / "out", json.loads(done.stdout)


def cut(folder: Path, name: str, content: str | bytes, *options: str) -> Cut:
    out, result = run_chunk(folder, name, content, *options)
    assert "error" not in result, result
    records = [json.loads(line) for line in (out / "chunks.jsonl").read_bytes().splitlines()]
    return Cut(out, records, result["sources"][0])


def refusal(folder: Path, name: str, content: str | bytes, *options: str) -> str:
    return run_chunk(folder, name, content, *options)[1]["error"]["message"]


def zipped(members: dict[str, str | bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, content in members.items():
            archive.writestr(name, content, zipfile.ZIP_STORED if name == "mimetype" else zipfile.ZIP_DEFLATED, 1)
    return buffer.getvalue()


def docx(body: str, footnotes: str = "", styles: str = "") -> bytes:
    return zipped(
        {
            "[Content_Types].xml": "<Types/>",
            "word/document.xml": f"<w:document {WORD}><w:body>{body}</w:body></w:document>",
            "word/footnotes.xml": f"<w:footnotes {WORD}>{footnotes}</w:footnotes>",
            "word/styles.xml": f"<w:styles {WORD}>{styles}</w:styles>",
        }
    )


def run(text: str, properties: str = "") -> str:
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def epub(spine: list[str], files: dict[str, str | bytes]) -> bytes:
    """A book whose package document is in the folder `book`, and lists these URLs."""
    items = "".join(f'<item id="i{index}" href="{url}"/>' for index, url in reversed(list(enumerate(spine))))
    order = "".join(f'<itemref idref="i{index}"/>' for index in range(len(spine)))
    return zipped(
        {
            "mimetype": "application/epub+zip",
            "META-INF/container.xml": '<container><rootfile full-path="book/content.opf"/></container>',
            "book/content.opf": f"<package><manifest>{items}</manifest><spine>{order}</spine></package>",
        }
        | files
    )


def printed(lines: list[str], top: int = 740, left: int = 60, size: int = 10) -> str:
    """The commands that print lines in a fixed-width font, from `top` downwards."""
    return f"BT /F {size} Tf {size * 1.2} TL {left} {top} Td {' '.join(f'({line}) Tj T*' for line in lines)} ET\n"


def pdf(pages: list[str], trailer: str = "", glyphs: str = "", texts: Sequence[str] = ()) -> bytes:
    """A PDF of A4 pages with the given drawing commands.

    `glyphs` changes the font's encoding, as in `1 /fi`. The letters a, b, c and so on stand for `texts`.
    """
    font = f"/BaseFont /Courier /Encoding << /BaseEncoding /WinAnsiEncoding /Differences [{glyphs}] >>"
    if texts:
        font += f" /ToUnicode {4 + 2 * len(pages)} 0 R"
    kids = " ".join(f"{4 + 2 * index} 0 R" for index in range(len(pages)))
    objects = [
        "<< /Type /Catalog /Pages 2 0 R >>",
        f"<< /Type /Pages /Kids [{kids}] /Count {len(pages)} /MediaBox [0 0 595 842] >>",
        f"<< /Type /Font /Subtype /Type1 {font} >>",
    ]
    for page in pages:
        resources = "/Resources << /Font << /F 3 0 R >> >>"
        objects.append(f"<< /Type /Page /Parent 2 0 R {resources} /Contents {len(objects) + 2} 0 R >>")
        objects.append(f"<< /Length {len(page)} >>\nstream\n{page}\nendstream")
    pairs = " ".join(f"<{code:x}> <{text.encode('utf-16-be').hex()}>" for code, text in enumerate(texts, ord("a")))
    cmap = f"begincmap {len(texts)} beginbfchar {pairs} endbfchar endcmap"
    objects.append(f"<< /Length {len(cmap)} >>\nstream\n{cmap}\nendstream")
    text, index = "%PDF-1.4\n", "0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        index += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    size = len(objects) + 1
    text += f"xref\n0 {size}\n{index}trailer\n<< /Size {size} /Root 1 0 R {trailer} >>\nstartxref\n{len(text)}\n%%EOF\n"
    return text.encode("cp1252", "replace")
