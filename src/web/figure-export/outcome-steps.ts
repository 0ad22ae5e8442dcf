/** The steps of a picture that names none: the actions, and each change of its outcome sentence. Captions thus speak of what the picture shows. */
import type { StoryStep } from "../picture/contract.ts";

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
