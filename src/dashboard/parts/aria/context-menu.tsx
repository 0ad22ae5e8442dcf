/** A menu at a point, whose entries can also be chosen by their single keys. React Aria keeps it inside the window. */
import { type FocusEvent, type KeyboardEvent, type ReactNode, useRef } from "react";
import { Header, Menu, MenuItem, MenuSection, Popover } from "react-aria-components";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import "./popover.css";
import "./context-menu.css";

export interface ContextMenuEntry {
  readonly label: string;
  readonly key: string | null;
  readonly danger: boolean;
  readonly run: () => void;
}

export interface ContextMenuProps {
  /** What the menu acts on: "node n3". */
  readonly title: string;
  readonly entries: readonly ContextMenuEntry[];
  /** Relative to the nearest positioned ancestor. */
  readonly at: { readonly x: number; readonly y: number };
  readonly onClose: () => void;
}

export function ContextMenu({ title, entries, at, onClose }: ContextMenuProps): ReactNode {
  const anchor = useRef<HTMLSpanElement>(null);
  useCloseOnBack(onClose);
  const label = `Actions on ${title}`;
  // In the capture phase, before type-ahead takes the key.
  const onKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const named = entries.find(({ key }) => key?.toLowerCase() === event.key.toLowerCase());
    if (named === undefined && event.key !== "Tab") return;
    event.preventDefault();
    event.stopPropagation();
    named?.run();
    onClose();
  };
  return (
    <span ref={anchor} style={{ position: "absolute", left: at.x, top: at.y }} onFocusCapture={focusEntry}>
      <Popover
        aria-label={label}
        className="floating popover"
        triggerRef={anchor}
        isOpen={true}
        onOpenChange={onClose}
        placement="bottom start"
        offset={0}
        containerPadding={8}
      >
        <div className="context-menu" onKeyDownCapture={onKey}>
          <Menu
            aria-label={label}
            className="menu"
            autoFocus="first"
            shouldFocusWrap={true}
            onClose={onClose}
          >
            <MenuSection>
              <Header className="context-menu-title">{title}</Header>
              {entries.map((entry) => (
                <Item key={entry.label} entry={entry} />
              ))}
              {entries.length === 0 ? (
                <MenuItem className="context-menu-item">No action fits now</MenuItem>
              ) : null}
            </MenuSection>
          </Menu>
        </div>
      </Popover>
    </span>
  );
}

/** A popover that mounts open takes the focus before its entries exist, so it has to pass it on. */
function focusEntry({ target }: FocusEvent): void {
  if (!target.matches(".popover, .menu")) return;
  queueMicrotask(() => target.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
}

function Item({ entry }: { readonly entry: ContextMenuEntry }): ReactNode {
  const { label, key, danger, run } = entry;
  return (
    <MenuItem id={label} textValue={label} className="context-menu-item" data-danger={danger} onAction={run}>
      {label} {key === null ? null : <kbd className="context-menu-key">{key}</kbd>}
    </MenuItem>
  );
}
