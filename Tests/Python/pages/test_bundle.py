"""`scripts/bundle-pages.sh` makes pages that load few files and work as their sources do, or it fails."""

import re
import urllib.request

import pytest

from support.page_bundle import STATIC, bundle_pages

PAGES = [*STATIC.glob("*.html"), *STATIC.glob("project/*.html")]
# Lists the selectors and conditions of the rules that Chromium has understood, each with the names of its properties.
READ_RULES = """async (paths) => {
  const outline = (rule) => {
    if (rule.styleSheet) return [...rule.styleSheet.cssRules].flatMap(outline);
    const head = rule.selectorText ?? rule.conditionText ?? "";
    return [[head, ...(rule.style ?? [])].join(" "), ...[...(rule.cssRules ?? [])].flatMap(outline)];
  };
  const sheets = await Promise.all(paths.map((href) => new Promise((resolve, onerror) => {
    const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href, onerror });
    link.onload = () => resolve(link.sheet);
    document.head.append(link);
  })));
  return sheets.flatMap((sheet) => [...sheet.cssRules].flatMap(outline));
}"""


def text_at(site, path: str) -> str:
    with urllib.request.urlopen(site.base + path) as reply:
        return reply.read().decode()


@pytest.mark.slow
def test_every_page_has_one_script_and_no_file_imports_another(site):
    sheets = set()
    for page in PAGES:
        html = text_at(site, f"/static/{page.relative_to(STATIC)}")
        [script] = re.findall(r'<script [^>]*src="([^"]+)"', html)
        # Comments name types with import().
        code = re.sub(r"(?s)/\*\*.*?\*/", "", text_at(site, script))
        assert re.findall(r"(?m)^import .*|(?<![#\w])import\(.*", code) == [], page.name
        sheets.update(re.findall(r'rel="stylesheet" href="([^"]+)"', html))
    assert [sheet for sheet in sorted(sheets) if "@import" in text_at(site, sheet)] == []


def test_only_one_module_uses_its_own_url():
    users = [path.name for path in STATIC.glob("js/**/*.js") if "import.meta" in path.read_text()]
    assert users == ["static-url.js"], "a bundle has another URL than its modules; use staticURL()"


@pytest.mark.slow
def test_bundled_style_sheets_have_the_rules_of_their_sources(site, unbundled_site, new_page):
    paths = sorted({path for page in PAGES for path in re.findall(r'"(/static/css/[^"]+)"', page.read_text())})
    rules = []
    for each in (site, unbundled_site):
        page = new_page(each.base)
        page.goto("/login")
        rules.append(page.evaluate(READ_RULES, paths))
    assert len(rules[0]) > 1000 and rules[0] == rules[1]


@pytest.mark.parametrize(("path", "text", "message"), [
    ("js/page.js", 'import "./gone.js";', 'Could not resolve "./gone.js"'),
    ("js/page.js", 'import { gone } from "./player/worker/worker.js"; gone();', "No matching export"),
    ("css/page.css", "a { color: red", "css/page.css"),
])
def test_a_broken_source_fails_and_leaves_no_folder(tmp_path, path, text, message):
    html = '<link href="/static/css/page.css"><script src="/static/js/page.js"></script>'
    sources = {"index.html": html, "project/tasks.html": html, "js/page.js": "", "css/page.css": ""}
    for name, content in (sources | {"js/player/worker/worker.js": "export {};", path: text}).items():
        file = tmp_path / "static" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content)
    done = bundle_pages(tmp_path / "bundle", tmp_path / "static")
    assert done.returncode == 1 and message in done.stderr
    assert not (tmp_path / "bundle").exists()


def test_an_existing_folder_is_left_alone(tmp_path):
    (tmp_path / "notes.txt").touch()
    assert "exists" in bundle_pages(tmp_path).stderr
    assert [path.name for path in tmp_path.iterdir()] == ["notes.txt"]
