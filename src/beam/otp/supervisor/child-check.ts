/**
 * Validates child specifications, with OTP's defaults and error reasons (supervisor.erl: check_childspec).
 *
 * Specifications arrive as arbitrary terms from callbacks and callers, so every field is checked.
 */

import { formatTerm, type Mfa, Rows, type Term } from "../../kernel/index.ts";
import { sameTerm } from "../same-term.ts";
import {
  AUTO_SHUTDOWNS,
  type AutoShutdown,
  type Child,
  type Modules,
  type RestartType,
  type Shutdown,
} from "./child-spec.ts";
import { isRestartDelay } from "./restart-delay.ts";

export type Checked<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: Term };

type Fields = { readonly [key: string]: Term };

/** The child a specification describes, or why it is refused. */
export function checkChildSpec(given: Term, autoShutdown: AutoShutdown | undefined): Checked<Child> {
  const spec = asFields(given);
  if (!isFields(spec)) return refused(["invalid_child_spec", spec]);
  const restart = spec["restart"] ?? "permanent";
  const type = spec["type"] ?? "worker";
  const significant = spec["significant"] ?? false;
  const shutdown = spec["shutdown"] ?? (type === "supervisor" ? "infinity" : 5000);
  const { id, start } = spec;
  if (id === undefined) return refused("missing_id");
  if (start === undefined) return refused("missing_start");
  if (!isMfa(start)) return refused(["invalid_mfa", start]);
  if (restart !== "permanent" && restart !== "transient" && restart !== "temporary") {
    return refused(["invalid_restart_type", restart]);
  }
  const misfit = significantMisfit(significant, restart, autoShutdown);
  if (misfit !== undefined) return refused(misfit);
  if (type !== "worker" && type !== "supervisor") return refused(["invalid_child_type", type]);
  if (!isShutdown(shutdown)) return refused(["invalid_shutdown", shutdown]);
  const modules = spec["modules"] ?? onlyModule(start[0]);
  const misnamed = wrongModules(modules);
  if (misnamed !== undefined) return refused(misnamed);
  const { restartDelay } = spec;
  if (!isRestartDelay(restartDelay)) return refused(["invalid_restart_delay", restartDelay]);
  const child: Child = {
    id,
    start,
    restart,
    shutdown,
    type,
    significant: significant === true,
    modules: modules as Modules,
    pid: undefined,
    restarting: false,
    restarts: 0,
    lastExit: undefined,
    restartDelay,
    backOff: undefined,
  };
  return { ok: true, value: child };
}

/** Caches the last result of `onlyModule`, because long runs of children share one module. */
let lastModules: readonly [string] = [""];

function onlyModule(module: string): readonly [string] {
  if (lastModules[0] !== module) lastModules = [module];
  return lastModules;
}

/** Converts a legacy six-element tuple specification to the map form. */
function asFields(spec: Term): Term {
  if (!Array.isArray(spec) || spec.length !== 6) return spec;
  const [id, start, restart, shutdown, type, modules] = spec as readonly Term[];
  return { id, start, restart, shutdown, type, modules };
}

/** Validates a list of specifications and returns the children in order. Duplicate ids are rejected. */
export function checkChildSpecs(specs: Term, autoShutdown: AutoShutdown | undefined): Checked<Child[]> {
  if (!Array.isArray(specs)) return refused(["invalid_child_spec", specs]);
  const children: Child[] = [];
  const isNew = newIds();
  for (const spec of specs as readonly Term[]) {
    const checked = checkChildSpec(spec, autoShutdown);
    if (!checked.ok) return checked;
    const { id } = checked.value;
    if (!isNew(id)) return refused(["duplicate_child_name", id]);
    children.push(checked.value);
  }
  return { ok: true, value: children };
}

/** Returns a predicate that is true the first time it sees an id. Tuples and maps are compared structurally. */
function newIds(): (id: Term) => boolean {
  const scalars = new Rows<true>();
  const byText = new Map<string, readonly Term[]>();
  return (id) => {
    if (typeof id === "number" || typeof id === "string") return scalars.setNew(id, true);
    // Only the text before the first map is used, because a map's keys may come in any order.
    const text = formatTerm(id, Number.POSITIVE_INFINITY).split("%")[0] as string;
    const alike = byText.get(text) ?? [];
    byText.set(text, [...alike, id]);
    return !alike.some((other) => sameTerm(other, id));
  };
}

/** supervisor:check_childspecs, for a supervisor with this `autoShutdown`, or for any supervisor if it is undefined. */
export function checkSpecs(specs: Term, autoShutdown?: AutoShutdown): Checked<readonly Child[]> {
  const isKnown = autoShutdown === undefined || AUTO_SHUTDOWNS.includes(autoShutdown);
  return isKnown ? checkChildSpecs(specs, autoShutdown) : refused(["badarg", autoShutdown]);
}

function significantMisfit(
  significant: Term,
  restart: RestartType,
  autoShutdown: AutoShutdown | undefined,
): Term {
  if (typeof significant !== "boolean") return ["invalid_significant", significant];
  if (!significant) return undefined;
  const clash = autoShutdown === "never" ? ["auto_shutdown", "never"] : ["restart", restart];
  const isFine = autoShutdown !== "never" && restart !== "permanent";
  return isFine ? undefined : ["bad_combination", [clash, ["significant", true]]];
}

function wrongModules(modules: Term): Term {
  if (modules === "dynamic") return undefined;
  if (!Array.isArray(modules)) return ["invalid_modules", modules];
  const wrong = (modules as readonly Term[]).find((one) => typeof one !== "string");
  return wrong === undefined ? undefined : ["invalid_module", wrong];
}

function isShutdown(value: Term): value is Shutdown {
  if (value === "brutal_kill" || value === "infinity") return true;
  return typeof value === "number" && Number.isInteger(value) && value >= 0;
}

export function isMfa(value: Term): value is Mfa {
  return (
    Array.isArray(value) &&
    value.length === 3 &&
    typeof value[0] === "string" &&
    typeof value[1] === "string" &&
    Array.isArray(value[2])
  );
}

export function isFields(value: Term): value is Fields {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

export function refused(error: Term): { readonly ok: false; readonly error: Term } {
  return { ok: false, error };
}
