/** The seeded bugs of all scenario folders. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import { SEEDED_BUG_LISTS } from "./generated/seeded-bugs.ts";

export const SEEDED_BUGS: readonly SeededBug[] = SEEDED_BUG_LISTS.flat();

export function findSeededBug(id: string): Result<SeededBug> {
  const bug = SEEDED_BUGS.find((known) => known.id === id);
  if (bug !== undefined) return ok(bug);
  const nearest = nearestName(
    id,
    SEEDED_BUGS.map((known) => known.id),
  );
  return err(`there is no seeded bug "${id}"; did you mean "${nearest}"?`);
}
