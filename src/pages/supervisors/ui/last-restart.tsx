/** The last restart as numbered steps in the part of the tree that it touched, and in full sentences. */
import type { ReactNode } from "react";
import { useWidth } from "../../../web/charts/use-width.ts";
import type { PageProps } from "../../../web/page.ts";
import { PictureWidth } from "../../../web/picture/picture.tsx";
import { RestartPicture } from "../../../web/picture/supervision/restart-picture.tsx";
import { MARK_WORDS } from "../../../web/picture/supervision/row-messages.ts";
import type { Subject } from "../../../web/picture/supervision/use-subject.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { restartToDraw } from "./restarted-part.ts";

export function LastRestart(props: PageProps<"supervision"> & { readonly subject: Subject }): ReactNode {
  const { assigns, subject, select, playing, drawTimeUs } = props;
  const { restart, lanes, isFailover, lines } = restartToDraw(assigns, subject.id);
  const { ref, width } = useWidth<HTMLDivElement>();
  const forecast = Object.entries(assigns.preview?.marks ?? {}).map(([id, mark]) => [id, MARK_WORDS[mark]]);
  const event = isFailover ? undefined : assigns.crash?.event;
  return (
    <section className="supervisors-restart part-card" aria-label="Last restart">
      <details>
        <summary>Every exit and restart</summary>
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {event !== undefined && <Button onPress={() => select(event)}>Inspect the first exit</Button>}
      </details>
      <div ref={ref}>
        <PictureWidth value={width || null}>
          <RestartPicture
            {...{ lanes, restart, isFailover, playing, drawTimeUs }}
            forecast={Object.fromEntries(forecast)}
            chosen={subject.id}
            onChoose={subject.choose}
          />
        </PictureWidth>
      </div>
    </section>
  );
}
