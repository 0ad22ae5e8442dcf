/** The lab's observations and the solution's messages and prints in one form, for the history's labels and table. */

import type { LabAssigns, LabObservation, SolutionMessage } from "#worker/assigns/lab.ts";

export interface Entry extends LabObservation {
  /** Absent from an observation of the lab. */
  readonly kind?: "print" | "message";
  readonly message?: SolutionMessage;
}

const TAGS_MAX = 12;

/** The tags by which messages can be hidden. */
export function tagsOf({ messages }: LabAssigns): readonly string[] {
  return [...new Set(messages.map(({ tag }) => tag))].slice(0, TAGS_MAX).sort();
}

/** Calls of the lab's services are hidden at first: they cross every lane, and the lab records their effects. */
export function serviceTagsOf(assigns: LabAssigns): readonly string[] {
  const lab = assigns.lanes.find(({ role }) => role === "lab")?.node;
  const others = assigns.messages.filter(({ from, to }) => from !== lab && to !== lab);
  return tagsOf(assigns).filter((tag) => others.every((message) => message.tag !== tag));
}

/** Labels are given from the end of this list: to prints before observations, and to messages last. */
export function entriesOf(
  { observations, prints, messages }: LabAssigns,
  hiddenTags: readonly string[],
): readonly Entry[] {
  const instant = (node: string, us: number, text: string) => ({
    node,
    fromUs: us,
    toUs: us,
    text,
    isCited: false,
  });
  const sent = messages
    .filter(({ tag }) => !hiddenTags.includes(tag))
    .map((message): Entry => {
      const { id, from, fromUs, text } = message;
      return { ...instant(from, fromUs, text), id: `message ${id}`, kind: "message", message };
    });
  const printed = prints.map(
    ({ node, atUs, text }, index): Entry => ({
      ...instant(node, atUs, text),
      id: `print ${index}`,
      kind: "print",
    }),
  );
  return [...sent, ...observations, ...printed];
}
