"""Downloads a project's labeled table, and reads it with independent readers."""

import csv
import io
import urllib.request

import openpyxl

from support.desk import Team


def _download(team: Team, format: str) -> bytes:
    url = f"{team.site.base}/api/v1{team.path}/task-search/download?format={format}"
    headers = {"Authorization": f"Bearer {team.site.lead.token}"}
    with urllib.request.urlopen(urllib.request.Request(url, None, headers)) as response:
        return response.read()


def csv_rows(team: Team) -> list[dict]:
    return list(csv.DictReader(io.StringIO(_download(team, "table").decode("utf-8-sig"), newline="")))


def worksheet(team: Team):
    return openpyxl.load_workbook(io.BytesIO(_download(team, "xlsx"))).active


def accept_suggestions(team: Team, items, label: str) -> dict:
    rows = "".join(f"{item},{label},0.99\n" for item in items)
    team.import_table("id,label,score\n" + rows, "filename=p.csv&as=predictions&model=tiny")
    request = {"model": "tiny", "threshold": 0.9, "checked_share": 0}
    return team.call("lead", "POST", f"{team.path}/acceptances", request)
