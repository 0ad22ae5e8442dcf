/** The sentence that says whether the browser may delete saved work. */
import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { PERSISTENCE_TEXTS, persistenceStore, readPersistence } from "../../state/storage/persistence.ts";

export function PersistenceText(): ReactNode {
  useEffect(() => void readPersistence(), []);
  return PERSISTENCE_TEXTS[useStore(persistenceStore).status];
}
