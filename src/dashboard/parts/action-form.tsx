/** The form of one action, made from the fields that the action declares. */

import { type ReactNode, use, useState } from "react";
import type { FaultFacade, FaultFacts, FaultParameter } from "#worker/fault-facade.ts";
import { loadFaults } from "#worker/load-faults.ts";
import { useRun } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { draftOf, meaningOf } from "./faults/draft.ts";
import { Form } from "./form.tsx";
import { type Field, type FieldValue, rangeText } from "./form-fields.ts";
import { LoadFailure } from "./loading/load-failure.tsx";
import { useCode } from "./loading/use-code.ts";
import type { ActionFormSpec } from "./panel-types.ts";
import { ReadOnlyRun } from "./picture/page-topic.tsx";
import { spelled } from "./widgets/words.ts";

type Values = Readonly<Record<string, FieldValue>>;

export function ActionForm(spec: ActionFormSpec): ReactNode {
  const { code: facade, failure } = useCode(loadFaults);
  if (failure !== undefined) return <LoadFailure subject="The form" failure={failure} />;
  const action = facade?.findAction(spec.actionKind);
  return facade && action && <LoadedForm {...{ facade, action, spec }} />;
}

interface LoadedProps {
  readonly facade: FaultFacade;
  readonly action: FaultFacts;
  readonly spec: ActionFormSpec;
}

function LoadedForm({ facade, action, spec }: LoadedProps): ReactNode {
  const session = useSession();
  const isReadOnly = use(ReadOnlyRun) !== null;
  const variables = useRun((run) => run.variables) ?? [];
  // The form goes on showing what was sent, although a paused run has not applied it yet.
  const [sent, setSent] = useState<Values>({});
  const draft = draftOf(action, null, variables);
  const targets = action.target === "variable" ? variables.map(({ name }) => name) : (spec.targets ?? []);
  const target: Field = {
    type: "choice",
    name: "target",
    label: `Target ${action.target}`,
    choices: targets,
  };
  const initial = action.parameters.map(({ name }) => [
    name,
    String(spec.values?.[name] ?? draft.values[name]),
  ]);
  const values: Values = {
    ...Object.fromEntries(initial),
    ...sent,
    target: targets.find((one) => one === sent["target"]) ?? targets[0] ?? "",
  };
  const submit = (all: Values): string | undefined => {
    if (isReadOnly) return "This is the compared run, which cannot be changed.";
    const texts = Object.fromEntries(Object.entries(all).map(([name, value]) => [name, String(value)]));
    const meaning = meaningOf(facade, { ...draft, target: String(all["target"]), values: texts }, 0);
    if (!meaning.ok) return meaning.error;
    setSent(all);
    return void session.act(meaning.value.action);
  };
  return (
    <div className="slab panel-action">
      <Form
        label={action.title}
        lead={<p>{action.what}</p>}
        fields={[...(action.target === "world" ? [] : [target]), ...action.parameters.map(toField)]}
        values={values}
        submitLabel="Apply"
        onSubmit={submit}
      />
    </div>
  );
}

/** A number is typed as text, because it may be optional, and the action's parser checks it. */
function toField({ name, title, unit, type, isOptional }: FaultParameter): Field {
  const label = unit === "" ? title : `${title} (${unit})`;
  if (type.is === "choice")
    return { type: "choice", name, label, choices: type.of, titles: type.of.map(spelled) };
  const range = type.is === "number" && rangeText({ type: "number", name, label, ...type });
  return {
    type: "text",
    name,
    label,
    hint: [range, isOptional && "may be empty"].filter(Boolean).join(", "),
  };
}
