/** The specification of a cluster-wide child: an OTP child specification with its own restart budget. */

import type { Mfa, Term } from "#beam/kernel/index.ts";
import type { ChildType, RestartType, Shutdown } from "#beam/otp/index.ts";

/** A placeholder in a start function's arguments, replaced by the fencing epoch of the copy being started. */
export const EPOCH_PLACEHOLDER = "$epoch";

/**
 * `id` is unique in the cluster. `start` is run on the node the child is placed on, with "$epoch" anywhere in its
 * arguments replaced. More than `intensity` crashes in `period` seconds move the child to another node.
 * `temporary` children are not started again, also not after the loss of their node.
 * With a `home` the child runs on that node whenever it is up; otherwise rendezvous hashing decides.
 */
export type ClusterChild = {
  readonly id: string;
  readonly start: Mfa;
  readonly restart?: RestartType;
  readonly shutdown?: Shutdown;
  readonly type?: ChildType;
  readonly intensity?: number;
  readonly period?: number;
  readonly home?: number;
};

const RESTARTS: readonly Term[] = [undefined, "permanent", "transient", "temporary"];

/** Why a term is not a valid specification; undefined if it is valid. */
export function childRefusal(spec: Term): string | undefined {
  if (typeof spec !== "object" || spec === null || Array.isArray(spec)) return "a record";
  const { id, start, restart, intensity, period, home } = spec as Partial<ClusterChild>;
  if (typeof id !== "string" || id === "") return "id: a text";
  if (!Array.isArray(start) || start.length !== 3 || !Array.isArray(start[2]))
    return "start: module, function, arguments";
  if (typeof start[0] !== "string" || typeof start[1] !== "string")
    return "start: names of module and function";
  if (!RESTARTS.includes(restart)) return "restart: permanent, transient or temporary";
  if (intensity !== undefined && !isCount(intensity, 0)) return "intensity: a whole number from 0";
  if (period !== undefined && !isCount(period, 1)) return "period: whole seconds from 1";
  if (home !== undefined && !isCount(home, 0)) return "home: the index of a node";
  return undefined;
}

function isCount(value: number, min: number): boolean {
  return Number.isSafeInteger(value) && value >= min;
}

/** The start function of one copy. */
export function startOf({ start }: ClusterChild, epoch: number): Mfa {
  const [module, fn, args] = start;
  return [module, fn, args.map((arg) => withEpoch(arg, epoch))];
}

function withEpoch(term: Term, epoch: number): Term {
  if (term === EPOCH_PLACEHOLDER) return epoch;
  if (Array.isArray(term)) return term.map((item: Term) => withEpoch(item, epoch));
  if (typeof term !== "object" || term === null || Object.getPrototypeOf(term) !== Object.prototype)
    return term;
  const entries = Object.entries(term as { readonly [key: string]: Term });
  return Object.fromEntries(entries.map(([key, item]) => [key, withEpoch(item, epoch)]));
}
