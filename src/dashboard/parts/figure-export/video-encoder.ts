/** What a video's frames are written to, and the choice of a format that this browser can write. */

import { keepParts } from "#worker/keep-offline.ts";
import { loadCode } from "#worker/load-code.ts";
import { publishedVersion } from "#worker/published.ts";

export interface FrameEncoder {
  readonly ending: "mp4" | "webm" | "gif";
  readonly framesPerSecond: number;
  /** Each frame is drawn here. */
  readonly context: CanvasRenderingContext2D;
  /** Adds what the canvas shows, for the time of this many frames. */
  add(frames: number): Promise<void>;
  finish(): Promise<Blob>;
  /** Releases the encoder of a video that will not be finished. */
  cancel(): Promise<void>;
}

/** MP4 or WebM with WebCodecs, which needs HTTPS or localhost. Otherwise, without a codec or on a published site, a GIF. */
export async function openEncoder(): Promise<FrameEncoder> {
  if (typeof VideoEncoder !== "undefined" && publishedVersion() === undefined) {
    const { openWebCodecs } = await loadCode(() => import("./encode-webcodecs.ts"));
    keepParts("video");
    const encoder = await openWebCodecs();
    if (encoder !== undefined) return encoder;
  }
  const { openGif } = await loadCode(() => import("./encode-gif.ts"));
  keepParts("gif");
  return openGif();
}
