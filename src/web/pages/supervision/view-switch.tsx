/** The button between the last restart and the whole tree. Each has its own, so the focus is handed over. */
import { type ReactNode, useEffect, useRef } from "react";

export interface ViewSwitchProps {
  readonly onLeave: () => void;
  readonly takesFocus: boolean;
}

export function ViewSwitch({
  label,
  onLeave,
  takesFocus,
}: ViewSwitchProps & { readonly label: string }): ReactNode {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (takesFocus) button.current?.focus();
  }, [takesFocus]);
  return (
    <button ref={button} type="button" className="button button-plain" onClick={onLeave}>
      {label}
    </button>
  );
}
