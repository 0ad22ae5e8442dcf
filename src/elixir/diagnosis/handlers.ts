/** What the source shows of each server's `handle_call/3`: where it waits, and which clauses only read the state. */

import type { Draft } from "./findings.ts";
import { EFFECT, keyOf, placeOf } from "./lines.ts";
import type { CallHandlers, Wait } from "./report.ts";
import { type Block, type CallSite, SLEEPS, type SourceFacts } from "./source-facts.ts";
import { shortList } from "./wording.ts";

export const BLOCKING_REMEDY =
  "Do the slow work outside the handler: in the caller, or in a supervised task that answers with GenServer.reply/2.";

const SLOW_CALLS =
  /^(receive|Task\.(await|yield)(_many)?|Task\.async_stream|System\.(cmd|shell)|:e?rpc\.(multi)?call|:httpc\.request|(Req|HTTPoison|Finch|Tesla)\.(get|post|put|patch|delete|request)!?)$/;
/** These usually answer at once, so only a run can show that they hold up callers. */
const SERVER_CALLS = /^((GenServer|:gen_server|:gen_statem)\.call|Agent\.(get|update|get_and_update))$/;

const isSlow = (callee: string): boolean => SLEEPS.test(callee) || SLOW_CALLS.test(callee);

/** The calls that a clause makes in its own process, also through the project's functions. Arities are not told apart. */
function callsFrom(clause: Block, facts: SourceFacts): CallSite[] {
  const blocks = new Set([clause]);
  const calls: CallSite[] = [];
  for (const block of blocks)
    for (const site of block.calls.filter(({ isInPlace }) => isInPlace)) {
      calls.push(site);
      const dot = site.callee.lastIndexOf(".");
      const module = dot < 0 ? block.module : facts.moduleNamed(site.callee.slice(0, dot));
      const name = site.callee.slice(dot + 1);
      for (const one of module?.blocks ?? []) if (one.name === name) blocks.add(one);
    }
  return calls;
}

/** Servers with the most waits and reads come first. */
export function callHandlersIn(facts: SourceFacts): CallHandlers[] {
  const weight = ({ waits, reads }: CallHandlers): number => waits.length + reads.length;
  const all = facts.modules.flatMap(({ name: server, role, blocks }): CallHandlers[] => {
    const clauses = blocks.filter(({ name, form }) => name === "handle_call" && form === "def");
    if (role !== "lib" || clauses[0] === undefined) return [];
    const waits = new Map<string, Wait>();
    const reads: number[] = [];
    for (const clause of clauses) {
      const calls = callsFrom(clause, facts);
      const own = calls.filter(({ callee }) => isSlow(callee) || SERVER_CALLS.test(callee));
      for (const site of own) waits.set(keyOf(site), { ...placeOf(site), call: site.callee });
      // A function that is a value may do anything.
      const hasEffect = calls.some(({ callee }) => EFFECT.test(`${callee}(`) || /^(apply|\.)$/.test(callee));
      if (clause.keepsState && own.length === 0 && !hasEffect) reads.push(clause.line);
    }
    return [{ ...placeOf(clauses[0]), server, clauses: clauses.length, waits: [...waits.values()], reads }];
  });
  return all.sort((a, b) => weight(b) - weight(a));
}

/**
 * A slow call in a handler of a server that all callers share. One at a line in `ranInApplication` is left out: the workload has
 * shown whether callers queue for it.
 */
export function blockingFindings(
  handlers: readonly CallHandlers[],
  facts: SourceFacts,
  ranInApplication: ReadonlySet<string>,
): Draft[] {
  return handlers.flatMap(({ server, file, waits }): Draft[] => {
    const slow = waits.filter((wait) => isSlow(wait.call) && !ranInApplication.has(keyOf(wait)));
    const first = slow.find((wait) => wait.file === file) ?? slow[0];
    if (first === undefined || facts.moduleNamed(server)?.isSingleton !== true) return [];
    const others = slow.filter((wait) => wait !== first).map(keyOf);
    const more = others.length === 0 ? "" : ` It also blocks at ${shortList(others)}.`;
    const message = `${server} blocks in ${first.call} inside handle_call/3, and all its callers share one process.${more} No workload has measured the queue.`;
    return [{ kind: "bottleneck", ...placeOf(first), message, remedy: BLOCKING_REMEDY, subject: server }];
  });
}
