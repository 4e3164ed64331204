/** A button that starts a login at the OpenID Connect provider, which redirects back to `/login/callback`. */
export class ProviderButton {
  #button;

  /**
   * @param {HTMLButtonElement} button hidden until there is a provider
   * @param {API} api
   * @param {object} options
   * @param {() => object} options.request returns the body for `POST /login`
   * @param {(error: APIError) => void} options.onError
   */
  constructor(button, api, { request, onError }) {
    this.#button = button;
    button.addEventListener("click", async () => {
      button.disabled = true;
      try {
        location.assign((await api.post("/login", request())).url);
      } catch (error) {
        onError(error);
      }
      // The user may return with the Back button and try again.
      button.disabled = false;
    });
  }

  /** @param {string | null} label the button's text, or null if no provider is configured */
  show(label) {
    this.#button.textContent = label ?? "";
    this.#button.hidden = label === null;
  }
}

/** Parses a redirect target. Anything not on this origin becomes the home page, which prevents open redirects. */
export function sameOriginURL(text) {
  const home = new URL("/", location.origin);
  if (!text || !URL.canParse(text, location.origin)) return home;
  const url = new URL(text, location.origin);
  return url.origin === location.origin ? url : home;
}
