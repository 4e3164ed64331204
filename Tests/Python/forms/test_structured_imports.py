"""Rankings, options, relations and trees from tables and from other tools."""

import json

import pytest

from support.form_imports import EmptyForm, lines
from support.review import refused

ORDER = {"name": "order", "kind": "ranking", "options": ["x", "y", "z"]}
TEXTS = {"x": "One", "y": "Two", "z": "Three"}
LONG = "Very " * 30 + "long"
XML = f"""<View><Text name="t" value="$text"/><List name="l" value="$hits"/>
  <Relations><Relation value="met"/><Relation value="saw"/></Relations>
  <Labels name="names" toName="t"><Label value="person"/></Labels>
  <Ranker name="order" toName="l"/>
  <Ranker name="piles" toName="l"><Bucket name="keep"/><Bucket name="drop"/></Ranker>
  <Choices name="pick" toName="t" value="$offers" choice="multiple" allowNested="true"/>
  <Taxonomy name="topic" toName="t"><Choice value="IT"><Choice value="I/O"/><Choice value="{LONG}"/></Choice></Taxonomy>
</View>"""


def converted(site, source: str) -> EmptyForm:
    form = site.lead.call("POST", "/api/v1/forms", {"source": source})["form"]
    return EmptyForm(site, form["questions"], **{f["name"]: f["type"] + "[]" * f["list"] for f in form["fields"]})


def test_cells_may_be_spelled_as_people_do_and_come_back_from_exports(site, tmp_path):
    questions = [
        ORDER, ORDER | {"name": "best", "kind": "classification"},
        {"name": "fault", "kind": "classification", "match": "path", "labels": ["Form/Grammar", "Sense"]},
        {"name": "links", "kind": "relations", "on": "steps", "labels": ["needs"]}]
    form = EmptyForm(site, questions, x="text", y="text", z="text", steps="text[]")
    row = TEXTS | {"steps": ["a", "b"], "links": "[{'from': 1, 'to': 0, 'label': 'Needs'}]"}
    spellings = [
        ("[[2], [0, 1]]", "2", "Form/Grammar"), ("z > y = x", "z", "form > grammar"), ("2>0=1", "2.0", "Grammar")]
    rows = [row | {"annotator": best, "order": order, "best": best, "fault": fault} for order, best, fault in spellings]
    with refused(422, "each of the 3 options"):
        form.load(lines(rows[0] | {"order": "z > y"}), subject="annotations")
    form.load(lines(*rows), subject="annotations")
    links = [{"from": 1, "to": 0, "label": "needs"}]
    assert form.answers() == [{"order": [[2], [0, 1]], "best": 2, "fault": "Form/Grammar", "links": links}] * 3
    for folder in form.exported(tmp_path, "parquet", "csv"):
        copy = EmptyForm(site, questions, x="text", y="text", z="text", steps="text[]")
        copy.run("import", folder)
        assert copy.answers() == form.answers()[:1] and "order_ranks" not in str(copy.tasks())


@pytest.mark.slow
def test_argillas_rankings(site):
    form = converted(site, json.dumps({
        "fields": [{"name": name} for name in TEXTS],
        "questions": [{"name": "order", "type": "ranking", "values": list(TEXTS), "required": True}]}))
    values = [
        [{"value": name, "rank": rank} for name, rank in zip("xyz", [2, 2, 1], strict=True)],
        {"value": list("xyz"), "rank": [2, 2, 1]}, list("zyx")]
    responses = [{"value": value, "user_id": f"user{number}"} for number, value in enumerate(values)]
    form.load(lines({"id": "1", "fields": TEXTS, "responses": {"order": responses}}))
    assert [each["order"] for each in form.answers()] == [[[2], [0, 1]], [[2], [0, 1]], [[2], [1], [0]]]


@pytest.mark.slow
def test_label_studios_rankers_relations_trees_and_dynamic_choices(site):
    form = converted(site, XML)
    data = {
        "text": "Ada met Bo", "hits": [{"id": 1, "title": "A", "body": "a"}, {"id": 0, "html": "<b>b</b>"}],
        "offers": [{"value": "p", "children": [{"value": "q"}]}, {"value": "q"}]}
    result = [
        {"id": "b", "from_name": "names", "type": "labels", "value": {"start": 8, "end": 10, "labels": ["person"]}},
        {"id": "a", "from_name": "names", "type": "labels", "value": {"start": 0, "end": 3, "labels": ["person"]}},
        {"from_name": "order", "type": "ranker", "value": {"ranker": {"order": ["0", "1"]}}},
        {"from_name": "piles", "type": "ranker", "value": {"ranker": {"_": ["1"], "keep": ["0"], "drop": []}}},
        {"from_name": "pick", "type": "choices", "value": {"choices": [["p", "q"]]}},
        {"from_name": "topic", "type": "taxonomy", "value": {"taxonomy": [["IT", "I/O"], ["IT", LONG]]}}]
    relation = {"type": "relation", "from_id": "b", "to_id": "a", "direction": "left"}
    annotations = [
        {"completed_by": 1, "result": [*result, relation, relation | {"labels": ["met"]}]},
        {"completed_by": 2, "result": [*result, relation]}]
    report = form.load(json.dumps([{"id": 1, "data": data, "annotations": annotations}]), "export.json")
    assert report["left_out"] == [
        "1 relation left out: it has no label (row 1)",
        "1 answer left out: none of its relations can be taken: it has no label (row 1)"]
    assert "set aside as metadata: hits.title" in str(report)
    assert form.fields() == [{"text": "Ada met Bo", "hits": ["a", "b"], "offers": ["p", "q", "q"]}]
    [answer] = form.answers()
    assert [span["start"] for span in answer.pop("names")] == [0, 8]
    assert answer == {
        "relations": [{"from": 0, "to": 1, "label": "met"}], "order": [[1], [0]], "piles": [None, "keep"], "pick": [1],
        "topic": ["IT/I\N{DIVISION SLASH}O", f"IT/{LONG}"]}
