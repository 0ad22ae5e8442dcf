/** Saves the open page as PNG or SVG. */

import { loadCode } from "../../host/load-code.ts";
import { PAGE_ENTRIES } from "../pages/index.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { pictureFile, pictureName } from "../state/picture-file.ts";
import { themeOf } from "../state/ui-store.ts";
import { formatTime } from "../widgets/format.ts";
import { saveFile } from "./save-file.ts";

/** Returns the saved file's name, or null when no page is open. The capture code loads on first use. */
export async function savePicture(ending: "png" | "svg"): Promise<string | null> {
  // React draws the exact state in the microtask before this one.
  await runStore.getState().scrub?.settle();
  const { run } = runStore.getState().assigns;
  const part = document.querySelector<HTMLElement>(".page-container");
  if (run === undefined || part === null) return null;
  if (part.querySelector(":scope > .page-waiting") !== null)
    throw new Error("the page is still loading; try again in a moment");
  const { takePicture, drawPicture } = await loadCode(() => import("./page-picture.ts"));
  const state = uiStore.getState();
  const title = `${PAGE_ENTRIES[state.lens].title}: ${run.scenarioTitle}, seed ${run.seed}, ${formatTime(run.nowUs)}`;
  const picture = takePicture(part, themeOf(state), title);
  const file = pictureFile(picture);
  const name = pictureName(run, state.lens, ending);
  const content =
    ending === "svg" ? new Blob([file], { type: "image/svg+xml" }) : await drawPicture(file, picture);
  saveFile(name, content);
  return name;
}
