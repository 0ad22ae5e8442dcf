/** N4 at the resource: the press never accepts a fencing token lower than an earlier one, even across restarts. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { PRESS, readPress } from "./press.ts";

export const pressIsFenced: Checker = serviceChecker(
  {
    id: "press_fenced",
    title: "Fencing: the store never accepts a token older than the last one it accepted.",
    source: "Naming invariant N4",
    appliesTo: ({ token }: { readonly token: number }) => token > 0,
  },
  serviceChanges(PRESS, readPress),
  () => {
    const newest = new Cell(0);
    return {
      memory: [newest],
      inspect({ after, isSameServer }) {
        if (after === undefined) return undefined;
        const before = newest.value;
        newest.value = Math.max(before, after.token);
        if (after.token >= before) return undefined;
        return isSameServer
          ? `the store accepted token ${after.token} after ${before}`
          : `the restarted press takes any token from ${after.token} on, although it has accepted ${before}`;
      },
    };
  },
);
