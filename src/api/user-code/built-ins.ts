/**
 * Gives a realm that runs a lab the built-in objects of ES2025, so that a solution gets one score in every browser and in
 * Node. Both functions change the whole realm for good.
 */

const TYPED_ARRAY = Object.getPrototypeOf(Uint8Array);

const FUNCTION = "length name prototype";
const COLLECTION = "constructor has delete clear entries forEach keys size values";
const LIST = `constructor length at copyWithin entries every fill filter find findIndex findLast findLastIndex forEach
  includes indexOf join keys lastIndexOf map reduce reduceRight reverse slice some sort toLocaleString toReversed
  toSorted toString values with`;
const VIEWED = "Int8 Uint8 Int16 Uint16 Int32 Uint32 Float16 Float32 Float64 BigInt64 BigUint64";

type Members = readonly (readonly [owner: object, names: string])[];

/** The members that stay. It lists what is allowed, so that it also holds for the additions of future hosts. */
const MEMBERS: Members = [
  [
    Object,
    `${FUNCTION} assign create defineProperties defineProperty entries freeze fromEntries getOwnPropertyDescriptor
    getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf groupBy hasOwn is isExtensible
    isFrozen isSealed keys preventExtensions seal setPrototypeOf values`,
  ],
  [Array, `${FUNCTION} from isArray of`],
  [Array.prototype, `${LIST} concat flat flatMap pop push shift splice toSpliced unshift`],
  [String, `${FUNCTION} fromCharCode fromCodePoint raw`],
  [
    String.prototype,
    `constructor length anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed fontcolor fontsize
    includes indexOf isWellFormed italics lastIndexOf link localeCompare match matchAll normalize padEnd padStart repeat
    replace replaceAll search slice small split startsWith strike sub substr substring sup toLocaleLowerCase
    toLocaleUpperCase toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft trimRight trimStart valueOf`,
  ],
  [Number.prototype, "constructor toExponential toFixed toLocaleString toPrecision toString valueOf"],
  [BigInt, `${FUNCTION} asIntN asUintN`],
  [
    Math,
    `abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor fround hypot imul log
    log10 log1p log2 max min pow random round sign sin sinh sqrt tan tanh trunc E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2`,
  ],
  [JSON, "parse stringify"],
  [Map, `${FUNCTION} groupBy`],
  [Map.prototype, `${COLLECTION} get set`],
  [Set, FUNCTION],
  [
    Set.prototype,
    `${COLLECTION} add difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union`,
  ],
  [WeakMap.prototype, "constructor delete get has set"],
  [
    RegExp,
    `${FUNCTION} escape input lastMatch lastParen leftContext rightContext $_ $& $+ $\` $' $1 $2 $3 $4 $5 $6 $7 $8 $9`,
  ],
  [Error, `${FUNCTION} captureStackTrace prepareStackTrace stackTraceLimit`],
  [Iterator, `${FUNCTION} from`],
  [Iterator.prototype, "constructor drop every filter find flatMap forEach map reduce some take toArray"],
  [TYPED_ARRAY.prototype, `${LIST} buffer byteLength byteOffset set subarray`],
  [
    ArrayBuffer.prototype,
    "constructor byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength",
  ],
  [DataView.prototype, `constructor buffer byteLength byteOffset ${VIEWED.replace(/\w+/g, "get$& set$&")}`],
];

/**
 * `@noble/hashes` looks for `toHex` once, when it loads, and calls it from then on. So these lose their newer members only
 * in a realm that does nothing but check, where no file is hashed.
 */
const BYTE_ARRAY_MEMBERS: Members = [
  [Uint8Array, `${FUNCTION} BYTES_PER_ELEMENT`],
  [Uint8Array.prototype, "constructor BYTES_PER_ELEMENT"],
];

/** The host's globals that a lab and a solution get as they are. `globals.ts` adds those that it replaces. */
export const STANDARD_GLOBALS: readonly string[] =
  `undefined NaN Infinity Object Array Boolean Number BigInt String
  Symbol JSON Iterator Map Set WeakMap WeakSet Proxy Reflect RegExp Error AggregateError EvalError RangeError ReferenceError
  SyntaxError TypeError URIError ArrayBuffer DataView Uint8ClampedArray ${VIEWED.replace(/\w+/g, "$&Array")} isFinite
  isNaN parseFloat parseInt decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape TextDecoder
  TextEncoder`.split(/\s+/);

/** Each with the position of its argument `locales`. */
const LOCALE_METHODS: readonly (readonly [owner: object, name: string, position: number])[] = [
  [String.prototype, "localeCompare", 1],
  [String.prototype, "toLocaleLowerCase", 0],
  [String.prototype, "toLocaleUpperCase", 0],
  [Number.prototype, "toLocaleString", 0],
  [BigInt.prototype, "toLocaleString", 0],
];

function keepOnly(members: Members): void {
  for (const [owner, names] of members) {
    const kept = names.split(/\s+/);
    for (const name of Object.getOwnPropertyNames(owner))
      if (!kept.includes(name)) Reflect.deleteProperty(owner, name);
  }
}

let isRestricted = false;

/** Removes the methods that only newer hosts have, and makes en-US the default locale. */
export function restrictBuiltIns(): void {
  if (isRestricted) return;
  isRestricted = true;
  keepOnly(MEMBERS);
  for (const [owner, name, position] of LOCALE_METHODS) {
    const method = Reflect.get(owner, name);
    Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
      args[position] ??= "en-US";
      return method.apply(this, args);
    });
  }
}

/** Restricts the built-in objects, and freezes them with all that can be reached from them or from `others`. */
export function freezeBuiltIns(others: readonly unknown[] = []): void {
  restrictBuiltIns();
  keepOnly(BYTE_ARRAY_MEMBERS);
  const globals = STANDARD_GLOBALS.map((name) => Reflect.get(globalThis, name));
  const errors = globals.filter((value) => value === Error || value?.prototype instanceof Error);
  // No global leads to the prototypes of these.
  const functions = [function* () {}, async () => {}, async function* () {}];
  for (const sample of [() => {}, ...functions]) removeCompiler(Object.getPrototypeOf(sample));
  for (const { prototype } of [Object, Function, ...errors]) keepAssignable(prototype);
  const iterators = [
    [].values(),
    ""[Symbol.iterator](),
    "".matchAll(/./g),
    new Map().keys(),
    new Set().keys(),
    [].values().take(0),
    Iterator.from({ next: () => ({ done: true, value: undefined }) }),
  ];
  // Some engines give all errors the same accessor for `stack`.
  const samples = [...functions, ...iterators, new Error()];
  const reached = new Set<unknown>([...globals, Math, Date, Promise, ...samples, ...others]);
  for (const value of reached) {
    if (Object(value) !== value) continue;
    reached.add(Object.getPrototypeOf(Object.freeze(value)));
    for (const key of Reflect.ownKeys(value as object)) {
      const member = Object.getOwnPropertyDescriptor(value, key);
      reached.add(member?.value).add(member?.get).add(member?.set);
      // `keepAssignable` has moved the value there.
      reached.add(member?.get && ASSIGNABLE_VALUES.get(member.get));
    }
  }
}

/** The `constructor` of a function compiles a string to code that sees the host's globals, such as the way to the page. */
function removeCompiler(prototype: object): void {
  const refuse = (): never => {
    throw new TypeError("a lab cannot compile code from a string");
  };
  const name = { value: prototype.constructor.name };
  Object.defineProperties(refuse, { name, prototype: { value: prototype } });
  Object.defineProperty(prototype, "constructor", { value: refuse });
}

const ASSIGNABLE_VALUES = new Map<unknown, unknown>();

/** A frozen prototype would forbid `this.name = …` in a subclass of `Error`, and `counts.constructor = 1`. */
function keepAssignable(prototype: object): void {
  for (const [name, { value, writable }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (writable !== true) continue;
    const get = (): unknown => value;
    ASSIGNABLE_VALUES.set(get, value);
    Object.defineProperty(prototype, name, {
      get,
      set(this: object, own: unknown) {
        Object.defineProperty(this, name, {
          value: own,
          writable: true,
          enumerable: true,
          configurable: true,
        });
      },
    });
  }
}
