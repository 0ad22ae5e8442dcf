/** The parameters of the open scenario as a form. Applying them restarts the run and puts them into the link. */
import { type ReactNode, useState } from "react";
import type { ParameterSpec, Parameters } from "../../engine/world/scenario.ts";
import { type OverlayProps, Popover } from "../aria/popover.tsx";
import { Form } from "../parts/form.tsx";
import type { Field } from "../parts/form-fields.ts";
import { useSession } from "../shell/session-context.tsx";
import { useRun } from "../state/hooks.ts";
import { Button } from "../widgets/button.tsx";
import { SeedField } from "./seed-field.tsx";
import "./panels.css";

export function ParametersPopover(overlay: OverlayProps): ReactNode {
  return (
    <Popover {...overlay} placement="bottom start">
      <div className="menu-panel">
        <ParametersForm close={() => overlay.onOpenChange(false)} />
        <SeedField />
      </div>
    </Popover>
  );
}

function ParametersForm({ close }: { readonly close: () => void }): ReactNode {
  const session = useSession();
  const specs = useRun((run) => run.parameterSpecs) ?? [];
  const values = useRun((run) => run.parameters) ?? {};
  const [resets, setResets] = useState(0);
  if (specs.length === 0)
    return <p>This scenario has no parameters. Another seed gives another run of it.</p>;
  const restart = (parameters: Parameters): void => {
    close();
    void session.openRun({ parameters });
  };
  const reset = (): void => {
    if (Object.keys(withoutDefaults(specs, values)).length > 0) restart({});
    else setResets(resets + 1);
  };
  return (
    <Form
      key={resets}
      label="Scenario parameters"
      fields={specs.map(fieldOf)}
      values={values}
      submitLabel="Apply and restart"
      onSubmit={(chosen) => restart(withoutDefaults(specs, chosen))}
    >
      <Button onPress={reset}>Reset to defaults</Button>
    </Form>
  );
}

function withoutDefaults(specs: readonly ParameterSpec[], values: Parameters): Parameters {
  const changed = specs.filter(({ name, initial }) => (values[name] ?? initial) !== initial);
  return Object.fromEntries(changed.map(({ name, initial }) => [name, values[name] ?? initial]));
}

function fieldOf({ name, title, initial, min, max, isWhole, choices }: ParameterSpec): Field {
  const base = { name, label: title, hint: `${name} · default ${initial}` };
  if (choices !== undefined) return { ...base, type: "choice", choices };
  if (typeof initial === "number")
    return { ...base, type: isWhole === true ? "integer" : "number", min, max };
  return { ...base, type: typeof initial === "boolean" ? "boolean" : "text" };
}
