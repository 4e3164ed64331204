import { withAction } from "../ui/row-action.js";

/**
 * Makes a hidden button start a login at the OpenID Connect provider, which redirects back to `/login/callback`.
 *
 * @param {HTMLButtonElement} button
 * @param {API} api
 * @param {object} options
 * @param {() => object} options.request returns the body for `POST /login`
 * @param {(error: APIError) => void} options.onError
 * @returns {{show: (label: string | null) => void}} `label` is null if no provider is configured
 */
export function providerButton(button, api, { request, onError }) {
  withAction(button, async () => location.assign((await api.post("/login", request())).url), onError);
  return { show: (label) => Object.assign(button, { textContent: label, hidden: label === null }) };
}

/** Parses a redirect target. Anything not on this origin becomes the home page, which prevents open redirects. */
export function sameOriginURL(text) {
  const home = new URL("/", location.origin);
  if (!text || !URL.canParse(text, location.origin)) return home;
  const url = new URL(text, location.origin);
  return url.origin === location.origin ? url : home;
}
