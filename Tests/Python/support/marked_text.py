"""Finding the words of a text that is being marked, wherever it is cut into pieces."""

RECTANGLES = """(text) => {
  const range = new Range();
  return [...text.querySelectorAll("[data-start]")].flatMap(({ firstChild: node }) =>
    [...node.data.matchAll(/./gsu)].map(({ 0: character, index }) => {
      range.setStart(node, index);
      range.setEnd(node, index + character.length);
      const { x, y, width, height } = range.getBoundingClientRect();
      return { character, x, y, width, height };
    }));
}"""


def characters(page, index: int = 0) -> list[dict]:
    """Each character of a text on the page, with its rectangle."""
    return page.locator(".marked-text").nth(index).evaluate(RECTANGLES)


def point_at(page, words: str, index: int = 0) -> dict:
    """The middle of the first character of these words."""
    drawn = characters(page, index)
    box = drawn["".join(each["character"] for each in drawn).index(words)]
    return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}


def marks(page) -> list[str]:
    """What stands under the words, as a screen reader hears it."""
    return page.locator(".span-name").evaluate_all("(names) => names.map(({ ariaLabel }) => ariaLabel)")


def choose_label(page, label: str) -> None:
    page.locator(".span-tools:visible").get_by_role("button", name=label, exact=True).click()


def remove_span(page, words: str) -> None:
    page.get_by_role("list", name="Spans").get_by_role("listitem", name=f"“{words}”").click()
    page.get_by_role("button", name="Remove", exact=True).click()
