/** A figure's story on a private run, from which slides and videos are drawn. The run on the screen is not touched. */

/**
 * A figure's story is the range of its scrubber. On the dashboard it runs from just before the first intervention until
 * now, and at least until {@value ../../parts/figures/spec.ts#SPAN_US} after the last one; less at a lower speed. If you have not
 * acted yet, it begins with a press of the primary button.
 *
 * A figure with **Next message** has a step wherever that button stops, for the first {@value MESSAGES_MAX} presses.
 * The Messages picture of your own agents has one for each step of the protocol, with the same limit. It begins with the steps that the
 * picture already shows, and presses no button.
 * Otherwise the steps are those that the picture names, or else each action and each change of the outcome sentence,
 * {@value STEPS_MAX} at most. A video plays at the run's speed, but gives each step at least
 * {@value story-files.ts#STEP_MIN_S} s, and speeds up a story of more than {@value story-files.ts#MOTION_MAX_S} s.
 *
 * Slides and videos are drawn frame by frame from a second copy of the run, so they come out the same on a slow computer.
 *
 * @format Figure files
 */

import type { FigureMoment, FrameRenderer } from "../figures/handle.ts";
import { toNextMessage } from "../figures/next-message.ts";
import type { FigureSpec } from "../figures/spec.ts";
import type { StoryStep } from "../picture/contract.ts";
import { formatTime } from "../widgets/format.ts";
import { readDrawing } from "./drawing.ts";
import { measureText } from "./raster.ts";
import { type SvgFile, slideFile } from "./svg-file.ts";
import { embedTypeface } from "./typeface.ts";

export interface Story {
  /** In order of time, each at a time of its own. The first is the start, and the last is the end. */
  readonly steps: readonly StoryStep[];
  readonly speed: number;
  /** Without a step, the caption is the outcome at that time. */
  slideAt(us: number, step?: StoryStep): Promise<SvgFile>;
}

/** The story of an untouched figure begins with a press of its primary button. */
export interface StoryRequest extends Pick<FigureMoment, "spec" | "isUntouched" | "presses"> {
  readonly title: string;
}

/** Interventions that follow each other more closely are told as one. */
const CHAPTER_MIN_US = 500_000;
const MESSAGES_MAX = 60;
const PHASES_READ_EVERY_US = 100_000;
const STILL_US = 5_000_000;

export async function readStory(renderer: FrameRenderer, request: StoryRequest): Promise<Story> {
  let { spec, presses } = request;
  const start = await renderer.frameAt(spec.startUs);
  if (renderer.listStills().length > 0) return readStills(renderer, request.title);
  const hasPhases = start.stepping?.phases !== undefined;
  if (request.isUntouched && !hasPhases && (await renderer.press()))
    ({ spec, presses } = await renderer.frameAt(start.nowUs));
  const messages = hasPhases
    ? await listPhaseSteps(renderer.frameAt, spec)
    : await messageSteps(renderer, spec);
  const steps = messages ?? (await ownSteps(renderer, spec)) ?? (await sampledSteps(renderer, spec, presses));
  const source = `${request.title} · seed ${spec.seed} · MABEAM Live`;
  return {
    steps,
    speed: spec.speed,
    async slideAt(us, step) {
      const { picture, outcome, nowUs } = await renderer.frameAt(us);
      const count = step === undefined ? "" : `Step ${steps.indexOf(step) + 1} of ${steps.length} · `;
      // A message has its sentence for one instant only, which is too short to read in a video.
      const told = step ?? messages?.findLast(({ atUs }) => atUs <= us);
      const texts = { caption: told?.caption ?? outcome.text, source, position: count + formatTime(nowUs) };
      return embedTypeface(slideFile(readDrawing(picture), texts, measureText));
    },
  };
}

/** Stills have no time of their own, so each gets `STILL_US` of the story. */
function readStills(renderer: FrameRenderer, title: string): Story {
  const steps = renderer.listStills().map((caption, index) => ({ atUs: index * STILL_US, caption }));
  return {
    steps,
    speed: 1,
    slideAt(us) {
      const index = steps.findLastIndex(({ atUs }) => atUs <= us);
      const [caption, position] = [steps[index]?.caption ?? "", `Step ${index + 1} of ${steps.length}`];
      const texts = { caption, position, source: `${title} · MABEAM Live` };
      return embedTypeface(slideFile(readDrawing(renderer.drawStill(index)), texts, measureText));
    },
  };
}

type PhaseMoment = Pick<FigureMoment, "nowUs" | "outcome" | "stepping">;

/** A step for each phase of a protocol, and one for the end. A picture shows only its newest phases, so it is read many times. */
export async function listPhaseSteps(
  frameAt: (us: number) => Promise<PhaseMoment>,
  { startUs, endUs }: Pick<FigureSpec, "startUs" | "endUs">,
): Promise<readonly StoryStep[]> {
  const phases = new Map<string, StoryStep>();
  let moment = await frameAt(startUs);
  for (let us = startUs; ; moment = await frameAt(us)) {
    for (const phase of moment.stepping?.phases ?? []) phases.set(`${phase.atUs} ${phase.caption}`, phase);
    // A violation stops the run short of `us`.
    if (us >= endUs || moment.nowUs < us || phases.size > MESSAGES_MAX) break;
    us = Math.min(endUs, Math.max(us + PHASES_READ_EVERY_US, moment.stepping?.nextUs ?? endUs));
  }
  const steps = [...phases.values()].sort((a, b) => a.atUs - b.atUs).slice(0, MESSAGES_MAX);
  const end = outcomeStep(moment);
  const omission =
    phases.size > MESSAGES_MAX ? ` The steps after the first ${MESSAGES_MAX} are left out.` : "";
  const last = { atUs: end.atUs, caption: end.caption + omission };
  return withEnds(steps[0] ?? last, [...steps, last], last);
}

/** Undefined if the picture has no "Next message". */
async function messageSteps(
  renderer: FrameRenderer,
  { startUs, endUs }: FigureSpec,
): Promise<readonly StoryStep[] | undefined> {
  let moment = await renderer.frameAt(startUs);
  if (moment.stepping === undefined) return undefined;
  const steps = [outcomeStep(moment)];
  for (;;) {
    const next = await (steps.length > MESSAGES_MAX
      ? renderer.frameAt(endUs)
      : toNextMessage(moment, endUs, renderer.frameAt));
    if (next.nowUs <= moment.nowUs) return steps;
    steps.push(outcomeStep(next));
    moment = next;
  }
}

/** Undefined if the picture names none. */
async function ownSteps(
  renderer: FrameRenderer,
  spec: FigureSpec,
): Promise<readonly StoryStep[] | undefined> {
  const first = await renderer.frameAt(spec.startUs);
  const told: StoryStep[] = [];
  let last = first;
  for (const endUs of chapterEnds(spec)) {
    const sinceUs = last === first ? first.nowUs : last.nowUs + 1;
    last = await renderer.frameAt(endUs);
    told.push(...last.steps.filter(({ atUs }) => atUs >= sinceUs));
  }
  return told.length === 0 ? undefined : withEnds(outcomeStep(first), told, outcomeStep(last));
}

async function sampledSteps(
  renderer: FrameRenderer,
  { inputs, startUs, endUs }: FigureSpec,
  presses: readonly StoryStep[],
): Promise<readonly StoryStep[]> {
  const inputsUs = inputs.map(({ atUs }) => atUs).filter((atUs) => atUs > startUs);
  const actions = actionsOf(inputsUs, presses);
  const samples: StoryStep[] = [];
  for (const us of sampleTimes(startUs, endUs, actions))
    samples.push(outcomeStep(await renderer.frameAt(us)));
  return outcomeSteps(samples, actions);
}

function outcomeStep({ nowUs, outcome }: PhaseMoment): StoryStep {
  return { atUs: nowUs, caption: outcome.text };
}

/** A picture may tell only of the newest intervention, so its steps are read before each further one, and at the end. */
function chapterEnds({ inputs, startUs, endUs }: FigureSpec): readonly number[] {
  const times = inputs.map(({ atUs }) => atUs).filter((atUs) => atUs > startUs && atUs <= endUs);
  const later = times.filter((atUs, index) => atUs - (times[index - 1] ?? atUs) >= CHAPTER_MIN_US);
  return [...later.map((atUs) => atUs - 1), endUs];
}

/** Steps of one instant have one picture, so they share a caption. An end gets a step if it has none. */
export function withEnds(
  start: StoryStep,
  steps: readonly StoryStep[],
  end: StoryStep,
): readonly StoryStep[] {
  const within = steps.filter(({ atUs }) => atUs >= start.atUs && atUs <= end.atUs);
  const times = new Set([start, ...within, end].map(({ atUs }) => atUs).sort((a, b) => a - b));
  return [...times].map((atUs) => {
    const captions = within.filter((step) => step.atUs === atUs).map(({ caption }) => caption);
    if (captions.length === 0) return atUs === end.atUs ? end : start;
    const ended = captions.map((text) => (captions.length > 1 && !/[.!?]$/.test(text) ? `${text}.` : text));
    return { atUs, caption: [...new Set(ended)].join(" ") };
  });
}

// The steps of a picture that names none: the actions, and each change of its outcome sentence. Captions thus speak of what the picture shows.

/** Inputs that follow each other more closely are one action, whose picture is taken this long after it. */
const INSTANT_US = 1_000;
const EVEN_SAMPLES = 24;
/** So many actions are followed closely. */
const ACTIONS_MAX = 6;
const STEPS_MIN = 4;
const STEPS_MAX = 10;

export interface Action {
  /** The time at which the picture shows it. */
  readonly atUs: number;
  /** The label of the button that gave it. */
  readonly label: string | undefined;
}

/** `presses` have the time just before the inputs that they gave. */
export function actionsOf(inputsUs: readonly number[], presses: readonly StoryStep[]): readonly Action[] {
  const firsts = inputsUs.filter((atUs, index) => atUs - (inputsUs[index - 1] ?? -Infinity) > INSTANT_US);
  return firsts.map((atUs) => ({
    atUs: atUs + INSTANT_US,
    label: presses.findLast((press) => press.atUs < atUs && atUs - press.atUs <= INSTANT_US)?.caption,
  }));
}

/** In rising order. Much happens right after an action, so the times are closest there. */
export function sampleTimes(startUs: number, endUs: number, actions: readonly Action[]): readonly number[] {
  const gapUs = (endUs - startUs) / EVEN_SAMPLES;
  const times = Array.from({ length: EVEN_SAMPLES }, (_, index) => startUs + Math.round(index * gapUs));
  for (const { atUs } of actions.slice(0, ACTIONS_MAX))
    for (let afterUs = INSTANT_US; afterUs < 4 * gapUs; afterUs *= 2) times.push(atUs - INSTANT_US + afterUs);
  return [...new Set([...times.filter((atUs) => atUs < endUs), endUs])].sort((a, b) => a - b);
}

/** Sentences that differ only in their numbers, and so in singular and plural, tell of the same phase. */
function phaseOf(sample: StoryStep | undefined): string | undefined {
  return sample?.caption.replace(/\d[\d.,]*|\b(is|are|has|have|was|were)\b|s\b/g, "");
}

/** `samples` are the outcomes at `sampleTimes`. A phase is shown at its end, and only the first time that it comes. */
export function outcomeSteps(
  samples: readonly StoryStep[],
  actions: readonly Action[],
): readonly StoryStep[] {
  const [first, last] = [samples[0], samples.at(-1)];
  if (first === undefined || last === undefined) return [];
  const captions = new Map([first, last].map(({ atUs, caption }) => [atUs, caption]));
  const add = ({ atUs, caption }: StoryStep): void => {
    if (![...captions.values()].includes(caption)) captions.set(atUs, caption);
  };
  const told = new Set([phaseOf(first)]);
  for (const [index, sample] of samples.entries()) {
    const phase = phaseOf(sample);
    if (phase === phaseOf(samples[index + 1]) || told.has(phase)) continue;
    told.add(phase);
    add(sample);
  }
  for (const { atUs, label } of actions) {
    const sample = samples.find((one) => one.atUs === atUs);
    if (sample === undefined || captions.has(atUs)) continue;
    if (label === undefined) add(sample);
    else captions.set(atUs, `${label}.`);
  }
  // A story of one phase is told by its numbers.
  for (const share of captions.size < STEPS_MIN ? [1 / 3, 2 / 3] : []) {
    const wantedUs = first.atUs + Math.floor(share * (last.atUs - first.atUs));
    const sample = samples.find(({ atUs }) => atUs >= wantedUs);
    if (sample !== undefined && !captions.has(sample.atUs)) add(sample);
  }
  const steps = [...captions].map(([atUs, caption]) => ({ atUs, caption })).sort((a, b) => a.atUs - b.atUs);
  const stride = Math.max(1, (steps.length - 1) / (STEPS_MAX - 1));
  return steps.slice(0, STEPS_MAX).flatMap((_, index) => steps[Math.round(index * stride)] ?? []);
}
