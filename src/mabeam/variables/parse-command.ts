/**
 * Parses commands from arbitrary terms.
 *
 * Invariant: parsing is total. Any log entry yields a command or an error message, never an exception.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { VariablesCommand } from "./command.ts";
import { isRecord } from "./variable-spec.ts";
import { RULE_NAMES } from "./voting-rule.ts";

type FieldCheck = readonly [isFit: (value: Term) => boolean, wanted: string];
type FieldsOf<K extends VariablesCommand["kind"]> = Exclude<
  keyof Extract<VariablesCommand, { kind: K }>,
  "kind"
>;

/** The maximum number of variables in one proposal. */
const CHANGES_MAX = 16;

const isCount = (value: Term): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isPositive = (value: Term): boolean => isCount(value) && value !== 0;
const isText = (value: Term): boolean => typeof value === "string" && value.length > 0 && value.length <= 200;

const anything: FieldCheck = [() => true, "anything"];
const agentName: FieldCheck = [
  (value) => typeof value === "string" && /^[a-z][a-z0-9_-]{0,63}$/.test(value),
  "a name of lower-case letters, digits, - and _",
];
const text: FieldCheck = [isText, "a text of 1 to 200 characters"];
const count: FieldCheck = [isCount, "a whole number from 0"];
const positive: FieldCheck = [isPositive, "a whole number from 1"];
const integer: FieldCheck = [(value) => Number.isSafeInteger(value), "a whole number"];
const truth: FieldCheck = [(value) => typeof value === "boolean", "true or false"];
const optionalTruth: FieldCheck = [
  (value) => value === undefined || truth[0](value),
  "absent, true or false",
];
const decision = oneOf(["accept", "reject", "abstain"]);
const changes: FieldCheck = [
  areChanges,
  `1 to ${CHANGES_MAX} records of variable, baseVersion and value, each of another variable`,
];
const versions: FieldCheck = [
  (value) => isRecord(value) && Object.keys(value).length > 0 && Object.values(value).every(isPositive),
  "a record of versions by variable",
];

const VOTE = { agent: agentName, incarnation: positive, decision, score: integer, reason: text };
const votes: FieldCheck = [
  (value) =>
    Array.isArray(value) &&
    value.every(
      (vote) => isRecord(vote) && Object.entries(VOTE).every(([field, [isFit]]) => isFit(vote[field])),
    ),
  "a list of votes",
];

/** What each command carries. */
const FIELDS: { readonly [K in VariablesCommand["kind"]]: Readonly<Record<FieldsOf<K>, FieldCheck>> } = {
  batch: { commands: [Array.isArray, "a list of commands"] },
  declare: { spec: anything },
  open: {
    id: text,
    changes,
    rule: oneOf(RULE_NAMES),
    protocol: [(value) => value === undefined || isText(value), "absent, or a name"],
    deadlineTicks: positive,
    proposer: text,
    session: text,
    isForced: optionalTruth,
    hasProbation: optionalTruth,
    hasInterests: optionalTruth,
    isInForce: optionalTruth,
  },
  vote: { proposal: text, ...VOTE },
  conclude: {
    proposal: text,
    verdict: oneOf(["accepted", "rejected"]),
    values: [Array.isArray, "a list of values"],
    votes,
    result: anything,
  },
  expire: { proposal: text, term: count },
  withdraw: { proposal: text, session: text },
  activate: { proposal: text, tick: count },
  ack: { agent: agentName, incarnation: positive, versions },
  rollback: { proposal: text, reason: oneOf(["guard", "operator"]), tick: count },
  freeze: { variable: text, isFrozen: truth },
  agent_up: { agent: agentName, incarnation: positive, weight: positive, node: count },
  agent_down: { agent: agentName, incarnation: positive },
};

/** The command a log entry carries, or what is wrong with it. */
export function parseCommand(term: Term): Result<VariablesCommand> {
  if (!isRecord(term)) return err("a command must be a record with a kind");
  const { kind } = term;
  if (typeof kind !== "string" || !Object.hasOwn(FIELDS, kind)) {
    const known = Object.keys(FIELDS).join(", ");
    const said = typeof kind === "string" ? `"${kind.slice(0, 40)}"` : "without a kind";
    return err(`unknown command ${said}; known: ${known}`);
  }
  const checks: Readonly<Record<string, FieldCheck>> = FIELDS[kind as VariablesCommand["kind"]];
  for (const [field, [isFit, wanted]] of Object.entries(checks)) {
    if (!isFit(term[field])) return err(`${kind}: ${field} must be ${wanted}`);
  }
  return ok(term as unknown as VariablesCommand);
}

function oneOf(names: readonly string[]): FieldCheck {
  return [(value) => names.some((name) => name === value), `one of ${names.join(", ")}`];
}

function areChanges(value: Term): boolean {
  if (!Array.isArray(value) || value.length === 0 || value.length > CHANGES_MAX) return false;
  const isChange = (one: Term): boolean =>
    isRecord(one) && isText(one["variable"]) && isPositive(one["baseVersion"]);
  return value.every(isChange) && new Set(value.map(({ variable }) => variable)).size === value.length;
}
