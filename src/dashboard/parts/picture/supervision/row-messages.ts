/** The supervision tree in words. Terms are those of OTP, unchanged. */

import type { Relation } from "#worker/assigns/supervision.ts";
import type { PreviewMark } from "#worker/assigns/views.ts";

/** The labels for an exit preview's effect on a row. */
export const MARK_WORDS: Readonly<Record<PreviewMark, string>> = {
  ends: "would exit",
  stops: "would stop",
  restarts: "would restart",
  replaced: "would be replaced",
  gives_up: "would give up",
  gives_up_restarts: "would give up",
};

export const RELATION_WORDS: Readonly<Record<Relation["kind"], string>> = {
  link: "Linked to",
  monitors: "Monitors",
  monitored_by: "Monitored by",
};
