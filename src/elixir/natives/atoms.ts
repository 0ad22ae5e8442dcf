/** Making atoms from text. An atom exists if the program or the library names it, or if this node has made it. */

import { error, type Term } from "#beam/kernel/index.ts";
import { CALLERS } from "../compiler/compile-time.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { badArgument } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { addAtom, isNamedAtom } from "../runtime/modules.ts";
import { atomNamed } from "../terms/kinds.ts";
import { textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const ATOM_LENGTH_MAX = 255;

function exists(name: string): boolean {
  const { context } = MACHINE;
  return (
    isNamedAtom(name) || (context !== undefined && storedAt(context, NODE_STORE, ["atom", name]) === true)
  );
}

export function toAtom(text: Term): Term {
  const name = textArgument(text);
  if ([...name].length > ATOM_LENGTH_MAX) error("system_limit");
  // The library is compiled on first use, which must leave no trace in a program.
  if (MACHINE.context === undefined) {
    if (CALLERS.at(-1)?.unit.prefix) addAtom(name);
  } else if (!exists(name)) putStored(MACHINE.context, NODE_STORE, ["atom", name], true);
  return atomNamed(name);
}

export function toExistingAtom(text: Term): Term {
  const name = textArgument(text);
  return exists(name) ? atomNamed(name) : badArgument(1, "not an already existing atom");
}

export const ATOM_MODULE: NativeModule = {
  name: "erlang",
  functions: {
    "binary_to_atom/1": toAtom,
    "binary_to_atom/2": toAtom,
    "binary_to_existing_atom/1": toExistingAtom,
    "binary_to_existing_atom/2": toExistingAtom,
  },
};
