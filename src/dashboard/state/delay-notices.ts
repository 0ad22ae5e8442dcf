/** The notices about a slow worker. Each goes when the worker answers. */

import { type Delay, subscribeToDelays } from "#worker/sandbox/watchdog.ts";
import { addNotice, type UiStore } from "./ui-store.ts";

/** Also dismisses a notice that quotes the text as its cause. */
export function dismissNoticesWith(store: UiStore, text: string): void {
  const { notices } = store.getState();
  const kept = notices.filter((notice) => !notice.text.includes(text));
  if (kept.length < notices.length) store.setState({ notices: kept });
}

/** Asks once for all silent sandboxes, because Measure runs several. Returns the function that stops asking. */
export function askAboutDelays(store: UiStore): () => void {
  let open: readonly Delay[] = [];
  let shown: string | undefined;
  const answer = (choice: "wait" | "stop"): void => {
    for (const delay of open) delay[choice]();
  };
  return subscribeToDelays((delays) => {
    open = delays;
    const [first] = delays;
    const text =
      first && `${first.subject} has not answered for ${first.silentS} s. This machine may be slow or busy.`;
    if (shown !== undefined && shown !== text) dismissNoticesWith(store, shown);
    shown = text;
    if (text === undefined) return;
    addNotice(store, "info", text, {
      label: "Wait longer",
      press: () => answer("wait"),
      other: { label: "Stop", press: () => answer("stop") },
    });
  });
}
