"""The reference of the commands, from the program's own help."""

import json
import subprocess
import textwrap
from collections.abc import Iterator
from pathlib import Path

from generate_api.openapi import JSON

from .markup import escaped, page, table


def generate(program: Path) -> dict[str, str]:
    """An overview, and a page for each command with its subcommands."""
    root = json.loads(subprocess.check_output([program, "--experimental-dump-help"]))["command"]
    commands = subcommands(root)
    rows = ([f"[`{each['commandName']}`]({each['commandName']}.md)", escaped(each["abstract"])] for each in commands)
    overview = page("# Commands", "`quorum COMMAND --help` prints the same texts.", table(["command", "purpose"], rows))
    pages = {f"reference/commands/{each['commandName']}.md": page(*describe(each, level=1)) for each in commands}
    return {"reference/commands/index.md": overview} | pages


def subcommands(command: JSON) -> list[JSON]:
    return [each for each in command.get("subcommands", []) if each["shouldDisplay"] and each["commandName"] != "help"]


def describe(command: JSON, level: int) -> Iterator[str]:
    name = " ".join([*command["superCommands"], command["commandName"]])
    arguments = [each for each in command["arguments"] if each["shouldDisplay"] and each["valueName"] != "help"]
    yield f"{'#' * level} {name}"
    yield escaped(command["abstract"])
    if arguments or not subcommands(command):
        yield f"```\n{name} {usage(arguments)}\n```"
    yield from map(paragraph, command.get("discussion", "").split("\n\n"))
    sections: dict[str, list[JSON]] = {}
    for argument in arguments:
        sections.setdefault(argument.get("sectionTitle", "Options"), []).append(argument)
    for heading, members in sections.items():
        if level == 1 or len(sections) > 1:
            yield f"{'#' * (level + 1)} {heading}"
        yield table(["option", "meaning"], ([f"`{synopsis(each)}`", meaning(each)] for each in members))
    for subcommand in subcommands(command):
        yield from describe(subcommand, level + 1)


def paragraph(text: str) -> str:
    """The help indents its examples and tables."""
    lines = text.splitlines()
    start = next((index for index, line in enumerate(lines) if line.startswith(" ")), len(lines))
    prose, example = escaped(" ".join(lines[:start])), textwrap.dedent("\n".join(lines[start:]))
    return page(prose, example and f"```\n{example}\n```").strip()


def usage(arguments: list[JSON]) -> str:
    shown = [each for each in arguments if each["kind"] == "positional" or not each["isOptional"]]
    words = [f"[{synopsis(each)}]" if each["isOptional"] else synopsis(each) for each in shown]
    return " ".join(words + ["[options]"] * (len(shown) < len(arguments)))


def synopsis(argument: JSON) -> str:
    names = ", ".join(("--" if name["kind"] == "long" else "-") + name["name"] for name in argument.get("names", []))
    takes_several = argument["isRepeating"] and (not names or argument["parsingStrategy"] == "upToNextOption")
    value = "" if argument["kind"] == "flag" else f"<{argument['valueName']}>{'...' * takes_several}"
    return f"{names} {value}".strip()


def meaning(argument: JSON) -> str:
    sentences = [escaped(" ".join(argument.get(key, "").split())) for key in ("abstract", "discussion")]
    if values := argument.get("allValues"):
        sentences.append(f"One of {', '.join(f'`{value}`' for value in values)}.")
    if default := argument.get("defaultValue"):
        sentences.append(f"The default is `{default}`.")
    return " ".join(filter(None, sentences))
