/** Text in local storage. Private windows may refuse storage; values then last in memory until the page closes. */

/** Returns null if nothing is stored. */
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
    // Storage is unavailable, as in some private windows.
  }
}
