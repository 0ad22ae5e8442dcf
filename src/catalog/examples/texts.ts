/** The texts behind `EXAMPLE_REFERENCES`: today's examples, and the former texts of those that have changed. Load it on demand. */

import { fileNameOf } from "#beam/world/attachments.ts";
import { attach } from "#worker/attachments/attach.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { EXAMPLE_REFERENCES } from "./references.ts";

const TEXTS = import.meta.glob<string>(
  [
    "../../../examples/agents/*.{ts,ex}",
    "../../../examples/request-service.{ts,ex}",
    "./former/*.txt",
    "!**/*-repaired.*",
  ],
  { query: "?raw", import: "default", eager: true },
);

/** Undefined unless the reference is an example's, and the build has a text with its hash. */
function findExampleText(reference: string): string | undefined {
  if (!EXAMPLE_REFERENCES.includes(reference)) return undefined;
  return Object.values(TEXTS).find(
    (text) => attachmentOf(fileNameOf(reference), text).reference === reference,
  );
}

/** Makes an example's text available to the runs of this tab. False for any other reference. */
export function attachExample(reference: string): boolean {
  const text = findExampleText(reference);
  if (text !== undefined) attach(fileNameOf(reference), text);
  return text !== undefined;
}
