/** Keeps a student's secret and outbox in this browser until the class ends. Without storage they last until a reload. */

import {
  fieldsOf,
  isObject,
  isText,
  storedRecord,
  unreadableStore,
  validItems,
} from "#dashboard/state/storage/stored-record.ts";
import type { SavedPhone } from "../model/phone.ts";

const keyOf = (code: string): string => `mabeam.student.${code}`;

function salvagePhone(json: unknown): SavedPhone | undefined {
  const { code, secret, nickname, seq, outbox } = fieldsOf(json);
  if (![code, secret, nickname].every(isText) || !Number.isSafeInteger(seq)) return undefined;
  return { ...(json as SavedPhone), outbox: validItems(outbox, isObject) };
}

export function readSaved(code: string): SavedPhone | undefined {
  return storedRecord(keyOf(code), salvagePhone).read();
}

export function writeSaved(code: string, saved: SavedPhone | undefined): void {
  const record = storedRecord(keyOf(code), salvagePhone);
  if (saved === undefined) record.remove();
  else record.write(saved);
}

/** Whether `readSaved` has met a record of this class that it could not read. */
export function isUnreadable(code: string): boolean {
  return unreadableStore.getState().some(({ key }) => key === keyOf(code));
}
