import { language } from "./i18n/language.js";
import { t } from "./i18n/messages.js";
import { track, trackedFetch } from "./readiness.js";

/** An error response from the server, or a network failure. */
export class APIError extends Error {
  /** The HTTP status, or 0 if Quorum did not respond. */
  status;
  /** The invalid field of the request, if the server named one. */
  field;
  /** The kind of problem, such as `recording_needed`, if the server named one. */
  code;

  constructor(status, detail, field, code) {
    super(detail);
    this.status = status;
    this.field = field;
    this.code = code;
  }

  /** Whether a retry may succeed. */
  get isTemporary() {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }
}

/** A reverse proxy refused the request for its size. */
export class ProxyLimitError extends APIError {
  constructor() {
    super(413, t("api.proxy-limit"));
  }
}

/** A handler for `catch` that turns an expected status into null. */
export function nullOn(status) {
  return (error) => (error.status === status ? null : Promise.reject(error));
}

export const UNREACHABLE = t("api.unreachable");

/** A client for the HTTP API, authenticated by the browser's session cookie. */
export class API {
  #clockOffset = 0;
  #onLoggedOut;

  /** @param {{onLoggedOut?: () => void}} options `onLoggedOut`: called when the session has ended */
  constructor({ onLoggedOut = () => {} } = {}) {
    this.#onLoggedOut = onLoggedOut;
  }

  /** The server's time in milliseconds since the epoch, accurate to a second. */
  get now() {
    return Date.now() + this.#clockOffset;
  }

  get(path) {
    return this.#call("GET", path);
  }

  post(path, body) {
    return this.#call("POST", path, body);
  }

  /** @param {string} [etag] sent as `If-Match` */
  put(path, body, etag) {
    return this.#call("PUT", path, body, etag === undefined ? {} : { "If-Match": etag });
  }

  /** Returns `{body, etag}`. */
  async getWithETag(path) {
    return withETag(await this.#send("GET", path));
  }

  /** Replaces a resource if its ETag still matches. Returns the new `{body, etag}`. */
  async putWithETag(path, body, etag) {
    return withETag(await this.#send("PUT", path, body, { "If-Match": etag }));
  }

  /** Applies a JSON Merge Patch (RFC 7396) if the ETag still matches. Returns the new `{body, etag}`. */
  async patch(path, body, etag) {
    return withETag(
      await this.#send("PATCH", path, body, { "If-Match": etag, "Content-Type": "application/merge-patch+json" }),
    );
  }

  delete(path) {
    return this.#call("DELETE", path);
  }

  /** Deletes a resource, unless it is gone already. */
  deleteIfPresent(path) {
    return this.delete(path).catch(nullOn(404));
  }

  /** Fetches a recording or waveform from a URL that the server provided. */
  async file(url) {
    const response = await this.#fetch(url, { method: "GET" });
    if (!response.ok) throw await this.#errorFrom(response);
    return response;
  }

  /** Uploads a file and reports progress from 0 to 1. */
  async upload(path, body, onProgress) {
    const onSent = (sent, total) => total > 0 && onProgress(sent / total);
    const request = await sendWithProgress("POST", this.url(path), { body, onSent, onLoggedOut: this.#onLoggedOut });
    return parse(request.responseText);
  }

  /** The URL of an endpoint, for requests that bypass this class. */
  url(path) {
    return `/api/v1${path}`;
  }

  /** Notifies the page that the session has ended. */
  loggedOut() {
    this.#onLoggedOut();
  }

  async #call(method, path, body, extraHeaders = {}) {
    const response = await this.#send(method, path, body, extraHeaders);
    return response.status === 204 ? null : parse(await textOf(response));
  }

  async #send(method, path, body, extraHeaders = {}) {
    const headers = { Accept: "application/json" };
    // The server requires this header as protection against cross-site request forgery.
    if (method !== "GET") headers["X-Quorum-Request"] = "1";
    if (body !== undefined) headers["Content-Type"] = "application/json";
    const response = await this.#fetch(this.url(path), {
      method,
      headers: { ...headers, ...extraHeaders },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
    if (!response.ok) throw await this.#errorFrom(response);
    return response;
  }

  async #fetch(url, options) {
    let response;
    try {
      const headers = { "Quorum-Language": language, ...options.headers };
      response = await trackedFetch(url, { credentials: "same-origin", ...options, headers });
    } catch {
      throw new APIError(0, UNREACHABLE);
    }
    const date = Date.parse(response.headers.get("Date") ?? "");
    if (Number.isFinite(date)) this.#clockOffset = date - Date.now();
    return response;
  }

  async #errorFrom(response) {
    const status = effectiveStatus(response.status, response.headers.get("WWW-Authenticate"));
    if (status === 401) this.#onLoggedOut();
    return parseProblem(status, await textOf(response));
  }
}

/** Uses `XMLHttpRequest`, because `fetch` has no upload progress. Returns the request once it has succeeded. */
export function sendWithProgress(method, url, { headers = {}, body, onSent, onLoggedOut }) {
  return track(new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(method, url);
    const all = { "X-Quorum-Request": "1", "Quorum-Language": language, ...headers };
    for (const [name, value] of Object.entries(all)) request.setRequestHeader(name, value);
    request.upload.addEventListener("progress", ({ loaded, total }) => onSent(loaded, total));
    request.addEventListener("error", () => reject(new APIError(0, UNREACHABLE)));
    request.addEventListener("load", () => {
      if (request.status >= 200 && request.status < 300) return resolve(request);
      const status = effectiveStatus(request.status, request.getResponseHeader("WWW-Authenticate"));
      if (status === 401) onLoggedOut();
      reject(parseProblem(status, request.responseText));
    });
    request.send(body);
  }));
}

async function withETag(response) {
  return { body: parse(await textOf(response)), etag: response.headers.get("ETag") };
}

async function textOf(response) {
  try {
    return await response.text();
  } catch {
    throw new APIError(0, UNREACHABLE);
  }
}

/**
 * Parses the body of a successful response. A body that is not JSON comes from something between the page and Quorum,
 * such as a network's login page, so the request has not succeeded.
 *
 * @param {string} text
 */
function parse(text) {
  try {
    return text ? JSON.parse(text) : null;
  } catch {
    throw new APIError(0, t("api.not-json"));
  }
}

/** Behind a proxy with a password, the server asks for a login with 403, so that the browser keeps that password. */
function effectiveStatus(status, challenge) {
  return challenge?.startsWith('Bearer realm="Quorum"') ? 401 : status;
}

/** Converts an error response (RFC 9457) into an `APIError`. */
function parseProblem(status, text) {
  let body = null;
  try {
    body = JSON.parse(text);
  } catch {
    // A proxy's error is an HTML page, so only its status is reported.
  }
  // The server's own limits come with a detail.
  if (status === 413 && !body?.detail) return new ProxyLimitError();
  const detail = body?.detail || t("api.failed", { status });
  return new APIError(status, detail, body?.field, body?.code);
}
