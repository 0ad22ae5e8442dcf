/** Child specifications for the usual case: a process that is registered under its id. */

import type { Term } from "../../kernel/index.ts";
import type { ChildSpec } from "./child-spec.ts";

/** `module` is the name of its callback module, where that differs. */
export function namedServer(name: string, args: Term = null, module: string = name): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [module, args, { name }]] };
}

export function namedSupervisor(name: string, args: Term = null, module: string = name): ChildSpec {
  return { id: name, start: ["supervisor", "start_link", [module, args, { name }]], type: "supervisor" };
}
