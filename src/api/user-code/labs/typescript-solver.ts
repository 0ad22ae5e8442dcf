/** A solution in TypeScript, as a lab runs it. */

import { type Conversions, RUNS, type Solver } from "#analysis/labs/lab.ts";
import { fail } from "#analysis/labs/lab-process.ts";
import {
  type Blocking,
  type Context,
  isBlocking,
  type Module,
  Pid,
  Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { OTP_MODULES } from "#beam/otp/index.ts";
import type { Solution } from "../../define-lab.ts";
import { CodeError } from "../code-error.ts";
import { mapCallbacks } from "../modules.ts";

/** The same limits as for Elixir's terms. */
const DEPTH_MAX = 32;
const PARTS_MAX = 20_000;
const TEXT_LENGTH_MAX = 200;

/** A copy that has only what a solution in Elixir could send too. Undefined for a term that is too large. */
function plainCopy(term: Term): Term {
  let parts = 0;
  const copy = (part: unknown, depth: number): Term => {
    if (depth > DEPTH_MAX) parts = PARTS_MAX;
    if (++parts > PARTS_MAX || part === undefined || part === null) return null;
    if (part instanceof Pid || part instanceof Ref) return part;
    if (["string", "number", "boolean"].includes(typeof part)) return part as Term;
    if (typeof part !== "object") return `#${typeof part}`;
    if (Array.isArray(part) || ArrayBuffer.isView(part))
      return Array.from(part as readonly unknown[], (item) => copy(item, depth + 1));
    return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, copy(value, depth + 1)]));
  };
  const plain = copy(term, 0);
  return parts > PARTS_MAX ? undefined : plain;
}

function sourceOf(plain: Term): string {
  if (typeof plain === "string") return JSON.stringify(plain);
  if (Array.isArray(plain)) return `[${plain.map(sourceOf).join(", ")}]`;
  if (typeof plain !== "object" || plain === null || plain instanceof Pid || plain instanceof Ref)
    return String(plain);
  const fields = Object.entries(plain).map(([key, value]) => `${key}: ${sourceOf(value)}`);
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}

export function format(term: Term): string {
  const plain = plainCopy(term);
  const text = plain === undefined ? "a very large value" : sourceOf(plain);
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}

function failOnError(ctx: Context, thrown: unknown): never {
  if (!(thrown instanceof CodeError)) throw thrown;
  return fail(ctx, RUNS.id, `The solution threw an error on ${ctx.nodeName}: ${thrown.message}`);
}

function* containRest(ctx: Context, rest: Blocking<unknown>): Blocking<unknown> {
  try {
    return yield* rest;
  } catch (thrown) {
    return failOnError(ctx, thrown);
  }
}

/** An exception fails the check `runs` instead of the whole simulation, so that the run can be opened there and rewound. */
function contained(module: Module): Module {
  return mapCallbacks(module, (callback) => (ctx: Context, ...args: unknown[]) => {
    try {
      const result = callback(ctx, ...args);
      return isBlocking(result) ? containRest(ctx, result) : result;
    } catch (thrown) {
      return failOnError(ctx, thrown);
    }
  });
}

/** The other fields of a module, such as `nodeName` and `timing`, would also apply to the lab's processes. */
function withOnlyCode({ name, functions, loop, callbacks }: Module): Module {
  return { name, ...(functions && { functions }), ...(loop && { loop }), ...(callbacks && { callbacks }) };
}

export const TYPESCRIPT_CONVERSIONS: Conversions = { fromLab: (term) => term, toLab: plainCopy, format };

export function typescriptSolver({ modules, start }: Solution): Solver {
  const names = [...OTP_MODULES, ...modules].map(({ name }) => name);
  return {
    modules: [...OTP_MODULES, ...modules.map(withOnlyCode).map(contained)],
    start(config) {
      const mfa = start(config as never)?.start;
      if (!Array.isArray(mfa)) throw new Error("start must return serverChild(…) or supervisorChild(…)");
      const module = mfa[1] === "start_link" && typeof mfa[2][0] === "string" ? mfa[2][0] : mfa[0];
      if (names.includes(module)) return mfa as never;
      throw new Error(`add "${module}" to the modules of defineSolution`);
    },
    ...TYPESCRIPT_CONVERSIONS,
    scenario: { laterProcesses: modules.map(({ name }) => name) },
  };
}
