/**
 * Elixir source whose name ends in `.iex.ex` or `.iex.exs` runs as under `iex -S mix`. The name is part of a file's
 * reference, so links, journals, sandboxes and threads all load it in the same way.
 */

import { fileNameOf } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { codeIn } from "./user-code.ts";

/** The name that the user knows: `chat.exs` for `chat.iex.exs`. Any other name stays as it is. */
export const sourceFileName = (name: string): string => name.replace(/(.)\.iex(\.exs?)$/i, "$1$2");

export const isSessionFile = (name: string): boolean => sourceFileName(name) !== name;

/** `chat.iex.exs` for `chat.exs`. */
export function sessionFileName(name: string): string {
  const [, stem = name, extension = ".exs"] = /^(.+)(\.exs?)$/i.exec(sourceFileName(name)) ?? [];
  return `${stem}.iex${extension}`;
}

export function isSessionRun(parameters: Parameters | undefined): boolean {
  return isSessionFile(fileNameOf(codeIn(parameters) ?? ""));
}

/** The code of a notebook's run is one comment, which begins with this. */
export const NOTEBOOK_HEADING = "\n# Made from this notebook:\n";

/** `lesson.livemd` for `lesson.exs`. */
export const notebookFileName = (name: string): string => name.replace(/\.\w+$/, ".livemd");
