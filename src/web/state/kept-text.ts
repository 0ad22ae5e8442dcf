/**
 * What the page keeps in this browser: a text under a key. Private windows may refuse storage; what was to be kept then
 * lasts as long as the page, and nobody is troubled with it.
 */

/** Null where nothing is kept. */
export function readKept(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function writeKept(key: string, text: string): void {
  try {
    localStorage.setItem(key, text);
  } catch {
    // Refused: see above.
  }
}
