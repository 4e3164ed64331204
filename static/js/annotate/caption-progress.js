import { byId, element, renderIfChanged } from "../dom.js";
import { mayOpen, pageURL } from "../frame/project-nav.js";
import { t } from "../i18n/messages.js";
import { noticeBox } from "../ui/notice.js";

/**
 * Says how far the corrections of a caption file are, and leads back to its download. It does nothing unless the user
 * came from the list of captions.
 *
 * @param {{api: import("../api.js").API, project: any, outbox: EventTarget}} parts
 */
export function showCaptionProgress({ api, project, outbox }) {
  const id = Number(new URLSearchParams(location.search).get("captions"));
  if (!id || !mayOpen(project, "speech")) return;
  let latestLoad = 0;
  outbox.addEventListener("drained", async () => {
    const load = ++latestLoad;
    // The queue and the outbox report a lost connection.
    const list = await api.get(`/projects/${project.id}/captions`).catch(() => null);
    if (!list || load !== latestLoad) return;
    const file = list.captions.find((/** @type {{id: number}} */ each) => each.id === id);
    const progress = file?.tasks ? { name: file.filename, ...file.tasks } : null;
    renderIfChanged(byId("goal"), progress, () => progress && progressNotice(project, progress));
  });
}

/** @type {(project: any, progress: {name: string, all: number, settled: number}) => HTMLElement} */
function progressNotice(project, { name, all, settled }) {
  const isDone = settled >= all;
  const text = isDone ? t("desk.captions.done", { name }) : t("desk.captions.progress", { name, settled, count: all });
  const href = `${pageURL(project, "speech")}#captions`;
  const back = element("a", { class: `button small ${isDone ? "primary" : "quiet"}`, href }, t("desk.captions.back"));
  return noticeBox(isDone ? "good" : "note", "status", element("p", {}, text), back);
}
