"""Drives the Export page."""

from playwright.sync_api import Download, Locator, Page


def start_export(page: Page) -> None:
    page.locator("#start").click()


def download_export(page: Page, **waiting) -> Download:
    with page.expect_download(**waiting) as download:
        start_export(page)
    return download.value


def choose_format(page: Page, name: str) -> None:
    """Chooses under "Something else"."""
    page.get_by_label("Export format").select_option(name)


def export_row(page: Page, version: str) -> Locator:
    """The newest row of a version under "Earlier exports"."""
    return page.locator("#export-table tbody tr").filter(has=page.get_by_text(version, exact=True)).first


def choose_for_version(page: Page, version: str, entry: str) -> None:
    row = export_row(page, version)
    row.get_by_role("button", name="More actions").press("Enter")
    row.locator(".menu").get_by_role("button", name=entry).press("Enter")


def open_version(page: Page, version: str, entry: str = "Details and files") -> Locator:
    choose_for_version(page, version, entry)
    return page.get_by_role("dialog", name=f"Version {version}")
