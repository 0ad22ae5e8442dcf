/**
 * One half of a side-by-side comparison: renders any page from the given assigns.
 *
 * Invariant: both halves share the selection and the page's parameters, so that they always show the same part.
 */

import { useCallback } from "react";
import type { AssignsByView } from "../../host/assigns/views.ts";
import type { Action } from "../../host/protocol.ts";
import { LoadFailure } from "../loading/load-failure.tsx";
import type { PageId } from "../navigation/index.ts";
import { usePage } from "../navigation/use-page.tsx";
import { RunPace } from "../shell/run-pace.tsx";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { type Params, select, setParams, themeOf } from "../state/ui-store.ts";

const NO_PARAMS: Params = {};

export interface PagePaneProps {
  readonly page: PageId;
  readonly assigns: AssignsByView[PageId] | null;
  readonly act: (action: Action) => void;
}

export function PagePane({ page, assigns, act }: PagePaneProps) {
  const session = useSession();
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params[page]) ?? NO_PARAMS;
  const theme = useUi(themeOf);
  const playing = useRun((run) => run.playing) ?? false;
  const { code: PageComponent, failure } = usePage(page);
  const onSelect = useCallback((target: string | null) => select(uiStore, target), []);
  const onParams = useCallback((next: Params) => setParams(uiStore, page, next), [page]);
  if (failure !== undefined) return <LoadFailure subject="This page" failure={failure} />;
  if (assigns === null) return <p className="hint compare-hint">Run B is catching up.</p>;
  if (PageComponent === undefined) return null;
  return (
    <RunPace>
      <PageComponent
        assigns={assigns}
        selection={selection}
        select={onSelect}
        act={act}
        params={params}
        setParams={onParams}
        drawTimeUs={session.drawTimeUs}
        playing={playing}
        theme={theme}
      />
    </RunPace>
  );
}
