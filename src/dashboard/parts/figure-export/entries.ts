/** The entries of "Use this figure", which Share has too. Their code is fetched at the first use. */

import { withCode } from "../../state/retry.ts";
import type { MenuEntry } from "../aria/menu.tsx";
import type { FigureSource } from "../figures/handle.ts";

export const EMBED_ENTRY = {
  title: "Embed",
  description: "The live figure, for slides or your own page",
  keywords: ["copy embed code", "iframe", "loop", "reveal.js"],
} as const;

export const FIGURE_FILES = [
  {
    kind: "svg",
    title: "SVG",
    description: "The picture at this moment, to scale or edit",
    keywords: ["image", "vector"],
  },
  {
    kind: "png",
    title: "PNG",
    description: "The picture at this moment, for any document",
    keywords: ["image", "screenshot"],
  },
  {
    kind: "steps",
    title: "Steps for slides",
    description: "One captioned image for each step, in a zip",
    keywords: ["story"],
  },
  {
    kind: "video",
    title: "Video",
    description: "The whole story, with captions",
    keywords: ["mp4", "gif", "animation", "movie"],
  },
] as const;

export type FigureFileKind = (typeof FIGURE_FILES)[number]["kind"];

/** The dashboard's pages share their run's title, so there an image is named after its picture. */
export function figureFileEntries(source: FigureSource, isOnDashboard: boolean): readonly MenuEntry[] {
  return FIGURE_FILES.map(({ kind, ...entry }) => ({
    ...entry,
    run: () =>
      withCode(
        "The export",
        () => import("./save-figure.ts"),
        ({ saveImage, saveStory }) => {
          const [moment, picture] = [source.moment(), source.picture()];
          if (moment === null) return undefined;
          const { spec, nowUs } = moment;
          return kind === "svg" || kind === "png"
            ? saveImage(
                kind,
                picture === null ? [] : [picture],
                { ...spec, nowUs },
                isOnDashboard ? undefined : source.title,
              )
            : saveStory(kind, { title: source.title, ...moment });
        },
      ),
  }));
}
