/** What the page and a sandbox say to each other, besides the protocol of the worker's role. */

import type { Resources } from "#beam/world/scenario.ts";
import type { Reply } from "../protocol.ts";

export type SandboxRole = "simulation" | "compare" | "experiment" | "lab" | "diagnosis" | "program";

/** The first message. It comes with two ports: for the role's protocol, and for `SandboxStatus`. */
export interface SandboxStart {
  /** The sandbox's own program. */
  readonly script: string;
  readonly role: SandboxRole;
  /** The reference of the user's file, which is among the resources. */
  readonly code: string;
  readonly resources: Resources;
  /** Pyodide's files, if the user's file is Python. */
  readonly python: Resources | undefined;
}

/** The scripts that a sandbox asks for on first use (tools/build/code-plugins.mjs). */
export type ExtraScript = "elixir" | "alerts";

export type SandboxStatus =
  /** The engine, and Python if needed, have started, and the user's code is about to run. */
  | { readonly kind: "booted" }
  | { readonly kind: "loaded"; readonly scenario: string }
  | {
      readonly kind: "failed";
      readonly message: string;
      readonly missingPackages?: readonly string[] | undefined;
    }
  | { readonly kind: "needs"; readonly name: ExtraScript }
  /** The answer to a ping. */
  | { readonly kind: "alive" };

/** What the page sends on the status port: a ping, or the answer to `needs`. */
export type SandboxSignal = "ping" | { readonly name: ExtraScript; readonly script: Reply<string> };
