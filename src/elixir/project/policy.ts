/**
 * A project whose `vote/2` is a voting policy. Each call runs on a node of its own, so it is a pure function of its arguments,
 * seed and time, although it may use all of Elixir.
 */

import { type Blocking, type Code, type Context, Node, type Term, withinTurn } from "#beam/kernel/index.ts";
import { externalFun } from "../runtime/closures.ts";
import { callElixir } from "../runtime/execution.ts";
import { OUTPUT_EVENT } from "../runtime/output.ts";
import { createElixirCode } from "../runtime/processes.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { binary, stringOf, textOf } from "../terms/binaries.ts";
import { floatOrAtom } from "../terms/foreign.ts";
import { type Binary, moduleText, type Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { fromPlain } from "../terms/plain-data.ts";
import type { CompiledProject } from "./compile-project.ts";

/** Carries a result out of the scratch node; it reaches no run. */
const RETURNED = "returned";

/**
 * Function calls of an Elixir voting policy between two waits.
 * @limit Your code
 */
const CALLS_MAX = 5_000_000; // library/projects/policy.ex names the number too.
/**
 * Messages and sleeps in one call of an Elixir voting policy.
 * @limit Your code
 */
const EVENTS_MAX = 2_000;

/** Plain data, of which the fields that need converting are listed. */
type Ballot = {
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
  readonly loss: Readonly<Record<string, number>> | null;
};

interface PolicyCall {
  readonly ballot: Ballot;
  readonly state: Term;
  readonly seed: number;
  readonly timeUs: number;
}

type PolicyResult = { readonly output: string; readonly ballotText: string } & (
  | {
      readonly ok: true;
      readonly decision: string;
      readonly reason: string;
      readonly state: Term;
      readonly stateText: string;
    }
  | { readonly ok: false; readonly error: string; readonly line: number; readonly report: string }
);

export interface Policy {
  readonly vote: (call: PolicyCall) => PolicyResult;
}

/** Names stay atoms, and a variable's text becomes a string. */
function ballotMap({ changes, loss, ...names }: Ballot): Term {
  const list = changes.map(({ variable, from, to }) => ({
    variable,
    from: fromPlain(from),
    to: fromPlain(to),
  }));
  const numbers = loss && Object.entries(loss).map(([name, value]) => [name, floatOrAtom(value)]);
  return { ...names, changes: listOf(list), loss: numbers && Object.fromEntries(numbers) };
}

/** A server's client function may be called `vote/2` as well. */
const STARTS = ["start/2", "start_link/0", "start_link/1", "child_spec/1", "children/0"];

function policyModulesOf({ program }: CompiledProject): string[] {
  const modules = [...program.modules.values()];
  const exporting = (key: string): string[] =>
    modules.flatMap(({ name, functions }) => (functions.get(key)?.kind === "def" ? name : []));
  return STARTS.some((key) => exporting(key).length > 0) ? [] : exporting("vote/2");
}

function placeOf(module: string, project: CompiledProject, files: readonly SourceFile[]): [string, number] {
  const { file = "", text = "" } = files.find((one) => one.file === project.files.get(module)) ?? {};
  return [
    file,
    1 +
      Math.max(
        0,
        text.split("\n").findIndex((line) => /\bdef vote\b/.test(line)),
      ),
  ];
}

function* main(ctx: Context, module: string, name: string, ...args: Term[]): Blocking<void> {
  ctx.emit(RETURNED, yield* callElixir(ctx, externalFun(module, name, args.length), args));
}

function run(
  code: Code,
  args: Tuple,
  { seed, timeUs }: Pick<PolicyCall, "seed" | "timeUs">,
): readonly [returned: Term, output: string] {
  const node = new Node({
    index: 0,
    name: "nonode@nohost",
    seed,
    code,
    traceCapacity: 128,
    containsErrors: () => true,
  });
  let [returned, bytes]: [Term, string] = [undefined, ""];
  node.onEmit = (event, data) => {
    if (event === RETURNED) returned = data;
    if (event === OUTPUT_EVENT) bytes += (data as readonly [string, Binary])[1].bytes;
  };
  withinTurn(() => {
    node.idleUntil(timeUs);
    node.boot(["policy", "main", args], 0);
    for (let events = 0; returned === undefined && events < EVENTS_MAX && node.step(); events++);
  });
  return [returned, textOf(binary(bytes))];
}

/** Undefined unless the project has a `vote/2` and nothing to start. Throws a `CompileError` if it has several. */
export function policyOf(project: CompiledProject, files: readonly SourceFile[]): Policy | undefined {
  const [module, other] = policyModulesOf(project);
  if (module === undefined) return undefined;
  const [file, line] = placeOf(other ?? module, project, files);
  if (other !== undefined) {
    const message = `a voting policy has one public vote/2, but ${moduleText(module)} and ${moduleText(other)} both do`;
    throw new CompileError("CompileError", [{ file, line, message }]);
  }
  const { program, hasExpressions } = project;
  const code = createElixirCode({ program, callsMax: CALLS_MAX }, [{ name: "policy", functions: { main } }]);
  // It loads the project's configuration, and would also run a script's expressions at every vote.
  const prepare = hasExpressions ? null : project.main;
  const place = [module, [listOf([...file].map((character) => character.codePointAt(0))), line]];
  const endless = `endless loop: vote/2 was stopped after ${EVENTS_MAX} messages, sleeps and turns`;
  const stopped = ["error", stringOf(endless), line, stringOf(`${endless}\n    ${file}:${line}`)];
  const vote: Policy["vote"] = (call) => {
    const [returned = [stringOf(""), stopped], output] = run(
      code,
      ["elixir_policy", "vote", prepare, place, ballotMap(call.ballot), call.state],
      call,
    );
    const [ballot, [kind, ...fields]] = returned as readonly [Binary, Tuple];
    const text = (index: number): string => textOf(fields[index] as Binary);
    const common = { output, ballotText: textOf(ballot) };
    return kind === "ok"
      ? {
          ...common,
          ok: true,
          decision: String(fields[0]),
          reason: text(1),
          state: fields[2],
          stateText: text(3),
        }
      : { ...common, ok: false, error: text(0), line: Number(fields[1]), report: text(2) };
  };
  return { vote };
}
