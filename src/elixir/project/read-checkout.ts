/**
 * Adds a checkout's dependencies and data files to its source. The command line and the page share these rules: the reader
 * is a generator that yields what the page has to await.
 */

/**
 * A note names each dependency that is written in Erlang or is missing, unless it is a tool that no code names.
 * `:telemetry`, `:telemetry_poller`, `:global_flags`, `:fuse` and `:poolboy` are built in, fetched or not. The dashboard cannot follow a `path:` out of the
 * dropped folder.
 *
 * @difference Mix projects
 */

/**
 * Data files are loaded up to a total size, the smallest first. For those in `priv/`, or whose name or folder is in a
 * string of the source, that is {@value ../../cli/elixir-project.ts#DATA_BYTES.named}, or
 * {@value ../../dashboard/state/dropped-checkout.ts#DATA_BYTES.named} on the dashboard. For others it is
 * {@value ../../cli/elixir-project.ts#DATA_BYTES.others}, and the dashboard loads none. The rest are listed, and reading
 * one is unsupported. If the source has no call that reads files, the dashboard loads no data file at all.
 *
 * @difference Files
 */

/**
 * Nothing outside the project can be read, whether by `..`, an absolute path or a symbolic link. `.env` files, `.netrc`,
 * `.npmrc` and `.pgpass` are left out too.
 *
 * @difference Files
 */

import { decodeBytes, decodeFile, isHiddenPath } from "#beam/base/index.ts";
import type { ProjectFile } from "./bundle.ts";
import { byteString, dataFileOf, type Fetched, type Manifest, pathOf, withManifest } from "./checkout.ts";
import {
  folderOf,
  inPathOrder,
  isElixirFile,
  isErlangFile,
  isSkippedFolder,
  pathFrom,
  whyTooMuch,
} from "./files.ts";
import { createIgnoreTest, GITIGNORE, listPublicPackages, markIgnored } from "./git-ignore.ts";
import { type DependencySource, namedFiles } from "./named-files.ts";

type Later<T> = T | PromiseLike<T>;

export interface OpenFile {
  readonly size: number;
  /** `isSpare`: nothing in the source names the file, which may be the report of an earlier command. */
  readonly bytes: (isSpare?: boolean) => Later<Uint8Array>;
}

export interface Folder {
  readonly name: string;
  readonly list: () => Later<readonly Entry[]>;
  /** The folder at a relative path, where the host can leave this one. */
  readonly folderAt?: (path: string) => Folder | undefined;
}

export type Entry = Folder | { readonly name: string; readonly open: () => Later<OpenFile> };

export interface ReadOptions {
  /** How much data is loaded: of files that the source names, or whose folder it names, and of the others. */
  readonly dataBytes: { readonly named: number; readonly others: number };
  /** Whether the data files are only listed unless the source has a call that may read one. */
  readonly needsFileCalls?: boolean;
  readonly manifest?: Manifest;
  /** Whether Git ignores a path, where the host also sees the rules outside the top folder. */
  readonly isIgnored?: (path: string) => boolean;
  /** Whether the rules of a `.gitignore` match names in any case. */
  readonly ignoresCase?: boolean;
}

export type Reading<T> = Generator<unknown, T, unknown>;

function* awaited<T>(value: Later<T>): Reading<T> {
  return (yield value) as T;
}

/** Throws a sentence if the file is not text. */
function* readSource(path: string, file: OpenFile): Reading<string> {
  const text = decodeFile(yield* awaited(file.bytes()));
  if (!text.ok) throw new Error(`${path}: ${text.error}`);
  return text.value;
}

interface Listing {
  readonly files: Map<string, OpenFile>;
  readonly folders: string[];
}

/** These hold credentials, and are never on the simulated disk. */
const SECRET = /^\.(env|netrc|npmrc|pgpass|git$)|\.env$/;
const FILE_CALL = /\b(File\.|Path\.wildcard|Config\.Reader|\w+_file\b)|:file(lib)?\./;
/** A bundle cannot name such a file. */
const UNNAMEABLE = /^\s|[\r\n\u2028\u2029]/;
/** Of a dependency's top folders, these have nothing that is compiled or read. */
const UNUSED_FOLDER = /test|^(bench|example|guide|doc|config$|deps$|ebin$|c_src$|native$)/;

function* walk(folder: Folder, path: string, into: Listing, skipped?: RegExp): Reading<Listing> {
  const entries = yield* awaited(folder.list());
  const names = entries.map(({ name }) => name);
  for (const entry of entries) {
    const { name } = entry;
    if (UNNAMEABLE.test(name) || SECRET.test(name)) continue;
    if ("open" in entry) into.files.set(path + name, yield* awaited(entry.open()));
    else if (!isSkippedFolder(name, names) && skipped?.test(name) !== true) {
      into.folders.push(`${path}${name}/`);
      yield* walk(entry, `${path}${name}/`, into);
    }
  }
  return into;
}

function* foldersIn(top: Folder, path: string): Reading<Folder[]> {
  let inside = [top];
  for (const name of [top.name, ...path.split("/").filter(Boolean)]) {
    const entries = yield* awaited(inside.find((one) => one.name === name)?.list() ?? []);
    inside = entries.filter((one) => "list" in one);
  }
  return inside;
}

interface Dependency extends DependencySource {
  readonly listing: Listing;
  readonly mixFile: string;
  /** It lies where Mix fetches to, and not at a `path:`. */
  readonly isFetched?: boolean;
}

const isErlang = ({ files, listing }: Dependency): boolean =>
  files.length === 0 && [...listing.files.keys()].some(isErlangFile);

/** Other folders are not searched, wherever a path in mix.exs leads. */
function* isPackage(folder: Folder): Reading<boolean> {
  return (yield* awaited(folder.list())).some(({ name }) => name === "mix.exs" || name === "src");
}

function* readDependency(folder: Folder, name: string, path: string): Reading<Dependency> {
  const listing = yield* walk(folder, path, { files: new Map(), folders: [] }, UNUSED_FOLDER);
  const mixFile = `${path}mix.exs`;
  const openMix = listing.files.get(mixFile);
  const mix = openMix === undefined ? "" : yield* readSource(mixFile, openMix);
  const files: ProjectFile[] = [];
  for (const [file, open] of listing.files)
    if (mix !== "" && file.endsWith(".ex") && !file.startsWith(`${path}priv/`) && !file.includes("/."))
      files.push({ file, text: yield* readSource(file, open) });
  return { name, mix, mixFile, files, listing };
}

const pathDependencies = (mix: string): (readonly [name: string, path: string])[] =>
  [...mix.matchAll(/^[^#\n]*?\{\s*:\w+,[^{}]*?\bpath:[\s\S]*?\}.*/gm)].flatMap(([lines]) =>
    [...lines.matchAll(/\{\s*:(\w+),[^{}]*?\bpath:[^"{}]*"([^"#]+)"/g)].map(
      ([, name = "", path = ""]) => [name, path] as const,
    ),
  );

const isMixFile = ({ file }: ProjectFile): boolean => /(^|\/)mix\.exs$/.test(file);

/** Where Mix fetches to. */
interface DepsFolder {
  /** The folder of the outermost mix.exs. */
  readonly root: string;
  /** From the top folder. */
  readonly path: string;
  /** Its path in the bundle, unless it is outside. */
  readonly inside: string | undefined;
}

function depsFolderOf(sources: readonly ProjectFile[]): DepsFolder | undefined {
  const [outermost] = sources.filter(isMixFile).sort((a, b) => a.file.length - b.file.length);
  if (outermost === undefined) return undefined;
  const root = folderOf(outermost.file);
  const path = /^[^#\n]*\bdeps_path:[^",\n]*"([^"#]+)"/m.exec(outermost.text)?.[1] ?? "deps";
  return { root, path: path.startsWith("/") ? path : root + path, inside: pathFrom(root, path) };
}

/** Wherever a dependency comes from, it takes the place `deps/NAME` in the bundle. */
function* readDependencies(
  top: Folder,
  mixFiles: readonly ProjectFile[],
  { root, path: depsPath, inside }: DepsFolder,
): Reading<Dependency[]> {
  const holder = inside === undefined ? top.folderAt?.(depsPath) : top;
  const fetched = holder === undefined ? [] : yield* foldersIn(holder, inside ?? "");
  const places = new Map(fetched.map((folder) => [folder.name, folder]));
  const outside = new Map<string, Folder>();
  const follow = (from: Folder, name: string, path: string): void => {
    const folder = outside.has(name) ? undefined : from.folderAt?.(path);
    if (folder !== undefined) outside.set(name, folder);
  };
  for (const { file, text } of mixFiles)
    for (const [name, path] of pathDependencies(text))
      if (pathFrom(folderOf(file), path) === undefined)
        follow(top, name, path.startsWith("/") ? path : folderOf(file) + path);
  const found: Dependency[] = [];
  for (const [name, folder] of outside) {
    if (!(yield* isPackage(folder))) continue;
    const dependency = yield* readDependency(folder, name, `${root}deps/${name}/`);
    found.push(dependency);
    for (const [inner, path] of pathDependencies(dependency.mix)) follow(folder, inner, path);
  }
  for (const [name, folder] of places)
    if (!outside.has(name) && /^\w+$/.test(name) && (yield* isPackage(folder)))
      found.push({ ...(yield* readDependency(folder, name, `${root}deps/${name}/`)), isFetched: true });
  return found.filter((one) => one.mix !== "" || isErlang(one)).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Small files come first, so that one large file does not crowd out the others. */
function* readData(
  data: ReadonlyMap<string, OpenFile>,
  sources: readonly ProjectFile[],
  dataBytes: ReadOptions["dataBytes"],
): Reading<{ files: ProjectFile[]; sizes: Record<string, number> }> {
  const words = new Set<string>();
  for (const { text } of data.size > 0 ? sources : [])
    for (const [, literal = ""] of text.matchAll(/"([^"\n]*)"/g))
      for (const word of literal.split("/")) words.add(word);
  const left = { ...dataBytes };
  const files: ProjectFile[] = [];
  const sizes: [string, number][] = [];
  const bySize = [...data].sort(([a, one], [b, other]) => one.size - other.size || (a < b ? -1 : 1));
  for (const [path, { size, bytes }] of bySize) {
    const segments = path.split("/");
    const isNamed = segments.includes("priv") || segments.slice(-2).some((one) => words.has(one));
    const budget = isNamed ? "named" : "others";
    if (size > left[budget]) sizes.push([path, size]);
    else {
      left[budget] -= size;
      files.push(dataFileOf(path, yield* awaited(bytes(!isNamed))));
    }
  }
  return { files: inPathOrder(files), sizes: Object.fromEntries(sizes) };
}

const STARTUP_FILE = ".iex.exs";
const STARTUP_BYTES_MAX = 100_000;

/** Takes iex's start-up file out of `data`. It stays a data file, so that only a console evaluates it. */
function* readStartup(path: string, data: Map<string, OpenFile>): Reading<ProjectFile[]> {
  const file = data.get(path);
  if (file === undefined || file.size > STARTUP_BYTES_MAX) return [];
  data.delete(path);
  const text = yield* readSource(path, file);
  return [{ file: `${path} (data)`, text: `${text.replaceAll("\r\n", "\n").trimEnd()}\n` }];
}

const GUIDE = /^(apps\/[^/]+\/)?(README|(docs?|guides?|pages|documentation)\/.+)\.(cheat|live)?md$/i;
const GUIDE_BYTES_MAX = 1_000_000;

function* documentedModules(
  data: ReadonlyMap<string, OpenFile>,
  sources: readonly ProjectFile[],
): Reading<string[]> {
  const named = new Set<string>();
  for (const [path, { size, bytes }] of data)
    if (GUIDE.test(path) && size <= GUIDE_BYTES_MAX)
      // Module names are ASCII, so a guide needs no decoding.
      for (const [name] of byteString(yield* awaited(bytes())).matchAll(/\b[A-Z]\w*(\.[A-Z]\w*)+/g))
        named.add(name);
  return sources
    .flatMap(({ text }) => text.match(/(?<=\bdefmodule )[\w.]+/g) ?? [])
    .filter((name) => named.has(name));
}

/** A package from Hex's public repository is no secret, although Git ignores `deps/`. Any other dependency may be one. */
function* readIgnoreTest(
  { files }: Listing,
  deps: DepsFolder | undefined,
  dependencies: readonly Dependency[],
  options: ReadOptions,
): Reading<(file: ProjectFile) => boolean> {
  const lockFile = `${deps?.root ?? ""}mix.lock`;
  const texts = new Map<string, string>();
  for (const [path, { bytes }] of [files, ...dependencies.map((one) => one.listing.files)].flatMap((one) => [
    ...one,
  ]))
    if (path === lockFile || path === folderOf(path) + GITIGNORE)
      texts.set(path, decodeBytes(yield* awaited(bytes())));
  const isListed = createIgnoreTest((folder) => texts.get(folder + GITIGNORE) ?? "", options.ignoresCase);
  const isIgnored = (path: string): boolean =>
    isHiddenPath(path) || isListed(path) || options.isIgnored?.(path) === true;
  const published = listPublicPackages(texts.get(lockFile) ?? "");
  return (file) => {
    const path = pathOf(file);
    const owner = dependencies.find(({ mixFile }) => path.startsWith(folderOf(mixFile)));
    if (owner?.isFetched !== true) return isIgnored(path);
    if (published.includes(owner.name)) return false;
    // With a `deps_path`, its place in the bundle is not its place in the repository.
    return deps?.inside === undefined || isIgnored(path) || isIgnored(`${deps.inside}/${owner.name}/`);
  };
}

/** `found` are the Elixir files of `top`. Throws a sentence if the dependencies are too large, or a source file is not text. */
export function* readCheckout(
  top: Folder,
  found: readonly ProjectFile[],
  options: ReadOptions,
): Reading<readonly ProjectFile[]> {
  const deps = depsFolderOf(found);
  const isOwn = (path: string): boolean => !(deps?.inside && path.startsWith(`${deps.inside}/`));
  const sources = found.filter(({ file }) => isOwn(file));
  const everything = yield* walk(top, "", { files: new Map(), folders: [] });
  const data = new Map([...everything.files].filter(([path]) => isOwn(path)));
  const folders = everything.folders.filter(isOwn);
  const mixFiles = sources.filter(isMixFile);
  const all = deps === undefined ? [] : yield* readDependencies(top, mixFiles, deps);
  const named = namedFiles(sources, all, options.manifest?.hasConsole === true);
  const used = all.filter(({ name }) => named.fetched.get(name)?.use !== "unused");
  const added = inPathOrder([
    ...named.files,
    ...used.map(({ mixFile, mix }) => ({ file: mixFile, text: mix })),
  ]);
  const problem = whyTooMuch(added);
  if (problem !== undefined) throw new Error(`${problem} in the dependencies that it uses`);
  for (const { listing } of used)
    for (const [path, file] of listing.files) if (!path.endsWith(".ex")) data.set(path, file);
  for (const { file } of [...sources, ...added]) if (isElixirFile(file)) data.delete(file);
  const usesFiles = ({ text }: ProjectFile): boolean => FILE_CALL.test(text);
  const needsData = options.needsFileCalls !== true || [...sources, ...added].some(usesFiles);
  const startupFile = `${deps?.root ?? ""}${STARTUP_FILE}`;
  const startup = yield* readStartup(startupFile, data);
  if (!needsData && deps === undefined) data.clear();
  const limits = needsData ? options.dataBytes : { named: -1, others: -1 };
  const { files, sizes } = yield* readData(data, [...sources, ...added], limits);
  const fetchedOf = (dependency: Dependency): [string, Fetched] => [
    dependency.name,
    isErlang(dependency)
      ? { use: "erlang", leftOut: [], needs: [] }
      : (named.fetched.get(dependency.name) as Fetched),
  ];
  const isIgnored = yield* readIgnoreTest(everything, deps, all, options);
  // Plain scripts stay as they are.
  if (mixFiles.length + data.size + startup.length + Object.keys(options.manifest ?? {}).length === 0)
    return markIgnored(sources, isIgnored);
  const paths = [...sources.map(({ file }) => file), ...data.keys(), ...folders];
  const parents = new Set(paths.map((path) => folderOf(path.replace(/\/$/, ""))));
  return withManifest(markIgnored([...sources, ...added, ...startup, ...files], isIgnored), {
    ...options.manifest,
    ...(startup.length > 0 && { startupFile }),
    folders: folders.filter((folder) => !parents.has(folder)).sort(),
    sizes,
    documented: yield* documentedModules(data, sources),
    dependencies: Object.fromEntries(all.map(fetchedOf)),
  });
}
