/** Writes frames as a looping GIF. Pixels that equal those of the frame before are transparent, which keeps the file small. */
import { applyPalette, GIFEncoder, quantize } from "gifenc";
import { createContext } from "./raster.ts";
import type { FrameEncoder } from "./video-encoder.ts";

const [WIDTH, HEIGHT] = [960, 540];
const FRAMES_PER_SECOND = 10;
const TRANSPARENT_INDEX = 255;
/** The disposal method that leaves a frame in place under the next one. */
const KEEP = 1;

export function openGif(): FrameEncoder {
  const context = createContext(WIDTH, HEIGHT, { willReadFrequently: true });
  const gif = GIFEncoder();
  let previous: Uint32Array = new Uint32Array();
  return {
    ending: "gif",
    framesPerSecond: FRAMES_PER_SECOND,
    context,
    async add(frames) {
      const { data } = context.getImageData(0, 0, WIDTH, HEIGHT);
      const pixels = new Uint32Array(data.buffer);
      const colours = quantize(data, TRANSPARENT_INDEX);
      const indices = applyPalette(data, colours);
      for (let i = 0; i < previous.length; i++) if (pixels[i] === previous[i]) indices[i] = TRANSPARENT_INDEX;
      previous = pixels;
      gif.writeFrame(indices, WIDTH, HEIGHT, {
        // The table must reach as far as the transparent index.
        palette: Array.from({ length: TRANSPARENT_INDEX + 1 }, (_, index) => colours[index] ?? [0, 0, 0]),
        delay: (1_000 * frames) / FRAMES_PER_SECOND,
        transparent: true,
        transparentIndex: TRANSPARENT_INDEX,
        dispose: KEEP,
      });
    },
    async finish() {
      gif.finish();
      return new Blob([gif.bytes()], { type: "image/gif" });
    },
    cancel: async () => undefined,
  };
}
