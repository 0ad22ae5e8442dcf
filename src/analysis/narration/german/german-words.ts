/** German sentences of an event: in plain words, and for those who run such systems. Templates as in words.ts. */

import type { Template } from "../words.ts";

export type GermanWords = Readonly<Record<string, readonly [novice: Template, operator: Template]>>;
