/** The dashboard's open run in the terms of a figure. */

import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { markPress } from "#beam/world/press.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { arriveAt, untilState } from "../../state/arrival.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { reopenWith } from "../../state/reopen-with.ts";
import type { Session } from "../../state/session.ts";
import { isLocked } from "../../state/ui-store.ts";
import type { TopicCommands, TopicParts } from "../picture/contract.ts";
import type { FigureMoment } from "./handle.ts";
import { type FigureSpec, figureSpec, SPAN_US } from "./spec.ts";

/** A story begins this long before the first intervention. */
const LEAD_US = 500_000;

/** The open run and page, from the present moment on. */
export function specOfDashboard(session: Session, run: RunAssigns): FigureSpec {
  const { lens: page, params } = uiStore.getState();
  const { scenario, seed, defects, nowUs, speed } = run;
  const parameters = session.client.settings().parameters ?? {};
  const range = {
    startUs: nowUs,
    endUs: nowUs + Math.round(SPAN_US * Math.min(1, speed)),
    speed: Number.isFinite(speed) ? speed : 1,
  };
  return {
    scenario,
    seed,
    parameters,
    defects,
    inputs: session.client.inputs(),
    page,
    params: params[page] ?? {},
    ...range,
  };
}

/** The story runs from before the first intervention until now, or until the last has had its effect. Without one, it is what comes next. */
export function storyOfDashboard(
  session: Session,
  run: RunAssigns,
): Pick<FigureMoment, "spec" | "isUntouched" | "presses"> {
  const spec = specOfDashboard(session, run);
  const [first, last] = [spec.inputs[0], spec.inputs.at(-1)];
  if (first === undefined || last === undefined) {
    // A primary button may also have restarted the run with other parameters.
    const { parameters } = figureSpec({ scenario: run.scenario });
    const isPreset = Object.entries(spec.parameters).every(([name, value]) => parameters[name] === value);
    return { spec, presses: [], isUntouched: isPreset && spec.defects.length === 0 };
  }
  const startUs = Math.min(run.nowUs, Math.max(0, first.atUs - LEAD_US));
  const endUs = Math.max(run.nowUs, last.atUs + spec.endUs - spec.startUs);
  return { spec: { ...spec, startUs, endUs }, presses: [], isUntouched: false };
}

export function momentOfDashboard(session: Session, run: RunAssigns, topic: TopicParts): FigureMoment {
  return {
    ...storyOfDashboard(session, run),
    opening: specOfDashboard(session, run),
    nowUs: run.nowUs,
    outcome: topic.outcome,
    steps: topic.steps ?? [],
  };
}

/** `run` is the moment that the picture shows. */
export function commandsOnDashboard(session: Session, run: RunAssigns): TopicCommands {
  return {
    act: (action, forUs) => void (forUs === undefined ? session.act(action) : session.act(action, forUs)),
    // A worker that fails meanwhile is reported by the connection's status.
    plan: (inputs) => void plan(session, markPress(inputs), run.nowUs).catch(() => undefined),
    transport: (command) => void session.transport(command),
    rerun(changes, restart) {
      if (restart === undefined) return void reopenWith(session, changes);
      if (isLocked(uiStore, "scenario")) return;
      const { scenario, seed, defects } = run;
      const view = { lens: uiStore.getState().lens, selection: null, atUs: null, untilUs: null, speed: null };
      const parameters = overridesIn(run.parameterSpecs, { ...run.parameters, ...changes });
      void session.openLink({ scenario, seed, ...view, parameters, defects, inputs: [], ...restart }, true);
    },
  };
}

/** A playing run is ahead of the picture. Inputs for "now" are delayed by that much, because going back would open a branch. */
async function plan(session: Session, inputs: readonly InputRecord[], shownUs: number): Promise<void> {
  const bound = bindToRun(session);
  const [first] = inputs;
  if (first === undefined || isLocked(uiStore, "faults")) return;
  const isForNow = first.atUs === shownUs + 1;
  if (!isForNow && isLocked(uiStore, "time")) return;
  await bound.transport({ kind: "pause" });
  if (!isForNow) await arriveAt(runStore, first.atUs - 1, bound.transport);
  const { assigns } = await untilState(runStore, (state) => state.assigns.run?.playing === false);
  const nowUs = assigns.run?.nowUs ?? shownUs;
  const delayUs = Math.max(0, nowUs + 1 - first.atUs);
  const isPast = nowUs < (assigns.timeline?.frontierUs ?? 0);
  const kept = isPast ? [] : bound.client.inputs().filter(({ atUs }) => atUs > nowUs);
  const coming = [...kept, ...inputs.map((input) => ({ ...input, atUs: input.atUs + delayUs }))];
  if (await bound.plan(coming.sort((a, b) => a.atUs - b.atUs))) await bound.transport({ kind: "play" });
}
