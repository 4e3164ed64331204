/**
 * Creates an element. String children become text, never markup; null and false are skipped.
 *
 * `properties` may have `class`, `dataset`, `style` (CSS properties by name) and `on` (listeners by event). Any other
 * key is an attribute: `true` sets it without a value, null and false omit it.
 */
export function element(name, properties = {}, ...children) {
  return fill(document.createElement(name), properties, children);
}

/** Like `element`, for the parts of an SVG drawing. */
export function svgElement(name, properties = {}, ...children) {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", name), properties, children);
}

/** A button that runs `click` instead of submitting its form. `content` is one child of `element`, or a list. */
export function actionButton(className, content, click, attributes = {}) {
  return element("button", { class: className, type: "button", on: { click }, ...attributes }, content);
}

/** An `actionButton` that leaves the focus, the caret and a phone's keyboard where they are. */
export function toolButton(className, content, click, attributes = {}) {
  return actionButton(className, content, click, { ...attributes, on: { click, mousedown: (event) => event.preventDefault() } });
}

/** Starts a download. `name` is used unless the server names the file. */
export const saveFile = (href, name = "") => element("a", { href, download: name }).click();

// The layouts of `css/`. Each takes children as `element` does.
export const stack = (...children) => element("div", { class: "stack" }, children);
export const tightStack = (...children) => element("div", { class: "stack tight" }, children);
export const flexRow = (...children) => element("div", { class: "row" }, children);
export const columns = (...children) => element("div", { class: "columns" }, children);
export const folded = (summary, ...children) => element("details", {}, element("summary", {}, summary), stack(children));

function fill(target, properties, children) {
  for (const [key, value] of Object.entries(properties)) {
    if (isOmitted(value)) continue;
    if (key === "dataset") Object.assign(target.dataset, value);
    else if (key === "style") setStyle(target, value);
    else if (key === "on") listen(target, value);
    else target.setAttribute(key, value === true ? "" : value);
  }
  target.append(...present(children));
  return target;
}

function present(children) {
  return children.flat(Infinity).filter((child) => !isOmitted(child));
}

function isOmitted(value) {
  return value === null || value === undefined || value === false;
}

/** The content security policy forbids the `style` attribute, but allows this. */
function setStyle(target, style) {
  for (const [property, value] of Object.entries(style)) target.style.setProperty(property, value);
}

function listen(target, listeners) {
  for (const [event, listener] of Object.entries(listeners)) target.addEventListener(event, listener);
}

/** Like `getElementById`, but throws if the element is missing. */
export function byId(id) {
  const result = document.getElementById(id);
  if (!result) throw new Error(`The page has no element with the id "${id}".`);
  return result;
}

const idCounts = new Map();

/** The name itself the first time, and with a number after that, for parts that a page can have several of. */
export function uniqueID(name) {
  const count = (idCounts.get(name) ?? 0) + 1;
  idCounts.set(name, count);
  return count === 1 ? name : `${name}-${count}`;
}

const renderedValues = new WeakMap();

/**
 * Renders a value into a container unless it is already displayed, which preserves focus, selection and audio playback.
 * After a re-render, the focus returns to the element with the same `aria-label`.
 *
 * @param {HTMLElement} container
 * @param {T} value compared as JSON
 * @param {(value: T) => unknown} render returns children as for `element`
 * @template T
 */
export function renderIfChanged(container, value, render) {
  const text = JSON.stringify(value);
  if (renderedValues.get(container) === text) return;
  renderedValues.set(container, text);
  const focused = container.contains(document.activeElement) ? document.activeElement.getAttribute("aria-label") : null;
  container.replaceChildren(...present([render(value)]));
  if (focused !== null) focusLabelled(container, focused);
}

/** Focuses an element by its `aria-label`, which still finds it after a re-render. */
export function focusLabelled(container, label) {
  container.querySelector(`[aria-label="${CSS.escape(label)}"]`)?.focus();
}

/** Opens the folds that hide an element, if there is one, and returns it. */
export function unfold(target) {
  for (let fold; (fold = target?.closest("details:not([open])")); ) fold.open = true;
  return target;
}

/** Scrolls to the element that the address names. The browser tries this only before the page has its data. */
export function scrollToAnchor() {
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

/** Calls `show` once, when the element first scrolls into view. */
export function whenVisible(target, show) {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    show();
  });
  observer.observe(target);
}

/** The project id, which is the second segment of the page's path. */
export function projectIdFromURL() {
  return decodeURIComponent(location.pathname.split("/")[2] ?? "");
}
