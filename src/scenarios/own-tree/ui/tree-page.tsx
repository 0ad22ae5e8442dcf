/** The user's supervision tree: its picture, and below it the import, the editor and what a crash of each process does. */

import type { ReactNode } from "react";
import type { Result } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Choice } from "#dashboard/parts/choice.tsx";
import { Page } from "#dashboard/parts/page.tsx";
import type { CardPanel } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type Lane, lanesOf, restartOutcome } from "#dashboard/parts/picture/supervision/restart-lanes.ts";
import { RestartPicture, ROWS_MAX } from "#dashboard/parts/picture/supervision/restart-picture.tsx";
import { Details, type TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { useSession } from "#dashboard/state/session-context.tsx";
import type { Restart } from "#worker/assigns/supervision.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import { attach } from "#worker/attachments/attach.ts";
import type { Action } from "#worker/protocol.ts";
import type { CrashImpact } from "../model/crash-impact.ts";
import { type Placed, processesOf, type Tree } from "../model/tree.ts";
import { crashesText, impactSentence, listText } from "./impact-text.ts";
import { ImportCard } from "./import-card.tsx";
import { ProcessEditor } from "./process-editor.tsx";
import "./tree-page.css";

export function PageComponent(page: PageProps<"tree-editor">): ReactNode {
  const { assigns, setParams } = page;
  const { tree, impacts } = assigns;
  const session = useSession();
  const chosen = chosenIn(page);
  const { id } = chosen.spec;
  const apply = (changed: Result<Tree>, chosenId = id): string | undefined => {
    if (!changed.ok) return changed.error;
    setParams({ chosen: chosenId });
    void session.openRun({ parameters: { tree: attach("tree.json", JSON.stringify(changed.value)) } });
    return undefined;
  };
  const processes = processesOf(tree);
  // The picture of a large tree leaves processes out.
  const picker =
    processes.length <= ROWS_MAX ? undefined : (
      <Choice
        label="Selected process"
        value={id}
        options={processes.map(({ spec }) => [spec.id, spec.id])}
        onChange={(chosen) => setParams(paramsChoosing(chosen, page))}
      />
    );
  return (
    <Page label="Tree editor">
      <PageTopic of={topicOf} page={page} controls={picker} />
      <ImportCard tree={tree} apply={apply} />
      <Details title="Edit the selected process">
        <ProcessEditor key={id} tree={tree} placed={chosen} apply={apply} />
      </Details>
      <PanelSections of={{ "Crash impact of every process": () => [declareImpacts(impacts)] }} />
    </Page>
  );
}

function declareImpacts(impacts: PageProps<"tree-editor">["assigns"]["impacts"]): CardPanel {
  return {
    title: "Crash impact",
    hint: "Measured by killing each process again as soon as it is back",
    facts: {
      columns: ["Process", "Crashes until shutdown", "One crash restarts", "One crash stops for good"],
      rows: impacts.map((row) => [row.id, crashesText(row), listText(row.restarts), listText(row.stops)]),
    },
  };
}

// The top of the page: the tree with its last restart, and the button that crashes a process.

type Input = TopicInput<"tree-editor">;
type Choosing = Pick<Input, "assigns" | "params">;

function chosenIn({ assigns, params }: Choosing): Placed {
  const processes = processesOf(assigns.tree);
  const find = (wanted: unknown) => processes.find(({ spec }) => spec.id === wanted);
  return find(params["chosen"]) ?? find(preselected(assigns)) ?? { spec: assigns.tree, parent: undefined };
}

/** Selecting a process puts the restart on show away, so that the picture forecasts its crash. */
function paramsChoosing(chosen: string, { assigns, params }: Choosing): Input["params"] {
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

// What the page of the user's tree draws and says, from the view's data.

type TreeData = AssignsByView["tree-editor"];

export function treeLanes({ tree, running }: TreeData, restart: Restart | null): readonly Lane[] {
  const processes = processesOf(tree).map(({ spec, parent }) => ({
    ...{ id: spec.id, parent: parent?.id ?? null, label: spec.id, kind: spec.type, restart: spec.restart },
    strategy: spec.type === "supervisor" ? spec.strategy : null,
    isRunning: running.includes(spec.id),
  }));
  return lanesOf(processes, restart);
}

/** The worker whose crash restarts the fewest others, but some: it shows a strategy without an escalation. */
export function preselected({ tree, impacts }: TreeData): string {
  const workers = processesOf(tree).flatMap(({ spec }) => (spec.type === "worker" ? spec.id : []));
  const candidates = impacts
    .filter(({ id, restarts }) => workers.includes(id) && restarts.includes(id))
    .toSorted((a, b) => a.restarts.length - b.restarts.length);
  return (
    (candidates.find(({ restarts }) => restarts.length > 1) ?? candidates[0])?.id ?? workers[0] ?? tree.id
  );
}

function forecastOf(impact: CrashImpact | undefined): Readonly<Record<string, string>> {
  const { restarts = [], stops = [] } = impact ?? {};
  return Object.fromEntries([
    ...restarts.map((id) => [id, "would restart"]),
    ...stops.map((id) => [id, "would stop for good"]),
  ]);
}

/** While the application is down, only the escalation that ended it is worth drawing. */
export function shownRestart({ tree, running, restart }: TreeData): Restart | null {
  return running.includes(tree.id) || restart?.steps.some(({ row }) => row === tree.id) ? restart : null;
}

export function treeOutcome(data: TreeData, restart: Restart | null, chosen: string): TopicOutcome {
  const { tree, impacts, running } = data;
  if (impacts[0]?.outcome === "not_started")
    return {
      tone: "bad",
      text: "The application does not start: a worker depends on a process that starts after it.",
    };
  if (restart !== null) return restartOutcome(treeLanes(data, restart), restart);
  if (!running.includes(tree.id))
    return {
      tone: "bad",
      text: `The application is down: nothing restarts its root supervisor, ${tree.id}.`,
    };
  const impact = impacts.find(({ id }) => id === chosen);
  return { tone: "neutral", text: impact === undefined ? "" : impactSentence(impact) };
}
