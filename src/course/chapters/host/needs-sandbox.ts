/** Whether a chapter needs the sandbox and Elixir, which are large: a published site then has them, and its slides cache them. */

import { CODE_PARAMETER, isExampleProject } from "#worker/user-code.ts";
import type { Block, Chapter, FigureBlock } from "../model/chapter.ts";
import { blocksOf, figuresOf } from "../model/contents.ts";
import { CODE_ENDING, findLinkedCodeHash } from "../model/figure-code.ts";

function isProgram(block: Block): boolean {
  return block.kind === "elixir" || block.kind === "lab" || (block.kind === "exercise" && !!block.coding);
}

function runsCode(figure: FigureBlock): boolean {
  const { code, scenario, parameters } = figure;
  if (findLinkedCodeHash(figure) !== undefined) return true;
  return !!code || CODE_PARAMETER in parameters || isExampleProject(scenario) || CODE_ENDING.test(scenario);
}

export function needsSandbox(chapter: Chapter): boolean {
  return blocksOf(chapter).some(isProgram) || figuresOf(chapter).some(runsCode);
}
