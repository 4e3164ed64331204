// The view that opens each kind of item in the inbox. `inbox.js` defines what a view must do.

import { ContestedView } from "./contested-view.js";
import { FlagView } from "./flag-view.js";
import { SimilarView } from "./similar-view.js";
import { SpotCheckView } from "./spot-check-view.js";

/** @type {Record<string, import("./inbox.js").ViewClass>} by the kinds `flag`, `contested`, `group` and `spot_check` */
export const VIEWS = {
  contested: ContestedView,
  flag: FlagView,
  group: SimilarView,
  spot_check: SpotCheckView,
};
