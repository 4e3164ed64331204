import { ProxyLimitError, sendWithProgress } from "../api.js";

const MAX_CHUNK_BYTES = 8 * 1024 * 1024;
const MIN_CHUNK_BYTES = 64 * 1024;
const INITIAL_DELAY_MS = 500;
const MAX_DELAY_MS = 15_000;
const STALL_TIMEOUT_MS = 15 * 60 * 1000;

/**
 * A resumable upload by the tus protocol.
 *
 * After a connection error it resumes from the server's offset, and gives up after `STALL_TIMEOUT_MS` without progress.
 * Selecting the same file again in the same browser also resumes it. If a proxy refuses a chunk, the chunks get smaller.
 */
export class TusUpload {
  /** Shared by the page's uploads, so that a proxy's limit has to be found only once. */
  static #chunkBytes = MAX_CHUNK_BYTES;

  #root;
  #file;
  #metadata;
  #listener;
  /** The `localStorage` key under which this file's upload URL is kept for resuming. */
  #key;
  #lastProgressTime = 0;
  #delay = INITIAL_DELAY_MS;

  /**
   * @param {string} root the URL of the project's uploads
   * @param {Record<string, string>} metadata
   * @param {{onProgress: (fraction: number) => void, onWaiting: () => void, onLoggedOut: () => void}} listener
   *   `onWaiting` is called before each retry
   */
  constructor(root, file, metadata, listener) {
    this.#root = root;
    this.#file = file;
    this.#metadata = { filename: file.name, ...metadata };
    this.#listener = listener;
    this.#key = `upload ${root} ${file.size} ${file.lastModified} ${JSON.stringify(this.#metadata)}`;
  }

  async send() {
    let url = localStorage.getItem(this.#key);
    const isResumed = url !== null;
    try {
      await this.#withRetry(async () => {
        url ??= await this.#create();
        await this.#sendFrom(await this.#fetchOffset(url), url);
      });
    } catch (error) {
      if (!canResumeAfter(error)) localStorage.removeItem(this.#key);
      // The server no longer has the partial upload, so start over.
      if (isResumed && isGone(error)) return this.send();
      throw error;
    }
    localStorage.removeItem(this.#key);
  }

  /** Retries temporary failures with exponential backoff. */
  async #withRetry(action) {
    this.#lastProgressTime = Date.now();
    for (;;) {
      try {
        return await action();
      } catch (error) {
        if (!isRetryable(error) || Date.now() - this.#lastProgressTime > STALL_TIMEOUT_MS) throw error;
      }
      this.#listener.onWaiting();
      await new Promise((resolve) => setTimeout(resolve, this.#delay));
      this.#delay = Math.min(2 * this.#delay, MAX_DELAY_MS);
    }
  }

  async #sendFrom(start, url) {
    for (let offset = start; offset < this.#file.size; ) {
      offset = await this.#sendChunk(url, offset);
      this.#lastProgressTime = Date.now();
      this.#delay = INITIAL_DELAY_MS;
    }
  }

  async #create() {
    const pairs = Object.entries(this.#metadata).map(([name, value]) => `${name} ${base64(value)}`);
    const response = await this.#request("POST", this.#root, {
      "Upload-Length": String(this.#file.size),
      "Upload-Metadata": pairs.join(","),
    });
    const url = response.getResponseHeader("Location");
    localStorage.setItem(this.#key, url);
    return url;
  }

  async #fetchOffset(url) {
    return offsetIn(await this.#request("HEAD", url, {}));
  }

  /** Returns the offset to continue from. */
  async #sendChunk(url, offset) {
    const chunk = this.#file.slice(offset, offset + TusUpload.#chunkBytes);
    try {
      return await this.#append(url, offset, chunk);
    } catch (error) {
      if (!(error instanceof ProxyLimitError) || chunk.size <= MIN_CHUNK_BYTES) throw error;
      while (TusUpload.#chunkBytes >= chunk.size) TusUpload.#chunkBytes /= 2;
      // The proxy may have passed on the start of the chunk.
      return this.#fetchOffset(url);
    }
  }

  async #append(url, offset, chunk) {
    const headers = { "Upload-Offset": String(offset), "Content-Type": "application/offset+octet-stream" };
    const checksum = await sha256(chunk);
    if (checksum) headers["Upload-Checksum"] = `sha256 ${checksum}`;
    return offsetIn(
      await this.#request("PATCH", url, headers, chunk, (sent) =>
        this.#listener.onProgress((offset + sent) / this.#file.size),
      ),
    );
  }

  #request(method, url, own, body = null, onSent = () => {}) {
    const headers = { "Tus-Resumable": "1.0.0", ...own };
    return sendWithProgress(method, url, { headers, body, onSent, onLoggedOut: () => this.#listener.onLoggedOut() });
  }
}

/** Whether the partial upload is worth keeping, for when the connection is back or the proxy's limit is raised. */
function canResumeAfter(error) {
  return error.isTemporary || error instanceof ProxyLimitError;
}

/** Whether the upload has expired or is unknown to the server. */
function isGone(error) {
  return error.status === 404 || error.status === 410;
}

/**
 * True for network errors, a busy server, a locked upload (423) and a bad checksum (460), but not a full disk (507).
 */
function isRetryable(error) {
  return error.status !== 507 && (error.isTemporary || error.status === 423 || error.status === 460);
}

function offsetIn(response) {
  return Number(response.getResponseHeader("Upload-Offset"));
}

function base64(text) {
  return btoa(String.fromCharCode(...new TextEncoder().encode(text)));
}

/** The digest in base64, or null if Web Crypto is unavailable, as it is over plain HTTP. */
async function sha256(blob) {
  if (!globalThis.crypto?.subtle) return null;
  const digest = await crypto.subtle.digest("SHA-256", await blob.arrayBuffer());
  return btoa(String.fromCharCode(...new Uint8Array(digest)));
}
