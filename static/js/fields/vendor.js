import { element } from "../dom.js";
import { track } from "../readiness.js";
import { staticURL } from "../static-url.js";

/** @type {Map<string, Promise<unknown>>} */
const loads = new Map();

/**
 * Loads a script or a style sheet of `static/vendor` once, and again after a failure.
 *
 * @param {string} path
 */
export function loadVendored(path) {
  const loading = loads.get(path) ?? new Promise((resolve, reject) => {
    const url = staticURL(`vendor/${path}`);
    const on = { load: resolve, error: reject };
    const isStyle = path.endsWith(".css");
    document.head.append(isStyle ? element("link", { rel: "stylesheet", href: url, on }) : element("script", { src: url, on }));
  });
  loads.set(path, loading);
  loading.catch(() => loads.delete(path));
  return track(loading);
}
