import { expect, it } from "vitest";
import { shortenLabel } from "./words.ts";

it.each([
  ["Supervise.Strategies.OneForAll", "…s.OneForAll"],
  ["Chat.Room", "Chat.Room"],
  ["variable_supervisor", "variable_su…"],
])("shortens the label %s to 12 characters", (label, short) => expect(shortenLabel(label, 12)).toBe(short));
