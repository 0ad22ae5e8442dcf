/** A state under construction: its fields may be assigned, the values in them stay immutable. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] };
