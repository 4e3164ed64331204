// Who does what: tasks that are reserved for people or for a skill, and the members' skills.

import { AllocationForm } from "./allocations/allocation-form.js";
import { AllocationList } from "./allocations/allocation-list.js";
import { SkillTable } from "./allocations/skill-table.js";
import { openProjectPage } from "./frame/project-page.js";

await openProjectPage("allocations", (page) => {
  const list = new AllocationList(page);
  new AllocationForm(page, (allocation) => list.announce(allocation));
  page.keepFresh(list, new SkillTable(page, () => list.load()));
});
