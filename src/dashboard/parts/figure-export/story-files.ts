/** Writes a figure's story as a zip of slides or as a video. */
import { strToU8, type Zippable, zipSync } from "fflate";
import { sum } from "#beam/numeric/index.ts";
import type { ExportDialog } from "./export-dialog.tsx";
import { paint, pngOf } from "./raster.ts";
import { loadRenderer } from "./renderer-loader.ts";
import { readStory, type Story, type StoryRequest } from "./story.ts";
import { SLIDE_PICTURE } from "./svg-file.ts";
import { openEncoder } from "./video-encoder.ts";

export interface StoryFile {
  readonly ending: string;
  readonly content: Blob;
}

type Progress = Pick<ExportDialog, "signal" | "showProgress">;

/** 1920 × 1080. */
const PNG_SCALE = 1.5;

/** It rejects soon after the signal, and its worker ends in any case. */
export async function storyFile(
  kind: "steps" | "video",
  request: StoryRequest,
  progress: Progress,
): Promise<StoryFile> {
  const openRenderer = await loadRenderer();
  progress.signal.throwIfAborted();
  const renderer = openRenderer(request.spec, SLIDE_PICTURE.width);
  progress.signal.addEventListener("abort", renderer.close);
  try {
    const story = await readStory(renderer, request);
    return await (kind === "steps" ? stepsFile : videoFile)(story, progress);
  } finally {
    progress.signal.removeEventListener("abort", renderer.close);
    if (!progress.signal.aborted) renderer.close();
  }
}

async function stepsFile(story: Story, { showProgress }: Progress): Promise<StoryFile> {
  const { steps } = story;
  const files: Zippable = {};
  const captions: string[] = [];
  for (const [index, step] of steps.entries()) {
    showProgress(`Step ${index + 1} of ${steps.length}`, index, steps.length);
    const slide = await story.slideAt(step.atUs, step);
    const name = `step-${String(index + 1).padStart(Math.max(2, String(steps.length).length), "0")}`;
    const png = await (await pngOf(slide, PNG_SCALE)).arrayBuffer();
    files[`${name}.png`] = [new Uint8Array(png), { level: 0 }];
    files[`svg/${name}.svg`] = strToU8(slide.text);
    captions.push(`${name}: ${step.caption}\n`);
  }
  files["captions.txt"] = strToU8(captions.join(""));
  const content = new Blob([new Uint8Array(zipSync(files))], { type: "application/zip" });
  return { ending: "-steps.zip", content };
}

async function videoFile(story: Story, { showProgress }: Progress): Promise<StoryFile> {
  const encoder = await openEncoder();
  try {
    const stepsUs = story.steps.map(({ atUs }) => atUs);
    const frames = videoFrames(stepsUs, story.speed, encoder.framesPerSecond);
    const format =
      encoder.ending === "gif"
        ? "a GIF, because this browser cannot encode video"
        : encoder.ending.toUpperCase();
    for (const [index, frame] of frames.entries()) {
      showProgress(`Frame ${index + 1} of ${frames.length}, as ${format}`, index, frames.length);
      await paint(encoder.context, await story.slideAt(frame.atUs));
      await encoder.add(frame.frames);
    }
    return { ending: `.${encoder.ending}`, content: await encoder.finish() };
  } catch (error) {
    await encoder.cancel();
    throw error;
  }
}

// Which virtual times a video shows. It plays at the figure's speed, but slows down so that each step can be seen.

export interface VideoFrame {
  readonly atUs: number;
  /** For how many frames it stays. */
  readonly frames: number;
}

const FIRST_HOLD_S = 1;
const LAST_HOLD_S = 2;
const STEP_MIN_S = 1;
/** A longer story is played faster. */
const MOTION_MAX_S = 30;

/** `stepsUs` are in rising order, from the start to the end. Each of them is the time of a frame. */
export function videoFrames(
  stepsUs: readonly number[],
  speed: number,
  framesPerSecond: number,
): VideoFrame[] {
  const spans = stepsUs.slice(1).map((toUs, index) => ({ fromUs: stepsUs[index] ?? 0, toUs }));
  const seconds = spans.map(({ fromUs, toUs }) => (toUs - fromUs) / 1e6 / speed);
  const hurry = Math.max(1, sum(seconds) / MOTION_MAX_S);
  const frames = new Map<number, number>();
  const add = (atUs: number, count: number): void => void frames.set(atUs, (frames.get(atUs) ?? 0) + count);
  add(stepsUs[0] ?? 0, FIRST_HOLD_S * framesPerSecond);
  for (const [index, { fromUs, toUs }] of spans.entries()) {
    const count = Math.round(framesPerSecond * Math.max(STEP_MIN_S, (seconds[index] ?? 0) / hurry));
    for (let frame = 0; frame < count; frame++)
      add(fromUs + Math.floor(((toUs - fromUs) * frame) / count), 1);
  }
  add(stepsUs.at(-1) ?? 0, LAST_HOLD_S * framesPerSecond);
  return [...frames].map(([atUs, count]) => ({ atUs, frames: count }));
}
