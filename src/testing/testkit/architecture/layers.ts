/**
 * The vocabulary of the architecture checker: layers, modules and violations.
 *
 * Paths are relative to the repository and use slashes: `src/beam/kernel/clock.ts`.
 */

export interface Layer {
  /** The files in it. A file belongs to the first layer that matches. */
  readonly files: RegExp;
  /** Other layers it may import, by name. */
  readonly imports: readonly string[];
  /** Further layers that it may load with `import()` only. */
  readonly lazyImports?: readonly string[];
  /** Packages it may import; a name ending in `*` allows all that start so. */
  readonly npm: readonly string[];
  /** Whether its code must be deterministic, which rules out the host's clock, randomness and promises. */
  readonly isPure: boolean;
}

export interface Architecture {
  /** The top-level folders of `src/`. Each may import only those before it, and the catalog. */
  readonly folders: readonly string[];
  /** The subfolders of `src/dashboard/`. Each may import only those before it. */
  readonly dashboardFolders: readonly string[];
  readonly layers: Readonly<Record<string, Layer>>;
  /** Matches the folder of a module: from outside, only its `index.ts` may be imported. */
  readonly modules: RegExp;
  /** Files that lie with their subject but belong to a module in another folder, by that module. */
  readonly moduleParts: Readonly<Record<string, RegExp>>;
  /** Matches the files that list all scenario folders, and so may import any of their files. */
  readonly catalog: RegExp;
  /** Packages that a module may import besides those of its layer, by its folder. */
  readonly packages: Readonly<Record<string, readonly string[]>>;
  /** Files that are started by something other than an import. */
  readonly entryPoints: readonly string[];
  /** The one file that may add members to `Scenario`. The compiler reads it without an import. */
  readonly scenarioContract: string;
  /** Matches the names of declarations that are found by their name instead of an import. */
  readonly discoveredExports: RegExp;
  /** Names that stay exported although the product does not use them, by folder. */
  readonly keptExports: Readonly<Record<string, readonly string[]>>;
}

/** Source text by path. */
export type Sources = ReadonlyMap<string, string>;

/** One place where the code breaks a rule. The message says what to do instead. */
export interface Violation {
  readonly rule: string;
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

export function isTest(path: string): boolean {
  return /\.(test|bench)\.tsx?$/.test(path);
}

/** Fixtures that only tests may import: the shared test kit, or a scenario folder's own. */
export function isTestkit(path: string): boolean {
  return path.includes("/testkit/");
}

export function layerOf({ layers }: Architecture, path: string): string | undefined {
  return Object.keys(layers).find((name) => layers[name]?.files.test(path));
}

/** The folder of the module that a file is in, if it is in one. */
export function moduleOf({ modules, moduleParts }: Architecture, path: string): string | undefined {
  return (
    Object.keys(moduleParts).find((module) => moduleParts[module]?.test(path)) ?? modules.exec(path)?.[0]
  );
}

/** The top-level folder of a file in `src/`. */
export function topFolderOf(path: string): string | undefined {
  return /^src\/([^/]+)\//.exec(path)?.[1];
}

/** The rules that bind a file; none for tests and their fixtures. */
export function rulesOf(architecture: Architecture, path: string): Layer | undefined {
  return isTest(path) || isTestkit(path) ? undefined : architecture.layers[layerOf(architecture, path) ?? ""];
}
