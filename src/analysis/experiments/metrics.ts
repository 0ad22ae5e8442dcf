/**
 * Reads the metrics of a run. Counts come from domain events, which survive a node crash; the rest is read from the current
 * world.
 *
 * Invariant: a reader is created with its run and sees every event, because the event log drops old ones.
 */

import { assert } from "../../engine/base/index.ts";
import type { EventName } from "../../engine/kernel/index.ts";
import { hidesModel } from "../../platform/cluster/index.ts";
import { readServer } from "../../platform/foundation/consensus/index.ts";
import type { Run } from "../run/run.ts";
import { takeSample } from "../run/samples.ts";
import type { Figures } from "./metric-list.ts";

const US_PER_MS = 1_000;
/** Accuracy is a share to four decimals: 0.9123 is 91.23 %. */
const SHARE_STEPS = 10_000;

export class MetricReader {
  readonly #run: Run;
  readonly #counts = new Map<string, number>();
  #firstLeaderUs: number | null = null;
  #hasLog = false;

  constructor(run: Run) {
    this.#run = run;
    assert(run.domain.count === 0, "figures are read from the beginning of a run");
    run.onDomainEvent = ({ name, atUs }) => {
      this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
      if (name === "raft.leader_elected") this.#firstLeaderUs ??= atUs;
    };
  }

  /** Notes whether there is a replicated log: at the end all of its servers may be down. */
  look(): void {
    this.#hasLog ||= this.#run.world.nodes.some((node) => readServer(node) !== undefined);
  }

  figures(): Figures {
    this.look();
    const { world, scoreboard } = this.#run;
    const sample = takeSample(world, scoreboard.accuracy());
    const hasModel = !hidesModel(world.nodes);
    const accuracy = hasModel ? sample.accuracy : undefined;
    const count = (name: EventName): number => this.#counts.get(name) ?? 0;
    const ofLog = (value: number): number | null => (this.#hasLog ? value : null);
    const hasTasks = count("agent.started") > 0 && hasModel;
    return {
      accuracy: accuracy === undefined ? null : Math.round(accuracy.mean * SHARE_STEPS) / 100,
      committed: ofLog(sample.committed),
      activated: ofLog(count("variables.activated")),
      first_leader: this.#firstLeaderUs === null ? null : this.#firstLeaderUs / US_PER_MS,
      elections: ofLog(count("raft.election_started")),
      leaders: ofLog(count("raft.leader_elected")),
      restarts: count("otp.child_restarted"),
      tasks: hasTasks ? count("agent.task_finished") : null,
      sent: world.nodes.length > 1 ? sample.messagesSent : null,
      lost: world.nodes.length > 1 ? sample.messagesLost : null,
      waiting: sample.mailboxTotal,
      processes: sample.processes,
      events: sample.events,
    };
  }
}
