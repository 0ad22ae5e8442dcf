import { test } from "vitest";
import { expectMultiKrumToResist } from "./testkit/poisoning.ts";

test("under poisoning the mean collapses, and Multi-Krum does not", () => expectMultiKrumToResist(1));
