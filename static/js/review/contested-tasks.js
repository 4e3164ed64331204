const PAGE_SIZE = 100;

/**
 * The contested tasks that match a filter, from as many pages as it takes.
 *
 * @param {import("../frame/project-page.js").ProjectPage} page
 * @param {{question?: string, annotator?: string}} filter their names; a question needs the answers
 * @param {{withAnswers: boolean, limit?: number}} options loading a task's answers counts as seeing them
 * @returns {Promise<{tasks: any[], hasMore: boolean}>} without answers, they are items of the task search
 */
export async function contestedTasks({ api, path }, { question, annotator }, { withAnswers, limit = Infinity }) {
  const isOwn = (/** @type {any} */ answer) => answer.annotator === annotator && !answer.set_aside;
  const matches = (/** @type {any} */ task) =>
    (!question || task.questions?.[question]?.state === "contested") &&
    (!annotator || (withAnswers ? task.annotations.some(isOwn) : task.annotators.includes(annotator)));
  const tasks = [];
  const query = new URLSearchParams({ limit: String(PAGE_SIZE), ...(!withAnswers && { state: "contested" }) });
  for (;;) {
    const page = await api.get(`${path}/${withAnswers ? "adjudication" : "task-search"}?${query}`);
    tasks.push(...page.tasks.map((/** @type {any} */ entry) => entry.task ?? entry).filter(matches));
    if (!page.next || tasks.length >= limit) return { tasks, hasMore: Boolean(page.next) };
    query.set("after", page.next);
  }
}
