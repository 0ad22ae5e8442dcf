/** Synchronous SGD with a straggler, and one by one the two modes that wait less. */

import type { ReactNode } from "react";
import { numberParam } from "../../../../host/live-view.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import type { StragglerParameters } from "../scenarios/straggler.ts";
import { outcomeOf } from "./outcome.ts";
import { StragglersPicture } from "./stragglers-picture.tsx";

const NEXT_MODES = ["Compare with a backup worker", "Compare with asynchronous SGD"];

/** All three modes run all the time. The parameter `modes` says how many of them are shown. */
export function topicOf(input: TopicInput<"stragglers">): TopicParts {
  const { run, params, setParams, rerun, playing, drawTimeUs } = input;
  const { slowWorkers: stragglers = 0, slowFactor = 1 } = run.parameters as StragglerParameters;
  // A second straggler matters only to the backup worker.
  const count = Math.max(1, Math.floor(numberParam(params, "modes", stragglers > 1 ? 2 : 1)));
  const assigns = { ...input.assigns, modes: input.assigns.modes.slice(0, count) };
  const outcome = outcomeOf(assigns.modes, run.nowUs - assigns.fromUs, slowFactor);
  const next = NEXT_MODES[count - 1];
  const action: TopicAction =
    next === undefined
      ? {
          label: stragglers === 1 ? "Slow down a second worker" : "Have one slow worker",
          onPress() {
            setParams({ ...params, modes: 2 });
            rerun({ slowWorkers: stragglers === 1 ? 2 : 1 });
          },
        }
      : { label: next, onPress: () => setParams({ ...params, modes: count + 1 }) };
  const frame = { description: outcome.text, playing, drawTimeUs };
  return { outcome, action, picture: <StragglersPicture {...frame} assigns={assigns} nowUs={run.nowUs} /> };
}

export function PageComponent(page: PageProps<"stragglers">): ReactNode {
  return (
    <Page label="Workers">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
