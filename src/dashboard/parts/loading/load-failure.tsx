/** What stands in the place of code that could not be loaded: the reason, and a button to try again. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { naming } from "#worker/load-code.ts";
import { type Retry, tryAgain } from "../../state/retry.ts";
import { Button } from "../widgets/button.tsx";
import "./load-failure.css";

/** `side` is the inspector's place, `screen` covers the shell, and `floating` is for dialogs, menus and drawers. */
export type FailurePlace = "side" | "screen" | "floating";

interface LoadFailureProps {
  /** What is missing, as the subject of a sentence: "The editor". */
  readonly subject: string;
  readonly failure: string;
  /** Not needed for `useCode`, which retries by itself. */
  readonly retry?: Retry;
  readonly children?: ReactNode;
}

export function LoadFailure({ subject, failure, retry, children }: LoadFailureProps): ReactNode {
  const [isTrying, setIsTrying] = useState(false);
  const press = (): void => {
    setIsTrying(true);
    void tryAgain(retry).then(() => setIsTrying(false));
  };
  return (
    <div className="control-row load-failure">
      <p role="alert">{naming(subject, failure)}</p>
      <Button onPress={press}>{isTrying ? "Trying…" : "Try again"}</Button>
      {children}
    </div>
  );
}

interface FailedPanelProps extends LoadFailureProps {
  readonly place: FailurePlace;
  /** Given for a panel that the user has opened, which therefore takes the focus. */
  readonly onClose: (() => void) | undefined;
}

export function FailedPanel({ place, onClose, ...props }: FailedPanelProps): ReactNode {
  const [isClosed, setIsClosed] = useState(false);
  const ref = useRef<HTMLElement>(null);
  const takesFocus = onClose !== undefined;
  useEffect(() => {
    if (!takesFocus) return undefined;
    const opener = document.activeElement as HTMLElement | null;
    ref.current?.querySelector("button")?.focus();
    return () => opener?.focus();
  }, [takesFocus]);
  if (isClosed) return null;
  const close = onClose ?? (() => setIsClosed(true));
  const panel = (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: Escape bubbles up from the buttons
    <aside
      ref={ref}
      className={place === "side" ? "teach-panel" : `load-failure-${place}`}
      aria-label={props.subject}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        close();
      }}
    >
      <LoadFailure {...props}>
        <Button onPress={close}>Close</Button>
      </LoadFailure>
    </aside>
  );
  return place === "floating" ? createPortal(panel, document.body) : panel;
}
