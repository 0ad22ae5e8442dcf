// An npm script that runs one of several tasks by name: `npm run bench -- NAME` and `npm run generate -- NAME`.
import { ensureInstalled } from "./install.mjs";
import { run } from "./project.mjs";

/**
 * @typedef {object} Task
 * @property {string} name
 * @property {string} [takes] its arguments, as the list shows them; a task without this refuses any
 * @property {string} summary
 * @property {readonly [command: string, args: readonly string[]]} command
 */

/** @type {(file: string, ...args: string[]) => Task["command"]} */
export const nodeScript = (file, ...args) => [process.execPath, [file, ...args]];

/**
 * Runs the task that the first argument names, with the other arguments. A wrong or missing name lists the tasks.
 *
 * @param {{ usage: string, noun: string, tasks: readonly Task[] }} list
 * @param {readonly string[]} args
 * @returns {Promise<number>} the task's exit code, or 2 for a wrong command
 */
export async function runTask({ usage, noun, tasks }, [name, ...args]) {
  const help = `${usage}\n\n${formatTasks(tasks)}\n`;
  if (name === "--help" || name === "-h") {
    process.stdout.write(help);
    return 0;
  }
  /** @type {(reason: string) => number} */
  const refuse = (reason) => {
    process.stderr.write(`${reason}\n\n${help}`);
    return 2;
  };
  const task = tasks.find((one) => one.name === name);
  if (task === undefined)
    return refuse(name === undefined ? `Name a ${noun}.` : `There is no ${noun} "${name}".`);
  if (task.takes === undefined && args.length > 0)
    return refuse(`The ${noun} ${name} takes no arguments; got "${args[0]}".`);
  await ensureInstalled();
  const [command, ownArgs] = task.command;
  return run([command, [...ownArgs, ...args]]);
}

/** @type {(tasks: readonly Task[]) => string} */
function formatTasks(tasks) {
  /** @type {(task: Task) => string} */
  const label = ({ name, takes = "" }) => `${name} ${takes}`;
  const width = Math.max(...tasks.map((task) => label(task).length));
  return tasks.map((task) => `  ${label(task).padEnd(width)}  ${task.summary}`).join("\n");
}
