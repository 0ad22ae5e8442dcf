/** Saves a figure as a file. Each function resolves to the file's name, or to null after Cancel or a failure, which it shows. */

/**
 * Text is set in Geist, which each SVG embeds. Programs that ignore embedded fonts, such as librsvg and resvg, use Arial instead.
 * Tables are not saved as images.
 *
 * | entry | file |
 * |---|---|
 * | SVG | the picture with its legend, as plain shapes and text |
 * | PNG | the same, at twice its size or more |
 * | Steps for slides | a zip with an image of 1920 × 1080 for each step, the same as SVG in `svg/`, and `captions.txt` |
 * | Video | 1280 × 720 at {@value encode-webcodecs.ts#FRAMES_PER_SECOND} frames a second: MP4 if the browser encodes H.264, and otherwise WebM. Without WebCodecs it is a GIF of 960 × 540 at {@value encode-gif.ts#FRAMES_PER_SECOND} frames a second |
 *
 * @format Figure files
 */

import { loadCode } from "#worker/load-code.ts";
import { saveFile } from "../save-file.ts";
import { readDrawing } from "./drawing.ts";
import { createDialog, type ExportDialog } from "./export-dialog.tsx";
import { measureText, pngOf } from "./raster.ts";
import type { StoryRequest } from "./story.ts";
import { pictureFile } from "./svg-file.ts";
import { embedTypeface } from "./typeface.ts";

interface RunName {
  readonly scenario: string;
  readonly seed: number;
}

/** A PNG is at least twice the picture's size and this wide, so that it is sharp on a slide. */
const PNG_WIDTH_MIN = 1_400;

/**
 * With several figures, the user chooses one. All are read at once, so the file shows the moment of the request.
 * Without a `title`, the picture's own label names the file.
 */
export function saveImage(
  kind: "svg" | "png",
  figures: readonly Element[],
  run: RunName & { readonly nowUs: number },
  title?: string,
): Promise<string | null> {
  return inDialog(`Save as ${kind.toUpperCase()}`, async (dialog) => {
    if (figures.length === 0) throw new Error("no picture or chart is drawn on this page");
    const drawings = figures.map(readDrawing);
    const index = drawings.length === 1 ? 0 : await dialog.choose(drawings.map(({ label }) => label));
    const drawing = drawings[index ?? -1];
    if (drawing === undefined) return undefined;
    const file = await embedTypeface(pictureFile(drawing, measureText));
    const content =
      kind === "svg"
        ? new Blob([file.text], { type: "image/svg+xml" })
        : await pngOf(file, Math.max(2, Math.ceil(PNG_WIDTH_MIN / file.width)));
    return {
      name: `${stemOf(run, title ?? drawing.label)}-t${(run.nowUs / 1e6).toFixed(3)}s.${kind}`,
      content,
    };
  });
}

export function saveStory(kind: "steps" | "video", request: StoryRequest): Promise<string | null> {
  return inDialog(kind === "steps" ? "Save steps for slides" : "Save a video", async (dialog) => {
    dialog.showProgress("Running the simulation…");
    const { storyFile } = await loadCode(() => import("./story-files.ts"));
    const { ending, content } = await storyFile(kind, request, dialog);
    return { name: stemOf(request.spec, request.title) + ending, content };
  });
}

async function inDialog(
  title: string,
  write: (dialog: ExportDialog) => Promise<{ readonly name: string; readonly content: Blob } | undefined>,
): Promise<string | null> {
  const dialog = createDialog(title);
  try {
    const file = await write(dialog);
    if (file === undefined || dialog.signal.aborted) return null;
    saveFile(file.name, file.content);
    dialog.close();
    return file.name;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    dialog.showFailure(`The file could not be made: ${why.replace(/\.$/, "")}.`);
    return null;
  }
}

/** "mabeam-platform-seed-42-nodes-and-agents". */
function stemOf({ scenario, seed }: RunName, title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const subject = [...words.slice(0, 6).join("-")].slice(0, 48).join("");
  return [
    "mabeam",
    scenario,
    "seed",
    seed,
    ...(subject === "" || subject === scenario ? [] : [subject]),
  ].join("-");
}
