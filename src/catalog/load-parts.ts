/** Fetches the parts of the platform that a worker of the page does not have yet (platform/cluster/parts). */

import { loadCode } from "../host/load-code.ts";
import { hasPart, type PartName, type Parts, providePart } from "../platform/cluster/index.ts";

const LOADERS: { readonly [Name in PartName]: () => Promise<Parts[Name]> } = {
  edition2Rules: async () => (await import("../platform/cluster/parts/edition-2-rules.ts")).EDITION_2_RULES,
  edition3Rules: async () => (await import("../platform/cluster/parts/edition-3-rules.ts")).LIVE_RULES,
  measuredSearch: async () => (await import("../platform/cluster/parts/measured-search.ts")).MEASURED_SEARCH,
  selfTests: async () => (await import("../platform/cluster/parts/self-tests.ts")).SELF_TESTS,
};

async function loadPart<Name extends PartName>(name: Name): Promise<void> {
  if (!hasPart(name)) providePart(name, await loadCode(LOADERS[name]));
}

/** Without names, all of them. */
export async function loadParts(names = Object.keys(LOADERS) as readonly PartName[]): Promise<void> {
  await Promise.all(names.map(loadPart));
}
