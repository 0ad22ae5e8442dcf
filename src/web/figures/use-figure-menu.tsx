/** The menu "Use this figure". */
import { type ReactNode, useId, useState } from "react";
import { Menu, type MenuEntry } from "../aria/menu.tsx";
import { type OverlayProps, Popover } from "../aria/popover.tsx";
import { Button } from "../widgets/button.tsx";
import { embedCode } from "./embed-code.ts";
import type { FigureMoment, FigureSource } from "./handle.ts";
import { dashboardLink, embedLink, openInNewTab } from "./links.ts";
import "./use-figure-menu.css";

interface UseFigureMenuProps extends OverlayProps {
  readonly source: FigureSource;
  readonly isOnDashboard: boolean;
}

export function UseFigureMenu({ source, isOnDashboard, ...overlay }: UseFigureMenuProps): ReactNode {
  const [embedded, setEmbedded] = useState<FigureMoment | null>(null);
  const openDashboard: MenuEntry = {
    title: "Open in dashboard",
    description: "This moment with all tools, in a new tab",
    run() {
      const moment = source.moment();
      if (moment !== null) openInNewTab(dashboardLink(moment));
    },
  };
  const embed: MenuEntry = {
    title: "Embed",
    description: "The live figure, for slides or your own page",
    run: () => setEmbedded(source.moment()),
  };
  const groups = [{ title: "Live", entries: isOnDashboard ? [embed] : [openDashboard, embed] }];
  return (
    <>
      <Menu {...overlay} groups={groups} />
      {embedded === null ? null : (
        <Popover
          {...overlay}
          label="Embed"
          placement="bottom end"
          isOpen
          onOpenChange={() => setEmbedded(null)}
        >
          <EmbedForm moment={embedded} title={source.title} />
        </Popover>
      )}
    </>
  );
}

function EmbedForm({ moment, title }: { readonly moment: FigureMoment; readonly title: string }): ReactNode {
  const [loops, setLoops] = useState(false);
  const [note, setNote] = useState("");
  const id = useId();
  const code = embedCode(embedLink(moment, loops), title);
  const choose = (next: boolean): void => {
    setLoops(next);
    setNote("");
  };
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setNote("Copied.");
    } catch {
      setNote("The browser blocked clipboard access. Copy the text above.");
    }
  };
  return (
    <div className="embed-form">
      <label htmlFor={id}>Paste this into the HTML of your slide or page</label>
      <textarea
        id={id}
        className="data"
        readOnly
        rows={6}
        value={code}
        onFocus={({ target }) => target.select()}
      />
      <label>
        <input type="checkbox" checked={loops} onChange={({ target }) => choose(target.checked)} /> Loop: it
        acts and plays by itself
      </label>
      <div>
        <Button variant="primary" onPress={() => void copy()}>
          Copy
        </Button>
        <p role="status">{note}</p>
      </div>
    </div>
  );
}
