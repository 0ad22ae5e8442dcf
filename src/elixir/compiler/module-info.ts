/** What `Module.__info__/1` answers. */

import { error, type Term } from "../../engine/kernel/index.ts";
import type { DefinitionKind, ElixirModule } from "../runtime/modules.ts";
import { isList } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { compare } from "../terms/order.ts";
import type { OpenModule } from "./definitions.ts";

export function definitionsOf({ functions }: ElixirModule, kind: DefinitionKind | undefined): Term {
  const chosen = [...functions.values()].filter(
    (one) => (kind ?? one.kind) === one.kind && one.name !== "__info__",
  );
  return listOf(chosen.map(({ name, arity }) => [name, arity]).sort((a, b) => compare(a, b)));
}

export function structInfo(module: ElixirModule | undefined): Term {
  const struct = module?.struct;
  if (struct === undefined) return null;
  return listOf(struct.fields.map((field) => ({ field, default: mapGet(struct.defaults, field) })));
}

export function moduleInfo({ module, attributes, persisted, accumulating }: OpenModule, kind: Term): Term {
  switch (kind) {
    case "module":
      return module.name;
    case "functions":
      return definitionsOf(module, "def");
    case "macros":
      return definitionsOf(module, "defmacro");
    case "struct":
      return structInfo(module);
    case "attributes":
      return listOf(
        [...persisted].sort().flatMap((name) => {
          const value = attributes.get(name);
          const values = accumulating.has(name) ? (itemsOf(value) ?? []).toReversed() : [value];
          return values.flatMap((one) =>
            one === undefined ? [] : [[name, isList(one) ? one : listOf([one])]],
          );
        }),
      );
    default:
      return error("badarg");
  }
}

export function behaviourInfo({ module, attributes }: OpenModule, kind: Term): Term {
  if (kind === "optional_callbacks")
    return listOf((itemsOf(attributes.get(kind)) ?? []).flatMap((pairs) => itemsOf(pairs) ?? []));
  const pairs = (module.callbacks ?? []).map((key) => [
    key.replace(/\/\d+$/, ""),
    Number(key.split("/").at(-1)),
  ]);
  return kind === "callbacks" ? listOf(pairs) : error("function_clause");
}
