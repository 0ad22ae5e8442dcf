/** The form for the selected process, and the buttons that change the shape of the tree around it. */

import { type ReactNode, useState } from "react";
import type { Result } from "#beam/base/index.ts";
import { Form } from "#dashboard/parts/form.tsx";
import type { Field, FieldValue } from "#dashboard/parts/form-fields.ts";
import { Card } from "#dashboard/parts/page.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { addChild, moveProcess, newChildId, removeProcess, updateProcess } from "../model/edit-tree.ts";
import {
  CRASHES_PER_MINUTE_MAX,
  INTENSITY_MAX,
  PERIOD_MAX_S,
  type Placed,
  type ProcessSpec,
  RESTART_TYPES,
  START_MAX_MS,
  STRATEGIES,
  type Tree,
} from "../model/tree.ts";
import { nameOf } from "../model/tree-names.ts";

/** Restarts the run with the changed tree and selects a process in it, or returns why the change is refused. */
export type ApplyTree = (changed: Result<Tree>, chosenId?: string) => string | undefined;

const NAME: Field = { name: "id", label: "Name", type: "text" };
const RESTART: Field = { name: "restart", label: "Restart", type: "choice", choices: RESTART_TYPES };

const OWN_FIELDS: Readonly<Record<ProcessSpec["type"], readonly Field[]>> = {
  worker: [
    {
      name: "crashesPerMinute",
      label: "Crashes per minute",
      type: "number",
      min: 0,
      max: CRASHES_PER_MINUTE_MAX,
    },
    { name: "startMs", label: "Start time (ms)", type: "integer", min: 0, max: START_MAX_MS },
    {
      name: "dependsOn",
      label: "Depends on",
      type: "text",
      hint: "Names, separated by commas. It exits when one of them does.",
    },
  ],
  supervisor: [
    { name: "strategy", label: "Strategy", type: "choice", choices: STRATEGIES },
    { name: "intensity", label: "max_restarts", type: "integer", min: 0, max: INTENSITY_MAX },
    { name: "period", label: "max_seconds", type: "integer", min: 1, max: PERIOD_MAX_S },
  ],
};

interface ProcessEditorProps {
  readonly tree: Tree;
  readonly placed: Placed;
  readonly apply: ApplyTree;
}

export function ProcessEditor({ tree, placed: { spec, parent }, apply }: ProcessEditorProps): ReactNode {
  const [refusal, setRefusal] = useState<string | undefined>();
  const { id } = spec;
  const submit = (
    _all: unknown,
    { dependsOn, ...changed }: Readonly<Record<string, FieldValue>>,
  ): unknown => {
    const names =
      dependsOn === undefined
        ? {}
        : {
            dependsOn: String(dependsOn)
              .split(/[\s,;]+/)
              .filter(Boolean),
          };
    return apply(updateProcess(tree, id, { ...changed, ...names }), nameOf(String(changed["id"] ?? id)));
  };
  const supervisorId = spec.type === "supervisor" ? id : (parent?.id ?? id);
  const add = (type: ProcessSpec["type"]): void =>
    setRefusal(apply(addChild(tree, supervisorId, type), newChildId(tree, type)));
  const place = parent?.children.indexOf(spec) ?? 0;
  return (
    <Card title={`Edit ${id}`} hint="Every change restarts the run; the browser’s Back undoes it.">
      <div className="own-tree-form">
        <Form
          label={`Settings of ${id}`}
          fields={[NAME, ...(parent === undefined ? [] : [RESTART]), ...OWN_FIELDS[spec.type]]}
          values={valuesOf(spec)}
          submitLabel="Apply and restart"
          onSubmit={submit}
        />
      </div>
      <div className="control-row own-tree-buttons">
        <Button onPress={() => add("worker")} hint={`Under ${supervisorId}`}>
          Add worker
        </Button>
        <Button onPress={() => add("supervisor")} hint={`Under ${supervisorId}`}>
          Add supervisor
        </Button>
        {parent === undefined ? null : (
          <>
            <Button disabled={place === 0} onPress={() => apply(moveProcess(tree, id, -1))}>
              Start earlier
            </Button>
            <Button
              disabled={place === parent.children.length - 1}
              onPress={() => apply(moveProcess(tree, id, 1))}
            >
              Start later
            </Button>
            <Button onPress={() => apply(removeProcess(tree, id), parent.id)}>Remove</Button>
          </>
        )}
      </div>
      {refusal === undefined ? null : (
        <p className="part-form-error" role="alert">
          {refusal}
        </p>
      )}
    </Card>
  );
}

function valuesOf(spec: ProcessSpec): Readonly<Record<string, FieldValue>> {
  const { id, restart } = spec;
  if (spec.type === "supervisor")
    return { id, restart, strategy: spec.strategy, intensity: spec.intensity, period: spec.period };
  return {
    id,
    restart,
    crashesPerMinute: spec.crashesPerMinute,
    startMs: spec.startMs,
    dependsOn: spec.dependsOn.join(", "),
  };
}
