/** What `Module.__info__/1` answers. */

import { error, type Term } from "#beam/kernel/index.ts";
import { activeProgram, type DefinitionKind, type ElixirModule } from "../runtime/modules.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { isList, moduleText, type Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { compare } from "../terms/order.ts";
import type { OpenModule } from "./definitions.ts";

export function definitionsOf({ functions }: ElixirModule, kind: DefinitionKind | undefined): Term {
  const chosen = [...functions.values()].filter(
    (one) => (kind ?? one.kind) === one.kind && one.name !== "__info__" && one.name !== "behaviour_info",
  );
  return listOf(chosen.map(({ name, arity }) => [name, arity]).sort((a, b) => compare(a, b)));
}

export function structInfo(module: ElixirModule | undefined): Term {
  const struct = module?.struct;
  if (struct === undefined) return null;
  return listOf(
    struct.fields.map((field) => ({
      field,
      default: mapGet(struct.defaults, field),
      required: struct.required.includes(field),
    })),
  );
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
    case "compile":
    case "md5":
    case "exports_md5":
    case "deprecated":
      return raiseUnsupported(`__info__(:${kind})`);
    default:
      return error("badarg");
  }
}

export function behaviourInfo({ module, attributes }: OpenModule, kind: Term): Term {
  if (kind === "optional_callbacks") {
    const given = (itemsOf(attributes.get(kind)) ?? []).flatMap((pairs) => itemsOf(pairs) ?? []) as [
      string,
      number,
    ][];
    const isMacro = (name: string, arity: number): boolean =>
      module.callbacks?.includes(`MACRO-${name}/${arity + 1}`) === true;
    return listOf(
      given.map(([name, arity]) => (isMacro(name, arity) ? [`MACRO-${name}`, arity + 1] : [name, arity])),
    );
  }
  const pairs = (module.callbacks ?? []).map((key) => [
    key.replace(/\/\d+$/, ""),
    Number(key.split("/").at(-1)),
  ]);
  return kind === "callbacks" ? listOf(pairs) : error("function_clause");
}

/** Elixir's warnings, for those of the program's own behaviours that are compiled. */
export function missingCallbacks({ name, behaviours = [], functions }: ElixirModule): string[] {
  return behaviours.flatMap((behaviour) => {
    const { callbacks = [], functions: own } = activeProgram().modules.get(behaviour) ?? {};
    const info = own?.get("behaviour_info/1");
    if (info === undefined) return [];
    const optional = (itemsOf(info.run("optional_callbacks")) ?? []).map((pair) => (pair as Tuple).join("/"));
    const kind = own?.has("__protocol__/1") === true ? "protocol" : "behaviour";
    return callbacks
      .filter((key) => !key.startsWith("MACRO-") && !optional.includes(key) && !functions.has(key))
      .map(
        (key) =>
          `function ${key} required by ${kind} ${moduleText(behaviour)} is not implemented (in module ${moduleText(name)})`,
      );
  });
}
