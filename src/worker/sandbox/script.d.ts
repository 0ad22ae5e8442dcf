/** The sandbox's program as text, built by tools/build/code-plugins.mjs. */
declare module "virtual:sandbox-script" {
  export const script: string;
}

/** What the sandbox needs besides to run Elixir. */
declare module "virtual:sandbox-elixir" {
  export const script: string;
}

/** Pyodide's files, and their folder relative to the page. */
declare module "virtual:python-files" {
  export const folder: string;
  export const names: readonly string[];
}

declare module "virtual:sandbox-alerts" {
  export const script: string;
}
