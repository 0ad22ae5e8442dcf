/** The entries of "Use this figure" that save a file. Their code is fetched at the first use. */
import type { MenuEntry } from "../aria/menu.tsx";
import type { FigureSource } from "../figures/handle.ts";
import { withCode } from "../loading/retry.ts";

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

export function figureFileEntries(source: FigureSource): readonly MenuEntry[] {
  return FIGURE_FILES.map(({ kind, ...entry }) => ({
    ...entry,
    run: () =>
      withCode(
        "The export",
        () => import("./save-figure.ts"),
        ({ saveImage, saveStory }) => {
          const [moment, picture] = [source.moment(), source.picture()];
          if (moment === null) return undefined;
          const { spec, nowUs, isUntouched } = moment;
          return kind === "svg" || kind === "png"
            ? saveImage(kind, picture === null ? [] : [picture], { ...spec, nowUs })
            : saveStory(kind, { title: source.title, spec, isUntouched });
        },
      ),
  }));
}
