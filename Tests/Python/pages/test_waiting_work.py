"""The pages show the place of a waiting job, and say when no worker runs."""

from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.erasure import deployment
from support.workers import Worker


def test_pages_name_the_work_that_waits_until_a_worker_starts(tmp_path, new_page):
    with deployment(tmp_path, "sqlite", QUORUM_WORKERS="0") as service:
        uploading, exporting = service.project("Uploading"), service.project("Exporting")
        service.load(exporting, [{"text": f"A cat, number {number}."} for number in range(3)])
        while service.answer(exporting, "lead", "cat"):
            pass
        page = new_page(service.visitor.base)
        notice = page.get_by_role("alert").filter(has_text="quorum worker")

        log_in(page, "lead", "/")
        service.call("POST", f"{uploading}/sources", b"The dog sat on the log.", filename="dog.txt")
        for address in (uploading, uploading.replace("/projects", "/annotate"), f"{uploading}/sources"):
            page.goto(address)
            expect(notice).to_contain_text("No worker is running for cutting files.")
        expect(page.locator("#jobs li")).to_contain_text(["Next in line"])

        page.goto(f"{exporting}/export")
        page.get_by_label("A classifier").check()
        page.get_by_role("button", name="Check and export").click()
        expect(notice).to_contain_text("No worker is running for exports and reports.")
        expect(page.locator("#card-status")).to_have_text("Waiting for a worker · Number 2 in line")
        page.goto(f"{exporting}/export?show=report&version=v1")
        expect(notice).to_be_visible()
        expect(page.locator("#status")).to_contain_text("Number 3 in line")
        page.goto(f"{exporting}/export")
        expect(page.locator("#jobs li")).to_contain_text(["Number 2 in line", "Number 3 in line"])
        expect(notice).to_be_visible()
        assert not faults_of(page)

        with Worker(service.data, []):
            expect(notice).to_have_count(0)
            expect(page.get_by_role("link", name="Download")).to_be_visible()
