/** Entry of the page: everything is put together in start.tsx, which tests can call too. */

import { startPage } from "./start.tsx";

startPage(document.getElementById("root")).catch((error: unknown) => {
  // The still first frame stands until the page is there, and must not stand for ever.
  const sentence = document.getElementById("still-sentence");
  if (sentence !== null) sentence.textContent = "This page could not start. Reload to try again.";
  throw error;
});
