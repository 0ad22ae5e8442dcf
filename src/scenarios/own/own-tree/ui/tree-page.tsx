/** The user's supervision tree: its picture, and below it the import, the editor and what a crash of each process does. */

import type { ReactNode } from "react";
import type { Result } from "../../../../engine/base/index.ts";
import { attach } from "../../../../host/attachments/attach.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Choice } from "../../../../web/parts/choice.tsx";
import { Page } from "../../../../web/parts/page.tsx";
import type { CardPanel } from "../../../../web/parts/panel-types.ts";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { ROWS_MAX } from "../../../../web/picture/supervision/restart-picture.tsx";
import { Details } from "../../../../web/picture/topic.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { processesOf, type Tree } from "../model/tree.ts";
import { crashesText, listText } from "./impact-text.ts";
import { ImportCard } from "./import-card.tsx";
import { ProcessEditor } from "./process-editor.tsx";
import { chosenIn, paramsChoosing, topicOf } from "./tree-topic.tsx";
import "./tree-page.css";

export { topicOf };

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
