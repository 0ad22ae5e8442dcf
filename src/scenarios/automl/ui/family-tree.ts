/** The selected pipelines as a family tree: the path to the best, each block's steps, and its place in a grid. */

import { counted } from "#dashboard/parts/widgets/words.ts";
import type { PipelinesData, Selected } from "../view/pipelines-view.ts";

export interface Step {
  readonly text: string;
  readonly isChanged: boolean;
}

export interface Block extends Selected {
  readonly generation: number;
  readonly lane: number;
  readonly isOnPath: boolean;
}

/** The path runs along the middle lane, and the other pipelines branch off to its sides. */
const LANES = [1, 2, 0] as const;

export function parentOf(selected: readonly Selected[], { parentRound }: Selected): Selected | undefined {
  return selected.find(({ round }) => round === parentRound);
}

/** From the first ancestor to the best pipeline. */
export function pathToBest({ selected, search }: PipelinesData): readonly Selected[] {
  const path: Selected[] = [];
  for (
    let one = selected.find(({ round }) => round === search.best?.round);
    one;
    one = parentOf(selected, one)
  )
    path.unshift(one);
  return path;
}

/** The block from which an arrow leads here: its parent, if that stands before it or right beside it. */
export function sourceOf(
  blocks: readonly Block[],
  { parentRound, generation, lane }: Block,
): Block | undefined {
  const parent = blocks.find(({ round }) => round === parentRound);
  if (parent === undefined || parent.generation > generation) return undefined;
  return parent.generation < generation || Math.abs(parent.lane - lane) === 1 ? parent : undefined;
}

/** The end of the path, and as many other pipelines as fit, the newest first. */
export function blocksOf(data: PipelinesData, generations: number): readonly Block[] {
  const path = pathToBest(data).slice(-generations);
  const blocks: Block[] = path.map((one, generation) => ({
    ...one,
    generation,
    lane: LANES[0],
    isOnPath: true,
  }));
  const place = (one: Selected): Block | undefined => {
    const known = blocks.find(({ round }) => round === one.round);
    if (known !== undefined) return known;
    const parent = parentOf(data.selected, one);
    const first = Math.min(generations - 1, ((parent && place(parent))?.generation ?? -1) + 1);
    for (let generation = first; generation < generations; generation++) {
      const lane = LANES.find(
        (free) => !blocks.some((block) => block.generation === generation && block.lane === free),
      );
      if (lane === undefined) continue;
      blocks.push({ ...one, generation, lane, isOnPath: false });
      return blocks.at(-1);
    }
    return undefined;
  };
  for (const one of data.selected.toReversed()) place(one);
  return blocks.sort((a, b) => a.round - b.round);
}

/** The hyperparameters that count something, by what they count. */
const NOUNS: Readonly<Record<string, string>> = {
  k: "neighbour",
  trees: "tree",
  hidden: "hidden unit",
  epochs: "epoch",
};

function settingText([name, value]: readonly [string, number]): string {
  const noun = NOUNS[name];
  return noun === undefined ? `${name} ${value}` : counted(value, noun);
}

function textsOf({
  pipeline: { scaler, reduction, keepPercent, hyperparameters },
  model,
}: Selected): readonly string[] {
  return [
    `${scaler === "none" ? "no" : scaler} scaler`,
    reduction === "none" ? "all features" : `${reduction} ${keepPercent}%`,
    model,
    Object.entries(hyperparameters).map(settingText).join(", "),
  ];
}

/** Scaler, reduction, model and hyperparameters. The first that differs from the parent's is the change; a new model brings its own hyperparameters. */
export function stepsOf(one: Selected, parent: Selected | undefined, charsMax = 20): readonly Step[] {
  const texts = textsOf(one);
  const changed = parent === undefined ? -1 : textsOf(parent).findIndex((text, i) => text !== texts[i]);
  const settings = Object.entries(one.pipeline.hyperparameters);
  const brief = settings.find(
    ([name, value]) => changed === 3 && parent?.pipeline.hyperparameters[name] !== value,
  );
  return texts.map((text, i) => ({
    text: i < 3 || text.length <= charsMax ? text : brief ? settingText(brief) : `${text.split(", ")[0]}, …`,
    isChanged: i === changed || (changed === 2 && i === 3),
  }));
}
