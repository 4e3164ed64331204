// The view that opens each kind of item in the inbox. `inbox.js` defines what a view must do.

/** @type {Record<string, import("./inbox.js").ViewClass>} by the kinds `flag`, `contested`, `group` and `spot_check` */
export const VIEWS = {};
