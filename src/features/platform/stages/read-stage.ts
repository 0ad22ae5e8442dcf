/** The stage and the flags of a running cluster. */

import type { Node } from "../../../engine/kernel/index.ts";
import { readFlag } from "../../../platform/foundation/feature-flags/index.ts";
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
