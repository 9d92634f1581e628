/**
 * Checks a scenario against the selected variant of its algorithm: parameters, the message types,
 * timers and actions named by commands, and support for an initial state and client requests.
 * Everything is read from the algorithm's definition, so no check is specific to one algorithm.
 */
import { listAlgorithmVariants, selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type {
  Algorithm,
  Command,
  Json,
  NodeId,
  ParamSpec,
  ProtocolLayer,
  ScenarioHighlight,
} from '../../engine/protocol';
import type { Problem, Scenario, WorkloadConfig } from '../types';
import type { NumberBounds } from '../schema/valueSchemas';
import type { ProblemReporter } from '../schema/schemaCombinators';
import type { PathSegment } from '../validation/validationProblems';
import type { ValidationProblemCollector } from '../validation/semanticValidation';
import { MAX_NODES, MAX_DOCUMENT_INTEGER, MAX_TIME_MS, MIN_TIME_MS } from '../limits';
import { parseBoundedNumber, parseBoundedRange } from '../schema/valueSchemas';
import { getCandidateIds, mapNodeParams } from '../expandNodeList';
import { formatDidYouMeanHint, matchIgnoringCase } from '../validation/fuzzyMatch';
import {
  formatOrList,
  createValidationProblem,
  formatValueForErrorMessage,
} from '../validation/validationProblems';

/**
 * Returns the outermost protocol layer of the candidate nodes, which is the layer that receives
 * commands.
 */
function getElectionLayer(algorithm: Algorithm): ProtocolLayer | undefined {
  const kind = algorithm.kinds[algorithm.candidates];
  return kind?.parts[kind.order[0] ?? ''];
}

/**
 * Lists all message types by wire name. Types of embedded protocol layers have a prefix, as in
 * `raft/RequestVote`.
 */
export function listMessageTypeNames(algorithm: Algorithm): string[] {
  const names = new Set<string>();
  for (const kind of Object.values(algorithm.kinds)) {
    for (const [position, name] of kind.order.entries()) {
      const part = kind.parts[name];
      const prefix = position === 0 || part?.plain === true ? '' : `${name}/`;
      for (const type of Object.keys(part?.messages ?? {})) names.add(prefix + type);
    }
  }
  return [...names];
}

/** Returns the outermost protocol layer of each node kind, starting with the candidates'. */
function getOutermostLayers(algorithm: Algorithm): readonly ProtocolLayer[] {
  const parts = Object.values(algorithm.kinds).map(({ order, parts }) => parts[order[0] ?? '']);
  return [...new Set([getElectionLayer(algorithm), ...parts])].filter((part) => part !== undefined);
}

/** Lists the timers that a command can fire, across all node kinds. */
export function getAlgorithmTimerNames(algorithm: Algorithm): readonly string[] {
  const kinds = Object.values(algorithm.kinds);
  const embedded = kinds.flatMap(({ order, parts }) => order.slice(1).map((name) => parts[name]));
  const all = [...getOutermostLayers(algorithm), ...embedded];
  return [...new Set(all.flatMap((part) => part?.timers ?? []))];
}

/** Lists the actions that an `act` command can request from this algorithm's nodes. */
export function getAlgorithmActionNames(algorithm: Algorithm): readonly string[] {
  const names = getOutermostLayers(algorithm).flatMap(({ actions }) => Object.keys(actions ?? {}));
  return [...new Set(names)];
}

/** Returns the parameters that may change during a run. */
export function getParamsChangeableDuringRun(algorithm: Algorithm): readonly ParamSpec[] {
  return algorithm.params.filter(({ live }) => live === true);
}

/** True if a scenario may specify an initial leader or initial logs. */
export function supportsInitialState(algorithm: Algorithm): boolean {
  return getElectionLayer(algorithm)?.onInitialState !== undefined;
}

export function supportsClientRequests(algorithm: Algorithm): boolean {
  return getElectionLayer(algorithm)?.onRequest !== undefined;
}

/** Returns the bounds of a numeric or range parameter, with defaults based on its unit. */
export function getParamBounds(spec: ParamSpec): NumberBounds {
  const ms = spec.unit === 'ms';
  const whole = spec.unit === 'count';
  return {
    min: spec.min ?? (ms ? MIN_TIME_MS : 0),
    max: spec.max ?? (ms ? MAX_TIME_MS : spec.unit === 'ratio' ? 1 : MAX_DOCUMENT_INTEGER),
    ...(ms && { ms }),
    ...(whole && { whole }),
  };
}

/**
 * Accepts one of the parameter's choices or a list of node IDs. The caller checks that the nodes
 * exist.
 */
function readChoiceOrNodes(
  spec: ParamSpec,
  value: Json,
  report: ProblemReporter,
): Json | undefined {
  const choices = spec.choices ?? [];
  if (choices.some((choice) => choice === value)) return value;
  const isList = Array.isArray(value) && value.length > 0 && value.length <= MAX_NODES;
  if (isList && value.every((node) => typeof node === 'string' || typeof node === 'number'))
    return value.map(String);
  const hint = `Use ${formatOrList(choices)}, or a list of nodes such as ["n1", "n3"] or [17].`;
  return report('Expected one of the predefined values or a list of nodes.', hint);
}

/** Accepts a non-empty list of numbers within the parameter's bounds. */
function readNumbers(spec: ParamSpec, value: Json, report: ProblemReporter): Json | undefined {
  const minLength = Array.isArray(spec.default) && spec.default.length === 0 ? 0 : 1;
  if (!Array.isArray(value) || value.length < minLength || value.length > MAX_NODES) {
    return report('Expected a list of numbers.', 'Use a list such as [0, 15].');
  }
  const numbers: number[] = [];
  for (const [index, one] of (value as readonly Json[]).entries()) {
    const read = parseBoundedNumber(one, getParamBounds(spec), report, [index]);
    if (read === undefined) return undefined;
    numbers.push(read);
  }
  return numbers;
}

/**
 * Validates a parameter value against its shape and bounds. Returns undefined after reporting a
 * problem.
 */
function readParam(spec: ParamSpec, value: Json, report: ProblemReporter): Json | undefined {
  switch (spec.shape) {
    case 'flag':
      return typeof value === 'boolean'
        ? value
        : report(
            `Expected true or false, but found ${formatValueForErrorMessage(value)}.`,
            'Use true or false, without quotes.',
          );
    case 'choice': {
      const choices = spec.choices ?? [];
      const choice = typeof value === 'string' ? matchIgnoringCase(value, choices) : null;
      return choice !== null
        ? choice
        : report(
            `${formatValueForErrorMessage(value)} is not a valid value.`,
            `Use ${formatOrList(choices)}.`,
          );
    }
    case 'range':
      return parseBoundedRange(value, getParamBounds(spec), report);
    case 'numberOrNull':
      return value === null ? null : parseBoundedNumber(value, getParamBounds(spec), report);
    case 'number':
      return parseBoundedNumber(value, getParamBounds(spec), report);
    case 'choiceOrNodes':
      return readChoiceOrNodes(spec, value, report);
    case 'numbers':
      return readNumbers(spec, value, report);
  }
}

/**
 * The scenario's normalized parameters and commands, and the keys that the algorithm does not
 * recognize.
 */
export interface AlgorithmCompatibilityResult {
  readonly params: { readonly [name: string]: Json };
  readonly nodes: Scenario['nodes'];
  readonly commands: readonly Command[];
  /** The normalized workload settings. Absent if the scenario has no workload. */
  readonly workload?: WorkloadConfig;
  readonly unknownKeys: readonly Problem[];
}

type Params = { readonly [name: string]: Json };

/** Checks parameter values against their specifications and collects unknown parameter names. */
class ParamChecker {
  readonly unknownKeys: Problem[] = [];
  private readonly specs: ReadonlyMap<string, ParamSpec>;

  constructor(
    private readonly algorithm: Pick<Algorithm, 'id' | 'variantNames' | 'params'>,
    private readonly nodes: readonly NodeId[],
    private readonly found: ValidationProblemCollector,
    private readonly under = 'params',
  ) {
    this.specs = new Map(algorithm.params.map((spec) => [spec.name, spec]));
  }

  /** Validates the scenario's parameters and returns a normalized copy. */
  checkAll(given: Params): Params {
    const params: { [name: string]: Json } = {};
    for (const [name, value] of Object.entries(given)) {
      const path = [this.under, name];
      const spec = this.specs.get(name);
      const { variantNames, id } = this.algorithm;
      if (spec !== undefined) {
        const read = readParam(spec, value, this.createReporter(path));
        if (read !== undefined) params[name] = this.checkNodesExist(spec, read, path);
      } else if (name === 'variant' && variantNames.length > 0) {
        const known = variantNames.some((variant) => variant === value);
        if (known) params[name] = value;
        else
          this.found.add(
            path,
            `Unknown variant ${formatValueForErrorMessage(value)}.`,
            formatDidYouMeanHint(value, variantNames, `Use ${formatOrList(variantNames)}.`),
          );
      } else {
        const problem = `${id} has no parameter named ${formatValueForErrorMessage(name)}.`;
        const names = [...this.specs.keys()];
        const hint = formatDidYouMeanHint(name, names, this.formatNamesHint(names));
        this.unknownKeys.push(createValidationProblem(path, problem, hint));
      }
    }
    return params;
  }

  /**
   * Validates the parameters of a `set` command and returns a normalized copy. Only parameters that
   * may change during a run are allowed.
   */
  live(given: Params, path: readonly PathSegment[]): Params {
    const { id } = this.algorithm;
    const params: { [name: string]: Json } = {};
    const names = [...this.specs.values()]
      .filter(({ live }) => live === true)
      .map(({ name }) => name);
    const hint = this.formatNamesHint(names);
    for (const [name, value] of Object.entries(given)) {
      const here = [...path, name];
      const spec = this.specs.get(name);
      if (spec === undefined && name !== 'variant') {
        const problem = `${id} has no parameter named ${formatValueForErrorMessage(name)}.`;
        this.found.add(here, problem, formatDidYouMeanHint(name, names, hint));
      } else if (spec?.live !== true) {
        const problem = `The ${id} parameter ${formatValueForErrorMessage(name)} cannot be changed during a run.`;
        this.found.add(
          here,
          problem,
          spec?.perNode === true
            ? 'Crash a node, change the parameter with "set" and "node", and restart the node.'
            : names.length === 0
              ? 'Remove this command.'
              : `You can change ${formatOrList(names)}.`,
        );
      } else {
        const read = readParam(spec, value, this.createReporter(here));
        if (read !== undefined) params[name] = read;
      }
    }
    return params;
  }

  /** Validates one node's parameter overrides and returns a normalized copy. */
  overrides(given: Params, path: readonly PathSegment[]): Params {
    const { id } = this.algorithm;
    const params: { [name: string]: Json } = {};
    const names = [...this.specs.values()].filter(({ perNode }) => perNode).map(({ name }) => name);
    const hint =
      names.length === 0
        ? 'Set it for all nodes, in the "params" of the scenario.'
        : `A node can have its own ${formatOrList(names)}.`;
    for (const [name, value] of Object.entries(given)) {
      const here = [...path, name];
      const spec = this.specs.get(name);
      const quoted = formatValueForErrorMessage(name);
      if (spec === undefined && name !== 'variant') {
        const problem = `${id} has no parameter named ${quoted}.`;
        this.found.add(here, problem, formatDidYouMeanHint(name, names, hint));
      } else if (spec?.perNode !== true) {
        this.found.add(here, `The ${id} parameter ${quoted} must be the same on all nodes.`, hint);
      } else {
        const read = readParam(spec, value, this.createReporter(here));
        if (read !== undefined) params[name] = read;
      }
    }
    return params;
  }

  /**
   * Reports each node in a node list parameter that is not in the scenario. Returns `value`
   * unchanged.
   */
  private checkNodesExist(spec: ParamSpec, value: Json, path: readonly PathSegment[]): Json {
    if (spec.shape !== 'choiceOrNodes' || !Array.isArray(value)) return value;
    for (const [index, node] of (value as readonly string[]).entries()) {
      if (this.nodes.includes(node)) continue;
      const hint = formatDidYouMeanHint(node, this.nodes, `Use ${formatOrList(this.nodes)}.`);
      this.found.add(
        [...path, index],
        `There is no node ${formatValueForErrorMessage(node)}.`,
        hint,
      );
    }
    return value;
  }

  private formatNamesHint(names: readonly string[]): string {
    return names.length === 0 ? 'Remove this parameter.' : `Use ${formatOrList(names)}.`;
  }

  private createReporter(path: readonly PathSegment[]): ProblemReporter {
    return (problem, hint, more = []) => {
      this.found.add([...path, ...more], problem, hint);
      return undefined;
    };
  }
}

/**
 * Checks that the message types, timers, actions and parameters named by commands exist in the
 * algorithm.
 */
class CommandChecker {
  private readonly types: readonly string[];
  private readonly timers: readonly string[];
  private readonly actions: readonly string[];
  private readonly serves: boolean;

  constructor(
    private readonly algorithm: Algorithm,
    private readonly params: ParamChecker,
    private readonly found: ValidationProblemCollector,
  ) {
    this.types = listMessageTypeNames(algorithm);
    this.timers = getAlgorithmTimerNames(algorithm);
    this.actions = getAlgorithmActionNames(algorithm);
    this.serves = supportsClientRequests(algorithm);
  }

  /** Validates a command and returns it with any parameters normalized. */
  check(command: Command, path: readonly PathSegment[]): Command {
    const { id } = this.algorithm;
    switch (command.do) {
      case 'block':
      case 'unblock':
        for (const [place, type] of command.types.entries()) {
          this.checkName('message', type, this.types, [...path, 'types', place]);
        }
        break;
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        this.checkName('message', command.type, this.types, [...path, 'type']);
        break;
      case 'choose':
        if ('message' in command) {
          this.checkName('message', command.type, this.types, [...path, 'type']);
        } else if ('timer' in command) {
          this.checkName('timer', command.timer, this.timers, [...path, 'timer']);
        }
        break;
      case 'timeout':
        this.checkName('timer', command.timer, this.timers, [...path, 'timer']);
        break;
      case 'act':
        this.checkName('action', command.action, this.actions, [...path, 'action']);
        break;
      case 'request':
        if (!this.serves)
          this.found.add(path, `${id} does not handle client requests.`, 'Remove this command.');
        break;
      case 'set':
        if (!('params' in command)) break;
        return {
          ...command,
          params:
            command.node === undefined
              ? this.params.live(command.params, [...path, 'params'])
              : this.params.overrides(command.params, [...path, 'params']),
        };
      default:
    }
    return command;
  }

  /**
   * Checks that the message type and rule named in the scenario's highlighted event exist in the
   * algorithm.
   */
  checkHighlight(
    { type, rule, steps = [] }: ScenarioHighlight,
    path: readonly PathSegment[],
  ): void {
    for (const [index, step] of steps.entries())
      this.checkHighlight(step, [...path, 'steps', index]);
    this.checkName('message', type, this.types, [...path, 'type']);
    if (rule === undefined || this.algorithm.rules.some(({ id }) => id === rule)) return;
    const hint = 'See the list of rules in the app for valid rule IDs.';
    const problem = `${this.algorithm.id} has no rule named ${formatValueForErrorMessage(rule)}.`;
    this.found.add([...path, 'rule'], problem, hint);
  }

  private checkName(
    what: 'message' | 'timer' | 'action',
    name: string | undefined,
    names: readonly string[],
    path: readonly PathSegment[],
  ): void {
    if (name === undefined || names.includes(name)) return;
    const hint = names.length === 0 ? 'Remove this command.' : `Use ${formatOrList(names)}.`;
    const problem = `${this.algorithm.id} has no ${what} named ${formatValueForErrorMessage(name)}.`;
    this.found.add(path, problem, formatDidYouMeanHint(name, names, hint));
  }
}

/**
 * Adds incompatibilities with the algorithm to `found`, and returns the normalized parameters and
 * commands.
 */
export function checkAlgorithmCompatibility(
  scenario: Scenario,
  whole: Algorithm,
  found: ValidationProblemCollector,
): AlgorithmCompatibilityResult {
  const algorithm = selectAlgorithmVariant(whole, scenario.params);
  if (scenario.algorithm !== algorithm.id) {
    const problem = `This is a scenario for ${formatValueForErrorMessage(scenario.algorithm)}, not ${algorithm.id}.`;
    found.add(['algorithm'], problem, 'Open the scenario with the algorithm it was written for.');
  }
  const { leader, logs } = scenario.initial ?? {};
  if ((leader !== undefined || logs !== undefined) && !supportsInitialState(algorithm)) {
    const hint = 'Remove "leader" and "logs" from "initial".';
    found.add(
      ['initial'],
      `${algorithm.id} does not support an initial leader or initial logs.`,
      hint,
    );
  }
  if (scenario.timing !== undefined && algorithm.textbookTiming === undefined) {
    const hasOtherVariant = listAlgorithmVariants(whole).some((one) => one.textbookTiming);
    const subject = hasOtherVariant ? `This variant of ${algorithm.id}` : algorithm.id;
    const { when, overrides } = algorithm.specialCase ?? {};
    const [limit, remedy] = overrides?.textbookTiming
      ? [' with these parameters', `, or set "params" to ${JSON.stringify(when)}`]
      : ['', ''];
    found.add(
      ['timing'],
      `${subject} does not support textbook timing${limit}.`,
      `Remove "timing"${remedy}.`,
    );
  } else if (scenario.timing !== undefined && scenario.workload !== undefined) {
    const problem = 'A workload cannot run under textbook timing.';
    found.add(['timing'], problem, 'Remove "timing" or "workload".');
  }
  const requestedWorkload = scenario.workload?.kind;
  if (requestedWorkload !== undefined && requestedWorkload !== algorithm.workload?.id) {
    const hint = 'Open the scenario with the workload it was written for.';
    found.add(
      ['workload', 'kind'],
      `The workload ${formatValueForErrorMessage(requestedWorkload)} is not loaded.`,
      hint,
    );
  }
  const paramChecker = new ParamChecker(algorithm, getCandidateIds(scenario.nodes), found);
  const commandChecker = new CommandChecker(algorithm, paramChecker, found);
  const commands = (scenario.commands ?? []).map((command, index) =>
    commandChecker.check(command, ['commands', index]),
  );
  if (scenario.point !== undefined) commandChecker.checkHighlight(scenario.point, ['point']);
  const params = paramChecker.checkAll(scenario.params ?? {});
  const nodes = mapNodeParams(scenario.nodes, (own, index) =>
    paramChecker.overrides(own, ['nodes', index, 'params']),
  );
  const { workload: chosen } = scenario;
  const loadedWorkload = algorithm.workload;
  if (chosen === undefined || loadedWorkload === undefined) {
    return { params, nodes, commands, unknownKeys: paramChecker.unknownKeys };
  }
  const { kind, ...given } = chosen;
  const workloadSpec = { id: loadedWorkload.id, variantNames: [], params: loadedWorkload.params };
  const workloadChecker = new ParamChecker(
    workloadSpec,
    getCandidateIds(scenario.nodes),
    found,
    'workload',
  );
  const workload = { kind, ...workloadChecker.checkAll(given) };
  const unknownKeys = [...paramChecker.unknownKeys, ...workloadChecker.unknownKeys];
  return { params, nodes, commands, workload, unknownKeys };
}
