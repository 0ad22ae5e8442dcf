/** Lets a feature put a card of its own on the platform's Event store tab, without either importing the other. */
import { createContext, type ReactNode } from "react";

/** Provided by the feature's extension of the page. */
export const EventStoreSlot = createContext<ReactNode>(null);
