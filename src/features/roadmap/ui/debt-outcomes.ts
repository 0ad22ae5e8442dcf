/** The news of each debt on the running system, in one sentence. */

import { sumBy } from "../../../engine/numeric/index.ts";
import type { CallsReading, HotCallReading } from "../../../platform/cluster/index.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import type { RegistryData, TestsData } from "../view/assigns.ts";

/** A few requests are always under way, or refused before they reach a backend. */
const UNROUTED_SHARE_MAX = 0.25;

export function isMigrating({ backends }: RegistryData): boolean {
  return backends.some(({ status }) => status?.migration && status.migration.phase !== "cut_over");
}

export function registryOutcome(data: RegistryData): TopicOutcome {
  const { drills } = data;
  const statuses = data.backends.flatMap(({ status }) => status ?? []);
  const legacy = statuses.filter(({ active }) => active === "legacy").length;
  const sick = statuses.filter(({ health }) => health.status !== "healthy").length;
  const failed = drills.filter(({ isReproduced }) => isReproduced);
  const share = (count: number): string => `${count} of ${counted(statuses.length, "node")}`;
  if (isMigrating(data))
    return { tone: "pending", text: "The names are moving to another store, while lookups go on." };
  if (failed[0] !== undefined) {
    const text = `The registry failed ${failed.length} of ${counted(drills.length, "drill")}: ${failed[0].symptom}.`;
    return { tone: "bad", text };
  }
  if (legacy > 0)
    return {
      tone: "warning",
      text: `On ${share(legacy)} the registry ignores its backend and uses two stores.`,
    };
  const requests = sumBy(statuses, (status) => status.requests);
  const unrouted =
    requests - sumBy(statuses, ({ delegated, operations }) => delegated + (operations.legacy ?? 0));
  if (unrouted > UNROUTED_SHARE_MAX * requests)
    return { tone: "bad", text: `${unrouted} of ${counted(requests, "request")} never reached a backend.` };
  if (sick > 0) return { tone: "warning", text: `On ${share(sick)} the registry's backend is not healthy.` };
  if (drills.length > 0)
    return {
      tone: "good",
      text: `The registry passed ${counted(drills.length, "drill")}, because one store decides who has a name.`,
    };
  return {
    tone: "neutral",
    text: `On ${share(statuses.length)} every registry operation goes through one backend.`,
  };
}

/** The label of the servers that the fixture suite starts. */
export const TEST_SERVER = "test_fixture";

export function supervisionOutcome({ census, queue, fixture }: TestsData): TopicOutcome {
  const orphans = census.flatMap((node) => node.orphans);
  const processes = sumBy(census, (node) => node.processes);
  const leaked = orphans.filter((label) => label === TEST_SERVER).length;
  if (queue.some(({ suite }) => suite === "fixture"))
    return { tone: "pending", text: "The tests are running. Each starts a server and looks it up by name." };
  if (fixture !== null) {
    const { runs = 0, failures = 0 } = fixture.figures;
    const verdict = failures === 0 ? `All ${runs} tests passed` : `${failures} of ${runs} tests failed`;
    if (leaked === 0)
      return {
        tone: failures === 0 ? "good" : "bad",
        text: `${verdict}, and their supervisors stopped every server that they started.`,
      };
    const text = `${verdict}. Tests without a supervisor have left ${counted(leaked, "server")} running.`;
    return { tone: failures === 0 ? "warning" : "bad", text };
  }
  if (orphans.length === 0)
    return {
      tone: "neutral",
      text: `All ${processes} processes are supervised: none can die or leak unnoticed.`,
    };
  const text = `No supervisor watches ${orphans.length} of ${processes} processes: they can die or leak unnoticed.`;
  return { tone: "warning", text };
}

/** The p99 of its callers' waits in the way that it runs now; null before the first such call. */
function waitMsOf({ isCured, cured, blocking }: HotCallReading): number | null {
  return (isCured ? cured : blocking).p99Ms;
}

export function callsOutcome({ hotCalls }: CallsReading): TopicOutcome {
  const blocking = hotCalls.filter(({ isCured }) => !isCured);
  const [failing] = hotCalls.filter(
    ({ results }) => results.failures > 0 && results.failures === results.count,
  );
  if (failing !== undefined)
    return {
      tone: "bad",
      text: `“${failing.operation}” has had no result in ${counted(failing.results.count, "recent call")}.`,
    };
  if (blocking.length === 0)
    return {
      tone: "neutral",
      text: `None of the ${hotCalls.length} hot calls makes its callers queue at a server.`,
    };
  const share = `${blocking.length} of ${hotCalls.length} hot calls ${blocking.length === 1 ? "blocks its" : "block their"} callers.`;
  const [worst] = blocking.toSorted((a, b) => (waitMsOf(b) ?? 0) - (waitMsOf(a) ?? 0));
  const waitMs = worst && waitMsOf(worst);
  const longest = waitMs
    ? ` “${worst.operation}” waits longest: ${formatDuration(Math.round(1_000 * waitMs))}.`
    : "";
  return { tone: "warning", text: share + longest };
}
