/**
 * The link field `needs`: the newest edition that a link uses, in its run or in a slide. An action counts as the
 * edition that it was released with.
 *
 * It exists for browsers that have cached version 0.4.0. That page drops a link whose edition it lacks, but keeps one with an
 * unknown field, and updates itself. The field `since` does the same for a view that version 0.6.0 would drop without a word.
 */

import { EDITION_PARAMETER, editionIn, LATEST, NEWEST_EDITION } from "../../engine/world/edition.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import type { Parameters } from "../../host/protocol.ts";
import type { TimedAction } from "./input-codec.ts";

/** Version 0.4.0 has the editions before this one. */
const FIRST_MARKED_EDITION = 4;

/** The actions that a run of any edition can have, but that version 0.4.0 lacks. */
const EDITION_OF_ACTION: ReadonlyMap<string, number> = new Map([["restore_inference_load", 5]]);

/** A user's own parameter named `edition` can have any value. */
function isMarkedEdition(edition: unknown): edition is number {
  return typeof edition === "number" && edition >= FIRST_MARKED_EDITION && edition <= NEWEST_EDITION;
}

/** The edition as a parameter, if it is a marked one. A link must name it even where a user's code makes it the default. */
export function markedEdition({ parameterSpecs }: RunAssigns, parameters: Parameters): Parameters {
  const edition = editionIn(parameterSpecs, parameters);
  return isMarkedEdition(edition) ? { [EDITION_PARAMETER]: edition } : {};
}

/** `deck` is a talk's field, which holds the links of its slides. */
export function writeNeeds(
  parameters: Parameters = {},
  deck = "",
  inputs: readonly TimedAction[] = [],
): readonly string[] {
  const named = parameters[EDITION_PARAMETER];
  const ofSlides = [...deck.matchAll(/%26needs=(\d+)/g)].map(([, edition]) => Number(edition));
  const ofActions = inputs.map(({ action }) => EDITION_OF_ACTION.get(action.kind));
  const editions = [named === LATEST ? NEWEST_EDITION : named, ...ofSlides, ...ofActions].filter(
    isMarkedEdition,
  );
  return editions.length === 0 ? [] : [`needs=${Math.max(...editions)}`];
}

/** The release that added the Roadmap's steps and the pictures of a user's agents. */
const SINCE = "0.7";

export function writeSince({ step, picture }: Readonly<Record<string, unknown>> = {}): readonly string[] {
  return (step ?? picture) === undefined ? [] : [`since=${SINCE}`];
}

export function checkNeeds(fields: ReadonlyMap<string, string>, problems: string[]): void {
  if ((fields.get("since") ?? SINCE) !== SINCE) problems.push("This link needs a newer version of the app.");
  const text = fields.get("needs");
  if (text === undefined || Number(text) <= NEWEST_EDITION) return;
  // The worker reports the edition of the link's own run.
  if (fields.get("set")?.includes(`${EDITION_PARAMETER}:${text}`)) return;
  problems.push(`This link needs a newer version of the app, with edition ${text}.`);
}
