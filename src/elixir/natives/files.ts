/**
 * The file system behind `File`. A node's changes are records on its simulated disk, which lie over the project's own
 * files. So they survive a restart, rewind with the run, and fail when the disk is full. Paths are absolute and normalised.
 */

/**
 * Under a disk fault, writes fail with `:enospc` or `:erofs`. Each test starts with a fresh disk, and a single script or
 * test file starts with no other files.
 *
 * @difference Files
 */

import { type Context, isDamaged, Raise, type Term } from "#beam/kernel/index.ts";
import { CALLERS } from "../compiler/compile-time.ts";
import { folderOf, inProject, normalised } from "../project/files.ts";
import { absolute, ProjectDisk, USER_HOME } from "../project/project-disk.ts";
import { context } from "../runtime/errors.ts";
import { ELIXIR, type Settings } from "../runtime/execution.ts";
import { type Code, MACHINE } from "../runtime/machine.ts";
import { activeProgram, type Program } from "../runtime/modules.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { binary, stringOf, textOf } from "../terms/binaries.ts";
import type { Binary, Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { bytesArgument, integerArgument, textArgument } from "./arguments.ts";
import { delegateTo, type Functions, type NativeModule } from "./native-module.ts";

/** A string is the path of the project's file that has the contents. A directory lists the names that were added. */
type FileRecord = readonly [kind: "regular", contents: Binary | string, mtime: number, mode: number];
type DirectoryRecord = readonly [kind: "directory", added: readonly string[], mtime: number, mode: number];
type DiskRecord = FileRecord | DirectoryRecord;

const REMOVED = "removed";
/** 2020-01-01T00:00:00Z, when every run begins. */
const START_SECONDS = 1_577_836_800;
const MODES = { regular: 0o644, directory: 0o755 };
const WRITABLE = 0o200;
const READABLE = 0o400;
const NOT_IN_JOURNAL = "not in this journal or link; run the project's folder instead";

export const PROJECT_DISKS = new WeakMap<Program, ProjectDisk>();

/** A script has no project, and starts with an empty one. A console's programs use that of their node. */
function projectDisk(): ProjectDisk {
  const program =
    (MACHINE.context?.code.get(ELIXIR)?.callbacks as Settings | undefined)?.program ??
    activeProgram().unchanged ??
    activeProgram();
  const disk = PROJECT_DISKS.get(program) ?? new ProjectDisk();
  PROJECT_DISKS.set(program, disk);
  return disk;
}

/** Thrown with a POSIX reason, which the native function returns as `{:error, reason}`. */
function refuse(reason: string): never {
  throw new Raise("error", reason);
}

const parentOf = (path: string): string => folderOf(path).slice(0, -1) || "/";
const nameOf = (path: string): string => path.slice(folderOf(path).length);
const childOf = (folder: string, name: string): string => `${folder === "/" ? "" : folder}/${name}`;

class FileSystem {
  private readonly project = projectDisk();
  /** Undefined while the project is compiled. An invariant, or a module that is compiled later, has no disk, and raises. */
  private readonly ctx: Context | undefined =
    this.project.programId === undefined && CALLERS.at(-1)?.unit.isConsoleEntry !== true
      ? MACHINE.context
      : context();

  find(path: string): DiskRecord | undefined {
    if (path === "") refuse("enoent");
    const record = this.ctx?.diskGet(`file:${path}`) ?? this.project.written.get(path);
    if (isDamaged(record)) refuse("eio");
    if (record !== undefined && record !== null)
      return record === REMOVED ? undefined : (record as DiskRecord);
    const kind = this.project.kindOf(path);
    if (kind === undefined && this.project.isOmitted(path))
      raiseUnsupported(`using ${inProject(path)} (${NOT_IN_JOURNAL})`);
    return kind && ([kind, kind === "regular" ? path : [], START_SECONDS, MODES[kind]] as DiskRecord);
  }

  get(path: string): DiskRecord {
    const record = this.find(path);
    if (record === undefined) this.directory(parentOf(path));
    return record ?? refuse("enoent");
  }

  directory(path: string): DirectoryRecord {
    const record = this.get(path);
    return record[0] === "directory" ? record : refuse("enotdir");
  }

  size([kind, contents]: DiskRecord): number {
    if (kind === "directory") return 4096;
    return typeof contents === "string" ? this.project.sizeOf(contents) : contents.bytes.length;
  }

  read(path: string): string {
    const [kind, contents, , mode] = this.get(path);
    if (kind === "directory") refuse("eisdir");
    if ((mode & READABLE) === 0) refuse("eacces");
    if (typeof contents !== "string") return contents.bytes;
    const what = `reading ${inProject(contents)} (over the size limit for data files, or not in this journal)`;
    return this.project.read(contents) ?? raiseUnsupported(what);
  }

  /** `change` gets a function for the old contents, so that replacing a file does not count as reading it. */
  write(path: string, change: (old: () => string) => string): void {
    const [kind, , , mode = MODES.regular] = this.isDamaged(path) ? [] : (this.find(path) ?? []);
    if (kind === "directory") refuse("eisdir");
    if ((mode & WRITABLE) === 0) refuse("eacces");
    const contents = binary(change(() => (kind === undefined ? "" : this.read(path))));
    if (kind === undefined) this.enter(path);
    this.put(path, ["regular", contents, this.now(), mode]);
  }

  list(path: string): string[] {
    const names = new Set([...this.directory(path)[1], ...this.project.namesIn(path)]);
    if (!this.project.isComplete(path))
      raiseUnsupported(`listing ${inProject(path)} (some of its files are ${NOT_IN_JOURNAL})`);
    const exists = (child: string): boolean => this.isDamaged(child) || this.find(child) !== undefined;
    return [...names].filter((name) => exists(childOf(path, name))).sort();
  }

  makeDirectory(path: string): void {
    if (this.find(path) !== undefined) refuse("eexist");
    this.enter(path);
    this.put(path, ["directory", [], this.now(), MODES.directory]);
  }

  remove(path: string, kind: DiskRecord[0]): void {
    if (kind === "directory" && this.list(path).length > 0) refuse("eexist");
    if (kind === "regular" && !this.isDamaged(path) && this.get(path)[0] !== kind) refuse("eperm");
    if (path === "/") refuse("ebusy");
    // Deleting works on a full disk.
    const isBelow = this.project.written.has(path) || this.project.kindOf(path) !== undefined;
    if (this.ctx === undefined || isBelow) this.put(path, REMOVED);
    else this.ctx.diskDelete(`file:${path}`);
  }

  rename(from: string, to: string): void {
    const record = this.get(from);
    const taken = this.find(to)?.[0];
    if (from === to) return;
    if (to.startsWith(childOf(from, ""))) refuse(record[0] === "directory" ? "einval" : "enotdir");
    if (taken !== undefined && taken !== record[0]) refuse(taken === "directory" ? "eisdir" : "enotdir");
    if (taken === "directory" && this.list(to).length > 0) refuse("eexist");
    const names = record[0] === "directory" ? this.list(from) : [];
    this.enter(to);
    this.put(to, record);
    for (const name of names) this.rename(childOf(from, name), childOf(to, name));
    this.remove(from, record[0]);
  }

  put(path: string, record: DiskRecord | typeof REMOVED): void {
    if (this.ctx === undefined) this.project.written.set(path, record);
    else this.ctx.diskPut(`file:${path}`, record);
  }

  private isDamaged(path: string): boolean {
    return isDamaged(this.ctx?.diskGet(`file:${path}`));
  }

  /** The name stays in its directory's record when the file is removed. */
  private enter(path: string): void {
    const [kind, added, , mode] = this.directory(parentOf(path));
    if ((mode & WRITABLE) === 0) refuse("eacces");
    if (!added.includes(nameOf(path)))
      this.put(parentOf(path), [kind, [...added, nameOf(path)], this.now(), mode]);
  }

  private now(): number {
    return START_SECONDS + Math.floor((this.ctx?.now() ?? 0) / 1e6);
  }
}

/** In a test, another process may run before each operation, as before any other on shared state. */
function operation(
  name: string,
  perform: (files: FileSystem, path: string, ...args: Term[]) => unknown,
): Code {
  const attempt = (path: Term, args: Tuple): Term => {
    const files = new FileSystem();
    try {
      const result = perform(files, textArgument(path), ...args);
      return result === undefined ? "ok" : ["ok", result as Term];
    } catch (thrown) {
      if (thrown instanceof Raise && /^e[a-z]+$/.test(String(thrown.reason))) return ["error", thrown.reason];
      throw thrown;
    }
  };
  return (path, ...args) =>
    MACHINE.scheduler === undefined || MACHINE.context === undefined
      ? attempt(path, args)
      : MACHINE.scheduler.operate(`File.${name}`, [path], () => attempt(path, args));
}

/** At compile time, the folder of the mix.exs that the file in compilation belongs to. */
function home(): string {
  const disk = projectDisk();
  const file = MACHINE.context === undefined ? CALLERS.at(-1)?.unit.file : undefined;
  if (file === undefined) return disk.home;
  if (/(^|\/)mix\.exs$/.test(file)) return absolute(folderOf(file));
  const around = [...disk.applications.values()].filter((folder) => absolute(file).startsWith(`${folder}/`));
  return around.sort((a, b) => b.length - a.length)[0] ?? disk.home;
}

function writeAt(old: string, offset: number, bytes: string): string {
  return old.padEnd(offset, "\0").slice(0, offset) + bytes + old.slice(offset + bytes.length);
}

const FILE_MODULE: NativeModule = {
  name: "elixir_file",
  functions: {
    "home/0": () => stringOf(home()),
    "normalise/1": (path) => binary(normalised(bytesArgument(path))),
    "in_project/1": (path) => binary(inProject(bytesArgument(path))),
    "application_folder/1": (app) => {
      const folder = projectDisk().applications.get(app as string);
      return folder === undefined ? null : stringOf(folder);
    },
    "compiled?/1": (path) => projectDisk().compiled.has(textOf(path as Binary)),
  },
  blocking: {
    "info/1": operation("stat", (files, path) => {
      const record = files.get(path);
      return [record[0], files.size(record), record[2], record[3]];
    }),
    "read/1": operation("read", (files, path) => binary(files.read(path))),
    "write/2": operation("write", (files, path, data) => files.write(path, () => bytesArgument(data))),
    "append/2": operation("write", (files, path, data) =>
      files.write(path, (old) => old() + bytesArgument(data)),
    ),
    "write_at/3": operation("write", (files, path, offset, data) =>
      files.write(path, (old) => writeAt(old(), integerArgument(offset, 2, 0), bytesArgument(data))),
    ),
    "create/1": operation("open", (files, path) =>
      files.find(path) === undefined ? files.write(path, () => "") : refuse("eexist"),
    ),
    "list/1": operation("ls", (files, path) => listOf(files.list(path).map(stringOf))),
    "make_directory/1": operation("mkdir", (files, path) => files.makeDirectory(path)),
    "remove/1": operation("rm", (files, path) => files.remove(path, "regular")),
    "remove_directory/1": operation("rmdir", (files, path) => files.remove(path, "directory")),
    "rename/2": operation("rename", (files, path, to) => files.rename(path, textArgument(to, 2))),
    "change/3": operation("touch", (files, path, mtime, mode) => {
      const [kind, contents, oldTime, oldMode] = files.get(path);
      files.put(path, [kind, contents, mtime ?? oldTime, mode ?? oldMode] as DiskRecord);
    }),
  },
};

const inFolders = (...keys: readonly string[]): Functions =>
  Object.fromEntries(keys.map((key) => [key, delegateTo("elixir_folders", key.slice(0, -2))]));

const both = (name: string, run: Code): Functions => ({ [`${name}/0`]: run, [`${name}!/0`]: run });

export const FILE_MODULES: readonly NativeModule[] = [
  FILE_MODULE,
  {
    name: "Elixir.System",
    functions: { ...both("tmp_dir", () => binary("/tmp")), ...both("user_home", () => binary(USER_HOME)) },
    blocking: both("cwd", delegateTo("Elixir.File", "cwd!")),
  },
  { name: "Elixir.Application", blocking: inFolders("app_dir/1", "app_dir/2") },
  { name: "code", blocking: inFolders("lib_dir/1", "priv_dir/1") },
  {
    name: "Elixir.Code",
    blocking: inFolders(
      ...["require", "compile", "eval"].flatMap((verb) => [`${verb}_file/1`, `${verb}_file/2`]),
    ),
  },
];
