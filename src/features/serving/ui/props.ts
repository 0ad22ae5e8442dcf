/** What the Serving page and its cards get while a model is being served. */
import type { LensProps } from "../../../web/lens.ts";
import type { ServingAssigns } from "../view/serving-view.ts";

export type ServingProps = Omit<LensProps<"serving">, "assigns"> & { readonly assigns: ServingAssigns };
