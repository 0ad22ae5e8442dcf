/**
 * The names and data of the built-in domain events, as types. Each catalogue adds itself to `DeclaredEvents`, so an emitter or
 * reader that disagrees with it does not compile. `beam/world/README.md` has an example.
 */

import type { Context } from "./context.ts";
import type { Term } from "./term.ts";

/** The data of each event, by its name. In the published declarations it admits every name, for users' events. */
// biome-ignore lint/suspicious/noEmptyInterface: the catalogues extend it by declaration merging.
export interface DeclaredEvents {}

export type EventName = keyof DeclaredEvents & string;

type Listed<Spec, List extends string> =
  Spec extends Record<List, readonly (infer Field extends string)[]> ? Field : never;

type DataOf<Spec> = Record<Listed<Spec, "measurements">, number> & Record<Listed<Spec, "metadata">, Term>;

type Refined<Data, Types> = Readonly<Omit<Data, keyof Types> & Pick<Types, keyof Types & keyof Data>>;

/** A catalogue's events. A measurement is a number and metadata is any term, unless `Types` has a field of that name. */
export type EventsOf<Catalogue, Types = unknown> = {
  readonly [Name in keyof Catalogue]: Refined<DataOf<Catalogue[Name]>, Types>;
};

export type Emit = <Name extends EventName>(ctx: Context, event: Name, data: DeclaredEvents[Name]) => void;

/** `ctx.emit` for a declared event. */
export const emit: Emit = (ctx, event, data) => ctx.emit(event, data);
