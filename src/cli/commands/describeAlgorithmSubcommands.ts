/**
 * The `algorithms` and `describe` subcommands. All output comes from the definitions of the
 * algorithms and workloads.
 */
import type {
  Algorithm,
  Bug,
  ParamSpec,
  ProtocolLayer,
  ScenarioPreset,
} from '../../engine/protocol';
import { groupAlgorithms } from '../../scenario/library/algorithmCatalog';
import { listTopologyKinds } from '../../scenario/validation/topologyValidation';
import { loadAlgorithm, algorithmRegistry } from '../../algorithms/registry';
import { COMMAND_NAMES } from '../../scenario/schema/commandSchema';
import {
  getAlgorithmActionNames,
  supportsInitialState,
  supportsClientRequests,
  getParamsChangeableDuringRun,
  getParamBounds,
  getAlgorithmTimerNames,
} from '../../scenario/editing/algorithmCompatibility';
import { listVariantsWithNames } from '../../scenario/variantFormSpecs';
import { loadBugs } from '../../scenario/loadBugs';
import type { Property } from '../../properties/types';
import { loadProperties } from '../../properties/registry';
import { WORKLOAD_LAYER_NAME } from '../../workloads/withWorkload';
import { loadWorkload, workloadKinds } from '../../workloads/registry';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { parseName } from '../options/optionParsing';
import { formatTableSection, wrapText } from '../output/terminalFormatting';
import { getListedAlgorithmPresets } from '../../scenario/library/loadAlgorithmPresets';
import { EXIT_CODES } from '../exitCodesAndErrors';

type Texts = { readonly [key: string]: string };

/** `algorithms`: prints the ID, name, main idea and group of each algorithm. */
export async function runListAlgorithmsCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const groups = groupAlgorithms();
  const list = await Promise.all(
    algorithmRegistry.map(async ({ id, name, load }) => ({
      id,
      name,
      idea: (await load()).algorithm.idea,
      group: groups.find(({ algorithms }) => algorithms.some((one) => one.id === id))?.name,
    })),
  );
  const idWidth = Math.max(...list.map(({ id }) => id.length));
  const summarize = (width: number): readonly string[] =>
    groups
      .flatMap(({ name, algorithms }) => {
        const rows = algorithms.map(({ algorithm: id, name: title, summary, params }) => {
          const idea = summary || (list.find((one) => one.id === id)?.idea ?? '');
          const setup = params ? ` (params: ${JSON.stringify(params)})` : '';
          return [id.padEnd(idWidth), `${title}: ${idea}${setup}`];
        });
        return formatTableSection(name, rows, width);
      })
      .slice(1);
  printSubcommandOutput(args, io, { json: list, summarize });
  return EXIT_CODES.fine;
}

function describeParam(spec: ParamSpec, texts: Texts) {
  const { name, unit, shape, choices, live, perNode, source, help } = spec;
  const numeric = ['number', 'range', 'numberOrNull', 'numbers'].includes(shape);
  const { min, max } = getParamBounds(spec);
  return {
    name,
    unit,
    shape,
    default: spec.default,
    ...(numeric && { range: [min, max] }),
    ...(choices !== undefined && { choices }),
    live: live === true,
    perNode: perNode === true,
    source,
    help: texts[help] ?? help,
  };
}

/** The messages of every kind of node by wire name, with their fields in hash order. */
function describeMessages(algorithm: Algorithm): { [type: string]: object } {
  const messages: { [type: string]: object } = {};
  for (const kind of Object.values(algorithm.kinds)) {
    for (const [position, name] of kind.order.entries()) {
      const part = kind.parts[name];
      const isBare = position === 0 || part?.plain === true;
      for (const [type, schema] of Object.entries(part?.messages ?? {})) {
        messages[isBare ? type : `${name}/${type}`] = schema;
      }
    }
  }
  return messages;
}

/** Returns the protocol layer that runs the election on candidate nodes. */
function getElectionLayer({ kinds, candidates }: Algorithm): ProtocolLayer | undefined {
  const kind = kinds[candidates];
  return kind?.parts[kind.order[0] ?? ''];
}

/**
 * Lists the algorithm's parameters across all variants, without duplicates. If only some variants
 * have a parameter, its entry names them.
 */
function describeParams(algorithm: Algorithm) {
  const variants = listVariantsWithNames(algorithm);
  if (algorithm.variants === undefined) {
    return algorithm.params.map((spec) => describeParam(spec, algorithm.presentation.texts.en));
  }
  const specs = variants.flatMap(({ variant }) =>
    variant.params.map((spec) => ({ spec, variant })),
  );
  const first = specs.filter(
    ({ spec }, at) => specs.findIndex((other) => other.spec.name === spec.name) === at,
  );
  return first.map(({ spec, variant }) => {
    const variantsWithParam = variants.filter((one) =>
      one.variant.params.some(({ name }) => name === spec.name),
    );
    const isAll = variantsWithParam.length === variants.length;
    return {
      ...describeParam(spec, variant.presentation.texts.en),
      ...(!isAll && { variants: variantsWithParam.map(({ name }) => name) }),
    };
  });
}

/** Lists the rules of all variants, without duplicates. */
function describeRules(algorithm: Algorithm): readonly object[] {
  const rules = [
    algorithm,
    ...listVariantsWithNames(algorithm).map(({ variant }) => variant),
  ].flatMap((one) => one.rules);
  return rules
    .filter((rule, at) => rules.findIndex(({ id }) => id === rule.id) === at)
    .map(({ id, source, group, lines }) => ({ id, source, group, lines }));
}

/** Describes a variant that is a separate protocol, with its own messages, timers and rules. */
function describeVariant(name: string, variant: Algorithm): object {
  const { texts } = variant.presentation;
  return {
    variant: name,
    mandate: variant.leadershipRule,
    params: variant.params.map((spec) => describeParam(spec, texts.en)),
    messages: describeMessages(variant),
    timers: getAlgorithmTimerNames(variant),
    actions: getAlgorithmActionNames(variant),
    live: getParamsChangeableDuringRun(variant).map(({ name }) => name),
    suspect: getElectionLayer(variant)?.suspect ?? null,
    seats: supportsInitialState(variant),
    requests: supportsClientRequests(variant),
    rules: variant.rules.map(({ id }) => id),
  };
}

function describeProperties(properties: readonly Property[]) {
  return properties.map(({ id, kind, liveness, claim, assumes, source }) => ({
    id,
    kind,
    liveness: liveness === true,
    claim,
    assumes,
    source,
  }));
}

function describeScenarios(presets: readonly ScenarioPreset[]) {
  return presets.map(({ id, title, watch }) => ({ id, title, watch }));
}

function describeBugs(bugs: readonly Bug[]) {
  return bugs.map(
    ({ id, question, explanation, property, consequence, rules, variants, params }) => ({
      id,
      question,
      explanation,
      property,
      consequence,
      rules,
      ...(variants && { variants }),
      ...(params && { params }),
    }),
  );
}

/** Builds the JSON that `describe` prints for an algorithm. */
export function buildAlgorithmDescriptionJson(
  algorithm: Algorithm,
  properties: readonly Property[],
  bugs: readonly Bug[] = [],
) {
  return {
    id: algorithm.id,
    version: algorithm.version,
    idea: algorithm.idea,
    mandate: algorithm.leadershipRule,
    topology: {
      requires: algorithm.topology?.requires ?? 'mesh',
      kinds: listTopologyKinds(algorithm),
      default: algorithm.topology?.default ?? null,
    },
    variants: algorithm.variantNames,
    params: describeParams(algorithm),
    messages: describeMessages(algorithm),
    timers: getAlgorithmTimerNames(algorithm),
    actions: getAlgorithmActionNames(algorithm),
    live: getParamsChangeableDuringRun(algorithm).map(({ name }) => name),
    commands: COMMAND_NAMES,
    suspect: getElectionLayer(algorithm)?.suspect ?? null,
    seats: supportsInitialState(algorithm),
    requests: supportsClientRequests(algorithm),
    rules: describeRules(algorithm),
    ...(algorithm.variants !== undefined && {
      forms: listVariantsWithNames(algorithm).map(({ name, variant }) =>
        describeVariant(name, variant),
      ),
    }),
    properties: describeProperties(properties),
    bugs: describeBugs(bugs),
    scenarios: describeScenarios(getListedAlgorithmPresets(algorithm)),
  };
}

/**
 * Builds the JSON that `describe` prints for a workload. It covers only what the workload adds to
 * the algorithm.
 */
async function describeWorkload(kind: string) {
  const { version, idea, params, app, kinds, rules, presentation, presets } =
    await loadWorkload(kind);
  const texts = presentation.texts.en;
  const parts = [app, ...Object.values(kinds).map((one) => one.parts[WORKLOAD_LAYER_NAME])];
  // Exclude the properties of the underlying algorithm, which are listed with that algorithm.
  const algorithmPropertyIds = new Set((await loadProperties('raft')).map(({ id }) => id));
  const properties = await loadProperties('raft', kind);
  return {
    id: kind,
    version,
    idea,
    params: params.map((spec) => describeParam(spec, texts)),
    kinds: Object.keys(kinds),
    messages: Object.assign({}, ...parts.map((part) => part?.messages ?? {})) as object,
    timers: [...new Set(parts.flatMap((part) => part?.timers ?? []))],
    rules: rules.map(({ id, source, group, lines }) => ({ id, source, group, lines })),
    properties: describeProperties(properties.filter(({ id }) => !algorithmPropertyIds.has(id))),
    scenarios: describeScenarios(presets),
  };
}

type Description =
  | ReturnType<typeof buildAlgorithmDescriptionJson>
  | Awaited<ReturnType<typeof describeWorkload>>;

function summarize(description: Description, width: number): string[] {
  const { id, version, idea, params, messages, properties, scenarios } = description;
  const bugRows = ('bugs' in description ? description.bugs : []).map((bug) => [
    bug.id,
    `${bug.question} ${bug.consequence} (${bug.property}).`,
  ]);
  const paramRows = params.map(({ name, help, default: value }) => [
    name,
    `${help} (default: ${JSON.stringify(value)})`,
  ]);
  return [
    `${id} (version ${version})`,
    ...wrapText(idea, width),
    ...formatTableSection('Parameters', paramRows, width),
    ...formatTableSection(
      'Topologies',
      'topology' in description ? [[description.topology.kinds.join(', ')]] : [],
      width,
    ),
    ...formatTableSection('Messages', [[Object.keys(messages).join(', ')]], width),
    ...formatTableSection(
      'Properties',
      properties.map((one) => [one.id, one.claim]),
      width,
    ),
    ...formatTableSection('What if? switches ("bug" in a scenario)', bugRows, width),
    ...formatTableSection(
      'Scenarios',
      scenarios.map((one) => [`${id}/${one.id}`, one.title]),
      width,
    ),
  ];
}

/** `describe ID`: prints the details of an algorithm or a workload. */
export async function runDescribeCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [typed = ''] = args.given;
  const known = [...algorithmRegistry.map((line) => line.id), ...workloadKinds];
  const id = parseName('algorithm or workload', typed, known);
  const algorithm = await loadAlgorithm(id);
  const json =
    algorithm === null
      ? await describeWorkload(id)
      : buildAlgorithmDescriptionJson(algorithm, await loadProperties(id), await loadBugs(id));
  printSubcommandOutput(args, io, { json, summarize: (width) => summarize(json, width) });
  return EXIT_CODES.fine;
}
