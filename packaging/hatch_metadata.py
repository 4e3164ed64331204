"""The metadata hook that makes the README fit for PyPI, where relative links lead nowhere.

The release workflow sets QUORUM_REPOSITORY_URL to the repository's address on GitHub. Links then lead to the files of
the version's tag. Without it, only their text remains.
"""

import os
import re
from pathlib import Path
from typing import Any

from hatchling.metadata.plugin.interface import MetadataHookInterface

# Code blocks are matched too, so that nothing in them is taken for a link.
RELATIVE_LINK = re.compile(r"```.*?```|(?P<image>!?)\[(?P<text>[^][]*)\]\((?!\w+:|#)(?P<path>[^)]+)\)", re.DOTALL)


class DescriptionHook(MetadataHookInterface):
    def update(self, metadata: dict[str, Any]) -> None:
        repository = os.environ.get("QUORUM_REPOSITORY_URL", "").rstrip("/")
        tag = metadata["version"]
        readme = Path(self.root, "README.md").read_text(encoding="utf-8")
        metadata["readme"] = {"content-type": "text/markdown", "text": resolve_links(readme, repository, tag)}
        urls = {"Source": repository, "Documentation": f"{repository}/tree/{tag}/docs"}
        metadata["urls"] = urls if repository else {}


def resolve_links(markdown: str, repository: str, tag: str) -> str:
    def resolve(link: re.Match[str]) -> str:
        if not link["path"]:
            return link[0]
        if not repository:
            return "" if link["image"] else link["text"]
        view = "raw" if link["image"] else "tree" if link["path"].endswith("/") else "blob"
        return f"{link['image']}[{link['text']}]({repository}/{view}/{tag}/{link['path']})"

    return RELATIVE_LINK.sub(resolve, markdown)
