/** Entry of the page: everything is put together in start.tsx, which tests can call too. */

import { startPage } from "./start.tsx";
import { watchTranslation } from "./translated-text.ts";

watchTranslation(document.body);
startPage(document.getElementById("root")).catch((error: unknown) => {
  // The static placeholder stays until the app renders, so it must report a failed start.
  globalThis.firstScreen?.remove();
  const sentence = document.getElementById("still-sentence");
  if (sentence !== null) sentence.textContent = "This page could not start. Reload to try again.";
  throw error;
});
