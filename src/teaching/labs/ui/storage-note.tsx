/** Warns while the browser's storage refuses the labs' work. */

import type { ReactNode } from "react";
import { useStore } from "zustand";
import { unsavedStore } from "../../../web/storage/stored-text.ts";
import { hasUnsavedLabWork } from "./storage.ts";

export function StorageNote(): ReactNode {
  if (!useStore(unsavedStore, hasUnsavedLabWork)) return null;
  return (
    <p className="callout callout-warning control-row labs-warning" role="alert">
      The browser’s storage is full or switched off, so your latest work lasts only until you reload or close
      this tab. Download your code to keep it.
    </p>
  );
}
