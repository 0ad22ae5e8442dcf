/**
 * A component whose code is fetched when it first renders, and which fails in its own place:
 *
 *     const QrCode = lazyComponent(async () => (await import("./qr-code.tsx")).QrCode, { subject: "The QR code" });
 */
import type { ComponentType, ReactNode } from "react";
import { FailedPanel, type FailurePlace, LoadFailure } from "./load-failure.tsx";
import { type Loader, useCode } from "./use-code.ts";

interface LazyOptions<Props> {
  /** What the failure calls it. Without a subject it is an extra, and its placeholder stays if it cannot be loaded. */
  readonly subject?: string;
  /** Where the failure shows, if not where the component stands. */
  readonly place?: FailurePlace;
  readonly close?: (props: Props) => void;
  /** While this is false, as for a closed menu, the code is fetched as an extra. */
  readonly isNeeded?: (props: Props) => boolean;
  readonly placeholder?: (props: Props) => ReactNode;
}

export function lazyComponent<Props extends object = object>(
  load: Loader<ComponentType<Props>>,
  { subject = "", place, close, isNeeded, placeholder }: LazyOptions<NoInfer<Props>> = {},
): (props: Props) => ReactNode {
  // biome-ignore lint/correctness/noComponentHookFactories: like React.lazy, it is called once, when a module loads
  return function Lazy(props) {
    const { code: Component, failure } = useCode(load, isNeeded?.(props) ?? subject !== "");
    if (Component !== undefined) return <Component {...props} />;
    if (failure === undefined) return placeholder?.(props);
    if (place === undefined) return <LoadFailure {...{ subject, failure }} />;
    return <FailedPanel {...{ subject, failure, place }} onClose={close && (() => close(props))} />;
  };
}
