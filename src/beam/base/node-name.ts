/** The one way to name a node, and the labels that pictures and pickers give to nodes and agents. */

/** Indices start at 0 and names at 1, so the first node is "n1". */
export function nodeName(index: number): string {
  return `n${index + 1}`;
}

/** A node in a picture or a picker: "clients" for the scenario's `outsideNode`, and otherwise its name. */
export function labelNode(index: number, outsideNode: number | undefined): string {
  return index === outsideNode ? "clients" : nodeName(index);
}

/** An agent in a picture or a picker: agent_03 is "3" inside its shape, and "agent 3" in `words`. Any other name stays. */
export function labelAgent(name: string, form: "number" | "words" = "number"): string {
  return name.replace(/^agent_0*(\d+)$/, form === "words" ? "agent $1" : "$1");
}

/** Whether an id is that of a node's event, such as "n1#2041". */
export function isEventId(id: string | null | undefined): id is `${string}#${string}` {
  return id?.includes("#") === true;
}
