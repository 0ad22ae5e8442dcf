/** The dialog with the embed code of a figure or a page. */
import { type ReactNode, useId, useState } from "react";
import { createDialog } from "../figure-export/export-dialog.tsx";
import { Button } from "../widgets/button.tsx";
import { embedCode } from "./embed-code.ts";
import "./embed-dialog.css";

interface Embedded {
  readonly title: string;
  readonly link: string;
  readonly loopLink: string;
}

export function showEmbedCode(embedded: Embedded): void {
  createDialog("Embed").show(<EmbedForm {...embedded} />, "Close");
}

function EmbedForm({ title, link, loopLink }: Embedded): ReactNode {
  const [loops, setLoops] = useState(false);
  const [note, setNote] = useState("");
  const id = useId();
  const code = embedCode(loops ? loopLink : link, title);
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
    <>
      <label htmlFor={id}>Paste this into the HTML of your slide or page.</label>
      <textarea
        id={id}
        className="data embed-code"
        readOnly
        rows={6}
        value={code}
        onFocus={({ target }) => target.select()}
      />
      <label className="embed-row">
        <input type="checkbox" checked={loops} onChange={({ target }) => choose(target.checked)} />
        Play automatically, in a loop
      </label>
      <div className="embed-row">
        <Button variant="primary" onPress={() => void copy()}>
          Copy
        </Button>
        <p role="status">{note}</p>
      </div>
    </>
  );
}
