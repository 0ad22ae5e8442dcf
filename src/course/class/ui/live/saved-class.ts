/** Keeps a live class in session storage: it survives a reload, and its nicknames go when the tab does. */

import { isInnerPage } from "#dashboard/state/saved/tab.ts";

const STORAGE_KEY = "mabeam.class";

export function readSavedClass(): string | null {
  try {
    return isInnerPage() ? null : sessionStorage.getItem(STORAGE_KEY);
  } catch {
    return null;
  }
}

/** Null forgets the class. False if the browser refused. */
export function writeSavedClass(text: string | null): boolean {
  try {
    if (text === null) sessionStorage.removeItem(STORAGE_KEY);
    else sessionStorage.setItem(STORAGE_KEY, text);
    return true;
  } catch {
    return false;
  }
}
