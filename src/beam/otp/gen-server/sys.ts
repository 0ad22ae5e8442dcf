/**
 * The `sys` client API for debugging and maintenance (sys.erl); its requests bypass the server's callbacks. Works with every
 * behaviour built on gen_server, supervisors included. The default timeout is that of a call.
 */

import {
  type Blocking,
  type Context,
  error,
  exit,
  isTagged,
  type Mfa,
  type Pid,
  type Term,
} from "../../kernel/index.ts";
import { CALL_TIMEOUT_US, stopServer, timeoutTerm, tryAsk } from "./server-call.ts";
import { nameTerm, type ServerName } from "./server-name.ts";

export type ServerStatus = {
  /** Callback module. */
  readonly module: string;
  readonly state: Term;
  readonly parent: Pid | undefined;
  readonly status: "running" | "suspended";
};

function* ask(ctx: Context, server: ServerName, request: Term, timeoutUs?: number): Blocking<Term> {
  const answer = yield* tryAsk(ctx, server, ["system", request], timeoutUs ?? CALL_TIMEOUT_US);
  const given = timeoutUs === undefined ? [] : [timeoutTerm(timeoutUs)];
  if (!answer.ok) exit([answer.error, ["sys", request, [nameTerm(server), ...given]]]);
  const { value } = answer;
  if (isTagged(value, "error")) error(value[1]);
  return isTagged(value, "ok") ? value[1] : value;
}

export const sys = {
  /** The state of the callback module. */
  getState: (ctx: Context, server: ServerName, timeoutUs?: number) =>
    ask(ctx, server, "get_state", timeoutUs),
  /** Replaces the state with `change(state)` and returns the new state. If `change` crashes, the state is kept. */
  replaceState: (ctx: Context, server: ServerName, change: Mfa, timeoutUs?: number) =>
    ask(ctx, server, ["replace_state", change], timeoutUs),
  getStatus: (ctx: Context, server: ServerName, timeoutUs?: number) =>
    ask(ctx, server, "get_status", timeoutUs) as Blocking<Term> as Blocking<ServerStatus>,
  /** Until it is resumed the server serves system messages and its parent's exit only. */
  suspend: (ctx: Context, server: ServerName, timeoutUs?: number) => ask(ctx, server, "suspend", timeoutUs),
  resume: (ctx: Context, server: ServerName, timeoutUs?: number) => ask(ctx, server, "resume", timeoutUs),
  /** As `stopServer`. */
  terminate: stopServer,
} as const;
