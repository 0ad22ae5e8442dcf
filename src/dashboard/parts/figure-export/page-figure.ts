/** "Use this figure" for the dashboard's open page, in the Share menu. */

import { WHOLE_PAGE } from "../../state/display.ts";
import { runStore } from "../../state/hooks.ts";
import type { Session } from "../../state/session.ts";
import { storyOfDashboard } from "../figures/dashboard-run.ts";
import { showEmbedCode } from "../figures/embed-dialog.tsx";
import { embedLink, linkToPage } from "../figures/links.ts";
import { figuresIn } from "./drawing.ts";
import type { FigureFileKind } from "./entries.ts";
import { saveImage, saveStory } from "./save-figure.ts";

/** The plain link also holds the selection, which a figure does not have. */
export function embedPage(session: Session): void {
  const { run } = runStore.getState().assigns;
  if (run === undefined) return;
  const { spec } = storyOfDashboard(session, run);
  showEmbedCode({
    title: run.scenarioTitle,
    link: linkToPage(session, { ...WHOLE_PAGE, frame: "embed" }),
    loopLink: embedLink({ spec, opening: spec }, true),
  });
}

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
