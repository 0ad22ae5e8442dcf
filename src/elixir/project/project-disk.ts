/**
 * The files with which every node's disk starts. It notes what is read of them, so that a journal can leave out the rest
 * and still replay: contents that were read, and the names and sizes that were looked at.
 */

/**
 * A journal has only the files that its run read, listed or looked at. If you continue that run differently, it is
 * unsupported to use any other file of the project, or to list a folder that has one. In a journal of 0.7.0 or earlier,
 * such a file seems not to exist.
 *
 * @difference Files
 */

import type { Term } from "#beam/kernel/index.ts";
import { digestOf } from "../runtime/code-changes.ts";
import type { ProjectFile } from "./bundle.ts";
import { contentsOf, type Manifest, pathOf, withManifest } from "./checkout.ts";
import { folderOf, isErlangFile, isSource, PROJECT_ROOT } from "./files.ts";

export const USER_HOME = "/home/user";

class Reads {
  readonly contents = new Set<string>();
  readonly names = new Set<string>();
}

/** The simulator's own files decide what a bundle means, and an Erlang file is only a name, for a note. */
const isMark = ({ file }: ProjectFile): boolean => isErlangFile(file) || /^mabeam\/[\w.]+$/.test(file);

/** Of the Elixir files only, so that a log or a saved journal in the folder changes no hash. */
const sourceDigestOf = (files: readonly ProjectFile[]): string =>
  digestOf(files.filter(isSource).flatMap(({ file, text }) => [file, text]));

/** Stands for the name of a file that a journal omits, because the name may be private too. */
const nameDigestOf = (name: string): string => digestOf([name]).slice(0, 10);

/** Its paths are absolute, and without a slash at the end. */
export class ProjectDisk {
  /** The working directory of a node. */
  readonly home: string;
  /** The folder of each application that has a mix.exs. */
  readonly applications = new Map<string, string>();
  /** The source files that are part of the program. */
  readonly compiled = new Set<string>();
  /** The records that were written at compile time. */
  readonly written = new Map<string, Term>();
  /** Set once the project is compiled. */
  programId: string | undefined = undefined;
  private readonly bundle: readonly ProjectFile[];
  private readonly manifest: Manifest;
  /** A number is the size of a file whose contents the bundle lacks. */
  private readonly files = new Map<string, ProjectFile | number>();
  private readonly decoded = new Map<string, string | undefined>();
  private readonly folders = new Map<string, Set<string>>([["/", new Set()]]);
  /** By folder, the digests of the names that a journal has omitted. */
  private readonly omitted = new Map<string, ReadonlySet<string>>();
  private readonly whileCompiling = new Reads();
  private whileRunning = new Reads();

  constructor(bundle: readonly ProjectFile[] = [], manifest: Manifest = {}) {
    this.bundle = bundle;
    this.manifest = manifest;
    this.home = absolute(manifest.main ?? "");
    for (const folder of ["/tmp", USER_HOME, this.home, ...(manifest.folders ?? []).map(absolute)])
      this.addFolder(folder);
    for (const [path, size] of Object.entries(manifest.sizes ?? {})) this.addFile(path, size);
    for (const [folder, digests] of Object.entries(manifest.omitted ?? {}))
      this.omitted.set(absolute(folder), new Set(digests));
    for (const one of bundle) {
      if (!isMark(one) && manifest.linked?.includes(one.file) !== true) this.addFile(pathOf(one), one);
    }
  }

  /** The id that the program had before a journal left out some of its sources, unless the others were edited since. */
  recordedId(): string | undefined {
    const [digest, id] = this.manifest.program ?? [];
    return digest !== undefined && digest === sourceDigestOf(this.bundle) ? id : undefined;
  }

  kindOf(path: string): "regular" | "directory" | undefined {
    const kind = this.files.has(path) ? "regular" : this.folders.has(path) ? "directory" : undefined;
    if (kind !== undefined) this.reads().names.add(path);
    return kind;
  }

  /** Whether a journal has omitted this path or a folder above it, so that the disk cannot say what is there. */
  isOmitted(path: string): boolean {
    if (this.omitted.size === 0 || !path.startsWith(`${PROJECT_ROOT}/`)) return false;
    const folder = folderOf(path).slice(0, -1);
    const digest = nameDigestOf(path.slice(folder.length + 1));
    return this.omitted.get(folder)?.has(digest) === true || this.isOmitted(folder);
  }

  /** Whether `namesIn` has all that the folder held. */
  isComplete(folder: string): boolean {
    return !this.omitted.has(folder) && !this.isOmitted(folder);
  }

  sizeOf(path: string): number {
    const file = this.files.get(path);
    return typeof file === "number" ? file : (this.decode(path)?.length ?? 0);
  }

  /** One character per byte. Undefined if the bundle lacks the contents. */
  read(path: string): string | undefined {
    this.reads().contents.add(path);
    return this.decode(path);
  }

  /** The caller asks `kindOf` for each of them. */
  namesIn(folder: string): readonly string[] {
    return [...(this.folders.get(folder) ?? [])];
  }

  /** `file` is a path of the bundle. */
  noteSource(file: string): void {
    this.whileCompiling.contents.add(absolute(file));
  }

  forgetRuns(): void {
    this.whileRunning = new Reads();
  }

  /** The bundle without what neither the compiler nor a run has read. */
  filesRead(): ProjectFile[] {
    const both = [this.whileCompiling, this.whileRunning];
    const isRead = (path: string): boolean => both.some(({ contents }) => contents.has(path));
    const kept = this.bundle.filter((one) => isMark(one) || isRead(absolute(pathOf(one))));
    const seen = [...new Set(both.flatMap(({ names }) => [...names]))]
      .filter((path) => path.startsWith(`${PROJECT_ROOT}/`))
      .sort();
    const inBundle = (path: string): string => path.slice(PROJECT_ROOT.length + 1);
    const unread = seen.filter(
      (path) => this.files.has(path) && !(isRead(path) && this.decode(path) !== undefined),
    );
    const known = {
      folders: seen.filter((path) => this.folders.has(path)).map((path) => `${inBundle(path)}/`),
      sizes: Object.fromEntries(unread.map((path) => [inBundle(path), this.sizeOf(path)])),
      linked: (this.manifest.linked ?? []).filter((file) => isRead(absolute(file))),
    };
    return withManifest(kept, {
      ...known,
      omitted: this.listOmitted(new ProjectDisk(kept, { ...this.manifest, ...known })),
      program: [sourceDigestOf(kept), this.programId ?? ""],
    });
  }

  /** What the folders of `part` lack, together with what this disk lacks already. */
  private listOmitted(part: ProjectDisk): Record<string, string[]> {
    const entries = [...part.folders].flatMap(([folder, names]) => {
      const lacking = this.namesIn(folder).filter((name) => !names.has(name));
      const digests = new Set([...(this.omitted.get(folder) ?? []), ...lacking.map(nameDigestOf)]);
      const path = `${folder}/`.slice(PROJECT_ROOT.length + 1);
      return digests.size === 0 ? [] : [[path, [...digests].sort()] as const];
    });
    return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  private reads(): Reads {
    return this.programId === undefined ? this.whileCompiling : this.whileRunning;
  }

  private decode(path: string): string | undefined {
    const file = this.files.get(path);
    if (typeof file === "object" && !this.decoded.has(path)) this.decoded.set(path, contentsOf(file));
    return this.decoded.get(path);
  }

  private addFile(path: string, file: ProjectFile | number): void {
    this.files.set(absolute(path), file);
    this.addName(absolute(path));
  }

  private addFolder(path: string): Set<string> {
    const found = this.folders.get(path);
    if (found !== undefined) return found;
    const names = new Set<string>();
    this.folders.set(path, names);
    this.addName(path);
    return names;
  }

  private addName(path: string): void {
    const parent = folderOf(path);
    this.addFolder(parent.slice(0, -1) || "/").add(path.slice(parent.length));
  }
}

/** Of a path in the bundle. */
export function absolute(path: string): string {
  return `${PROJECT_ROOT}/${path}`.replace(/\/+$/, "");
}
