/** Arbitraries for every kind of action, with random fields. Plans and links must accept all of them. */

import * as fc from "fast-check";
import type { Action } from "#beam/world/faults/action.ts";
import { ActionSet } from "#beam/world/faults/action-set.ts";
import type { ActionSpec, FieldSpec, FieldType, TargetKind } from "#beam/world/faults/action-spec.ts";
import { parseAction } from "#beam/world/faults/parse-action.ts";

const node = fc.integer({ min: 1, max: 5 }).map((n) => `n${n}`);
const link = fc
  .tuple(node, node, fc.constantFrom("-", ">"))
  .filter(([a, b]) => a !== b)
  .map(([a, b, way]) => `${a}${way}${b}`);
const process = fc.oneof(
  fc.tuple(node, fc.integer({ min: 1, max: 99 })).map(([n, serial]) => `<${n}.${serial}>`),
  fc
    .tuple(node, fc.constantFrom("consensus", "Blog.Repo", "Größe", "数据库"))
    .map((parts) => parts.join(":")),
);

/** What actions are aimed at, by the kind of their target. */
export type Targets = Readonly<Record<TargetKind, fc.Arbitrary<string>>>;

const TARGETS: Targets = {
  node,
  link,
  process,
  module: fc.oneof(process, fc.constant("job_worker"), fc.constant("n2/job_worker")),
  agent: fc.constantFrom("agent_01", "agent_12"),
  world: fc.constant("network"),
  variable: fc.oneof(fc.constant("learning_rate"), fc.string({ minLength: 1 })),
};

function fieldValue(type: FieldType): fc.Arbitrary<unknown> {
  switch (type.is) {
    case "number":
      return type.isWhole
        ? fc.integer({ min: type.min, max: type.max })
        : fc.double({ min: type.min, max: type.max, noNaN: true }).map((value) => (value === 0 ? 0 : value));
    case "choice":
      return fc.constantFrom(...type.of);
    case "reason":
      return fc.constantFrom("normal", "oops", "{shutdown, done}");
    case "nodes":
      return fc.uniqueArray(node, { minLength: 1 });
    case "groups":
      return fc.array(fc.uniqueArray(node, { minLength: 1 }), { minLength: 2, maxLength: 4 });
    case "links":
      return fc.array(link, { minLength: 1, maxLength: 6 });
    case "settings": {
      const value = fc.oneof(fc.boolean(), fc.integer(), fc.constantFrom("adam", "two words"));
      const setting = fc.tuple(fc.constantFrom("momentum", "batch_size"), value);
      return fc.array(
        setting.map(([name, given]) => `${name}=${JSON.stringify(given)}`),
        { minLength: 1, maxLength: 3 },
      );
    }
    case "value":
      return fc.oneof(
        fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => (value === 0 ? 0 : value)),
        fc.boolean(),
        fc.string(),
      );
  }
}

const fieldOf = ({ type, isOptional }: FieldSpec): fc.Arbitrary<unknown> =>
  isOptional ? fc.option(fieldValue(type), { nil: undefined }) : fieldValue(type);

/** An action of this kind that `parseAction` takes. */
export function actionOf(spec: ActionSpec, targets: Targets = TARGETS): fc.Arbitrary<Action> {
  const fields = Object.fromEntries(spec.fields.map((field) => [field.name, fieldOf(field)]));
  return fc
    .tuple(targets[spec.target], fc.record(fields))
    .map(([target, values]) => parseAction({ kind: spec.kind, target, ...values }, new ActionSet([spec])))
    .filter((parsed) => parsed.ok)
    .map((parsed) => (parsed as { readonly value: Action }).value);
}
