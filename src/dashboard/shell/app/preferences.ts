/**
 * Per-browser preferences (theme, shortcuts, panels): kept in local storage and applied to the page.
 *
 * Invariant: a browser without storage, or with rubbish in it, gets the defaults; nothing here ever throws.
 */

import { LEVELS } from "#analysis/narration/level.ts";
import { withEnglishLevel } from "../../state/migrations/local-storage.ts";
import { changedFields } from "../../state/storage/shared-store.ts";
import { fieldsOf, storedRecord } from "../../state/storage/stored-record.ts";
import { INITIAL_UI, INSPECTOR_WIDTH, themeOf, type UiState, type UiStore } from "../../state/ui-store.ts";

const DARK = "(prefers-color-scheme: dark)";

type Preferences = Pick<
  UiState,
  "themeChoice" | "level" | "keyboardEnabled" | "inspectorWidth" | "inspectorOpen"
>;

/** `railExpanded`, which the first release stored, is no longer used but is no damage either. */
const record = storedRecord<Preferences>(
  "mabeam.preferences",
  (json) => ({
    ...preferencesIn(json),
    railExpanded: fieldsOf(json)["railExpanded"],
  }),
  withEnglishLevel,
);

export function followPreferences(uiStore: UiStore): void {
  const dark = window.matchMedia(DARK);
  uiStore.setState({
    ...preferencesIn(record.read()),
    systemTheme: dark.matches ? "dark" : "light",
  });
  dark.addEventListener("change", () => uiStore.setState({ systemTheme: dark.matches ? "dark" : "light" }));
  applyTheme(uiStore.getState());
  uiStore.subscribe((state, before) => {
    if (themeOf(state) !== themeOf(before)) applyTheme(state);
    const changes = changedFields(pick(before), pick(state));
    // The other preferences stay as they are stored, because another tab may have changed them.
    if (Object.keys(changes).length > 0)
      record.write({ ...preferencesIn(record.read() ?? state), ...changes });
  });
}

/** Preferences from stored JSON; anything missing or of a wrong type is the default. */
function preferencesIn(json: unknown): Preferences {
  const stored = fieldsOf(json);
  const { themeChoice, inspectorWidth, level } = stored;
  const isTheme = themeChoice === "light" || themeChoice === "dark" || themeChoice === "system";
  const isWidth =
    typeof inspectorWidth === "number" &&
    inspectorWidth >= INSPECTOR_WIDTH.min &&
    inspectorWidth <= INSPECTOR_WIDTH.max;
  const flag = (name: "keyboardEnabled" | "inspectorOpen"): boolean => {
    const value = stored[name];
    return typeof value === "boolean" ? value : INITIAL_UI[name];
  };
  return {
    themeChoice: isTheme ? themeChoice : INITIAL_UI.themeChoice,
    level: LEVELS.find((known) => known === level) ?? INITIAL_UI.level,
    inspectorWidth: isWidth ? inspectorWidth : INITIAL_UI.inspectorWidth,
    keyboardEnabled: flag("keyboardEnabled"),
    inspectorOpen: flag("inspectorOpen"),
  };
}

function pick(state: UiState): Preferences {
  const { themeChoice, level, keyboardEnabled, inspectorWidth, inspectorOpen } = state;
  return { themeChoice, level, keyboardEnabled, inspectorWidth, inspectorOpen };
}

function applyTheme(state: UiState): void {
  document.documentElement.dataset["theme"] = themeOf(state);
}
