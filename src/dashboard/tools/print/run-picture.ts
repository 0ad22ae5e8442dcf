/** The first figure of the open page as a printable image on white. */

import { figuresIn, readDrawing } from "../../parts/figure-export/drawing.ts";
import { addressOf, measureText } from "../../parts/figure-export/raster.ts";
import { pictureFile } from "../../parts/figure-export/svg-file.ts";
import { embedTypeface } from "../../parts/figure-export/typeface.ts";

export interface PrintedPicture {
  readonly address: string;
  readonly label: string;
}

/** Null if the page has no figure. */
export async function runPicture(): Promise<PrintedPicture | null> {
  const page = document.querySelector(".page-container");
  const figure = page && figuresIn(page)[0];
  if (!figure) return null;
  const drawing = inLightTheme(() => readDrawing(figure));
  const image = new Image();
  image.src = addressOf(await embedTypeface(pictureFile(drawing, measureText)));
  // It must be ready when the page is laid out for printing.
  await image.decode();
  return { address: image.src, label: drawing.label };
}

/** The theme is back before the next paint. */
function inLightTheme<T>(read: () => T): T {
  const { dataset } = document.documentElement;
  const { theme = "light" } = dataset;
  dataset["theme"] = "light";
  try {
    return read();
  } finally {
    dataset["theme"] = theme;
  }
}
