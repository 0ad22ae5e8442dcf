// `npm start [-- --port N --host HOST]`: from a fresh clone to a running page. Installs when packages are missing or the lockfile
// changed, builds when dist/ is missing or stale, serves it, and says where. The variables PORT and HOST stand in for the options.
import { parseArgs } from "node:util";
import { dist, ensureBuilt } from "./build/build.mjs";
import { ensureInstalled } from "./install.mjs";
import { serveUntilStopped } from "./static-server.mjs";

const { values, positionals } = parseArgs({
  options: { port: { type: "string" }, host: { type: "string" } },
  strict: false,
});
const { port, host, ...unknown } = values;

await ensureInstalled();

try {
  for (const name of Object.keys(unknown))
    process.stderr.write(`The option "${name}" is ignored: npm start knows only --port and --host.\n`);
  // Without "--", npm keeps the option's name for itself and passes on only its value.
  for (const word of positionals)
    process.stderr.write(`"${word}" is ignored. Options follow "--", as in: npm start -- --port 3000\n`);
  const address = { port: readPort(), host: readSetting(host, "host") };
  await ensureBuilt();
  await serveUntilStopped(dist, address);
} catch (error) {
  process.stderr.write(`The page could not be served: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}

/**
 * An option's value, or else that of the environment variable of its name.
 *
 * @type {(given: string | boolean | undefined, name: string) => string | undefined}
 */
function readSetting(given, name) {
  if (typeof given === "boolean") throw new Error(`--${name} needs a value.`);
  return given || process.env[name.toUpperCase()] || undefined;
}

/** @returns {number | undefined} */
function readPort() {
  const text = readSetting(port, "port");
  if (text === undefined) return undefined;
  const number = Number(text);
  if (Number.isInteger(number) && number >= 0 && number <= 65_535) return number;
  throw new Error(`${port ? "--port" : "PORT"} must be a number from 0 to 65535, not "${text}".`);
}
