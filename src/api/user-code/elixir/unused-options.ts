/** Finds the mistakes in the short options that only a run can show: a span that is never emitted, and a setting that is never read. */

import { nearestName, SECOND_US } from "#beam/base/index.ts";
import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import { type FeatureOptions, requestFailureOn } from "#elixir/index.ts";

/** A setting is `app.key`, or `app.*` for a whole environment. `early` is one that was read while the application started. */
type Use = "event" | "duration" | "setting" | "early" | "returned";

const USES_MAX = 200;
/** A run is judged after this time and `within_ms`. */
const GRACE_US = 2 * SECOND_US;

const USES: ObservationLog = {
  name: "option_uses",
  keysKept: 1,
  reduce(known, use) {
    const uses = (known ?? []) as readonly string[];
    return uses.includes(use as string) || uses.length >= USES_MAX ? uses : [...uses, use];
  },
};

export function recordUse(ctx: Context, use: Use, name = ""): void {
  ctx.observe(USES, 0, `${use} ${name}`);
}

const spellEvent = (name: string): string => `[:${name.replaceAll(".", ", :")}]`;

/** Sentences, each of which begins with its file and line. */
export function findUnusedOptions(given: FeatureOptions, nodes: readonly Node[]): readonly string[] {
  const { withinMs = 0 } = (given.options["requests"] ?? {}) as { readonly withinMs?: number };
  if (nodes.every(({ nowUs }) => nowUs < GRACE_US + 1_000 * withinMs)) return [];
  const byNode = readObservations<readonly string[]>(nodes, USES, 0);
  // A full list may have missed the very use that is looked for.
  if (byNode.some(({ length }) => length >= USES_MAX)) return [];
  const uses = byNode.flat();
  const list = (use: Use): readonly string[] =>
    uses.flatMap((one) => (one.startsWith(`${use} `) ? one.slice(use.length + 1) : []));
  const { perSecond, span, tuned } = given.derived;
  // Without a request that went through, nothing says what the application would emit or read.
  if (perSecond !== undefined && list("returned").length === 0) {
    const [failure] = nodes.flatMap((node) => requestFailureOn(node) ?? []);
    return failure ? [given.describe("def request", `request/0 has never succeeded: ${failure}`)] : [];
  }
  const problems = [
    ["span", span && whyNoSpan(span, perSecond === undefined, list)] as const,
    ...tuned.map((path) => [path, whyUnread(path, list)] as const),
  ];
  return problems.flatMap(([word, problem]) => (problem ? given.describe(word, problem) : []));
}

function whyNoSpan(
  span: string,
  needsStart: boolean,
  list: (use: Use) => readonly string[],
): string | undefined {
  const [events, stop] = [list("event"), `${span}.stop`];
  if (!events.includes(stop) && !events.includes(`${span}.exception`)) {
    const nearest = nearestName(
      stop,
      events.filter((one) => one !== `${span}.start`),
    );
    const hint = nearest === undefined ? "" : `; the nearest event is ${spellEvent(nearest)}`;
    return `span: ${spellEvent(stop)} has never been emitted${hint}`;
  }
  if (events.includes(stop) && !list("duration").includes(stop))
    return `span: ${spellEvent(stop)} has no measurement :duration`;
  if (!needsStart || events.includes(`${span}.start`)) return undefined;
  return `span: ${spellEvent(`${span}.start`)} has never been emitted, so no request counts as sent`;
}

function whyUnread(path: string, list: (use: Use) => readonly string[]): string | undefined {
  const [app, key] = path.split(".");
  const isAmong = (use: Use): boolean => list(use).some((one) => one === path || one === `${app}.*`);
  if (isAmong("setting")) return undefined;
  const call = `Application.get_env(:${app}, :${key})`;
  if (isAmong("early"))
    return `tune: ${call} has been read only while the application started, so no change reaches it; read it each time you use it`;
  const nearest = nearestName(path, [...list("setting"), ...list("early")]);
  return `tune: ${call} has never been read${nearest === undefined ? "" : `; the nearest that was is "${nearest}"`}`;
}
