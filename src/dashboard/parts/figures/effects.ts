/** What a picture's action asks for, as data, and how a figure's run carries it out. */

import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { markPress } from "#beam/world/press.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import type { Action, InputRecord, Parameters, Transport } from "#worker/protocol.ts";
import { createPressMarker } from "../../state/press-marker.ts";
import type { Restart, TopicCommands } from "../picture/contract.ts";
import type { FigureSpec } from "./spec.ts";

export type Effect =
  | { readonly kind: "act"; readonly action: Action; readonly forUs: number | undefined }
  | { readonly kind: "plan"; readonly inputs: readonly InputRecord[] }
  | { readonly kind: "rerun"; readonly changes: Parameters; readonly restart: Restart | undefined }
  | { readonly kind: "transport"; readonly command: Transport };

export function commandsTo(give: (effect: Effect) => void): TopicCommands {
  const mark = createPressMarker();
  return {
    act: (action, forUs) => give({ kind: "act", action: mark(action), forUs }),
    plan: (inputs) => give({ kind: "plan", inputs: markPress(inputs) }),
    rerun: (changes, restart) => give({ kind: "rerun", changes, restart }),
    transport: (command) => give({ kind: "transport", command }),
  };
}

/** A paused run. Each method throws a sentence for the user if it is refused. */
export interface EffectTarget {
  /** Resolves to the time at which it has arrived. */
  seek(us: number): Promise<number>;
  act(action: Action, forUs: number | undefined): Promise<InputRecord>;
  /** Replaces the inputs that are still to come. */
  plan(coming: readonly InputRecord[]): Promise<unknown>;
  transport(command: Transport): Promise<unknown>;
  /** Opens this run at its start. */
  open(spec: FigureSpec): Promise<unknown>;
}

interface Before {
  /** As the figure opens. */
  readonly opening: FigureSpec;
  readonly spec: FigureSpec;
  readonly run: RunAssigns;
  /** Whether the reader has gone back in time. Their later actions are then dropped. */
  readonly isRewound: boolean;
}

/**
 * Carries out the effects at the moment of `run`. Returns the time that the run is at, and the spec with its new end: the
 * figure goes on for as long after the action as it lasts by itself. The inputs of the spec are not brought up to date.
 */
export async function applyEffects(
  effects: readonly Effect[],
  target: EffectTarget,
  { opening, run, isRewound, ...before }: Before,
): Promise<{ readonly spec: FigureSpec; readonly nowUs: number }> {
  const spanUs = opening.endUs - opening.startUs;
  let { spec } = before;
  let inputs = isRewound
    ? spec.inputs.filter((one) => opening.inputs.some((own) => own.atUs === one.atUs))
    : spec.inputs;
  let [nowUs, fromUs] = [run.nowUs, run.nowUs];
  /** Acting in the past would drop the inputs that are still to come. */
  let isPlanned = false;
  const planWith = async (added: readonly InputRecord[]): Promise<void> => {
    const hasComing = [...spec.inputs, ...inputs, ...added].some(({ atUs }) => atUs > nowUs);
    inputs = [...inputs.filter(({ atUs }) => atUs > nowUs), ...added].sort((a, b) => a.atUs - b.atUs);
    if (hasComing) await target.plan(inputs);
    isPlanned = true;
  };
  const seek = async (us: number): Promise<void> => {
    if (us === nowUs) return;
    nowUs = fromUs = await target.seek(Math.max(0, us));
    isPlanned = false;
  };
  for (const effect of effects) {
    if (effect.kind === "act") {
      if (!isPlanned) await planWith([]);
      nowUs = (await target.act(effect.action, effect.forUs)).atUs;
    } else if (effect.kind === "plan") {
      await seek((effect.inputs[0]?.atUs ?? nowUs + 1) - 1);
      await planWith(effect.inputs);
    } else if (effect.kind === "rerun") {
      const parameters = overridesIn(run.parameterSpecs, { ...run.parameters, ...effect.changes });
      spec = { ...opening, params: spec.params, defects: spec.defects, ...effect.restart, parameters };
      await target.open(spec);
      [nowUs, fromUs, inputs, isPlanned] = [spec.startUs, spec.startUs, spec.inputs, true];
    } else if (effect.command.kind === "seek") await seek(effect.command.us);
    else if (effect.command.kind === "step_time") await seek(nowUs + effect.command.us);
    else if (effect.command.kind === "run_until")
      spec = { ...spec, endUs: Math.max(spec.endUs, effect.command.us) };
    else if (effect.command.kind !== "play") await target.transport(effect.command);
  }
  const range = { startUs: Math.min(spec.startUs, fromUs), endUs: Math.max(spec.endUs, fromUs + spanUs) };
  return { spec: { ...spec, ...range }, nowUs };
}
