/** The notice about the last change of an added chapter. A chapter has at most one, so an old Undo cannot overwrite newer work. */

import { uiStore } from "#dashboard/state/hooks.ts";
import { addNotice, type NoticeAction } from "#dashboard/state/ui-store.ts";

/** The text of each chapter's notice, by the chapter's id. */
const shown = new Map<string, string>();

function dismissText(text: string | undefined): void {
  uiStore.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.text !== text) }));
}

export function dismissChapterNotice(id: string): void {
  if (shown.has(id)) dismissText(shown.get(id));
  shown.delete(id);
}

/** Its button also dismisses it. */
export function showChapterNotice(id: string, text: string, { label, press }: NoticeAction): void {
  dismissChapterNotice(id);
  // Two chapters may have the same title, and `addNotice` would keep the other one's button.
  dismissText(text);
  shown.set(id, text);
  addNotice(uiStore, "info", text, {
    label,
    press() {
      dismissChapterNotice(id);
      press();
    },
  });
}
