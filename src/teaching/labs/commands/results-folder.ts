/** Where a grading is written. Every file is new: nothing that exists is overwritten. */

import { lstatSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { err, ok, type Result } from "../../../engine/base/index.ts";
import { isFolder, outputFolder, outputPath, userPath } from "../../../host/node/files.ts";

export interface ResultsFolder {
  readonly csv: string;
  /** For the journals and the record. */
  readonly folder: string;
}

const NAME_LENGTH_MAX = 50;

/** Checks the place and creates nothing. `out` names a folder, or the CSV file with a folder beside it. */
export function resultsFolder(out: string | undefined, labId: string): Result<ResultsFolder> {
  const name = out ?? firstUnused(`${labId}-grades`, (candidate) => exists(userPath(candidate)));
  const isCsv = /\.csv$/i.test(name);
  const folder = outputFolder("out", isCsv ? name.replace(/\.csv$/i, "-journals") : name);
  if (!folder.ok) return folder;
  const csv = isCsv ? userPath(name) : join(folder.value, "grades.csv");
  const isInUse = isFolder(folder.value) && readdirSync(folder.value).length > 0;
  if (exists(csv) || isInUse)
    return err(`--out: ${exists(csv) ? csv : folder.value} exists and is not overwritten; choose a new name`);
  const writable = outputPath("out", isCsv ? name : undefined);
  return writable.ok ? ok({ csv, folder: folder.value }) : writable;
}

function exists(path: string): boolean {
  return isFolder(dirname(path)) && lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

function firstUnused(name: string, isUsed: (candidate: string) => boolean): string {
  let candidate = name;
  for (let number = 2; isUsed(candidate); number++) candidate = `${name}-${number}`;
  return candidate;
}

/** For each hand-in, a start of file names that is its own on every file system and needs no quotes in a shell. */
export function fileStems(names: readonly string[]): readonly string[] {
  const used = new Set<string>();
  return names.map((name) => {
    const plain = name.replace(/[^\p{L}\p{N}_]+/gu, "-").replace(/^-|-$/g, "");
    const short = [...plain].slice(0, NAME_LENGTH_MAX).join("") || "hand-in";
    const stem = firstUnused(short, (candidate) => used.has(candidate.toUpperCase()));
    used.add(stem.toUpperCase());
    return stem;
  });
}

/** Returns the path as seen from the CSV file. */
export function writeResult({ csv }: ResultsFolder, path: string, text: string): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { flag: "wx" });
  return relative(dirname(csv), path).replaceAll(sep, "/");
}
