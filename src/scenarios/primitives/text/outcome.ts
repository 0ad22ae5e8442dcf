/** What became of the write of a lock holder that was paused. */

import { isNamed } from "#beam/world/domain-log.ts";
import type { Messages } from "#beam/world/messages.ts";

/** The search for a holder, and the rest of its upload after the pause. */
const MARGIN_US = 3_000_000;

export const outcome: NonNullable<Messages["outcome"]> = ({ nowUs }, { action, atUs }, events) => {
  if (action.kind !== "pause_lock_holder") return undefined;
  const overwritten = events.find(isNamed("sync.model_overwritten"));
  if (overwritten !== undefined) {
    const { agent, round, replaced } = overwritten.data;
    const text = `The late write of ${agent} overwrote the model of round ${replaced} with that of round ${round}.`;
    return { text, pending: false, tone: "bad", atUs: overwritten.atUs };
  }
  const refused = events.find(isNamed("sync.write_refused"));
  if (refused !== undefined) {
    const { agent, token, fence } = refused.data;
    const text = `The late write of ${agent} was refused: its fencing token ${token} is below ${fence}.`;
    return { text, pending: false, tone: "good", atUs: refused.atUs };
  }
  return nowUs < atUs + 1_000 * action.ms + MARGIN_US
    ? { text: "Waiting for the late write of the paused lock holder…", pending: true }
    : {
        text: "No write came late: nobody held the lock, or no other agent took it meanwhile.",
        pending: false,
      };
};
