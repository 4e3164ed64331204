"""Imported columns with values of several types, or with awkward escapes, are searched alike on both databases."""

import json
import urllib.parse

import pytest

pytestmark = pytest.mark.both_databases

IN_ORDER = [-1, False, 0.5, True, 10, "C:\\u0000path", "Zebra", ["list"], "apple", "nul\0after", "é"]


def test_order_bounds_and_matches(crew):
    project = crew.texts(0)
    # Within one file, a column has one type.
    for position, value in reversed(list(enumerate(IN_ORDER))):
        project.load("items", [{"text": f"row {position}", "v": value}])

    def found(**comparison) -> list[int]:
        query = {"sort_column": "v"} | ({"columns": json.dumps([{"name": "v"} | comparison])} if comparison else {})
        encoded = urllib.parse.urlencode(query, quote_via=urllib.parse.quote)
        page = project.call("lead", "GET", f"/task-search?{encoded}")
        return [int(task["chunk"]["text"].split()[1]) for task in page["tasks"]]

    assert found() == list(range(len(IN_ORDER)))
    assert found(min="0.5") == [2, 3, 4]
    assert found(max="apple") == [5, 6, 7, 8]
    assert found(equals="C:\\u0000path") == found(contains="\\u0000") == [5]
    assert found(contains="after") == [9]
