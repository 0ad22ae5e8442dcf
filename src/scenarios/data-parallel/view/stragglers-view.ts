/** What each worker has done lately, read from the messages between it and its parameter server. */

import { EVENT_KIND, isTagged, type Node } from "#beam/kernel/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { LiveView } from "#worker/live-view.ts";
import { type Delivery, gradientsNeeded } from "../model/gathering.ts";
import { PARAMETER_SERVER, readTraining, type TrainingReading, workerName } from "../model/index.ts";
import { STEP_US, WORKERS } from "../model/team.ts";
import type { StragglerParameters } from "../scenarios/straggler.ts";

/** A checkpoint keeps only the newest records of a trace, and those of the busiest mode must reach this far back. */
const WINDOW_US = 1_200_000;

/** The time in which a worker computed one gradient, cut to the window. */
export interface Batch {
  readonly fromUs: number;
  readonly toUs: number;
  readonly isSlow: boolean;
  readonly isDiscarded: boolean;
}

export interface WorkerLane {
  readonly isUp: boolean;
  readonly isStraggler: boolean;
  readonly batches: readonly Batch[];
}

export interface ModeRow extends Pick<TrainingReading, "way" | "accuracy" | "stalenessP95"> {
  readonly workers: readonly WorkerLane[];
  /** When the server changed the weights. */
  readonly updatesUs: readonly number[];
}

export interface StragglersAssigns {
  readonly fromUs: number;
  readonly windowUs: number;
  /** Those whose server is running. */
  readonly modes: readonly ModeRow[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly stragglers: StragglersAssigns;
  }
}

export function createStragglersView(): LiveView<"stragglers"> {
  return {
    name: "stragglers",
    render({ world: { nodes, nowUs, parameters } }) {
      const fromUs = Math.max(0, nowUs - WINDOW_US);
      const { slowWorkers = 0, slowFactor = 1 } = parameters as StragglerParameters;
      const stragglers = slowFactor > 1 ? slowWorkers : 0;
      const modes = nodes.flatMap((node) => modeOf(node, { fromUs, toUs: nowUs }, stragglers) ?? []);
      return { fromUs, windowUs: WINDOW_US, modes };
    },
  };
}

type Span = Pick<Batch, "fromUs" | "toUs">;

function modeOf(node: Node, window: Span, stragglers: number): ModeRow | undefined {
  const server = processAt(node, PARAMETER_SERVER);
  const reading = server && readTraining(server);
  if (reading === undefined) return undefined;
  const { way, accuracy, stalenessP95 } = reading;
  const { pushes, fedUs, updatesUs } = readMessages(node, reading);
  const workers = Array.from({ length: WORKERS }, (_, worker): WorkerLane => {
    const process = processAt(node, workerName(worker));
    const isStraggler = worker < stragglers;
    const sinceUs = process?.busy ? (fedUs.get(process.pid.serial) ?? window.fromUs) : undefined;
    const running = sinceUs === undefined ? [] : [{ fromUs: sinceUs, toUs: window.toUs, isDiscarded: false }];
    const batches = [...pushes.filter((push) => push.worker === worker), ...running]
      .filter(({ toUs }) => toUs > window.fromUs)
      .map(({ fromUs, toUs, isDiscarded }) => ({
        fromUs: Math.max(fromUs, window.fromUs),
        toUs,
        isSlow: isStraggler || toUs - fromUs > STEP_US,
        isDiscarded,
      }));
    return { isUp: process !== undefined, isStraggler, batches };
  });
  return { way, accuracy, stalenessP95, workers, updatesUs: updatesUs.filter((us) => us > window.fromUs) };
}

/** A batch lasts from a worker's weights to its push. Weights of a higher version tell of an update. */
function readMessages({ trace }: Node, { way }: TrainingReading) {
  const pushes: (Span & { readonly worker: number; readonly isDiscarded: boolean })[] = [];
  const fedUs = new Map<number, number>();
  const updatesUs: number[] = [];
  let [newest, gathered] = [Number.NaN, 0];
  for (let seq = trace.oldest(); seq <= trace.seq; seq++) {
    const record = trace.read(seq);
    if (record?.kind !== EVENT_KIND.message) continue;
    const { payload, timeUs, actor, peer } = record;
    if (isTagged(payload, "weights")) {
      const version = payload[1] as number;
      if (version > newest) updatesUs.push(timeUs);
      if (version !== newest) [newest, gathered] = [version, 0];
      fedUs.set(actor, timeUs);
    } else if (isTagged(payload, "$gen_cast") && isTagged(payload[1], "push")) {
      const { worker, version } = payload[1][1] as Delivery<unknown>;
      const isLate = version < newest || ++gathered > gradientsNeeded(way, WORKERS);
      const isDiscarded = way !== "asynchronous" && isLate;
      pushes.push({ worker, fromUs: fedUs.get(peer) ?? 0, toUs: timeUs, isDiscarded });
    }
  }
  return { pushes, fedUs, updatesUs };
}
