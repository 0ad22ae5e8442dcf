/** Entry point of `elixir`: Elixir source, compiled to run on the simulated BEAM. */

export { loadElixir } from "./load.ts";
export { HALT_EVENT } from "./natives/processes.ts";
export { applicationOf, NODES_MAX } from "./project/application.ts";
export type { CompiledProject } from "./project/compile-project.ts";
export { type Policy, policyOf } from "./project/policy.ts";
export { OUTPUT_EVENT, type Output } from "./runtime/output.ts";
export { runScript } from "./script.ts";
export { CompileError } from "./syntax/compile-error.ts";
