/** The top of the page: the tree with its last restart, and the button that crashes a process. */

import type { Action } from "../../../../host/protocol.ts";
import type { TopicAction, TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { RestartPicture } from "../../../../web/picture/supervision/restart-picture.tsx";
import { type Placed, processesOf } from "../model/tree.ts";
import { forecastOf, preselected, shownRestart, treeLanes, treeOutcome } from "./tree-outcome.ts";

type Input = TopicInput<"tree-editor">;
type Choosing = Pick<Input, "assigns" | "params">;

export function chosenIn({ assigns, params }: Choosing): Placed {
  const processes = processesOf(assigns.tree);
  const find = (wanted: unknown) => processes.find(({ spec }) => spec.id === wanted);
  return find(params["chosen"]) ?? find(preselected(assigns)) ?? { spec: assigns.tree, parent: undefined };
}

/** Selecting a process puts the restart on show away, so that the picture forecasts its crash. */
export function paramsChoosing(chosen: string, { assigns, params }: Choosing): Input["params"] {
  return { ...params, chosen, putAway: assigns.restart?.id ?? "" };
}

function actionOf(id: string, isRestartShown: boolean, input: Input): TopicAction {
  const {
    assigns: { running, restart, killsToGiveUpUs },
    run,
    act,
    plan,
    rerun,
  } = input;
  const action: Action = { kind: "kill_process", target: `n1:${id}`, reason: "kill" };
  if (!running.includes(id) && (restart !== null || running.length === 0))
    return { label: "Start the application again", onPress: () => rerun({}) };
  if (isRestartShown && restart?.steps[0]?.row === id && killsToGiveUpUs !== null)
    return {
      label: "Crash it until its supervisor gives up",
      onPress: () => plan(killsToGiveUpUs.map((afterUs) => ({ atUs: run.nowUs + 1 + afterUs, action }))),
    };
  return { label: `Crash ${id}`, onPress: running.includes(id) ? () => act(action) : undefined };
}

export function topicOf(input: Input): TopicParts {
  const { assigns: data, params, setParams, playing, drawTimeUs } = input;
  const { id } = chosenIn(input).spec;
  const restart = data.restart?.id === params["putAway"] ? null : shownRestart(data);
  return {
    outcome: { ...treeOutcome(data, restart, id), isSteady: restart === null },
    action: actionOf(id, restart !== null, input),
    picture: (
      <RestartPicture
        lanes={treeLanes(data, restart)}
        forecast={forecastOf(data.impacts.find((impact) => impact.id === id))}
        chosen={id}
        onChoose={(chosen) => setParams(paramsChoosing(chosen, input))}
        {...{ restart, playing, drawTimeUs }}
      />
    ),
  };
}
