/** The tag of a call, which its reply repeats. TypeScript's calls have a bare alias, and Elixir's have the forms of OTP's `gen`. */

import { Ref, type Term } from "./term.ts";

/** `[:alias | ref]`, laid out as Elixir's lists are. */
export type AliasTag = { readonly $: "list"; readonly size: 1; readonly tree: "alias"; readonly rest: Ref };

/** `alias` is `[:alias | ref]`. `monitor` is a reference that is no alias, so the reply goes to the caller's pid. */
export type TagForm = "alias" | "monitor";

export const createAliasTag = (ref: Ref): AliasTag => ({ $: "list", size: 1, tree: "alias", rest: ref });

export function isAliasTag(tag: Term): tag is AliasTag {
  const cell = tag as Partial<AliasTag> | null | undefined;
  return cell?.$ === "list" && cell.tree === "alias" && cell.rest instanceof Ref;
}

/** The reference in a tag of any form, also in `[[:alias | ref] | _]` of a multi-call. Undefined for a tag that has none. */
export function readTagRef(tag: Term): Ref | undefined {
  if (tag instanceof Ref) return tag;
  if (isAliasTag(tag)) return tag.rest;
  const cell = tag as { readonly $?: Term; readonly size?: Term; readonly tree?: Term } | null | undefined;
  return cell?.$ === "list" && cell.size === 1 && isAliasTag(cell.tree) ? cell.tree.rest : undefined;
}
