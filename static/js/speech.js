// A project's speech model in three steps: Whisper's suggestions, training one's own model, and captions.

import { openProjectPage } from "./frame/project-page.js";
import { SpeechView } from "./speech/speech-view.js";

await openProjectPage("speech", (page) => {
  /** @type {import("./frame/refresher.js").Refresher} */
  const refresher = page.keepFresh(new SpeechView(page, () => refresher.soon()));
});
