/** The whole glossary: the general terms, then those of the scenario folders. */

import type { GlossaryTerm } from "#analysis/glossary/term.ts";
import { CLUSTER_TERMS } from "#analysis/glossary/terms-cluster.ts";
import { RUNTIME_TERMS } from "#analysis/glossary/terms-runtime.ts";
import { FOLDER_GLOSSARIES } from "./generated/glossaries.ts";

export const GLOSSARY: readonly GlossaryTerm[] = [
  ...RUNTIME_TERMS,
  ...CLUSTER_TERMS,
  ...[...FOLDER_GLOSSARIES].sort((a, b) => a.position - b.position).flatMap(({ terms }) => terms),
];
