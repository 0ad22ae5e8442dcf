/** The options that set a run's parameters: `--preset`, `--set`, `--with` and those that name files. */

import { readFactors } from "#analysis/experiments/factors.ts";
import { findFactor } from "#analysis/experiments/sweep.ts";
import { readResources } from "#api/node/resources.ts";
import { type Configured, parseSettings } from "#api/node/run-options.ts";
import { note, type ParsedOptions } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { contentHashOf, givenNameOf, isReference } from "#beam/world/attachments.ts";
import { isOfOtherEngine, type Journal } from "#beam/world/journal.ts";
import { type DeclaredParameters, migrateParameters, retiredParametersNote } from "#beam/world/migration.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { PLATFORM_FEATURES } from "#catalog/generated/features.ts";
import { withFeaturesOf } from "#catalog/scenarios.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { LAB_PARAMETER, labIn } from "#worker/labs/lab-files.ts";
import { CODE_PARAMETER } from "#worker/user-code.ts";
import { attachEmbedded, attachSettings, FILE_OPTIONS, fileProblem } from "./file-parameters.ts";
import { withPreset } from "./preset.ts";

type Values = ParsedOptions["values"];

export function impliedScenario(values: Values): string | undefined {
  const ofFile = Object.entries(FILE_OPTIONS).find(([name]) => values.has(name))?.[1];
  return ofFile ?? (values.has("with") ? "platform" : undefined);
}

/** "platform with federated,serving". */
export function runName(scenario: string, parameters: Parameters): string {
  const features = featureIdsIn(parameters[WITH_PARAMETER]);
  return features.length === 0 ? scenario : `${scenario} with ${features.join()}`;
}

/** The parameters that the options give, with files still as paths. */
export function settingsOf(values: Values): Result<Parameters> {
  const settings = parseSettings(values.get("set"));
  if (!settings.ok) return settings;
  const files = Object.fromEntries([...values].filter(([name]) => Object.hasOwn(FILE_OPTIONS, name)));
  if (values.has("flip") && !values.has("tree") && !("tree" in settings.value))
    return err("--flip needs --tree");
  const lists = [values.get("with"), settings.value[WITH_PARAMETER]].filter((list) => list !== undefined);
  const features = lists.length > 0 && { [WITH_PARAMETER]: featureIdsIn(lists.join()).join("+") };
  return ok({ ...settings.value, ...files, ...features });
}

/** The parameters of the journal or the preset, overridden by the options, with all their files at hand. */
export async function configure(
  found: Scenario,
  { values, flags }: Pick<ParsedOptions, "values" | "flags">,
  recorded?: Journal,
): Promise<Result<Configured>> {
  const own = settingsOf(values);
  const settings = own.ok && flags.has("preset") ? withPreset(found, own.value) : own;
  if (!settings.ok) return settings;
  // "No features" is true of every scenario.
  const { [WITH_PARAMETER]: _none, ...plain } = settings.value;
  const composed = withFeaturesOf(found, { ...recorded?.parameters, ...settings.value });
  if (!composed.ok) return composed;
  const scenario = composed.value;
  attachEmbedded(recorded?.attachments);
  const attached = await attachSettings(
    scenario,
    hasParameter(scenario, WITH_PARAMETER) ? settings.value : plain,
    values,
    recorded?.parameters,
  );
  if (!attached.ok) return attached;
  // The scenario comes from the code, so the code is already chosen.
  if (CODE_PARAMETER in settings.value)
    return err("give the code as FILE.ts in place of SCENARIO, not with --set");
  const named = { ...(recorded && inheritedFrom(recorded, found, scenario)), ...attached.value };
  const given = migrateParameters(scenario.parameters, named);
  const parameters = checkParameters(scenario, given);
  if (!parameters.ok) return err(whyNotSettable(scenario, given) ?? parameters.error);
  // A journal of another version gets a note of its own, and only if its hash differs.
  const isOtherVersion = recorded !== undefined && isOfOtherEngine(recorded);
  noteRetired(scenario.parameters, isOtherVersion ? settings.value : { ...scenario.namedInCode, ...named });
  if (recorded !== undefined) noteChangedFiles(attached.value, recorded.parameters);
  return ok({ scenario, parameters: parameters.value });
}

/** Names each given file whose content is not the one that the journal was recorded with. */
function noteChangedFiles(given: Parameters, recorded: Parameters): void {
  for (const [name, file] of Object.entries(given)) {
    const original = recorded[name];
    if (!isReference(file) || !isReference(original)) continue;
    const hash = contentHashOf(file);
    const originalHash = contentHashOf(original);
    if (hash !== originalHash)
      note(
        `${givenNameOf(file)} is not the file that the journal was recorded with: its hash is ${hash}, and that of the journal's ${givenNameOf(original)} is ${originalHash}`,
      );
  }
}

export function noteRetired(specs: DeclaredParameters, settings: Parameters): void {
  const text = retiredParametersNote(specs, settings);
  if (text !== undefined) note(text);
}

/** With defaults filled in, or why the scenario refuses them or their files. */
export function checkParameters(scenario: Scenario, given: Parameters): Result<Parameters> {
  const parameters = resolveParameters(scenario, given);
  const problem = parameters.ok
    ? fileProblem(scenario, parameters.value)
    : whyFeatureIsMissing(scenario, given);
  return problem === undefined ? parameters : err(problem);
}

/** A journal lists every parameter. With other features, only those that its user changed still apply. */
function inheritedFrom(recorded: Journal, found: Scenario, scenario: Scenario): Parameters {
  // The code and its lab are already chosen.
  const chosen =
    labIn(recorded.parameters) === undefined ? [CODE_PARAMETER] : [CODE_PARAMETER, LAB_PARAMETER];
  const parameters = Object.fromEntries(
    Object.entries(recorded.parameters).filter(([name]) => !chosen.includes(name)),
  );
  const before = withFeaturesOf(found, parameters);
  if (!before.ok || before.value === scenario) return parameters;
  const specs = before.value.parameters;
  const changed = Object.entries(overridesIn(specs, parameters));
  return Object.fromEntries(changed.filter(([name]) => hasParameter(scenario, name)));
}

function whyFeatureIsMissing(scenario: Scenario, given: Parameters): string | undefined {
  const name = Object.keys(given).find((one) => !hasParameter(scenario, one));
  if (name === undefined || scenario.withFeatures === undefined) return undefined;
  const owner = PLATFORM_FEATURES.find((feature) => hasParameter(feature, name));
  return owner && `"${name}" is a parameter of the feature ${owner.id}; add --with ${owner.id}`;
}

/** Explains `--set NAME` where NAME is no parameter but a setting or a variable, such as one that `measure` has recommended. */
function whyNotSettable(scenario: Scenario, given: Parameters): string | undefined {
  const entries = Object.entries(given);
  const [name, value] = entries.find(([one]) => !hasParameter(scenario, one)) ?? [];
  const known = Object.fromEntries(entries.filter(([one]) => hasParameter(scenario, one)));
  if (name === undefined || !checkParameters(scenario, known).ok) return undefined;
  const factors = readFactors(scenario, known, readResources(scenario, known));
  const factor = factors.ok ? findFactor(factors.value, name) : factors;
  if (!factor.ok) return undefined;
  const { kind, parameter, setting, turnsTuningOff } = factor.value;
  const toKeep = turnsTuningOff ? ", and add --set tuning=off to keep the agents from changing it" : "";
  if (parameter !== undefined)
    return `"${name}" is a ${kind}; give its first value with --set ${parameter}=${value}${toKeep}`;
  const action = setting === undefined ? `force ${name}` : `configure ${setting}`;
  return `"${name}" is a ${kind}, not a parameter; give mabeam run --faults a file with the line "at 1 s: ${action} = ${value}"${toKeep}`;
}

function hasParameter({ parameters = [] }: Partial<Pick<Scenario, "parameters">>, name: string): boolean {
  return parameters.some((spec) => spec.name === name);
}
