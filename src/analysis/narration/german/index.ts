/** Door of the German words: a sentence for every domain event that has an English one, which story.test.ts holds. */

import type { GermanWords } from "./german-words.ts";
import { FOUNDATION } from "./words-foundation.ts";
import { LOAD } from "./words-load.ts";
import { PLATFORM } from "./words-platform.ts";
import { SERVICES } from "./words-services.ts";
import { STUDIES } from "./words-study.ts";

export const GERMAN: GermanWords = { ...FOUNDATION, ...SERVICES, ...PLATFORM, ...LOAD, ...STUDIES };
export { GERMAN_ACTION_TEXTS } from "./action-descriptions.ts";
export { germanFigures } from "./figures.ts";
export { GERMAN_HEADLINES } from "./headlines.ts";
export { GERMAN_OUTCOMES } from "./outcome-words.ts";
export { germanReason } from "./reasons.ts";
export { tellRecordInGerman } from "./tell-record.ts";
