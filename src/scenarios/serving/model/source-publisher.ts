/**
 * Publishes the models that other features offer. It runs on every node, and the one beside the Raft leader acts. It keeps
 * nothing: offers and registry are both on the log, so after a failover the next one comes to the same decision.
 */

import type { Context, Module, Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  handleLogMessage,
  type LogClient,
  openLog,
  submitOnce,
  tickLog,
} from "#foundation/consensus/index.ts";
import type { ModelSource } from "#mabeam/platform/index.ts";
import { MODEL_REGISTRY, SOURCE_PUBLISHER } from "./names.ts";
import { type Candidate, type Registry, whyNotWanted } from "./registry.ts";

const LOOK_EVERY_US = 250_000;

/** The state of the Raft log's machines, by their names. */
export type Machines = Readonly<Record<string, Term>>;

export function candidateOf(source: ModelSource, machines: Machines): Candidate | undefined {
  const offer = source.offer(machines[source.machine]);
  if (offer === undefined) return undefined;
  const { label, score, artifact } = offer;
  return { source: `${source.id} (${label})`, origin: source.id, artifact, score, delayUs: 0 };
}

/** Of several offers, that with the best validation score is published; of equals, the first source's. */
export function createSourcePublisher(sources: readonly ModelSource[]): Module {
  const publish = (ctx: Context, log: LogClient, machines: Machines): LogClient => {
    const [best] = sources
      .flatMap((source) => candidateOf(source, machines) ?? [])
      .filter((candidate) => whyNotWanted(machines[MODEL_REGISTRY] as Registry, candidate) === undefined)
      .sort((a, b) => (b.score ?? 0) - (a.score ?? 0));
    return best === undefined ? log : submitOnce(ctx, log, [MODEL_REGISTRY, ["publish", best]], "publish");
  };
  return defineServer<LogClient>(SOURCE_PUBLISHER, {
    init: (ctx) =>
      started(tickLog(ctx, openLog(ctx, SOURCE_PUBLISHER, { topics: [], renewUs: LOOK_EVERY_US })).log),
    handleInfo(ctx, message, before) {
      const { log = before, news } = handleLogMessage(ctx, before, message) ?? {};
      return noreply(news?.kind === "state" && log.isLeader ? publish(ctx, log, news.body as Machines) : log);
    },
  });
}
