/** Child specifications and supervisor flags, between OTP's form and the engine's, whose lists are tuples and whose keys are in camel case. */

import { type Context, exit, findFunction, isTagged, type Mfa, type Term } from "#beam/kernel/index.ts";
import {
  type AutoShutdown,
  type Checked,
  type Child,
  checkFlags,
  OTP_ADAPTER,
  refused,
  supervisor,
} from "#beam/otp/index.ts";
import { adopted } from "../terms/foreign.ts";
import { isMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";

/** In the order of the old tuple form, which lacks the last. */
const SPEC_KEYS = ["id", "start", "restart", "shutdown", "type", "modules", "significant"];

/** The engine would take `nil` for the default. */
const NIL_ERRORS = [
  ["restart", "invalid_restart_type"],
  ["significant", "invalid_significant"],
  ["type", "invalid_child_type"],
  ["shutdown", "invalid_shutdown"],
] as const;

/** The engine has modules of these names too, whose start functions take other arguments. */
const BEHAVIOURS: readonly Term[] = ["gen_server", "gen_statem", "supervisor"];
/** It makes the calls that the engine must not look up itself. Its arguments are the module, the name and the call's own. */
const APPLIER = [OTP_ADAPTER, "start"] as const;

function convertStart(ctx: Context, start: Term): Mfa | undefined {
  const [module, name, list] = isTuple(start) && start.length === 3 ? start : [];
  const args = itemsOf(list);
  if (typeof module !== "string" || typeof name !== "string" || args === undefined) return undefined;
  const isDirect = !BEHAVIOURS.includes(module) && findFunction(ctx.code, module, name) !== undefined;
  return isDirect ? [module, name, args] : [...APPLIER, [module, name, ...args]];
}

/** `{module, function, arguments}` of a child, with the arguments as an array. */
export function readStart({ start }: Pick<Child, "start">): readonly [Term, Term, Tuple] {
  const [module, name, args] = start;
  return module === OTP_ADAPTER ? [args[0], args[1], args.slice(2)] : [module, name, adopted(args) as Tuple];
}

/** Refuses only what the engine would accept or misquote. */
function convertSpec(ctx: Context, spec: Term): Checked<Term> {
  const isOld = isTuple(spec) && spec.length === 6;
  if (!isOld && !isMap(spec)) return refused(["invalid_child_spec", spec]);
  const fields = Object.fromEntries(
    SPEC_KEYS.map((key, at) => [key, isMap(spec) ? mapGet(spec, key) : (spec as Tuple)[at]]),
  );
  if (fields["id"] === undefined) return refused("missing_id");
  if (fields["start"] === undefined) return refused("missing_start");
  const start = convertStart(ctx, fields["start"]);
  if (start === undefined) return refused(["invalid_mfa", fields["start"]]);
  for (const [key, reason] of NIL_ERRORS) if (fields[key] === null) return refused([reason, null]);
  const { modules: given = listOf([(fields["start"] as Tuple)[0]]) } = fields;
  const modules = given === "dynamic" ? given : itemsOf(given);
  if (modules === undefined) return refused(["invalid_modules", given]);
  return { ok: true, value: { ...fields, start, modules } };
}

/** The children that OTP's specifications describe, or OTP's reason for refusing them. */
export function checkChildSpecs(ctx: Context, specs: Tuple, autoShutdown: Term): Checked<readonly Child[]> {
  const converted = specs.map((spec) => convertSpec(ctx, spec));
  const wrong = converted.findIndex(({ ok }) => !ok);
  const valid = converted
    .slice(0, wrong < 0 ? undefined : wrong)
    .flatMap((one) => (one.ok ? [one.value] : []));
  const checked = supervisor.checkChildSpecs(valid, autoShutdown as AutoShutdown | undefined);
  if (checked.ok) return wrong < 0 ? checked : (converted[wrong] as Checked<never>);
  const { error } = checked;
  return refused(isTagged(error, "bad_combination") ? [error[0], listOf(error[1] as Tuple)] : error);
}

function convertFlags(given: Term): Checked<Term> {
  const isOld = isTuple(given) && given.length === 3;
  if (!isOld && !isMap(given)) return refused(["invalid_type", given]);
  const keys = ["strategy", "intensity", "period", "auto_shutdown"];
  const values = isMap(given) ? keys.map((key) => mapGet(given, key)) : (given as Tuple);
  if (values.includes(null)) return refused([`invalid_${keys[values.indexOf(null)]}`, null]);
  const [strategy, intensity, period, autoShutdown] = values;
  return checkFlags({ strategy, intensity, period, autoShutdown });
}

/** What a supervisor's `init/1` has returned, for the engine. It exits with OTP's reason if flags or children are wrong. */
export function convertInit(ctx: Context, result: Term): Term {
  if (!isTagged(result, "ok") || !isTuple(result[1]) || result[1].length !== 2) return result;
  const [given, list] = result[1];
  const flags = convertFlags(given);
  if (!flags.ok) exit(["supervisor_data", flags.error]);
  const { strategy, autoShutdown } = flags.value as Record<string, Term>;
  const specs = itemsOf(list);
  if (strategy === "simple_one_for_one" && specs?.length !== 1) exit(["bad_start_spec", list]);
  if (specs === undefined) {
    const args = listOf([list, EMPTY, {}, autoShutdown]);
    exit(["function_clause", listOf([["supervisor", "check_startspec", args, EMPTY]])]);
  }
  const children = checkChildSpecs(ctx, specs, autoShutdown);
  if (!children.ok) exit(["start_spec", children.error]);
  return ["ok", [flags.value, children.value]];
}

export function showStart(child: Pick<Child, "start">): Tuple {
  const [module, name, args] = readStart(child);
  return [module, name, listOf(args)];
}

/** A TypeScript child is started through its behaviour, with its own module as the first argument. */
export function showModules({ start: [module, , args], modules }: Pick<Child, "start" | "modules">): Term {
  if (modules === "dynamic") return modules;
  return listOf(BEHAVIOURS.includes(module) && typeof args[0] === "string" ? [args[0]] : modules);
}

/** The `child` record of supervisor.erl. */
export function showChild(child: Child): Term {
  const { id, restart, significant, shutdown, type, pid = "undefined" } = child;
  const shownPid = child.restarting ? ["restarting", pid] : pid;
  return ["child", shownPid, id, showStart(child), restart, significant, shutdown, type, showModules(child)];
}
