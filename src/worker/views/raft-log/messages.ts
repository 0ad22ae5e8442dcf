/** A Raft configuration: its voters, and its description in words. */

import { listed, nodeName, pluralize } from "#beam/base/index.ts";
import type { ConfigurationReading } from "./reading.ts";

const namesOrNobody = (names: readonly string[]): string => listed(names) || "nobody";

const majorityOf = (group: readonly number[]): number => Math.floor(group.length / 2) + 1;

export function votersOf({ voters, outgoing = [] }: ConfigurationReading): number[] {
  return Array.from(new Set([...voters, ...outgoing])).sort((a, b) => a - b);
}

export function configurationText({ voters, outgoing = [], learners = [] }: ConfigurationReading): string {
  const learning = learners.length === 0 ? "" : `; learners: ${namesOrNobody(learners.map(nodeName))}`;
  if (outgoing.length > 0)
    return `joint consensus of ${namesOrNobody(voters.map(nodeName))} (new) and ${namesOrNobody(outgoing.map(nodeName))} (old)${learning}`;
  return `quorum is ${majorityOf(voters)} of ${pluralize(voters.length, "voter")}: ${namesOrNobody(voters.map(nodeName))}${learning}`;
}
