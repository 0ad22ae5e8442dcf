/**
 * Makes the learning module's data usable as terms. TypeScript gives implicit index signatures only to anonymous types, not to
 * interfaces, so this type maps the same data to anonymous types, recursively.
 */

import type { TypedField } from "#beam/kernel/index.ts";

export type Plain<T> = T extends TypedField
  ? T
  : T extends object
    ? { readonly [K in keyof T]: Plain<T[K]> }
    : T;
