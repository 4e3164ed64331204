import { AllocationForm } from "./allocation-form.js";
import { AllocationList } from "./allocation-list.js";
import { SkillTable } from "./skill-table.js";

/**
 * Fills the section "Who does what": tasks that are reserved for people or for a skill, and the members' skills.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 */
export async function showAllocations(page) {
  const list = new AllocationList(page);
  const skills = new SkillTable(page, () => list.load());
  new AllocationForm(page, (/** @type {any} */ allocation) => list.announce(allocation));
  const load = async () => void (await Promise.all([list.load(), skills.load()]));
  await load();
  return { load };
}
