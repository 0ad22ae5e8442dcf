/**
 * The link field `needs`: the newest edition that a link uses, in its run or in a slide.
 *
 * It exists for browsers that have cached version 0.4.0. That page drops a link whose edition it lacks, but keeps one with an
 * unknown field, and updates itself.
 */

import { EDITION_PARAMETER, editionIn, LATEST, NEWEST_EDITION } from "../../engine/world/edition.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import type { Parameters } from "../../host/protocol.ts";

/** Version 0.4.0 has the editions before this one. */
const FIRST_MARKED_EDITION = 4;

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
export function writeNeeds(parameters: Parameters = {}, deck = ""): readonly string[] {
  const named = parameters[EDITION_PARAMETER];
  const ofSlides = [...deck.matchAll(/%26needs=(\d+)/g)].map(([, edition]) => Number(edition));
  const editions = [named === LATEST ? NEWEST_EDITION : named, ...ofSlides].filter(isMarkedEdition);
  return editions.length === 0 ? [] : [`needs=${Math.max(...editions)}`];
}

export function checkNeeds(fields: ReadonlyMap<string, string>, problems: string[]): void {
  const text = fields.get("needs");
  if (text === undefined || Number(text) <= NEWEST_EDITION) return;
  // The worker reports the edition of the link's own run.
  if (fields.get("set")?.includes(`${EDITION_PARAMETER}:${text}`)) return;
  problems.push(`This link needs a newer version of the app, with edition ${text}.`);
}
