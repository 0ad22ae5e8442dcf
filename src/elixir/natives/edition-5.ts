/**
 * Elixir functions that exist from edition 5 on. An edition is a frozen set of rules: in earlier ones they stay unsupported, so
 * saved runs replay.
 */

import { hasRule } from "../editions.ts";
import { MACHINE } from "../runtime/machine.ts";
import { delegatesIf, type NativeModule } from "./native-module.ts";

const isAvailable = (): boolean => MACHINE.context === undefined || hasRule(MACHINE.context, "kinoInputs");

function added(name: string, helper: string, targets: Readonly<Record<string, string>>): NativeModule {
  return { name, blocking: delegatesIf(isAvailable, [name, helper], targets) };
}

/** The `Kino.Input` functions that take a label and optional options. */
const KINO_INPUTS =
  "text textarea password number url checkbox range utc_datetime utc_time date color image audio file";

export const EDITION_5_MODULES: readonly NativeModule[] = [
  added("Elixir.Kino.Input", "elixir_kino_input", {
    ...Object.fromEntries(
      KINO_INPUTS.split(" ").flatMap((name) => [1, 2].map((arity) => [`${name}/${arity}`, name])),
    ),
    "select/2": "select",
    "select/3": "select",
    "read/1": "read",
  }),
];
