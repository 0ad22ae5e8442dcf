// Markdown for the generated pages. Their links are written from the top of the repository, as in doc comments.
import { posix } from "node:path";
import { markdownRow } from "../../../src/testing/commands/measuring/table.ts";

export const REFERENCE_FOLDER = "docs/reference";

/** Joins paragraphs, and leaves out the empty ones. */
export function blocks(...parts: readonly (string | readonly string[])[]): string {
  return parts
    .flat()
    .map((part) => part.trimEnd())
    .filter((part) => part !== "")
    .join("\n\n");
}

export function code(text: string): string {
  return text.includes("`") ? `\`\` ${text} \`\`` : `\`${text}\``;
}

export function fenced(language: string, text: string): string {
  return `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
}

export function oneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, " ").trim();
}

/** Empty without rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return "";
  return [head, head.map(() => "---"), ...rows].map((cells) => markdownRow(cells.map(oneLine))).join("\n");
}

/** The groups in the order of their first items. */
export function groupsOf<T>(items: readonly T[], keyOf: (item: T) => string): [string, readonly T[]][] {
  return [...Map.groupBy(items, keyOf)];
}

const CODE_OR_LINK =
  /(```.*?```|`[^`\n]*`)|\]\((?![a-z]+:|#)([^)\s]+)\)|(?<![[\w/])docs\/[\w/-]+\.md(?:#[\w-]+)?/gs;

/** Makes links relative to the reference's folder, and turns a bare `docs/page.md` into one. */
export function withRelativeLinks(markdown: string): string {
  const relative = (path: string): string => posix.relative(`/${REFERENCE_FOLDER}`, `/${path}`);
  return markdown.replace(CODE_OR_LINK, (found, literal?: string, target?: string) => {
    if (literal !== undefined) return found;
    return target === undefined ? `[${found}](${relative(found)})` : `](${relative(target)})`;
  });
}
