/** The parameter `with` in a link. */

import { PLATFORM_FEATURE_FOLDERS } from "../../catalog/generated/folders.ts";

const LONGEST_FIRST = [...PLATFORM_FEATURE_FOLDERS.keys()].sort((a, b) => b.length - a.length);
const FEATURE_ID = new RegExp(LONGEST_FIRST.join("|"), "g");

/**
 * One spelling for every order and separator. It looks for the ids, because blanks have been dropped from the link by
 * now. A list with anything else in it stays as it is, for the worker to refuse.
 */
export function normalizeFeatureList(list: string): string {
  if (/[^\s,+/;]/.test(list.replace(FEATURE_ID, ""))) return list;
  return [...new Set(list.match(FEATURE_ID))].sort().join("+");
}
