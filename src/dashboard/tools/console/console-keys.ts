/** The keys that act anywhere in a console. */
import type { KeyboardEvent } from "react";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import type { Session } from "../../state/session.ts";
import { interrupt } from "./give-input.ts";

export function handleConsoleKey(
  event: KeyboardEvent,
  session: Session,
  assigns: ConsoleAssigns | undefined,
  field: HTMLTextAreaElement | null,
): void {
  const { key, ctrlKey, metaKey, target } = event;
  // Reading the selection forces a layout, so other keys must not do it.
  const isCopying = (): boolean =>
    getSelection()?.toString() !== "" || field?.selectionStart !== field?.selectionEnd;
  if (key === "c" && ctrlKey && !isCopying() && assigns?.isWaiting) void interrupt(session, assigns.node);
  // Text that is typed beside the field goes into it, and is no shortcut: K would kill a process.
  if (!/^\S$/u.test(key) || ctrlKey || metaKey || target instanceof HTMLSelectElement) return;
  event.stopPropagation();
  field?.focus();
}
