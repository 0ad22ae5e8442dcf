/** A run's parameters as the `set` field of a link. */

import { PLATFORM_FEATURE_FOLDERS } from "#catalog/generated/folders.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { Parameters } from "#worker/protocol.ts";

export function writeSetting([name, value]: readonly [string, number | string | boolean]): string {
  const text = encodeURIComponent(escapeBlanks(String(value)));
  return `${encodeURIComponent(name)}:${name === "with" ? text.replaceAll("%2B", "+") : text}`;
}

/** The parameters of a link. Its features may also be written on their own, as `with=serving+security`. */
export function readParameters(
  fields: ReadonlyMap<string, string>,
  problems: string[],
): { readonly parameters?: Parameters } {
  const given = readSettings(fields.get("set"), problems);
  if (!fields.has("with") && given.parameters?.["with" satisfies keyof PlatformParameters] === undefined)
    return given;
  const lists = [given.parameters?.["with" satisfies keyof PlatformParameters], fields.get("with")].filter(
    (list) => list !== undefined,
  );
  return { parameters: { ...given.parameters, with: normalizeFeatureList(lists.join("+")) } };
}

/** `set=taskEveryMs:2000;agentsPerNode:1`. Which names and values a scenario knows is the worker's to judge. */
export function readSettings(
  text: string | undefined,
  problems: string[],
): { readonly parameters?: Parameters } {
  if (text === undefined || text === "") return {};
  const parameters: Record<string, number | string | boolean> = {};
  for (const part of text.split(";")) {
    // The value of `ranges` has colons of its own, which people do not encode when they type it.
    const pieces = part.startsWith("ranges:") ? ["ranges", part.slice("ranges:".length)] : part.split(":");
    const [name, value, ...rest] = pieces.map((piece) => decode(piece) ?? "");
    if (!name || value === undefined || value === "" || rest.length > 0) {
      problems.push(`“${part}” is not a setting: write name:value, such as taskEveryMs:2000.`);
      continue;
    }
    const isNumber = Number.isFinite(Number(value));
    parameters[name] =
      value === "true" || value === "false"
        ? value === "true"
        : isNumber
          ? Number(value)
          : unescapeBlanks(value);
  }
  return { parameters };
}

/** Reading drops the blanks that mail programs put into a link, so those of a value, such as a column's name, are escaped. */
function escapeBlanks(text: string): string {
  return text.replace(/[\s~]/g, (one) =>
    one === " " ? "~_" : `~${one.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

function unescapeBlanks(text: string): string {
  return text.replace(/~(?:_|([0-9a-f]{4}))/g, (_all, code = "20") =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
}

export function decode(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

// The parameter `with` in a link.

const LONGEST_FIRST = [...PLATFORM_FEATURE_FOLDERS.keys()].sort((a, b) => b.length - a.length);
const FEATURE_ID = new RegExp(LONGEST_FIRST.join("|"), "g");

/**
 * One spelling for every order and separator. It looks for the ids, because blanks have been dropped from the link by
 * now. A list with anything else in it stays as it is, for the worker to refuse.
 */
function normalizeFeatureList(list: string): string {
  if (/[^\s,+/;]/.test(list.replace(FEATURE_ID, ""))) return list;
  return [...new Set(list.match(FEATURE_ID))].sort().join("+");
}
