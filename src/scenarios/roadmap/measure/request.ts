/** Checks what a user asks to be measured. */

import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import { FLAGS } from "#mabeam/platform/index.ts";
import { CRITERIA } from "../criteria/all.ts";
import { CRITERION_BUGS } from "../criteria/bugs.ts";
import type { Configuration, Criterion } from "../criteria/criterion.ts";

export interface RoadmapRequest {
  readonly criteria: readonly Criterion[];
  readonly configuration: Configuration;
}

interface Asked {
  readonly stage: number;
  /** Ids of criteria; empty for all. */
  readonly only: readonly string[];
  readonly on: readonly string[];
  readonly off: readonly string[];
  readonly defects: readonly string[];
}

export function readRequest({ stage, only, on, off, defects }: Asked): Result<RoadmapRequest> {
  const problem =
    unknownAmong("criterion", only, CRITERIA) ??
    unknownAmong("flag", [...on, ...off], FLAGS) ??
    unknownAmong(
      "seeded bug",
      defects,
      Object.keys(CRITERION_BUGS).map((id) => ({ id })),
    );
  if (problem !== undefined) return err(problem);
  const both = on.find((id) => off.includes(id));
  if (both !== undefined) return err(`the flag "${both}" is switched both on and off`);
  return ok({
    criteria: CRITERIA.filter(({ id }) => only.length === 0 || only.includes(id)),
    configuration: {
      stage,
      flags: Object.fromEntries([...on, ...off].map((id) => [id, on.includes(id)])),
      defects: [...new Set(defects)].sort(),
    },
  });
}

function unknownAmong(
  what: string,
  asked: readonly string[],
  known: readonly { readonly id: string }[],
): string | undefined {
  const ids = known.map(({ id }) => id);
  const unknown = asked.find((id) => !ids.includes(id));
  if (unknown === undefined) return undefined;
  return `there is no ${what} "${unknown}"; did you mean ${nearestName(unknown, ids)}? Known: ${ids.join(", ")}`;
}
