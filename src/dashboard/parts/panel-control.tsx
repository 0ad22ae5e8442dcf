/** The controls of a panel: buttons, selects, downloads, file choosers, and the forms of actions. */

import { type ReactNode, use, useRef, useState } from "react";
import { SessionContext } from "../state/session-context.tsx";
import { ActionForm } from "./action-form.tsx";
import { Choice } from "./choice.tsx";
import type { ActionFormSpec, Control } from "./panel-types.ts";
import { saveFile } from "./save-file.ts";
import { Button } from "./widgets/button.tsx";

/** A row of controls, and below it the one action's form that is unfolded. */
export function PanelControls({ controls }: { readonly controls: readonly (Control | false)[] }): ReactNode {
  const [open, setOpen] = useState<string | null>(null);
  const form = controls.find((one) => one && "actionKind" in one && one.actionKind === open);
  const toButton = (control: Control): Exclude<Control, ActionFormSpec> => {
    if (!("actionKind" in control)) return control;
    const pressed = control === form;
    return { label: control.label, pressed, onPress: () => setOpen(pressed ? null : control.actionKind) };
  };
  return (
    <>
      <div className="control-row">
        {[...controls.entries()].map(
          ([place, one]) => one && <PanelControl key={place} control={toButton(one)} />,
        )}
      </div>
      {form && "actionKind" in form && <ActionForm key={open} {...form} />}
    </>
  );
}

export function PanelControl({ control }: { readonly control: Exclude<Control, ActionFormSpec> }): ReactNode {
  const session = use(SessionContext);
  const fileInput = useRef<HTMLInputElement>(null);
  if ("options" in control) return <Choice {...control} />;
  const press = async (): Promise<void> => {
    if ("onPress" in control) control.onPress?.();
    else if ("onFile" in control) fileInput.current?.click();
    else {
      const file = await session?.exportRun(control.exportFormat);
      if (file) saveFile(file.fileName, new Blob([file.text], { type: file.mime }));
    }
  };
  return (
    <>
      <Button
        onPress={() => void press()}
        disabled={"onPress" in control && control.onPress === undefined}
        {...(control.hint !== undefined && { hint: control.hint })}
        {...("pressed" in control && { pressed: control.pressed === true })}
      >
        {control.label}
      </Button>
      {"onFile" in control && (
        <input
          ref={fileInput}
          type="file"
          accept={control.accept}
          hidden
          aria-label={control.inputLabel}
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0];
            if (file !== undefined) control.onFile(file);
            currentTarget.value = "";
          }}
        />
      )}
    </>
  );
}
