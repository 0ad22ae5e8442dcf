/** The dialog of an export: a form, a choice among figures, progress, or a failure. It needs no shell, so it also works in an embed. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { Button } from "../widgets/button.tsx";
import "./export-dialog.css";

export interface ExportDialog {
  /** Aborted when the dialog closes, by Cancel or Escape too. */
  readonly signal: AbortSignal;
  /** `button` closes it. With null, the content has such a button. */
  show(content: ReactNode, button: string | null): void;
  /** Resolves to the index, or to undefined after Cancel. */
  choose(labels: readonly string[]): Promise<number | undefined>;
  /** Without `done` and `total`, the end is not known yet. */
  showProgress(text: string, done?: number, total?: number): void;
  showFailure(text: string): void;
  close(): void;
}

/** Nothing appears until there is something to show, and nothing after it has closed. */
export function createDialog(title: string): ExportDialog {
  const dialog = document.createElement("dialog");
  dialog.className = "export-dialog";
  dialog.setAttribute("aria-label", title);
  const root = createRoot(dialog);
  const closing = new AbortController();
  const { signal } = closing;
  const close = (): void => {
    if (signal.aborted) return;
    closing.abort();
    dialog.close();
    dialog.remove();
    // A button of its own may be handling the press.
    setTimeout(() => root.unmount());
  };
  dialog.addEventListener("close", close);
  // Keys stay in it, or the shell would take them as shortcuts.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  const show = (content: ReactNode, button: string | null = "Cancel"): void => {
    if (signal.aborted) return;
    flushSync(() =>
      root.render(
        <>
          <h2>{title}</h2>
          <div>{content}</div>
          {button === null ? null : <Button onPress={close}>{button}</Button>}
        </>,
      ),
    );
    if (!dialog.isConnected) document.body.appendChild(dialog).showModal();
    else if (!dialog.contains(document.activeElement)) dialog.querySelector("button")?.focus();
  };
  return {
    signal,
    show,
    choose: (labels) =>
      new Promise((resolve) => {
        signal.addEventListener("abort", () => resolve(undefined));
        show(<Choices labels={labels} onChoose={resolve} />);
      }),
    showProgress: (text, done, total) =>
      show(
        <>
          <progress aria-label={title} value={done} max={total} />
          <p className="number">{text}</p>
        </>,
      ),
    showFailure: (text) => show(<p role="alert">{text}</p>, "Close"),
    close,
  };
}

function Choices(props: {
  readonly labels: readonly string[];
  readonly onChoose: (index: number) => void;
}): ReactNode {
  return (
    <>
      <p>Which figure of this page?</p>
      {props.labels.map((label, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes, and two figures may have one name.
        <Button key={index} onPress={() => props.onChoose(index)}>
          {label}
        </Button>
      ))}
    </>
  );
}
