"""Minimal Excel workbooks."""

from support.corpora import zipped


def workbook(**sheets: list) -> bytes:
    """Each argument is the rows of a sheet."""
    parts, listed, related = {"[Content_Types].xml": "<Types/>"}, "", ""
    for number, (name, rows) in enumerate(sheets.items(), 1):
        cells = ("".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) for row in rows)
        data = "".join(f"<row>{row}</row>" for row in cells)
        parts[f"xl/worksheets/sheet{number}.xml"] = f"<worksheet><sheetData>{data}</sheetData></worksheet>"
        listed += f'<sheet name="{name}" sheetId="{number}" r:id="r{number}"/>'
        related += f'<Relationship Id="r{number}" Type="/worksheet" Target="worksheets/sheet{number}.xml"/>'
    return zipped(parts | {
        "xl/workbook.xml": f"<workbook><sheets>{listed}</sheets></workbook>",
        "xl/_rels/workbook.xml.rels": f"<Relationships>{related}</Relationships>"})
