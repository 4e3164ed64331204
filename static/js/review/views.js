// The view that opens each kind of item in the inbox. `inbox.js` defines what a view must do.

import { ContestedView } from "./views/contested-view.js";
import { FlagView } from "./views/flag-view.js";
import { SimilarView } from "./views/similar-view.js";
import { SpotCheckView } from "./views/spot-check-view.js";

/** @type {Record<string, import("./inbox.js").ViewClass>} by the kinds `flag`, `contested`, `group` and `spot_check` */
export const VIEWS = {
  contested: ContestedView,
  flag: FlagView,
  group: SimilarView,
  spot_check: SpotCheckView,
};
