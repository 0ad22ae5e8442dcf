/** The sentence above the replayed history. */

import type { StoredHistory } from "../../../platform/cluster/index.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import { counted } from "../../../web/widgets/words.ts";

/** `untilS` is null when all events are replayed. */
export function historyOutcome(
  { events, gaps, differences }: StoredHistory,
  untilS: number | null,
): TopicOutcome {
  if (events === 0)
    return {
      tone: "pending",
      text: `No store has an event${untilS === null ? "" : ` from before ${untilS} s`}.`,
    };
  const replayed = counted(events, "stored event");
  if (untilS !== null)
    return { tone: "neutral", text: `The state at ${untilS} s, rebuilt from ${replayed}.` };
  const lost =
    gaps === 0
      ? ""
      : ` The history has ${gaps === 1 ? "a gap" : `${gaps} gaps`} where events were lost or evicted.`;
  const [first] = differences;
  if (first === undefined)
    return {
      tone: gaps === 0 ? "neutral" : "warning",
      text: `The state rebuilt from ${replayed} equals the live state.${lost}`,
    };
  const subjects = [...new Set(differences.map(({ subject }) => subject))];
  const about =
    subjects.length > 2 ? `${first.subject} and ${subjects.length - 1} others` : subjects.join(" and ");
  const count = differences.length === 1 ? "one fact" : `${differences.length} facts`;
  return {
    tone: "warning",
    text: `The replay of ${replayed} differs from the live state in ${count} about ${about}.${lost}`,
  };
}
