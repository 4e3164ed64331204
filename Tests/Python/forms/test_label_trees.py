"""The size of a tree of labels, and the ways to write one."""

import pytest

from support.forms import FormTeam, choice
from support.review import refused

SLASH = "\N{DIVISION SLASH}"


def change(site, team, action: str, labels: list[str], **more) -> list[str]:
    path = f"/api/v1/projects/{team.id}"
    body = {"action": action, "question": "topic", "labels": labels, "confirm": True} | more
    site.lead.call("POST", f"{path}/label-changes", body)
    return site.lead.call("GET", path)["form"]["questions"][0]["labels"]


def test_a_full_tree_is_converted_and_renamed(site):
    names = [f"{n}" for n in range(9997)] + ["x" * 297 + end for end in "ab"]
    choices = "".join(f'<Choice value="{name}"/>' for name in names)
    source = f"""<View><Text name="t" value="$text"/>
      <Taxonomy name="topic" toName="t" leafsOnly="true"><Choice value="A">{choices}</Choice></Taxonomy></View>"""
    [question] = site.lead.call("POST", "/api/v1/forms", {"source": source})["form"]["questions"]
    assert question["leaves"]
    team = FormTeam(site, [question], [], [{"name": "text"}])
    assert change(site, team, "rename", ["A"], to="B") == ["B", *(f"B/{name}" for name in names)]
    with refused(422, "would leave 10001"):
        change(site, team, "add", ["C"])


@pytest.mark.slow
def test_only_a_tree_takes_long_labels(site):
    for settings, length in [({}, 100), ({"match": "path"}, 300)]:
        team = FormTeam(site, [choice("topic", **settings)])
        assert change(site, team, "rename", ["no"], to="x" * length) == ["yes", "x" * length]
        with refused(422, f"at most {length}"):
            change(site, team, "add", ["x" * (length + 1)])


@pytest.mark.slow
def test_arrows_separate_levels(site):
    team = FormTeam(site, [
        choice("topic", match="path", labels=["A/V", "A/V > TV", "IT > PC"], label_descriptions={"IT > PC": "Desks"}),
        choice("new", when={"topic": ["IT > PC"]})])
    topic, new = team.project["form"]["questions"]
    assert (topic["label_descriptions"], new["when"]) == ({"IT/PC": "Desks"}, {"topic": ["IT/PC"]})
    assert change(site, team, "add", ["IT > x>5"]) == [f"A{SLASH}V", f"A{SLASH}V/TV", "IT", "IT/PC", "IT/x>5"]
