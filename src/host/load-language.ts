/** Loads the German text of the narration when a view first asks for it. */

import { languageOf } from "../analysis/narration/language.ts";
import { germanText, installGerman } from "../analysis/narration/translations.ts";
import { loadCode } from "./load-code.ts";
import type { MountRequest } from "./protocol.ts";
import { requestedLevel } from "./views/names.ts";

/** Undefined when there is nothing to load. */
export function loadLanguage({ params }: MountRequest): Promise<void> | undefined {
  if (languageOf(requestedLevel(params["level"])) === "en" || germanText() !== undefined) return undefined;
  return loadCode(() => import("../analysis/narration/german/index.ts")).then(({ GERMAN }) =>
    installGerman(GERMAN),
  );
}
