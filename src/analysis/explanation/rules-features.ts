/** The causes that features declare for their own events, in `EventMessage.cause`. */

import { lastOf, type Rule } from "./past.ts";
import { cureBehind, newestFault } from "./silence.ts";

export const featureRule: Rule = (event, past) => {
  const { world, notes } = past.run;
  const message = world.scenario.messages?.en?.[event.name];
  if (typeof message !== "object") return undefined;
  const { node: observer, atUs } = event;
  return message.cause?.(event, {
    world,
    event: (names, fields) => lastOf(past, names, fields),
    input: (kind) =>
      notes.findLast(({ record }) => record.action.kind === kind && record.atUs <= atUs)?.number,
    fault(nodes, process) {
      const silences = nodes.map((silent) => ({ silent, observer, atUs, ...(process && { process }) }));
      const cause = newestFault(past, silences);
      return typeof cause === "string" ? undefined : cause;
    },
    cure(nodes) {
      const cures = nodes.flatMap((silent) => cureBehind(past, { silent, observer, atUs }) ?? []);
      return cures.length === 0 ? undefined : Math.max(...cures);
    },
  });
};
