/** What the Serving page and its cards get while a model is being served. */
import type { PageProps } from "#dashboard/page.ts";
import type { ServingAssigns } from "../view/serving-view.ts";

export type ServingProps = Omit<PageProps<"serving">, "assigns"> & { readonly assigns: ServingAssigns };
