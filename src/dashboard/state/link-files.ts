/** Users' files in a link: `file=` holds their texts in base64url, separated by dots. An unchanged example needs only its reference. */

import { givenNameOf, isReference } from "#beam/world/attachments.ts";
import { hasIgnoredFiles, isPrivateParameter } from "#beam/world/private-files.ts";
import { EXAMPLE_REFERENCES } from "#catalog/examples/references.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import type { Parameters } from "#worker/protocol.ts";
import { fromBase64Url, toBase64Url } from "./base64url.ts";

/** One with data files, or with a manifest that does not say that the unread files were left out. */
const PRIVATE_PROJECT =
  /^# ==> (.* \((data|base64)\) <==$|mabeam\/checkout\.json <==(?![\s\S]*^ {2}"program":))/m;
/**
 * Code or a tree that a link carries. Send a larger file beside the link, or send the journal.
 * @limit Plans, journals and links
 */
export const FILE_BYTES_MAX = 200_000;

export function writeLinkFiles(parameters: Parameters = {}): readonly string[] {
  return listOwnValues(parameters).flatMap(([name, value]) => {
    const bytes = linkedBytes(name, value);
    return bytes === undefined ? [] : toBase64Url(bytes);
  });
}

/** The references of the files that a link to this run leaves out, and that its recipient needs. */
export function filesNotInLink(parameters: Parameters): readonly string[] {
  return listOwnValues(parameters).flatMap(([name, value]) =>
    isReference(value) && linkedBytes(name, value) === undefined ? value : [],
  );
}

/** What a journal of this run leaves out unless the user asks for it, in words. */
export function listPrivateFiles(parameters: Parameters = {}): readonly string[] {
  return Object.entries(parameters).flatMap(([name, value]) => {
    if (!isReference(value)) return [];
    if (isPrivateParameter(name, value)) return givenNameOf(value);
    return hasIgnoredFiles(new TextDecoder().decode(storedBytes(value)))
      ? "the project's git-ignored files"
      : [];
  });
}

function listOwnValues(parameters: Parameters): readonly (readonly [string, Parameters[string]])[] {
  return Object.entries(parameters).filter(([, value]) => !EXAMPLE_REFERENCES.includes(String(value)));
}

function linkedBytes(name: string, value: Parameters[string]): Uint8Array | undefined {
  const bytes = !isPrivateParameter(name, value) && isReference(value) ? storedBytes(value) : undefined;
  if (bytes === undefined || bytes.length > FILE_BYTES_MAX) return undefined;
  const text = new TextDecoder().decode(bytes);
  return PRIVATE_PROJECT.test(text) || hasIgnoredFiles(text) ? undefined : bytes;
}

/** Undefined for a damaged one. */
export function readLinkFile(packed: string): string | undefined {
  const bytes = fromBase64Url(packed);
  return bytes && new TextDecoder().decode(bytes);
}
