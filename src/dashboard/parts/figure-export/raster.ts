/** Draws SVG files on canvases, so that PNG, slides and video show exactly what the SVG does. */
import { SANS } from "./plain-svg.ts";
import type { Measure, SvgFile } from "./svg-file.ts";

export function createContext(
  width: number,
  height: number,
  settings?: CanvasRenderingContext2DSettings,
): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", settings);
  if (context === null) throw new Error("the browser has no memory for an image of this size");
  return context;
}

let ruler: CanvasRenderingContext2D | undefined;

export const measureText: Measure = (text, size, isBold = false) => {
  ruler ??= createContext(1, 1);
  ruler.font = `${isBold ? 700 : 400} ${size}px ${SANS}`;
  return ruler.measureText(text).width;
};

/** A data URL does not taint the canvas that it is drawn on. */
export function addressOf({ text }: SvgFile): string {
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
}

/** Fills the whole canvas. */
export async function paint(context: CanvasRenderingContext2D, file: SvgFile): Promise<void> {
  const image = new Image();
  // Not `decode()`, which may wait for as long as the tab is hidden.
  await new Promise((resolve, reject) => {
    image.onload = resolve;
    image.onerror = () => reject(new Error("the browser could not draw the picture"));
    image.src = addressOf(file);
  });
  context.drawImage(image, 0, 0, context.canvas.width, context.canvas.height);
}

export async function pngOf(file: SvgFile, scale: number): Promise<Blob> {
  // A canvas that is read at once is faster in main memory.
  const context = createContext(file.width * scale, file.height * scale, { willReadFrequently: true });
  await paint(context, file);
  const png = await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve));
  if (png === null) throw new Error("the browser could not write the image");
  return png;
}
