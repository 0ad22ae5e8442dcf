/** Reading variables and changing them by the agents' vote, from Elixir. */

/**
 * `consensus` has `outcome` (`:accepted` or `:rejected`), `variable`, `previous`, `value` (which a protocol may have
 * amended), `version`, `proposal`, `protocol`, `electorate`, `votes`, `votes_for` and `votes_against`. A proposal first
 * waits for an agent's open proposal on the same variable. After a rejection, the console prints a note with what the agents measured.
 *
 * | error of a proposal | cause |
 * |---|---|
 * | `:unknown_variable`, `:invalid_value`, `:not_permitted`, `:frozen` | It was refused without a vote. The current value is invalid too. |
 * | `:conflict` | Another user's proposal on the variable is open, or came first. |
 * | `:no_quorum` | Too few agents voted before the deadline, or the node cannot reach the Raft log. In the second case the change may still happen. |
 * | `:timeout`, `:withdrawn`, `:service_not_found` | The vote is still open, it was cancelled, or the node's `variables` server is down. |
 *
 * @format Platform API in Elixir
 */

import { nodeName } from "#beam/base/index.ts";
import { type Blocking, type Context, receiveWithin, type Term } from "#beam/kernel/index.ts";
import { PROPOSER_LOG, REJECTION_LOG } from "#beam/world/console.ts";
import {
  DECISION_TIMEOUT_MAX_US,
  DECISION_TIMEOUT_US,
  endingOf,
  localView,
  proposeAndAwait,
} from "#mabeam/coordination/index.ts";
import {
  agentOf,
  agentsOf,
  agentsUp,
  type Change,
  changeOf,
  decodeValue,
  isUndecidedOrPending,
  type Proposal,
  type Variable,
  type VariablesState,
  type VariableValue,
  variableOf,
  variablesOf,
} from "#mabeam/variables/index.ts";
import { integerArgument } from "../natives/arguments.ts";
import type { Functions } from "../natives/native-module.ts";
import { floatOrAtom } from "../terms/foreign.ts";
import { listOf } from "../terms/lists.ts";
import { mapOf } from "../terms/maps.ts";
import { fromPlain, toPlain } from "../terms/plain-data.ts";
import { failure, nameOf, type Operation, onPlatform } from "./native.ts";

const POLL_US = 50_000;
/** How long a proposal waits for a node that has only just started to learn of the variables and agents. */
const START_UP_US = 3_000_000;

/** The name under which the dashboard shows a proposal as the user's. */
const person = (): string => "person";

const ERROR_TYPES: Readonly<Record<string, string>> = {
  proposal_open: "conflict",
  stale_version: "conflict",
  stale: "conflict",
  no_electorate: "no_quorum",
  expired: "no_quorum",
};

const refusal = (type: string, message: string): Term => failure(ERROR_TYPES[type] ?? type, message);

function inElixir({ spec }: Variable, value: VariableValue): Term {
  return spec.type === "float" ? floatOrAtom(Number(value)) : fromPlain(decodeValue(spec, value));
}

function consensusOf(proposal: Proposal, variable: Variable, change: Change): Term {
  const { votes, electorate } = proposal;
  const count = (decision: string): number => votes.filter((vote) => vote.decision === decision).length;
  return {
    outcome: change.version > 0 ? "accepted" : "rejected",
    proposal: proposal.number,
    protocol: electorate.length === 0 ? null : (proposal.protocol ?? proposal.rule),
    variable: change.variable,
    previous: inElixir(variable, change.baseValue),
    value: inElixir(variable, change.value),
    version: change.version > 0 ? change.version : null,
    electorate: electorate.length,
    votes_for: count("accept"),
    votes_against: count("reject"),
    votes: mapOf(votes.map(({ agent, decision }) => [agent, decision])),
  };
}

/** The agents propose all the time, and a user should not have to find a gap. Another user's proposal is a conflict. */
function hasAgentsProposal(view: VariablesState, name: string): boolean {
  return view.proposals.some(
    (one) =>
      isUndecidedOrPending(one.state) &&
      changeOf(one, name) !== undefined &&
      agentOf(view, one.proposer) !== undefined,
  );
}

const isStarting = (view: VariablesState): boolean =>
  variablesOf(view).length === 0 || agentsUp(view).length === 0;

function* waitWhile(ctx: Context, untilUs: number, test: (view: VariablesState) => boolean): Blocking<void> {
  while (test(localView(ctx)) && ctx.now() + POLL_US < untilUs) yield* receiveWithin(POLL_US, () => false);
}

function* decide(ctx: Context, name: string, value: Term, deadlineUs: number): Blocking<Term> {
  yield* waitWhile(ctx, deadlineUs, (view) => hasAgentsProposal(view, name));
  const { opened } = localView(ctx);
  ctx.observe(PROPOSER_LOG, "now", [name, ctx.self]);
  const ended = yield* proposeAndAwait(
    ctx,
    { variable: name, value },
    person,
    Math.max(1, deadlineUs - ctx.now()),
  );
  const view = localView(ctx);
  const since = view.proposals.filter((one) => one.number > opened && changeOf(one, name) !== undefined);
  if (!ended.ok) {
    const { type, message } = ended.error;
    const isOvertaken =
      since.length > 0 && since.every(({ proposer }) => agentOf(view, proposer) !== undefined);
    if (ERROR_TYPES[type] === "conflict" && isOvertaken) return yield* decide(ctx, name, value, deadlineUs);
    if (type !== "timeout" || since.length > 0) return refusal(type, message);
    return failure(
      "no_quorum",
      `${ctx.nodeName} has not got the proposal on ${name} into the Raft log; it may still get there`,
    );
  }
  const proposal = ended.value;
  const [variable, change] = [variableOf(view, name), changeOf(proposal, name)];
  if (
    variable === undefined ||
    change === undefined ||
    (change.version === 0 && proposal.state !== "rejected")
  )
    return refusal(proposal.state, endingOf(proposal, name));
  if (change.version === 0) ctx.observe(REJECTION_LOG, "now", proposal.id);
  return ["ok", consensusOf(proposal, variable, change)];
}

function propose(variable: Term, given: Term, timeout: Term): Operation {
  const name = nameOf(variable);
  let isData = true;
  const value = toPlain(given, () => {
    isData = false;
    return "";
  });
  const limitMs = DECISION_TIMEOUT_MAX_US / 1_000;
  const timeoutUs =
    timeout === null
      ? DECISION_TIMEOUT_US
      : 1_000 * (timeout === "infinity" ? limitMs : integerArgument(timeout, 3, 1, limitMs));
  return function* (ctx) {
    if (!isData || value === undefined)
      return failure(
        "invalid_value",
        `${name} takes a number, an atom, a string, or a small list or map of these`,
      );
    const startUs = ctx.now();
    yield* waitWhile(ctx, startUs + Math.min(START_UP_US, timeoutUs), isStarting);
    return yield* decide(ctx, name, value, startUs + timeoutUs);
  };
}

export const VARIABLE_FUNCTIONS: Functions = {
  "propose/3": onPlatform(propose),
  "get_variable/1": onPlatform((given) => {
    const name = nameOf(given);
    return (ctx) => {
      const variable = variableOf(localView(ctx), name);
      if (variable !== undefined) return ["ok", inElixir(variable, variable.value)];
      return failure("unknown_variable", `${ctx.nodeName} knows no variable ${name}`);
    };
  }),
  "list_variables/0": onPlatform(
    () => (ctx) => mapOf(variablesOf(localView(ctx)).map((one) => [one.spec.name, inElixir(one, one.value)])),
  ),
  "list_agents/0": onPlatform(
    () => (ctx) =>
      listOf(
        agentsOf(localView(ctx)).map(({ agent, node, isUp }) => ({
          id: agent,
          node: nodeName(node),
          "up?": isUp,
        })),
      ),
  ),
};
