import { createContext, type ReactNode } from "react";

/** The overview's prediction card. A feature that answers requests provides its own from its page extension. */
export const PredictionSlot = createContext<ReactNode>(null);
