/** Opens a run that a background worker computed, and reports whether the replay reaches the same state hash. */

import type { Client } from "#worker/client.ts";
import type { InputRecord, Parameters, Reply } from "#worker/protocol.ts";
import { countOpenRequest, type RunStore } from "./run-store.ts";
import type { UiStore } from "./ui-store.ts";
import { writeSeconds } from "./virtual-time.ts";

export interface OpenMoment {
  readonly scenario: string;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly defects: readonly string[];
  readonly inputs: readonly InputRecord[];
  readonly atUs: number;
  readonly hash: string;
}

interface Page {
  readonly client: Pick<Client, "open">;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

/** The result of the hash comparison; `isSame` is false when the replay reached a different state. */
export interface Arrival {
  readonly isSame: boolean;
  readonly text: string;
}

/** Opens the run, paused at the moment. The selection is kept only if the scenario is the same. */
export async function openMoment(
  page: Page,
  moment: OpenMoment,
  onArrival: (arrival: Arrival) => void,
): Promise<Reply<unknown>> {
  const { client, runStore, uiStore } = page;
  const { scenario, seed, parameters, defects, inputs, atUs } = moment;
  const before = runStore.getState().assigns.run;
  countOpenRequest(runStore);
  const reply = await client.open({
    scenario,
    seed,
    inputs,
    ...(Object.keys(parameters).length === 0 ? {} : { parameters }),
    ...(defects.length === 0 ? {} : { defects }),
    seekUs: atUs,
    playing: false,
  });
  if (!reply.ok) return reply;
  if (before?.scenario !== scenario) uiStore.setState({ selection: null });
  compareOnArrival(runStore, moment, onArrival);
  return reply;
}

/** Gives up silently if the user moves on first. */
export function compareOnArrival(
  runStore: RunStore,
  { seed, scenario, atUs, hash, defects }: OpenMoment,
  onArrival: (arrival: Arrival) => void,
): void {
  const stop = runStore.subscribe(({ assigns: { run } }) => {
    if (run === undefined || run.seekPercent !== null) return;
    if (run.seed !== seed || run.scenario !== scenario) return;
    if (run.playing || run.nowUs > atUs) return stop();
    if (run.nowUs < atUs || run.hashAtUs !== atUs) return;
    stop();
    const isSame = run.hash === hash;
    const where = `Open: seed ${seed} at t ${writeSeconds(atUs)} s`;
    const planted = defects.length === 0 ? "" : ` This run has a seeded bug: ${defects.join(", ")}.`;
    const verdict = isSame
      ? `the same state as in the background worker, hash ${hash}.`
      : `but the state differs from the background worker’s, hash ${run.hash} instead of ${hash}.`;
    onArrival({ isSame, text: `${where}, ${verdict}${planted}` });
  });
}
