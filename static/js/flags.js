// The page on which experts read flags and questions, reply to them and resolve them.

import { FlagList } from "./flags/flag-list.js";
import { openProjectPage } from "./frame/project-page.js";

await openProjectPage("flags", (page) => new FlagList(page).show("open"));
