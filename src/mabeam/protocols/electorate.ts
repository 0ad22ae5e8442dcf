/** An electorate by name. PBFT sends a message from each elector to each other, so no message may cost a pass over all of them. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Elector } from "../variables/index.ts";

export const indexElectors = memoizeByObject((electorate: readonly Elector[]) => ({
  agents: electorate.map(({ agent }) => agent) as readonly string[],
  byAgent: new Map(electorate.map((one) => [one.agent, one])) as ReadonlyMap<string, Elector>,
}));
