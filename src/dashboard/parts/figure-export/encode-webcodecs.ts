/** Writes frames as MP4 with H.264, which every slide program plays, or else as WebM. */
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  QUALITY_HIGH,
  WebMOutputFormat,
} from "mediabunny";
import { createContext } from "./raster.ts";
import { SLIDE } from "./svg-file.ts";
import type { FrameEncoder } from "./video-encoder.ts";

const FRAMES_PER_SECOND = 25;

/** Undefined if the browser can encode none of the codecs. */
export async function openWebCodecs(): Promise<FrameEncoder | undefined> {
  const quality = QUALITY_HIGH;
  const codec = await getFirstEncodableVideoCodec(["avc", "vp9", "vp8"], { ...SLIDE, quality });
  if (codec === null) return undefined;
  const format = codec === "avc" ? new Mp4OutputFormat({ fastStart: "in-memory" }) : new WebMOutputFormat();
  const context = createContext(SLIDE.width, SLIDE.height);
  const source = new CanvasSource(context.canvas, { codec, quality });
  const output = new Output({ format, target: new BufferTarget() });
  output.addVideoTrack(source, { frameRate: FRAMES_PER_SECOND });
  await output.start();
  let written = 0;
  return {
    ending: codec === "avc" ? "mp4" : "webm",
    framesPerSecond: FRAMES_PER_SECOND,
    context,
    // Editors expect a constant frame rate, so a frame that is held is repeated.
    async add(frames) {
      for (let i = 0; i < frames; i++) await source.add(written++ / FRAMES_PER_SECOND, 1 / FRAMES_PER_SECOND);
    },
    async finish() {
      await output.finalize();
      return new Blob([output.target.buffer ?? new ArrayBuffer(0)], { type: format.mimeType });
    },
    cancel: () => output.cancel(),
  };
}
