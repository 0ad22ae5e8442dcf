/** What the user has chosen on the Roadmap page. It outlasts the page, which is mounted again whenever the run reopens. */

import { createStore } from "zustand/vanilla";
import { STAGE_TITLES, type Story } from "../../index.ts";
import { RECORDED } from "./recorded.ts";

interface Choices {
  /** The two stages at which all criteria are measured. */
  readonly before: number;
  readonly after: number;
  /** What the steps show: the recorded results, until they have been measured again. */
  readonly story: Story;
  /** How many seeds each criterion is measured on. */
  readonly seeds: number;
  /** By the id of a criterion, the seeded bug that its row is measured with. */
  readonly bugs: Readonly<Record<string, string>>;
}

export const choices = createStore<Choices>(() => ({
  before: 0,
  after: STAGE_TITLES.length - 1,
  story: RECORDED,
  seeds: 1,
  bugs: {},
}));

export function chooseBug(criterion: string, bug: string | undefined): void {
  const { [criterion]: _replaced, ...others } = choices.getState().bugs;
  choices.setState({ bugs: bug === undefined ? others : { ...others, [criterion]: bug } });
}
