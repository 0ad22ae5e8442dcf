/** The stage and the flags of a running cluster. */

import { pluralize } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { readFlag, readWasOff } from "#foundation/feature-flags/index.ts";
import { FLAGS, STAGE } from "./flags.ts";

export interface StageReading {
  /** The stage that was applied last. Single flags may differ from it. */
  readonly stage: number;
  readonly flags: Readonly<Record<string, boolean>>;
}

/** As the first running node has them; undefined while no node runs. */
export function readStage(nodes: readonly Node[]): StageReading | undefined {
  const node = nodes.find((one) => one.up && readFlag(one, STAGE) !== undefined);
  if (node === undefined) return undefined;
  const flags = Object.fromEntries(FLAGS.map(({ id }) => [id, readFlag(node, id) === true]));
  return { stage: readFlag(node, STAGE) as number, flags };
}

/** Names a flag that is meant to break this checker. One that was off counts too: its damage may outlast the switch. */
export function whyExpected(checker: string, nodes: readonly Node[]): string | undefined {
  const culprits = FLAGS.filter(({ breaks }) => breaks?.includes(checker) === true);
  const off = culprits.filter(({ id }) => nodes.some((node) => readWasOff(node, id)));
  const [first] = off;
  if (first === undefined) return undefined;
  return off.length === 1
    ? `flag ${first.id} off`
    : `${pluralize(off.length, "flag")} off in this run, such as ${first.id}`;
}
