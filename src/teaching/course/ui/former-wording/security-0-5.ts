/** The labels of the accuracy chart and of the audit log, which the Security page of 0.5.0 had in its picture. */

import { percentText } from "../../../../engine/base/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Security = NonNullable<FormerInput<"security">["assigns"]["data"]>;

export function formerWords({ assigns: { data } }: FormerInput<"security">): FormerWords {
  return data === null ? {} : { shows: [...chartLabels(data), ...auditLabels(data)] };
}

function chartLabels({
  scores: { agents, control, beforeForgery },
  isRegression,
}: Security): readonly string[] {
  const text = (score: number): string => (isRegression ? score.toFixed(2) : percentText(score));
  return [
    isRegression ? "The model's validation R²" : "The model's accuracy",
    ...(beforeForgery === null ? [] : ["forged change applied", text(beforeForgery)]),
    ...(agents === null || control === null ? [] : [`agents ${text(agents)}`, `control ${text(control)}`]),
  ];
}

function auditLabels({ audit }: Security): readonly string[] {
  const first = Math.max(
    0,
    audit.findLastIndex(({ principal, action }) => principal === "mallory" && action === "propose"),
  );
  return [
    "Audit log",
    audit.length === 0 ? "no entry yet" : "each entry holds the hash of the one before",
    ...audit
      .slice(first, first + 5)
      .flatMap(({ number, outcome, action, principal, previous, hash }) => [
        `#${number} ${outcome}`,
        `${action}: ${principal}`.slice(0, 22),
        ...["previous", previous.slice(0, 4), "hash", hash.slice(0, 4)],
      ]),
    "Click an entry to edit it in a copy of the log.",
  ];
}
