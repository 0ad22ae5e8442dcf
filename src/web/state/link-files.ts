/** Users' files in a link: `file=` holds their texts in base64url, separated by dots. */

import { isReference } from "../../engine/world/attachments.ts";
import { storedBytes } from "../../host/attachments/store.ts";
import type { Parameters } from "../../host/protocol.ts";

/** A data set may be private, so it never leaves the tab in a link. */
const PRIVATE_PARAMETER = "data";
const FILE_BYTES_MAX = 200_000;

export function writeLinkFiles(parameters: Parameters = {}): readonly string[] {
  return Object.entries(parameters).flatMap(([name, value]) => {
    const bytes = name !== PRIVATE_PARAMETER && isReference(value) ? storedBytes(value) : undefined;
    if (bytes === undefined || bytes.length > FILE_BYTES_MAX) return [];
    const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  });
}

/** Undefined for a damaged one. */
export function readLinkFile(packed: string): string | undefined {
  try {
    const binary = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
    return new TextDecoder().decode(Uint8Array.from(binary, (letter) => letter.charCodeAt(0)));
  } catch {
    return undefined;
  }
}
