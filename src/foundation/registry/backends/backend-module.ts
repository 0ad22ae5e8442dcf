/** Registry backends as code modules that the server looks up by name, so a scenario loads only those it uses. */

import { mistake } from "#beam/base/index.ts";
import type { Code, Module, Term } from "#beam/kernel/index.ts";
import type { RegistryBackend } from "../backend.ts";

export type BackendName = keyof typeof MODULES;

const MODULES = {
  map: "registry_backend_map",
  table: "registry_backend_table",
  replicated: "registry_backend_replicated",
  partitioned: "registry_backend_partitioned",
  optimised: "registry_backend_optimised",
  legacy: "registry_backend_legacy",
  switchable: "registry_backend_switchable",
} as const;

export function backendModule<S extends Term>(name: BackendName, backend: RegistryBackend<S>): Module {
  return { name: MODULES[name], callbacks: backend };
}

/** The backend with this name. Its state is an opaque term to callers. */
export function backendNamed(code: Code, name: BackendName): RegistryBackend<Term> {
  return (code.get(MODULES[name])?.callbacks ??
    mistake(
      `list the module of the registry backend "${name}" in the scenario's code`,
    )) as RegistryBackend<Term>;
}

/** Undefined where the registry has one fixed backend. Makes no system call, so it leaves those scenarios' hashes alone. */
export function switchableBackendIn(code: Code): RegistryBackend<Term> | undefined {
  return code.get(MODULES.switchable)?.callbacks as RegistryBackend<Term> | undefined;
}

export function backendsIn(code: Code): readonly BackendName[] {
  return (Object.keys(MODULES) as BackendName[]).filter((name) => code.get(MODULES[name]) !== undefined);
}
