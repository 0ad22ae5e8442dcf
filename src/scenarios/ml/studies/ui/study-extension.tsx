/** Shows the study on the variables page. */

import type { ExtensionProps, PageProps } from "../../../../web/page.ts";
import { Agreement } from "../../../../web/pages/variables/variables-page.tsx";
import type { StudyRow } from "../view/study-assigns.ts";
import { StudyPath } from "./study-path.tsx";
import { StudyView } from "./study-view.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"variables">) {
  const { assigns } = props;
  const { study = null } = assigns;
  if (study === null) return <Base {...props} />;
  return (
    <section className="variables-page" aria-label="Variables">
      <Study {...props} study={study} />
    </section>
  );
}

/** The trials of a study; where its best settings are put to the vote, the way there, and a choice of what is seen below. */
function Study({ study, ...props }: PageProps<"variables"> & { readonly study: StudyRow }) {
  const { assigns, select, params, setParams } = props;
  const picked = typeof params["trial"] === "number" ? params["trial"] : null;
  const isSearch = params["part"] !== "agreed" || assigns.order.length === 0;
  const show = (part: "trials" | "agreed", more = {}) => setParams({ ...params, ...more, part });
  const trials = (
    <StudyView
      study={study}
      picked={picked}
      onPick={({ number }) => setParams({ ...params, trial: number })}
      select={select}
    />
  );
  if (assigns.order.length === 0) return trials;
  return (
    <>
      <StudyPath
        assigns={assigns}
        study={study}
        isSearch={isSearch}
        onSwitch={() => show(isSearch ? "agreed" : "trials")}
        onTrial={(trial) => show("trials", { trial })}
        onProposal={(id) => {
          select(id);
          show("agreed");
        }}
      />
      {isSearch ? trials : <Agreement {...props} />}
    </>
  );
}
