/** Door of the glossary: every word that a newcomer may stumble on, in every language. */

import type { GlossaryTerm } from "./term.ts";
import { ALERT_TERMS } from "./terms-alerts.ts";
import { CLUSTER_TERMS } from "./terms-cluster.ts";
import { MARKET_TERMS } from "./terms-market.ts";
import { RUNTIME_TERMS } from "./terms-runtime.ts";
import { STUDY_TERMS } from "./terms-studies.ts";

export { createFinder, type Finder, formsOf, type Piece } from "./find-terms.ts";
export type { GlossaryTerm } from "./term.ts";

export const GLOSSARY: readonly GlossaryTerm[] = [
  ...RUNTIME_TERMS,
  ...CLUSTER_TERMS,
  ...MARKET_TERMS,
  ...ALERT_TERMS,
  ...STUDY_TERMS,
];
