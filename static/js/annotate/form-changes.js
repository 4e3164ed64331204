/**
 * Loads the page again if a lead changes the form while it is open. Answers are sent first, and drafts are kept.
 *
 * @param {{api: any, project: any, outbox: any, queue: any}} parts
 */
export function reloadWhenFormChanges({ api, project, outbox, queue }) {
  const known = new Set(project.form.questions.map((/** @type {any} */ { name }) => name));
  let isStale = false;
  // A task leaves the queue just before its answer enters the outbox.
  const reloadIfStale = () => queueMicrotask(() => isStale && outbox.pending.length === 0 && location.reload());

  outbox.addEventListener("change", reloadIfStale);
  queue.addEventListener("change", () => {
    const asked = queue.tasks.flatMap((/** @type {any} */ { task }) => task.questions ?? []);
    isStale ||= asked.some((/** @type {string} */ name) => !known.has(name));
    reloadIfStale();
  });
  outbox.addEventListener("refused", async (/** @type {any} */ { detail: { entry } }) => {
    if (entry.refusal.status !== 422 || entry.project !== project.id) return;
    const current = await api.get(`/projects/${project.id}`).catch(() => project);
    isStale ||= JSON.stringify(current.form) !== JSON.stringify(project.form);
    reloadIfStale();
  });
}
