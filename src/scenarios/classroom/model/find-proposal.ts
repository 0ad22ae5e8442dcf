/** Looks a proposal up for observers. */

import type { Node } from "#beam/kernel/index.ts";
import { type Proposal, readVariables } from "#mabeam/variables/index.ts";

export function findProposalNumbered(nodes: readonly Node[], number: number): Proposal | undefined {
  return readVariables(nodes).proposals.findLast((one) => one.number === number);
}
