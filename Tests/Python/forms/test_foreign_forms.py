"""Forms from JSON, YAML, Label Studio's XML and Argilla's settings."""

import json
import subprocess

import pytest

from support.forms import FormTeam
from support.program import quorum_binary
from support.review import refused
from support.site import running_site

YAML = """
fields: [{name: text}]
questions:
  - &choice {name: safe, kind: classification, labels: [yes, no]}
  - {<<: *choice, name: release, labels: [1, 1.10], optional: yes, when: {safe: no}}
  - {name: parts, kind: span, labels: [x], on: text, overlap: .6, agree: 1}
gold: {rate: 0.1}
dispatch: {seed: 7}
"""
XML = """<View>
  <Text name="help" value="Read it twice."/>
  <Header>Letter</Header><Text name="letter" value="$body"/>
  <Choices name="gravity" toName="letter" perRegion="true"><Choice value="low"/><Choice value="high"/></Choices>
  <Labels name="faults" toName="letter"><Label value="typo"/></Labels>
  <Header value="Is it polite?"/>
  <Choices name="polite" toName="letter" required="true"><Choice value="Yes" alias="y"/><Choice value="No"/></Choices>
  <View visibleWhen="choice-unselected" whenTagName="polite" whenChoiceValue="Yes">
    <Rating name="rudeness" toName="letter" maxrating="3"/>
  </View>
  <TextArea name="why" toName="letter"/>
  <Relations><Relation value="causes"/></Relations>
</View>"""
BOMB = "a0: &a0 [x, x]\n" + "".join(f"a{n + 1}: &a{n + 1} [{f'*a{n}, ' * 9}]\n" for n in range(15))


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data") as running:
        yield running


def read(site, source) -> dict:
    return site.lead.call(
        "POST", "/api/v1/forms", {"source": source if isinstance(source, str) else json.dumps(source)}
    )


def questions(file: dict, *settings: str) -> dict:
    return {asked["name"]: tuple(asked.get(name) for name in settings) for asked in file["form"]["questions"]}


def dropped(file: dict) -> list[str]:
    return [sentence.split('"')[1] for sentence in file["dropped"]]


def test_labels_in_yaml_stay_as_written(site):
    file = read(site, YAML)
    assert questions(file, "labels", "optional", "when", "overlap") == {
        "safe": (["yes", "no"], False, None, None),
        "release": (["1", "1.10"], True, {"safe": ["no"]}, None),
        "parts": (["x"], False, None, 0.6),
    }
    assert set(file) == {"form", "dropped"} and dropped(file) == ["dispatch", "gold"]


def test_a_project_of_one_kind_gives_its_form(site):
    file = read(site, {"name": "Mood", "kind": "classification", "labels": [1, 2], "policy": "3/5", "question": "🙂?"})
    assert (file["name"], file["policy"], questions(file, "labels", "title")) == (
        "Mood",
        "3/5",
        {"label": (["1", "2"], "🙂?")},
    )


@pytest.mark.parametrize(
    "source, words",
    [
        (BOMB + "? *a15\n: x", "too large"),
        ("[" * 100_000, "line 1"),
        ("a: &a [*a]", "no anchor"),
        ("", "no settings"),
        ("a: 1\na: 2", "line 2"),
        ("a: 1\n---\nb: 2", "second document"),
        (YAML.replace("agree", "agre"), "form.questions.2.agre"),
        ("<View>\n<Text></View>", "line 2"),
        ("<!DOCTYPE a><View/>", "DOCTYPE"),
        ("<View>" * 99 + "</View>" * 99, "levels"),
        (
            '<View><Image name="a" value="$a"/><Labels name="l" toName="a"><Label value="x"/></Labels></View>',
            "is left out",
        ),
    ],
    ids=lambda value: value[:12],
)
def test_a_bad_file_is_refused(site, source, words):
    with refused(422, words):
        read(site, source)


def test_label_studios_configuration_takes_its_export(site):
    file = read(site, XML)
    assert questions(file, "kind", "title", "each", "when", "optional") == {
        "faults": ("span", "", None, None, False),
        "gravity": ("classification", "", "faults", None, True),
        "polite": ("classification", "Is it polite?", None, None, False),
        "rudeness": ("rating", "", None, {"polite": ["No"]}, True),
        "why": ("text", "", None, None, True),
        "relations": ("relations", "", None, None, False),
    }
    assert file["form"]["fields"] == [{"name": "body", "type": "text", "list": False, "title": "Letter"}]
    assert file["guidelines"] == "Read it twice." and dropped(file) == ["why"]

    team = FormTeam(site, rows=(), policy="1/1", **file["form"])
    span = {"start": 0, "end": 4, "text": "Deer"}
    result = [
        {"id": "r", "from_name": "faults", "type": "labels", "value": span | {"labels": ["typo"]}},
        {"id": "r", "from_name": "gravity", "type": "choices", "value": span | {"choices": ["low"]}},
        {"id": "s", "from_name": "polite", "type": "choices", "value": {"choices": ["y"]}},
    ]
    export = [{"id": 1, "data": {"body": "Deer Bo"}, "annotations": [{"id": 1, "completed_by": 1, "result": result}]}]
    team.import_table(json.dumps(export), "filename=export.json&as=annotations")
    assert json.loads(team.votes()[0][0]) == {
        "faults": [{"start": 0, "end": 4, "label": "typo"}],
        "gravity": ["low"],
        "polite": "y",
        "relations": [],
    }


def test_names_that_clash_are_changed_everywhere(site):
    file = read(
        site,
        """<View><Text name="s" value="$source"/><Audio name="a" value="$clip"/>
        <TextArea name="clip" toName="a" value="$source"/><Rating name="q.1" toName="a"/></View>""",
    )
    assert [field["name"] for field in file["form"]["fields"]] == ["clip", "source_field"]
    assert questions(file, "kind", "prefill") == {
        "clip_answer": ("transcription", "source_field"),
        "q_1": ("rating", None),
    }
    assert dropped(file) == ["source", "clip", "q.1"]


def test_both_versions_of_argilla_give_the_same_form(site):
    old = read(
        site,
        """
fields: [{name: reply, type: text, use_markdown: true, required: true}]
questions:
  - {name: tone, type: label_selection, labels: {neg: Cold, pos: Warm}, required: true, description: Ignore typos.}
  - {name: stars, type: rating, values: [0, 1, 2], required: false}
  - {name: order, type: ranking, values: [a, b, c], required: true}
""",
    )
    tones = [{"value": "neg", "text": "Cold"}, {"value": "pos", "text": "Warm"}]
    new = read(
        site,
        {
            "fields": [{"name": "reply", "settings": {"type": "text", "use_markdown": True}}],
            "questions": [
                {
                    "name": "tone",
                    "description": "Ignore typos.",
                    "settings": {"type": "label_selection", "options": tones},
                },
                {
                    "name": "stars",
                    "required": False,
                    "settings": {"type": "rating", "options": [{"value": n} for n in range(3)]},
                },
                {"name": "order", "settings": {"type": "ranking", "options": [{"value": name} for name in "abc"]}},
            ],
            "distribution": {"strategy": "overlap", "min_submitted": 4},
        },
    )
    assert new == old | {"policy": "3/4"} and dropped(old) == [] and "Ignore typos." in old["guidelines"]
    assert questions(old, "label_descriptions", "scale", "optional") == {
        "tone": ({"neg": "Cold", "pos": "Warm"}, None, False),
        "stars": (None, {"lowest": 0, "highest": 2}, True),
        "order": ({}, None, False),
    }


def test_the_command_creates_the_project_and_warns(site, tmp_path):
    (tmp_path / "letters.xml").write_text(XML)
    done = subprocess.run(
        [
            quorum_binary(),
            "project",
            "create",
            "--from",
            tmp_path / "letters.xml",
            "--policy",
            "3/5",
            "--owner",
            "lead",
            "--data",
            site.data,
            "--json",
        ],
        capture_output=True,
        text=True,
        check=True,
    )
    project = json.loads(done.stdout)
    assert (project["name"], project["form"]) == ("letters", read(site, XML)["form"])
    assert project["policy"] == "3/5" and 'warning: "why" becomes a comment' in done.stderr
