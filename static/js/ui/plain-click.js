/**
 * Follows a link without loading the page again, unless the click asks for a new tab or window.
 *
 * @param {HTMLElement} link
 * @param {() => unknown} handler
 */
export function onPlainClick(link, handler) {
  link.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    handler();
  });
  return link;
}
