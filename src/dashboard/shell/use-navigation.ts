/** The pages of the open run. */
import { isLabRun } from "#worker/user-code.ts";
import { useRun, useUi } from "../state/hooks.ts";
import { type NavigationPage, navigationOf } from "../state/navigation/navigation-pages.ts";

export function useNavigation(): readonly NavigationPage[] {
  const scenario = useRun((run) => run.scenario) ?? "";
  const features = useRun((run) => run.features) ?? undefined;
  const isLab = useRun((run) => isLabRun(run.parameters)) === true;
  const parameters = useRun((run) => run.parameters) ?? undefined;
  const open = useUi((state) => state.lens);
  const hasSearch = useUi((state) => state.searchedScenario === scenario);
  return navigationOf({ scenario, features, isLab, parameters }, open, hasSearch);
}

/** The title of the platform's standard page whose second or later tab is open, if one is. */
export function usePageOfLaterTab(): string | undefined {
  const open = useUi((state) => state.lens);
  const isPlatform = useRun((run) => run.features !== undefined);
  const page = useNavigation().find(({ pageIds }) => pageIds.indexOf(open) > 0);
  return isPlatform && page?.isStandard ? page.title : undefined;
}
