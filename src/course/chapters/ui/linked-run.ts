/** The run of a figure with `link:`. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { contentHashOf, referencesIn } from "#beam/world/attachments.ts";
import type { FigureOptions } from "#dashboard/parts/figures/spec.ts";
import { readLinkFile } from "#dashboard/state/link-files.ts";
import { withoutLesson } from "#dashboard/state/migrations/lesson-link.ts";
import { CATALOG_IDS, resolveLink } from "#dashboard/state/session-address.ts";
import type { Address } from "#dashboard/state/url-state.ts";
import { hashText } from "#worker/attachments/reference.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { loadCode } from "#worker/load-code.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn, isExampleProject, programsIn } from "#worker/user-code.ts";
import type { FigureBlock } from "../model/chapter.ts";
import { PLAY_LABEL } from "../model/figure-code.ts";

export interface LinkedRun {
  /** With the figure's range, speed and button. */
  readonly address: Address;
  readonly options: FigureOptions;
  /** Only the whole page can open it, since that asks for missing files and for the approval of console entries and labs. */
  readonly needsPage: boolean;
}

async function attachFiles({ files = [], parameters }: Address): Promise<void> {
  const references = referencesIn(parameters);
  if (references.length === 0) return;
  const { attach } = await loadCode(() => import("#worker/attachments/attach.ts"));
  const { attachExample } = await loadCode(() => import("#catalog/examples/texts.ts"));
  for (const packed of files) attach("file", readLinkFile(packed) ?? "");
  for (const reference of references) attachExample(reference);
}

/** The references of the run's files that its link does not carry, whatever this tab happens to have. */
export function listFilesNotCarried(link: string): readonly string[] {
  const { files = [], parameters } = resolveLink(withoutLesson(link), CATALOG_IDS).address;
  const carried = files.map((packed) => hashText(readLinkFile(packed) ?? ""));
  return referencesIn(parameters).filter((reference) => !carried.includes(contentHashOf(reference)));
}

export function readLinkedParameters(link: string): Address["parameters"] {
  return resolveLink(withoutLesson(link), CATALOG_IDS).address.parameters;
}

async function withExampleProject(address: Address): Promise<Address> {
  if (codeIn(address.parameters) !== undefined || !isExampleProject(address.scenario)) return address;
  const { exampleRun } = await loadCode(() => import("#worker/diagnosis/examples.ts"));
  return { ...address, ...exampleRun(address.scenario) };
}

/** It makes the link's files available to this tab, and approves none of them. It rejects if a part of the app cannot be fetched. */
export async function readLinkedRun(block: FigureBlock): Promise<Result<LinkedRun>> {
  const { link = "", fromUs, untilUs, speed, button = PLAY_LABEL } = block;
  const { address: given, problems } = resolveLink(withoutLesson(link), CATALOG_IDS);
  if (given.course ?? given.labs ?? given.playground) return err("this link does not lead to a run");
  if (problems.length > 0) return err(problems.join(" ").replace(/\.$/, ""));
  const { carried: _questions, ...address } = await withExampleProject(given);
  await attachFiles(address);
  const { scenario, seed, parameters, defects, inputs, lens: page, viewParams: params } = address;
  const run = { scenario, seed, preset: {}, parameters, defects, inputs };
  return ok({
    address: { ...address, atUs: fromUs, untilUs, speed, viewParams: { ...params, button } },
    options: { ...run, page, params, button, startUs: fromUs, endUs: untilUs, speed },
    needsPage:
      isSessionRun(parameters) ||
      programsIn(parameters).length > 1 ||
      inputs.some(({ action }) => action.kind === "console") ||
      referencesIn(parameters).some((reference) => storedBytes(reference) === undefined),
  });
}
