// The root element has the attribute `data-ready` while the page has drawn itself and waits for nothing.
//
// A page draws in the task in which its data arrives. So the page is ready once no tracked work is open, and the task
// that finished the last of the work has ended. Event streams and timers do not count, because they never end.

const BODY_READERS = /** @type {const} */ (["arrayBuffer", "blob", "json", "text"]);

let openCount = 0;

/**
 * Keeps the page from being ready until `work` has settled.
 *
 * @template T
 * @param {Promise<T>} work
 * @returns {Promise<T>}
 */
export async function track(work) {
  openCount += 1;
  showReadiness();
  try {
    return await work;
  } finally {
    openCount -= 1;
    if (openCount === 0) inNextTask(showReadiness);
  }
}

/**
 * Like `fetch`, but tracks the request, and later the reading of its body.
 *
 * @param {string | URL} url
 * @param {RequestInit} [options]
 * @returns {Promise<Response>}
 */
export async function trackedFetch(url, options) {
  const response = await track(fetch(url, options));
  for (const name of BODY_READERS) {
    const read = response[name];
    response[name] = () => track(read.call(response));
  }
  return response;
}

/**
 * Replaces the page with another one. The page that is left does not become ready.
 *
 * @param {string} url
 */
export function redirect(url) {
  track(new Promise(() => {}));
  location.replace(url);
}

function showReadiness() {
  document.documentElement.toggleAttribute("data-ready", openCount === 0);
}

/**
 * Unlike a timer, a message is not delayed in a background tab, nor by a test that stops the page's clock.
 *
 * @param {() => void} action
 */
function inNextTask(action) {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    action();
  };
  port2.postMessage(null);
}
