/** The templates of a user's own service, as the gallery, Search and the Playground offer them. */

import type { Searchable } from "../../analysis/search/match.ts";
import { withEditor } from "../shell/open-editor.ts";

/** Each id is the name of a template's file. */
export const SERVICE_TEMPLATES: readonly (Searchable & {
  readonly id: string;
  readonly description: string;
})[] = [
  { id: "request-service.ex", language: "Elixir" },
  { id: "request-service.ts", language: "TypeScript" },
].map(({ id, language }) => ({
  id,
  group: "Page",
  text: `Your service in ${language}`,
  description: "A template with clients, a queue and retries, which the agents tune.",
  keywords: ["my own service", "tune my service", "template", "workers", "surge"],
}));

export function isServiceTemplate(id: string): boolean {
  return SERVICE_TEMPLATES.some((one) => one.id === id);
}

export function openServiceTemplate(fileName: string): Promise<void> {
  return withEditor((editor) => editor.runTemplate(fileName));
}
