/** Entry point of `elixir`: Elixir source, compiled to run on the simulated BEAM. */

export { loadElixir } from "./load.ts";
export { runScript } from "./script.ts";
export { CompileError } from "./syntax/compile-error.ts";
