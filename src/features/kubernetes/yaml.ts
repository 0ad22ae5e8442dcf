/** Writes block-style YAML. Keys are the caller's own, and collections are never empty. */

export type Yaml = string | number | boolean | readonly Yaml[] | { readonly [key: string]: Yaml };

const PLAIN = /^[A-Za-z/][\w./-]*$/;
/** YAML 1.1, which kubectl reads, takes these for booleans or null. */
const RESERVED = /^(y|n|yes|no|on|off|true|false|null)$/i;

export function toYaml(value: Yaml): string {
  return `${linesOf(value).join("\n")}\n`;
}

function linesOf(value: Yaml): readonly string[] {
  if (typeof value !== "object")
    return [
      typeof value === "string" && PLAIN.test(value) && !RESERVED.test(value) ? value : JSON.stringify(value),
    ];
  if (Array.isArray(value))
    return value.flatMap((item) => linesOf(item).map((line, index) => `${index === 0 ? "-" : " "} ${line}`));
  return Object.entries(value).flatMap(([key, item]) =>
    typeof item === "object"
      ? [`${key}:`, ...linesOf(item).map((line) => `  ${line}`)]
      : `${key}: ${linesOf(item)[0]}`,
  );
}
