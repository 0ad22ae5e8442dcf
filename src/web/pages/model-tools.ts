/** Lets the data dialog use the feature that trains and predicts, without either importing the other. */
import { type ComponentType, createElement, lazy } from "react";
import { FEATURE_PAGES } from "../../catalog/generated/pages.ts";
import type { ModelTools } from "../lens.ts";

/** Fetches the tools, and suspends until it can give them to the component. */
export function withModelTools<Props extends object>(
  Component: ComponentType<Props & { readonly tools: ModelTools }>,
): ComponentType<Props> {
  return lazy(async () => {
    const load = Object.values(FEATURE_PAGES).find(({ models }) => models)?.models;
    if (load === undefined) throw new Error("No feature trains models.");
    const { MODEL_TOOLS: tools } = await load();
    return { default: (props: Props) => createElement(Component, { ...props, tools }) };
  });
}
