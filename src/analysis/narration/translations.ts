/**
 * Holds the built-in German text, which a host loads on demand because most visitors never ask for it. Until it is
 * installed, the German levels give English sentences.
 */

import type { GERMAN } from "./german/index.ts";

let german: typeof GERMAN | undefined;

export function installGerman(text: typeof GERMAN | undefined): void {
  german = text;
}

export function germanText(): typeof GERMAN | undefined {
  return german;
}
