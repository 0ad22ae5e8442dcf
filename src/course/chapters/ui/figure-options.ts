/** Turns a chapter's figure into the options of a `Figure`. */

import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf, givenNameOf, isReference } from "#beam/world/attachments.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { EXAMPLE_REFERENCES } from "#catalog/examples/references.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import type { FigureOptions } from "#dashboard/parts/figures/spec.ts";
import { firstPageOf, PAGE_IDS, type PageId } from "#dashboard/state/navigation/index.ts";
import { runsOnPlatform } from "#elixir/project/files.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import type { CustomAction } from "#worker/input-facts.ts";
import { loadCode } from "#worker/load-code.ts";
import { loadFaults } from "#worker/load-faults.ts";
import { approveCode } from "#worker/sandbox/approval.ts";
import {
  CODE_PARAMETER,
  codeIn,
  ELIXIR_APPLICATION,
  EXAMPLE_PROJECTS,
  isExampleProject,
  isPython,
} from "#worker/user-code.ts";
import type { Chapter, FigureBlock, FigureCode } from "../model/chapter.ts";
import { figuresOf } from "../model/contents.ts";
import { hasAgents, joinFile, PLAY_LABEL, whyNoModel } from "../model/figure-code.ts";
import { listFilesNotCarried, readLinkedParameters, readLinkedRun } from "./linked-run.ts";

export interface Mistake {
  readonly line: number;
  readonly cause: string;
  /** The chapter is right, but shows this figure as a whole page, which cannot be computed without a browser or be printed. */
  readonly isWholePage?: true;
}

export const WHOLE_PAGE_CAUSE = "this link is shown as a whole page, so no claim about it can be checked";

/** The examples of a user's own agents that a figure can run, by their files' names. */
const AGENT_EXAMPLES = ["traders.ex", "average.ex", "contract-net.ex", "ring-election.ex", "epidemic.ex"];

/** Any table but the one that comes with the app. */
const OWN_TABLE = /^(?!penguins\.csv$).*\.(csv|tsv|tab|xls[xm]?)$/i;

export function unknownName(what: string, name: string, known: readonly string[]): string {
  return `there is no ${what} “${name}”; did you mean “${nearestName(name, known)}”?`;
}

/** The notes on a team's silent mistakes, if these are the assigns of its page. */
export function listNotes(assigns: object | undefined): readonly string[] {
  return (assigns as Partial<AssignsByView["team"]> | undefined)?.data?.notes ?? [];
}

async function inputsOf(
  { plan, code }: FigureBlock,
  allowsConsole: boolean,
): Promise<Result<readonly InputRecord[], Mistake>> {
  const inputs: InputRecord[] = [];
  const own = code?.language === "elixir" ? listFaultActions(joinFile("", code).text) : [];
  for (const { line, text } of plan) {
    const read = (await loadFaults()).with(own).read(text);
    if (!read.ok) return err({ line, cause: read.error.replace(/^line 1[:,] */i, "") });
    if (!allowsConsole && read.value.some(({ action }) => action.kind === "console"))
      return err({
        line,
        cause:
          "a figure runs without approval, so its plan cannot evaluate Elixir; use an “elixir run” block",
      });
    inputs.push(...read.value.map(({ atUs, action }) => ({ atUs, action })));
  }
  return ok(inputs.sort((a, b) => a.atUs - b.atUs));
}

/** The roles that put a service on the Overview, in either language. */
const NAMES_REQUESTS = /^[^#/\n]*\brequests:\s*[[{]\s*\w+:\s*"/m;

/** By this time the nodes have started, and accept the action of a picture's button. */
const STARTED_US = 1_500_000;

/** A service gets the Overview's picture, a team its own, and an application without the platform its supervision tree. */
function defaultPageOf(code: FigureCode, text: string): PageId {
  if (NAMES_REQUESTS.test(text)) return "overview";
  if (code.language !== "elixir" || hasAgents(text)) return "team";
  return runsOnPlatform([{ text }]) ? "overview" : "supervision";
}

/** The code is not approved here. */
async function codeOptions(block: FigureBlock, code: FigureCode): Promise<Partial<FigureOptions>> {
  const { fileName, text } = joinFile(block.id, code);
  const { attach } = await loadCode(() => import("#worker/attachments/attach.ts"));
  const page = PAGE_IDS.find((id) => id === block.page) ?? defaultPageOf(code, text);
  // Elixir in a file, or with a fault function, is about its own processes, which the Overview draws unless it is asked for the trials.
  const isOwnSystem =
    code.language === "elixir" && (code.file !== undefined || listFaultActions(text).length > 0);
  const picture = page === "supervision" ? "application" : page === "overview" && !isOwnSystem && "tuning";
  const button = block.button ?? (page === "team" ? PLAY_LABEL : undefined);
  return {
    ...(button === undefined && block.fromUs === 0 && { startUs: Math.min(STARTED_US, block.untilUs / 2) }),
    ...(code.language === "elixir" && !runsOnPlatform([{ text }]) && { scenario: ELIXIR_APPLICATION }),
    preset: {},
    parameters: { ...block.parameters, [CODE_PARAMETER]: attach(fileName, text) },
    page,
    params: picture ? { picture, ...block.params } : block.params,
    button,
  };
}

async function linkOptions(
  block: FigureBlock,
  allowsConsole: boolean,
): Promise<Result<FigureOptions, Mistake>> {
  const line = block.lines.scenario;
  const run = await readLinkedRun(block);
  if (!run.ok) return err({ line, cause: run.error });
  if (run.value.needsPage && !allowsConsole) return err({ line, cause: WHOLE_PAGE_CAUSE, isWholePage: true });
  return ok(run.value.options);
}

/** A console line would run outside the sandbox, so only a built-in chapter may have one. It rejects if the reader of plans cannot be fetched. */
export async function figureOptions(
  block: FigureBlock,
  allowsConsole = false,
): Promise<Result<FigureOptions, Mistake>> {
  if (block.link !== undefined) return linkOptions(block, allowsConsole);
  const { lines, scenario, seed, parameters, defects, params, fromUs, untilUs, speed, button } = block;
  const scenarios = [...SCENARIO_OUTLINES.map(({ id }) => id), ...EXAMPLE_PROJECTS, ...AGENT_EXAMPLES];
  if (!scenarios.includes(scenario))
    return err({ line: lines.scenario, cause: unknownName("scenario", scenario, scenarios) });
  const page = PAGE_IDS.find((id) => id === block.page);
  if (block.page !== undefined && page === undefined)
    return err({ line: lines.page, cause: unknownName("page", block.page, PAGE_IDS) });
  const cause = block.code && whyNoModel(block.code);
  if (block.code && cause !== undefined) return err({ line: block.code.line, cause });
  const inputs = await inputsOf(block, allowsConsole);
  if (!inputs.ok) return inputs;
  const range = { startUs: fromUs, endUs: untilUs, speed };
  const options = {
    scenario,
    seed,
    parameters,
    defects,
    inputs: inputs.value,
    page,
    params,
    button,
    ...range,
  };
  if (block.code !== undefined) return ok({ ...options, ...(await codeOptions(block, block.code)) });
  if (AGENT_EXAMPLES.includes(scenario)) {
    // The first text stays, so that a chapter's claims still hold when the example changes.
    const code = EXAMPLE_REFERENCES.find((reference) => fileNameOf(reference) === scenario) ?? "";
    (await loadCode(() => import("#catalog/examples/texts.ts"))).attachExample(code);
    const ofCode = { ...parameters, [CODE_PARAMETER]: code };
    return ok({ ...options, scenario: "platform", preset: {}, parameters: ofCode, page: page ?? "team" });
  }
  if (!isExampleProject(scenario)) return ok(options);
  const example = (await loadCode(() => import("#worker/diagnosis/examples.ts"))).exampleRun(scenario);
  const own = {
    // An example's nodes have always been `:n1`, also in a stored chapter whose retired parameters imply host names.
    parameters: { hostNames: false, ...example.parameters, ...parameters },
    page: page ?? firstPageOf(scenario),
  };
  return ok({ ...options, ...example, ...own });
}

/** What keeps a chapter's figures from being published and shows without a run, each as `FILE:LINE: cause`. */
export async function listFigureMistakes(chapter: Chapter): Promise<readonly string[]> {
  const all = await Promise.all(figuresOf(chapter).map((block) => figureOptions(block)));
  const mistakes = all.flatMap((one) =>
    one.ok || one.error.isWholePage ? [] : `${chapter.file}:${one.error.line}: ${one.error.cause}`,
  );
  const withPython = figuresOf(chapter)
    .filter(runsPython)
    .map(
      ({ lines }) =>
        `${chapter.file}:${lines.scenario}: this figure runs Python, which a published site does not have; show an image of the run instead`,
    );
  return [...mistakes, ...withPython, ...listMissingFiles(chapter)];
}

function runsPython({ link, parameters }: FigureBlock): boolean {
  const code = codeIn(link === undefined ? parameters : readLinkedParameters(link));
  return code !== undefined && isPython(fileNameOf(code));
}

/** The figures that would ask each reader for one of the author's files, such as a table. Each is `FILE:LINE: cause`. */
export function listMissingFiles(chapter: Chapter): readonly string[] {
  const isOwnFile = (value: string): boolean => isReference(value) || OWN_TABLE.test(value);
  return figuresOf(chapter).flatMap(({ link, parameters, lines }) =>
    (link === undefined ? Object.values(parameters).map(String).filter(isOwnFile) : listFilesNotCarried(link))
      .filter((file) => !EXAMPLE_REFERENCES.includes(file))
      .map(
        (file) =>
          `${chapter.file}:${lines.scenario}: this figure needs the file “${givenNameOf(file)}”, which readers do not have; show an image of the run instead`,
      ),
  );
}

/** Call it only once the chapter's code is approved. */
export async function approvedOptions(
  block: FigureBlock,
  isBuiltIn: boolean,
): ReturnType<typeof figureOptions> {
  const options = await figureOptions(block, isBuiltIn);
  const code = block.code && options.ok ? codeIn(options.value.parameters) : undefined;
  if (code !== undefined) approveCode(code);
  return options;
}

// The actions that a figure's plan can name besides the built-in ones. The page reads a plan before any code has run.

type Kind = CustomAction["kind"];

const DEFINITION = /^[^#\n]*\bdef +((?:fault|cure)_[a-z0-9][a-z0-9_]*)(?:\(\))?(?![\w(?!])/gm;

function actionOf(kind: string, verb: string, name: string): CustomAction {
  const phrases = [...(/^\d/.test(name) ? [] : [`${verb} ${name}`]), `${verb}_${name}`];
  const words = { title: name, what: "", phrases: phrases.map((one) => ({ words: one })) };
  return { kind: kind as Kind, target: "world", fields: [], ...words };
}

/** Their kinds and phrases are those of elixir/project/own-faults.ts. The run refuses one that its code turns out to lack. */
function listFaultActions(elixir: string): readonly CustomAction[] {
  const defined = new Set(Array.from(elixir.matchAll(DEFINITION), ([, name = ""]) => name));
  const names = [...defined].flatMap((name) => /^fault_(.*)/.exec(name)?.[1] ?? []);
  // A plan may write a plural as a singular, so `drop` has to be tried before `drops`.
  return names.sort().flatMap((name) => {
    const fault = actionOf(`fault_${name}`, "fault", name);
    const cure = actionOf(`cure_fault_${name}`, "cure", name);
    return defined.has(`cure_${name}`) ? [{ ...fault, cure: cure.kind }, cure] : fault;
  });
}
