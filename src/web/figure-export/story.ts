/** A figure's story on a private run, from which slides and videos are drawn. The run on the screen is not touched. */
import type { FrameRenderer } from "../figures/handle.ts";
import type { FigureSpec } from "../figures/spec.ts";
import type { StoryStep } from "../picture/contract.ts";
import { formatTime } from "../widgets/format.ts";
import { readDrawing } from "./drawing.ts";
import { measureText } from "./raster.ts";
import { type SvgFile, slideFile } from "./svg-file.ts";

export interface Story {
  /** In order of time, each at a time of its own. The first is the start, and the last is the end. */
  readonly steps: readonly StoryStep[];
  readonly speed: number;
  /** Without a step, the caption is the outcome at that time. */
  slideAt(us: number, step?: StoryStep): Promise<SvgFile>;
}

export interface StoryRequest {
  readonly title: string;
  readonly spec: FigureSpec;
  /** Nobody has acted yet, so the story begins with a press of the primary button. */
  readonly isUntouched: boolean;
}

export async function readStory(renderer: FrameRenderer, request: StoryRequest): Promise<Story> {
  let { spec } = request;
  if (request.isUntouched) {
    const { nowUs } = await renderer.frameAt(spec.startUs);
    if (await renderer.press()) ({ spec } = await renderer.frameAt(nowUs));
  }
  const first = await renderer.frameAt(spec.startUs);
  const last = await renderer.frameAt(spec.endUs);
  const steps = withEnds(
    { atUs: first.nowUs, caption: first.outcome.text },
    last.steps,
    { atUs: last.nowUs, caption: last.outcome.text },
  );
  const source = `${request.title} · seed ${spec.seed} · MABEAM Live`;
  return {
    steps,
    speed: spec.speed,
    async slideAt(us, step) {
      const { picture, outcome, nowUs } = await renderer.frameAt(us);
      const count = step === undefined ? "" : `Step ${steps.indexOf(step) + 1} of ${steps.length} · `;
      const texts = { caption: step?.caption ?? outcome.text, source, position: count + formatTime(nowUs) };
      return slideFile(readDrawing(picture), texts, measureText);
    },
  };
}

/** Steps of one instant have one picture, so they share a caption. An end gets a step if it has none. */
export function withEnds(start: StoryStep, steps: readonly StoryStep[], end: StoryStep): readonly StoryStep[] {
  const within = steps.filter(({ atUs }) => atUs >= start.atUs && atUs <= end.atUs);
  const times = new Set([start, ...within, end].map(({ atUs }) => atUs).sort((a, b) => a - b));
  return [...times].map((atUs) => {
    const captions = within.filter((step) => step.atUs === atUs).map(({ caption }) => caption);
    if (captions.length === 0) return atUs === end.atUs ? end : start;
    const ended = captions.map((text) => (captions.length > 1 && !/[.!?]$/.test(text) ? `${text}.` : text));
    return { atUs, caption: [...new Set(ended)].join(" ") };
  });
}
