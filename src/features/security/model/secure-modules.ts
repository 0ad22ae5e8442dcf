/**
 * Secures the platform's code from outside: its state machine gets a guard, and the processes that hold keys get a context
 * that signs what they send. An agent signs its own votes. The servers of a node sign the proposals and orders that they
 * submit, for the node's agents and for the user at the platform's controls.
 */

import { type Context, isTagged, type Module, type Term } from "../../../engine/kernel/index.ts";
import type { ServerCallbacks } from "../../../engine/otp/index.ts";
import { AGENT_MANAGER, type AgentState } from "../../../platform/cluster/index.ts";
import {
  CONSENSUS,
  type ConsensusArgs,
  type StateMachine,
} from "../../../platform/foundation/consensus/index.ts";
import { LEARNER } from "../../../platform/mabeam/agents/index.ts";
import { COORDINATION_HELPERS, VARIABLES } from "../../../platform/mabeam/coordination/index.ts";
import { createVariablesMachine } from "../../../platform/mabeam/variables/index.ts";
import { guarded, nameWithDefect } from "./guarded-machine.ts";
import { ADMIN, DEFECTS } from "./names.ts";
import type { Policy } from "./policy.ts";
import { authorOf, type Body, bodyOf, signed } from "./requests.ts";
import type { SecuredState } from "./state.ts";

const SUBMITTERS = [VARIABLES, AGENT_MANAGER, ...COORDINATION_HELPERS.map(({ name }) => name)];

export function secureModules(modules: readonly Module[], policy: Policy): readonly Module[] {
  const machineName = createVariablesMachine().name;
  return modules.flatMap((module): Module | Module[] => {
    if (module.name === CONSENSUS) return withDefectiveMachine(module);
    if (module.name === LEARNER) return withCasts(module, signVote);
    if (SUBMITTERS.includes(module.name)) return withCasts(module, signSubmission);
    if (!module.name.startsWith(machineName)) return module;
    return [undefined, ...Object.values(DEFECTS)].map((defect) => {
      const machine = guarded(module.callbacks as StateMachine<SecuredState>, policy, defect);
      return { name: machine.name, callbacks: machine };
    });
  });
}

/** With the agent's own key, whatever name the vote bears. */
function signVote(request: Term, agent: AgentState): Term {
  if (!isTagged(request, "vote")) return request;
  const vote = request[1] as Body;
  return ["vote", signed({ kind: "vote", ...vote }, String(vote["agent"]), "", agent.spec.id)];
}

function signSubmission(request: Term): Term {
  if (!isTagged(request, "submit_async")) return request;
  const [, session, sequence, command] = request;
  const body = bodyOf(command);
  if (body === undefined || body["kind"] === "vote") return request;
  return request.with(3, signed(command, authorOf(body) ?? ADMIN, `${session}:${sequence}`));
}

type Handler = (ctx: Context, ...rest: never[]) => unknown;
const HANDLERS = ["handleCall", "handleCast", "handleInfo", "handleContinue"] as const;

/** The server, with everything that its handlers cast passed through `rewrite`. */
function withCasts<S>(module: Module, rewrite: (request: Term, state: S) => Term): Module {
  const callbacks = { ...module.callbacks } as Partial<Record<(typeof HANDLERS)[number], Handler>>;
  for (const name of HANDLERS) {
    const handler = callbacks[name];
    if (handler === undefined) continue;
    callbacks[name] = (ctx, ...rest) => {
      // Every handler takes the state last.
      const cast: Context["cast"] = (to, request) => ctx.cast(to, rewrite(request, rest.at(-1) as S));
      return handler(withCast(ctx, cast), ...rest);
    };
  }
  return { ...module, callbacks };
}

function withCast(ctx: Context, cast: Context["cast"]): Context {
  return new Proxy(ctx, {
    get(target, name: keyof Context) {
      const member: unknown = target[name];
      return name === "cast" ? cast : typeof member === "function" ? member.bind(target) : member;
    },
  });
}

/** A state machine has no context to ask for seeded bugs, so each is a machine of its own, chosen at start. */
function withDefectiveMachine(consensus: Module): Module {
  const inner = consensus.callbacks as ServerCallbacks<Term>;
  function init(ctx: Context, args: ConsensusArgs): unknown {
    const defect = Object.values(DEFECTS).find((id) => ctx.hasDefect(id));
    const machine = defect === undefined ? args.machine : nameWithDefect(args.machine, defect);
    return inner.init(ctx, { ...args, machine } as never);
  }
  return { ...consensus, callbacks: { ...inner, init } };
}
