import { expect, it } from "vitest";
import { migrateModelBytes } from "./unrecorded-encodings.ts";

const MODEL = '{\r\n  "classes": ["günstig", "€"]\r\n}';

it.each([
  ["UTF-8", Buffer.from(MODEL)],
  ["UTF-16 LE, as PowerShell writes it", Buffer.from(`\uFEFF${MODEL}`, "utf16le")],
  ["UTF-16 BE without a mark", Buffer.from(MODEL, "utf16le").swap16()],
  ["Windows-1252", Buffer.from(MODEL.replace("€", "\x80"), "latin1")],
])("a model file that an earlier release saved in %s keeps its text", (_name, bytes) => {
  expect(Buffer.from(migrateModelBytes(bytes)).toString()).toBe(MODEL);
});
