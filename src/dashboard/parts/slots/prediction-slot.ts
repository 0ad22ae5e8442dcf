/** Lets a feature put its own prediction card on the platform's overview, without either importing the other. */
import { createContext, type ReactNode } from "react";

/** Provided by the feature's extension of the page. */
export const PredictionSlot = createContext<ReactNode>(null);
