/** The open page as a printable image on white, or null if it cannot be captured. */

import type { RunAssigns } from "../../host/assigns/views.ts";
import { takePicture } from "../shell/page-picture.ts";
import { pictureAddress, pictureFile } from "../state/picture-file.ts";

export interface PrintedPicture {
  readonly address: string;
  readonly width: number;
  readonly height: number;
}

export async function runPicture(run: RunAssigns): Promise<PrintedPicture | null> {
  const part = document.querySelector<HTMLElement>(".page-container");
  if (part === null || part.querySelector(":scope > .page-waiting") !== null) return null;
  const picture = takePicture(part, "light", run.scenarioTitle);
  const { width, height } = picture;
  const image = new Image(width, height);
  image.src = pictureAddress(pictureFile(picture));
  try {
    await image.decode();
    return { address: image.src, width, height };
  } catch {
    return null;
  }
}
