/** A state under construction: its fields are assignable, but their values stay immutable. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] };
