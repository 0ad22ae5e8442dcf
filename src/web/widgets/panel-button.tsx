/** Opens and closes a panel of the page, by press or by its key. */
import { createContext, type ReactNode, use } from "react";

/** Called before a panel opens: what the button stands in may have to go out of its way. */
export const MakeRoom = createContext<() => void>(() => {});

interface PanelButtonProps {
  /** What is behind it, in one line; the key is added. */
  readonly hint: string;
  readonly shortcut: string;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly children: ReactNode;
}

export function PanelButton({ hint, shortcut, isOpen, onToggle, children }: PanelButtonProps) {
  const makeRoom = use(MakeRoom);
  return (
    <button
      type="button"
      className="button"
      title={`${hint} (${shortcut})`}
      aria-keyshortcuts={shortcut}
      aria-expanded={isOpen}
      onClick={() => {
        makeRoom();
        onToggle();
      }}
    >
      {children}
    </button>
  );
}
