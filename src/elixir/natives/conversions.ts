/** Conversions between atoms, numbers and text, and the functions of `:math`. */

/**
 * `:math` rounds correctly, so its last digit can differ from the C library's.
 *
 * @difference Data modules
 */

import { error, type Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { INTEGER_BITS_MAX } from "../runtime/operators.ts";
import { binary, stringOf } from "../terms/binaries.ts";
import { isFloat, isInteger } from "../terms/kinds.ts";
import { itemsOf, keywordValue } from "../terms/lists.ts";
import { float, integer, toBigInt, toNumber } from "../terms/numbers.ts";
import { atomArgument, bytesArgument, integerArgument, numberArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";
import { decompose, REAL_FUNCTIONS } from "./real-functions.ts";

const floatArgument = (term: Term): number =>
  isFloat(term) ? toNumber(term) : badArgument(1, "not a float");
const signOf = (value: number): string => (value < 0 || Object.is(value, -0) ? "-" : "");

function integerToBinary(term: Term, base: Term = 10): Term {
  if (!isInteger(term)) badArgument(1, "not an integer");
  if (base === 10 && typeof term === "number") return binary(String(term));
  return binary(
    toBigInt(term)
      .toString(integerArgument(base, 2, 2, 36))
      .toUpperCase(),
  );
}

/** `{integer, rest}` or `:error`. */
function parseInteger(text: Term, base: Term): Term {
  const bytes = bytesArgument(text);
  const radix = integerArgument(base, 2, 2, 36);
  const digit = radix <= 10 ? `[0-${radix - 1}]` : `[0-9a-${(radix - 1).toString(radix)}]`;
  const [whole, sign, digits] = new RegExp(`^([+-]?)(${digit}+)`, "i").exec(bytes) ?? [];
  if (whole === undefined || digits === undefined) return "error";
  const size =
    radix === 10
      ? BigInt(digits)
      : [...digits].reduce((sum, one) => sum * BigInt(radix) + BigInt(Number.parseInt(one, radix)), 0n);
  return [integer(sign === "-" ? -size : size), binary(bytes.slice(whole.length))];
}

function binaryToInteger(text: Term, base: Term = 10): Term {
  const [value, rest] = parseInteger(text, base) as readonly Term[];
  return isInteger(value) && bytesArgument(rest) === ""
    ? value
    : badArgument(1, "not a textual representation of an integer");
}

function parseLeadingFloat(text: Term): Term {
  const bytes = bytesArgument(text);
  const [whole = ""] = /^[+-]?\d+(\.\d+)?([eE][+-]?\d+)?/.exec(bytes) ?? [];
  return whole === "" || !Number.isFinite(Number(whole))
    ? "error"
    : [float(Number(whole)), binary(bytes.slice(whole.length))];
}

function binaryToFloat(text: Term): Term {
  const bytes = bytesArgument(text);
  const isValid = /^[+-]?\d+\.\d+([eE][+-]?\d+)?$/.test(bytes) && Number.isFinite(Number(bytes));
  return isValid ? float(Number(bytes)) : badArgument(1, "not a textual representation of a float");
}

/** The shortest digits that read back as the same float, with an exponent where that is shorter. */
function shortFloat(value: number): string {
  const [mantissa = "", power = ""] = Math.abs(value).toExponential().split("e");
  const digits = mantissa.replace(".", "");
  const exponent = Number(power);
  const scientific = `${digits[0]}.${digits.slice(1) || "0"}e${exponent}`;
  const plain =
    exponent < 0
      ? `0.${"0".repeat(-exponent - 1)}${digits}`
      : `${digits.slice(0, exponent + 1).padEnd(exponent + 1, "0")}.${digits.slice(exponent + 1) || "0"}`;
  return (
    signOf(value) + (plain.length <= scientific.length && Math.abs(value) < 2 ** 53 ? plain : scientific)
  );
}

/** The exact value, rounded to decimal places. `direction` is 0 for the nearest, and otherwise the side to round to. */
function withDecimals(value: number, places: number, direction: number): string {
  const [mantissa, exponent] = decompose(Math.abs(value));
  const unit = 1n << BigInt(Math.max(-exponent, 0));
  const scaled = (mantissa << BigInt(Math.max(exponent, 0))) * BigInt(`1${"0".repeat(places)}`);
  const bias = direction === 0 ? unit / 2n : direction > 0 === value > 0 ? unit - 1n : 0n;
  const digits = ((scaled + bias) / unit).toString().padStart(places + 1, "0");
  return signOf(value) + (places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`);
}

function floatToBinary(term: Term, options: Term = null): Term {
  const value = floatArgument(term);
  const flags = itemsOf(options) ?? [];
  if (flags.includes("short")) return binary(shortFloat(value));
  const decimals = keywordValue(options, "decimals");
  if (decimals === undefined) {
    const text = value.toExponential(integerArgument(keywordValue(options, "scientific") ?? 20, 2, 0, 100));
    return binary(text.replace(/e([+-])(\d)$/, "e$10$2"));
  }
  // The BEAM rounds the fraction after scaling it as a float.
  const places = integerArgument(decimals, 2, 0, 253);
  const [whole, scale] = [Math.trunc(Math.abs(value)), Number(`1e${places}`)];
  const nearest =
    places < 15 && whole < 1e15 / scale
      ? whole + Math.round((Math.abs(value) - whole) * scale) / scale
      : Math.abs(value);
  const text = signOf(value) + withDecimals(nearest, places, 0);
  return binary(flags.includes("compact") ? text.replace(/(\.\d+?)0+$/, "$1") : text);
}

function integerPower(base: Term, exponent: Term): Term {
  let [result, square] = [1n, toBigInt(base)];
  if (square * square > 1n && BigInt(square.toString(2).length - 2) * toBigInt(exponent) > INTEGER_BITS_MAX)
    error("system_limit");
  for (let left = toBigInt(exponent); left > 0n; left >>= 1n) {
    if (left & 1n) result *= square;
    if (left > 1n) square *= square;
  }
  return integer(result);
}

const MATH = Object.entries(REAL_FUNCTIONS).map(([key, compute]) => [
  key,
  (...args: Term[]) => float(compute(...args.map((arg, index) => numberArgument(arg, index + 1)))),
]);

export const CONVERSION_MODULES: readonly NativeModule[] = [
  { name: "math", functions: Object.fromEntries(MATH) },
  {
    name: "erlang",
    guards: { "float/1": (term) => float(numberArgument(term)) },
    functions: {
      "atom_to_binary/1": (atom) => stringOf(atomArgument(atom)),
      "atom_to_binary/2": (atom) => stringOf(atomArgument(atom)),
      "integer_to_binary/1": integerToBinary,
      "integer_to_binary/2": integerToBinary,
      "binary_to_integer/1": binaryToInteger,
      "binary_to_integer/2": binaryToInteger,
      "binary_to_float/1": binaryToFloat,
      "float_to_binary/1": floatToBinary,
      "float_to_binary/2": floatToBinary,
    },
  },
  {
    name: "Elixir.Float",
    functions: {
      "to_string/1": (term) => binary(shortFloat(floatArgument(term))),
      "parse/1": parseLeadingFloat,
    },
  },
  {
    name: "elixir",
    functions: {
      "parse_integer/2": parseInteger,
      "integer_power/2": integerPower,
      "fixed_point/2": (term, places) =>
        binary(withDecimals(floatArgument(term), integerArgument(places, 2, 0, 253), 0)),
      "round_float/3": (term, places, direction) =>
        float(Number(withDecimals(toNumber(term), places as number, direction as number))),
    },
  },
];
