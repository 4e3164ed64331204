"""Searches find the same with the text index as without it, whatever has changed since it was built."""

import pytest

from support.erasure import deployment
from support.server import wait_for

pytestmark = pytest.mark.both_databases

FORM = {"fields": [{"name": "text"}, {"name": "replies", "list": True}], "questions": [{"name": "why", "kind": "text"}]}
TEXTS = {0: "Die Größe der Äpfel", 62: "ΟΔΥΣΣΕΎΣ и Зебра", 63: "100% sure_thing", 130: "東京の天気", 299: "a Zebrafish",
         10: "couldn't go", 200: "COULDN\u2019T stay"}
SEARCHES = {
    "GRÖßE äpfel": ["i0"], "υσσεύς": ["i62"], "зЕБР": ["i62"], '"00% sure_t"': ["i63"], "sure%thing": [],
    "天気": ["i130"], "天": ["i130"], "EBRAF": ["i299", "late"], "re0201": ["i201"], "polite": ["i70"],
    "i250": ["i250"], "#i251": ["i251"], "absent": [], "polite re0070": ["i70"], "polite re0071": [],
    "couldn't": ["i10", "i200"], "couldn\u2019t": ["i10", "i200"], "„der Äpfel“": ["i0"], "“Äpfel der”": [],
}


class Project:
    """300 tasks that can be indexed, and one in the next range of IDs."""

    def __init__(self, site):
        self.site = site
        self.root = site.project("Indexed", kind="form", labels=[], form=FORM)
        site.load(self.root, [
            {"id": f"i{n}", "text": TEXTS.get(n, f"plain {n}"), "replies": ["ok", f"re{n:04}"], "group": f"g{n}",
             "extra": f"aside{n:04}"} for n in range(300)])
        site.sql("SELECT setval(pg_get_serial_sequence('task', 'id'), 5000)" if site.postgres
                 else "UPDATE sqlite_sequence SET seq = 5000 WHERE name = 'task'")
        site.load(self.root, [{"id": "late", "text": "zebrafish", "replies": ["ok"]}], "late.jsonl")
        self.label("#i70", "Polite")

    def label(self, search: str, why: str) -> None:
        action = {"action": "label", "filter": {"q": search}, "label": {"why": why}}
        self.site.call("POST", f"{self.root}/task-actions", action)

    def index(self) -> None:
        self.site.restart()
        built = "SELECT 1 FROM text_segment WHERE pages > 0 AND NOT EXISTS (SELECT 1 FROM text_change)"
        wait_for(lambda: self.site.sql(built), "the text index")

    def find(self, text: str) -> list[str]:
        tasks = self.site.call("GET", f"{self.root}/task-search", q=text)["tasks"]
        assert sum(self.site.call("GET", f"{self.root}/task-search/counts", q=text)["counts"].values()) == len(tasks)
        return [task["item"] for task in tasks]


@pytest.fixture(params=["sqlite", "postgres"])
def project(request, tmp_path):
    with deployment(tmp_path, request.param) as site:
        yield Project(site)


def test_the_index_changes_no_result_and_goes_with_erased_tasks(project):
    site = project.site
    assert {text: project.find(text) for text in SEARCHES} == SEARCHES
    project.index()
    assert {text: project.find(text) for text in SEARCHES} == SEARCHES

    site.erase(project.root, speaker="g299")
    assert not site.sql("SELECT 1 FROM text_filter")
    assert (project.find("zebra"), project.find("äpfel")) == (["late"], ["i0"])
    project.index()
    site.purge(project.root)
    site.restart()
    wait_for(lambda: not site.sql("SELECT 1 FROM text_segment"), "the purge")


@pytest.mark.slow
def test_later_changes_are_found_at_once(project):
    site = project.site
    project.index()
    project.label("#i5", "Brusque")
    project.label("#i70", "Courteous")
    assert [project.find(text) for text in ("brusque", "courteous", "polite")] == [["i5"], ["i70"], []]

    site.sql("UPDATE chunk SET text = 'rewritten' WHERE text = 'plain 9'")
    assert project.find("rewritten") == ["i9"]
    # This shows that searches do rely on the index.
    site.sql("DELETE FROM text_change")
    assert project.find("rewritten") == []

    for tens in range(10, 14):
        project.label(f"re0{tens}", "Wholesale")
    project.index()
    assert (project.find("rewritten"), len(project.find("wholesale"))) == (["i9"], 40)

    assert project.find("aside0007") == []
    site.sql("""UPDATE project SET form = REPLACE(form, '"replies"', '"extra"')""")
    assert project.find("aside0007") == ["i7"]
