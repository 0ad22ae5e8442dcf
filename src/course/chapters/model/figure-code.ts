/** A model whose code is written in the chapter: the file that a figure runs, and the figure of a block that has none. */

import { definesAgents, runsOnPlatform } from "#elixir/project/files.ts";
import type { FigureBlock, FigureCode } from "./chapter.ts";

/** Agents and services, in either language, run as this scenario. */
export const CODE_SCENARIO = "platform";

/** The figure's own button. The editor above it already has one that says "Run". */
export const PLAY_LABEL = "Watch it";

/** The files that a figure can run. */
export const CODE_ENDING = /\.(exs?|ts)$/i;

const DEFAULT_UNTIL_US = 10_000_000;

/** A script that only prints these words stays a script. */
export const hasAgents = (text: string): boolean =>
  definesAgents([{ text: text.replace(/"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"/g, '""') }]);

/** Why a figure cannot run this code, if that shows without compiling it. */
export function whyNoModel(code: FigureCode): string | undefined {
  if (code.file !== undefined && code.text === "")
    return `the file “${code.file}” did not come with this chapter; open the two together, or host it beside the chapter`;
  if (code.file !== undefined || code.language !== "elixir" || runsOnPlatform([joinFile("", code)]))
    return undefined;
  return "a figure without a “scenario:” needs code with “use MABEAM.Agent”, or a service with “def platform_feature”";
}

/** The content hash of the code that a figure's link runs, if it has any. */
export function findLinkedCodeHash({ link = "" }: FigureBlock): string | undefined {
  return /[=;]code:[^;&]*(?:@|%40)([\da-f]{32})/.exec(link)?.[1];
}

/** The editable code comes first, so that the line of a mistake is its line in the editor. */
export function joinFile(
  id: string,
  { language, file, text, given }: FigureCode,
): { readonly fileName: string; readonly text: string } {
  return {
    fileName: file?.replace(/.*[\\/]/, "") ?? `${id}.${language === "elixir" ? "ex" : "ts"}`,
    text: given === undefined ? text : `${text}\n\n${given}`,
  };
}

export function withCodeText(block: FigureBlock, text: string | undefined): FigureBlock {
  return block.code === undefined || text === undefined ? block : { ...block, code: { ...block.code, text } };
}

/** The figure of an Elixir block that defines agents. */
export function figureOfAgents(text: string, line: number): FigureBlock {
  return {
    kind: "figure",
    id: "agents",
    line,
    title: "The agents of this code",
    scenario: CODE_SCENARIO,
    seed: 1,
    page: undefined,
    lines: { scenario: line, page: line },
    parameters: {},
    params: {},
    defects: [],
    plan: [],
    fromUs: 0,
    untilUs: DEFAULT_UNTIL_US,
    speed: 1,
    button: undefined,
    code: { line, language: "elixir", text },
  };
}
