/** Saves a figure of the dashboard's open page, for the Share menu. */
import { storyOfDashboard } from "../figures/dashboard-run.ts";
import { runStore } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";
import { figuresIn } from "./drawing.ts";
import type { FigureFileKind } from "./entries.ts";
import { saveImage, saveStory } from "./save-figure.ts";

/** Resolves to the file's name, or to null if none was saved. */
export async function savePageFigure(kind: FigureFileKind, session: Session): Promise<string | null> {
  // React draws the exact state in the microtask before this one.
  await runStore.getState().scrub?.settle();
  const { run } = runStore.getState().assigns;
  const page = document.querySelector(".page-container");
  if (run === undefined || page === null) return null;
  if (page.querySelector(":scope > .page-waiting") !== null)
    throw new Error("the page is still loading; try again in a moment");
  return kind === "svg" || kind === "png"
    ? saveImage(kind, figuresIn(page), run)
    : saveStory(kind, { title: run.scenarioTitle, ...storyOfDashboard(session, run) });
}
