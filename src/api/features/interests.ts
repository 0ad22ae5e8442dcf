/** A feature's interests. Whether the run has their metrics is checked when it starts, because other features add metrics too. */

import type { Interest } from "#mabeam/variable-definition/index.ts";
import { refuseUnknown } from "../arguments.ts";
import { entriesOf } from "./options.ts";

/** Every live trial measures all interests, and each needs an agent of its own. */
const INTERESTS_MAX = 8;

type FieldCheck = readonly [isFit: (value: unknown) => boolean, wanted: string];

const isText = (value: unknown): boolean => typeof value === "string" && value !== "";
const oneOf = (...words: string[]): FieldCheck => [
  (value) => words.includes(value as string),
  `one of ${words.join(", ")}`,
];

const FIELDS: Readonly<Record<keyof Interest, FieldCheck>> = {
  metric: [isText, 'the id of a metric, such as "cache.read_ms"'],
  statistic: oneOf("rate", "mean", "p50", "p90", "p95", "p99"),
  per: [
    (value) => [value].flat().length > 0 && [value].flat().every(isText),
    "the id of a counter, or a list of them",
  ],
  title: [(value) => typeof value === "string" && /^.{1,60}$/.test(value), "a text of 1 to 60 characters"],
  direction: oneOf("minimize", "maximize"),
  limit: [Number.isFinite, "a finite number"],
  agents: [
    (value) => typeof value === "number" && value > 0 && value <= 1_000,
    "a share above 0 and up to 1000, such as 6 beside another interest's 4",
  ],
};

/** Words that constraints and objectives use for the same thing, which are too unlike it for a hint by spelling. */
const MEANT: Readonly<Record<string, keyof Interest>> = {
  ...{ atMost: "limit", atLeast: "limit", target: "limit", min: "limit", max: "limit" },
  ...{ share: "agents", weight: "agents" },
};

export function interestDefinitions(
  where: string,
  interests: Readonly<Record<string, Interest>> | undefined,
): Readonly<Record<string, Interest>> {
  const entries = entriesOf(where, interests);
  if (entries.length > INTERESTS_MAX)
    throw new Error(`${where}: a feature can have up to ${INTERESTS_MAX}; got ${entries.length}`);
  const checked = entries.map(([name, interest]): [string, Interest] => {
    if (!/^[a-z][a-z0-9_]{0,59}$/.test(name) || name in {})
      throw new Error(`${where}: "${name}" must be up to 60 lower-case letters, digits and _, such as speed`);
    return [name, checkedInterest(`${where}: ${name}`, interest)];
  });
  const [shared, unshared] = [true, false].map(
    (hasShare) => checked.find(([, { agents }]) => (agents !== undefined) === hasShare)?.[0],
  );
  if (shared !== undefined && unshared !== undefined)
    throw new Error(`${where}: ${unshared} needs agents, because ${shared} has its share of them`);
  return Object.fromEntries(checked);
}

function checkedInterest(where: string, interest: Interest): Interest {
  const misnamed = Object.keys(interest ?? {}).find((field) => Object.hasOwn(MEANT, field));
  if (misnamed !== undefined)
    throw new Error(`${where} has no option "${misnamed}"; did you mean ${MEANT[misnamed]}?`);
  refuseUnknown(where, interest, Object.keys(FIELDS));
  for (const [field, [isFit, wanted]] of Object.entries(FIELDS)) {
    const value: unknown = interest[field as keyof Interest];
    if ((value !== undefined || field === "metric") && !isFit(value))
      throw new Error(
        `${where}: ${field} must be ${wanted}; got ${typeof value === "string" ? `"${value}"` : String(value)}`,
      );
  }
  if (interest.per !== undefined && interest.statistic !== undefined)
    throw new Error(`${where} takes statistic or per, not both`);
  return { ...interest };
}
