/** Ways through the lessons, by their numbers. A lesson that does not exist yet is passed over. */
import type { Text } from "../../analysis/lessons/lesson.ts";

export const PATHS: readonly { readonly title: Text; readonly numbers: readonly number[] }[] = [
  { title: { en: "OTP", de: "OTP" }, numbers: [1, 2, 3, 4, 5, 6, 13, 15] },
  { title: { en: "Distributed systems", de: "Verteilte Systeme" }, numbers: [7, 8, 9, 16] },
  { title: { en: "Learning agents", de: "Lernende Agenten" }, numbers: [9, 10, 11, 12, 17] },
  { title: { en: "Operations", de: "Betrieb" }, numbers: [3, 5, 13, 14] },
  { title: { en: "A class of 90 minutes", de: "Eine Doppelstunde" }, numbers: [1, 3, 7, 10, 14] },
];
