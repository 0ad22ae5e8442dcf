/** Conversions between atoms, numbers and text. */

import type { Term } from "../../engine/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { binary, stringOf } from "../terms/binaries.ts";
import { atomNamed, isFloat, isInteger } from "../terms/kinds.ts";
import { toBigInt, toNumber } from "../terms/numbers.ts";
import { atomArgument, integerArgument, textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

function integerToBinary(term: Term, base: Term = 10): Term {
  if (!isInteger(term)) badArgument(1, "not an integer");
  if (base === 10 && typeof term === "number") return binary(String(term));
  return binary(
    toBigInt(term)
      .toString(integerArgument(base, 2, 2, 36))
      .toUpperCase(),
  );
}

/** The shortest digits that read back as the same float, with an exponent where that is shorter. */
function shortFloat(value: number): string {
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const [mantissa = "", power = ""] = Math.abs(value).toExponential().split("e");
  const digits = mantissa.replace(".", "");
  const exponent = Number(power);
  const scientific = `${digits[0]}.${digits.slice(1) || "0"}e${exponent}`;
  const plain =
    exponent < 0
      ? `0.${"0".repeat(-exponent - 1)}${digits}`
      : `${digits.slice(0, exponent + 1).padEnd(exponent + 1, "0")}.${digits.slice(exponent + 1) || "0"}`;
  return sign + (plain.length <= scientific.length && Math.abs(value) < 2 ** 53 ? plain : scientific);
}

export const CONVERSION_MODULES: readonly NativeModule[] = [
  {
    name: "erlang",
    functions: {
      "atom_to_binary/1": (atom) => stringOf(atomArgument(atom)),
      "binary_to_atom/1": (text) => atomNamed(textArgument(text)),
      "integer_to_binary/1": integerToBinary,
      "integer_to_binary/2": integerToBinary,
    },
  },
  {
    name: "Elixir.Float",
    functions: {
      "to_string/1": (term) =>
        binary(isFloat(term) ? shortFloat(toNumber(term)) : badArgument(1, "not a float")),
    },
  },
  { name: "Elixir.String", functions: { "to_atom/1": (text) => atomNamed(textArgument(text)) } },
];
