/** A close button uncovers whatever lies beneath it, which the second click of a double click must not press. */

/** Starts watching, and returns a function that stops it. */
export function ignoreSecondClick(): () => void {
  let hasClosed = false;
  const onClick = (event: MouseEvent): void => {
    if (event.detail === 2 && hasClosed) {
      event.preventDefault();
      event.stopPropagation();
    }
    hasClosed =
      (event.target as Partial<Element>).closest?.("button")?.querySelector("[data-closes]") != null;
  };
  window.addEventListener("click", onClick, true);
  return () => window.removeEventListener("click", onClick, true);
}
