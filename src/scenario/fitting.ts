/**
 * Checks a scenario against the selected variant of its algorithm: parameters, the message types,
 * timers and actions named by commands, and support for an initial state and client requests.
 * Everything is read from the algorithm's definition, so no check is specific to one algorithm.
 */
import { variantFor } from '../engine/variants';
import type { Algorithm, Json, NodeId, ParamSpec, Part } from '../engine/protocol';
import type { Command, Point, Problem, Scenario, WorkloadChoice } from './types';
import type { Bounds } from './fields';
import type { Say } from './field';
import type { PathStep } from './problems';
import type { Findings } from './meaning';
import { NODES_MAX, ORDINAL_MAX, TIME_MS_MAX, TIME_MS_MIN } from './limits';
import { readNumber, readRange } from './fields';
import { nodeIds } from './nodes';
import { askNearest, meant } from './nearest';
import { oneOf, problemAt, quote } from './problems';

/**
 * Returns the outermost protocol layer of the candidate nodes, which is the layer that receives
 * commands.
 */
function electingPart(algorithm: Algorithm): Part | undefined {
  const kind = algorithm.kinds[algorithm.candidates];
  return kind?.parts[kind.order[0] ?? ''];
}

/**
 * Lists all message types by wire name. Types of embedded protocol layers have a prefix, as in
 * `raft/RequestVote`.
 */
export function wireNames(algorithm: Algorithm): string[] {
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
function outerParts(algorithm: Algorithm): readonly Part[] {
  const parts = Object.values(algorithm.kinds).map(({ order, parts }) => parts[order[0] ?? '']);
  return [...new Set([electingPart(algorithm), ...parts])].filter((part) => part !== undefined);
}

/** Lists the timers that a command can fire, across all node kinds. */
export function timerNames(algorithm: Algorithm): readonly string[] {
  const kinds = Object.values(algorithm.kinds);
  const embedded = kinds.flatMap(({ order, parts }) => order.slice(1).map((name) => parts[name]));
  const all = [...outerParts(algorithm), ...embedded];
  return [...new Set(all.flatMap((part) => part?.timers ?? []))];
}

/** Lists the actions that an `act` command can request from this algorithm's nodes. */
export function actionNames(algorithm: Algorithm): readonly string[] {
  const names = outerParts(algorithm).flatMap(({ actions }) => Object.keys(actions ?? {}));
  return [...new Set(names)];
}

/** Returns the parameters that may change during a run. */
export function liveParams(algorithm: Algorithm): readonly ParamSpec[] {
  return algorithm.params.filter(({ live }) => live === true);
}

/** True if a scenario may specify an initial leader or initial logs. */
export function canSeat(algorithm: Algorithm): boolean {
  return electingPart(algorithm)?.onSeat !== undefined;
}

export function canServe(algorithm: Algorithm): boolean {
  return electingPart(algorithm)?.onRequest !== undefined;
}

/** Returns the bounds of a numeric or range parameter, with defaults based on its unit. */
export function paramBounds(spec: ParamSpec): Bounds {
  const ms = spec.unit === 'ms';
  const whole = spec.unit === 'count';
  return {
    min: spec.min ?? (ms ? TIME_MS_MIN : 0),
    max: spec.max ?? (ms ? TIME_MS_MAX : spec.unit === 'ratio' ? 1 : ORDINAL_MAX),
    ...(ms && { ms }),
    ...(whole && { whole }),
  };
}

/**
 * Accepts one of the parameter's choices or a list of node IDs. The caller checks that the nodes
 * exist.
 */
function readChoiceOrNodes(spec: ParamSpec, value: Json, say: Say): Json | undefined {
  const choices = spec.choices ?? [];
  if (choices.some((choice) => choice === value)) return value;
  const isList = Array.isArray(value) && value.length > 0 && value.length <= NODES_MAX;
  if (isList && value.every((node) => typeof node === 'string')) return [...value];
  const hint = `Use ${oneOf(choices)}, or a list of nodes such as ["n1", "n3"].`;
  return say('Expected one of the predefined values or a list of nodes.', hint);
}

/** Accepts a non-empty list of numbers within the parameter's bounds. */
function readNumbers(spec: ParamSpec, value: Json, say: Say): Json | undefined {
  if (!Array.isArray(value) || value.length === 0 || value.length > NODES_MAX) {
    return say('Expected a list of numbers.', 'Use a list such as [0, 15].');
  }
  const numbers: number[] = [];
  for (const [index, one] of (value as readonly Json[]).entries()) {
    const read = readNumber(one, paramBounds(spec), say, [index]);
    if (read === undefined) return undefined;
    numbers.push(read);
  }
  return numbers;
}

/**
 * Validates a parameter value against its shape and bounds. Returns undefined after reporting a
 * problem.
 */
function readParam(spec: ParamSpec, value: Json, say: Say): Json | undefined {
  switch (spec.shape) {
    case 'flag':
      return typeof value === 'boolean'
        ? value
        : say(
            `Expected true or false, but found ${quote(value)}.`,
            'Use true or false, without quotes.',
          );
    case 'choice': {
      const choices = spec.choices ?? [];
      const choice = typeof value === 'string' ? meant(value, choices) : null;
      return choice !== null
        ? choice
        : say(`${quote(value)} is not a valid value.`, `Use ${oneOf(choices)}.`);
    }
    case 'range':
      return readRange(value, paramBounds(spec), say);
    case 'numberOrNull':
      return value === null ? null : readNumber(value, paramBounds(spec), say);
    case 'number':
      return readNumber(value, paramBounds(spec), say);
    case 'choiceOrNodes':
      return readChoiceOrNodes(spec, value, say);
    case 'numbers':
      return readNumbers(spec, value, say);
  }
}

/**
 * The scenario's normalized parameters and commands, and the keys that the algorithm does not
 * recognize.
 */
export interface Fit {
  readonly params: { readonly [name: string]: Json };
  readonly commands: readonly Command[];
  /** Absent if the scenario has no workload. */
  readonly workload?: WorkloadChoice;
  readonly unknownKeys: readonly Problem[];
}

type Params = { readonly [name: string]: Json };

/** Checks parameter values against their specifications and collects unknown parameter names. */
class ParamFitter {
  readonly unknownKeys: Problem[] = [];
  private readonly specs: ReadonlyMap<string, ParamSpec>;

  constructor(
    private readonly algorithm: Pick<Algorithm, 'id' | 'variantNames' | 'params'>,
    private readonly nodes: readonly NodeId[],
    private readonly found: Findings,
    private readonly under = 'params',
  ) {
    this.specs = new Map(algorithm.params.map((spec) => [spec.name, spec]));
  }

  /** Validates the scenario's parameters and returns a normalized copy. */
  all(given: Params): Params {
    const params: { [name: string]: Json } = {};
    for (const [name, value] of Object.entries(given)) {
      const path = [this.under, name];
      const spec = this.specs.get(name);
      const { variantNames, id } = this.algorithm;
      if (spec !== undefined) {
        const read = readParam(spec, value, this.sayAt(path));
        if (read !== undefined) params[name] = this.known(spec, read, path);
      } else if (name === 'variant' && variantNames.length > 0) {
        const known = variantNames.some((variant) => variant === value);
        if (known) params[name] = value;
        else
          this.found.add(
            path,
            `Unknown variant ${quote(value)}.`,
            askNearest(value, variantNames, `Use ${oneOf(variantNames)}.`),
          );
      } else {
        const problem = `${id} has no parameter named ${quote(name)}.`;
        const names = [...this.specs.keys()];
        const hint = askNearest(name, names, this.namesOf(names));
        this.unknownKeys.push(problemAt(path, problem, hint));
      }
    }
    return params;
  }

  /**
   * Validates the parameters of a `set` command, which may only change those marked `live`. Returns
   * a normalized copy.
   */
  live(given: Params, path: readonly PathStep[]): Params {
    const { id } = this.algorithm;
    const params: { [name: string]: Json } = {};
    const names = [...this.specs.values()]
      .filter(({ live }) => live === true)
      .map(({ name }) => name);
    const hint = this.namesOf(names);
    for (const [name, value] of Object.entries(given)) {
      const here = [...path, name];
      const spec = this.specs.get(name);
      if (spec === undefined && name !== 'variant') {
        const problem = `${id} has no parameter named ${quote(name)}.`;
        this.found.add(here, problem, askNearest(name, names, hint));
      } else if (spec?.live !== true) {
        const problem = `The ${id} parameter ${quote(name)} cannot be changed during a run.`;
        this.found.add(
          here,
          problem,
          names.length === 0 ? 'Remove this command.' : `You can change ${oneOf(names)}.`,
        );
      } else {
        const read = readParam(spec, value, this.sayAt(here));
        if (read !== undefined) params[name] = read;
      }
    }
    return params;
  }

  /**
   * Reports each node in a node list parameter that is not in the scenario. Returns `value`
   * unchanged.
   */
  private known(spec: ParamSpec, value: Json, path: readonly PathStep[]): Json {
    if (spec.shape !== 'choiceOrNodes' || !Array.isArray(value)) return value;
    for (const [index, node] of (value as readonly string[]).entries()) {
      if (this.nodes.includes(node)) continue;
      const hint = askNearest(node, this.nodes, `Use ${oneOf(this.nodes)}.`);
      this.found.add([...path, index], `There is no node ${quote(node)}.`, hint);
    }
    return value;
  }

  private namesOf(names: readonly string[]): string {
    return names.length === 0 ? 'Remove this parameter.' : `Use ${oneOf(names)}.`;
  }

  private sayAt(path: readonly PathStep[]): Say {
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
class CommandFitter {
  private readonly types: readonly string[];
  private readonly timers: readonly string[];
  private readonly actions: readonly string[];
  private readonly serves: boolean;

  constructor(
    private readonly algorithm: Algorithm,
    private readonly params: ParamFitter,
    private readonly found: Findings,
  ) {
    this.types = wireNames(algorithm);
    this.timers = timerNames(algorithm);
    this.actions = actionNames(algorithm);
    this.serves = canServe(algorithm);
  }

  /** Validates a command and returns it with any parameters normalized. */
  fit(command: Command, path: readonly PathStep[]): Command {
    const { id } = this.algorithm;
    switch (command.do) {
      case 'block':
      case 'unblock':
        for (const [place, type] of command.types.entries()) {
          this.known('message', type, this.types, [...path, 'types', place]);
        }
        break;
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        this.known('message', command.type, this.types, [...path, 'type']);
        break;
      case 'choose':
        if ('message' in command) {
          this.known('message', command.type, this.types, [...path, 'type']);
        } else if ('timer' in command) {
          this.known('timer', command.timer, this.timers, [...path, 'timer']);
        }
        break;
      case 'timeout':
        this.known('timer', command.timer, this.timers, [...path, 'timer']);
        break;
      case 'act':
        this.known('action', command.action, this.actions, [...path, 'action']);
        break;
      case 'request':
        if (!this.serves)
          this.found.add(path, `${id} does not handle client requests.`, 'Remove this command.');
        break;
      case 'set':
        if (!('params' in command)) break;
        return { ...command, params: this.params.live(command.params, [...path, 'params']) };
      default:
    }
    return command;
  }

  /** Checks that the message type and rule named by the scenario's highlight exist. */
  point({ type, rule }: Point): void {
    this.known('message', type, this.types, ['point', 'type']);
    if (rule === undefined || this.algorithm.rules.some(({ id }) => id === rule)) return;
    const hint = 'See the list of rules in the app for valid rule IDs.';
    const problem = `${this.algorithm.id} has no rule named ${quote(rule)}.`;
    this.found.add(['point', 'rule'], problem, hint);
  }

  private known(
    what: 'message' | 'timer' | 'action',
    name: string | undefined,
    names: readonly string[],
    path: readonly PathStep[],
  ): void {
    if (name === undefined || names.includes(name)) return;
    const hint = names.length === 0 ? 'Remove this command.' : `Use ${oneOf(names)}.`;
    const problem = `${this.algorithm.id} has no ${what} named ${quote(name)}.`;
    this.found.add(path, problem, askNearest(name, names, hint));
  }
}

/**
 * Adds incompatibilities with the algorithm to `found`, and returns the normalized parameters and
 * commands.
 */
export function checkFit(scenario: Scenario, whole: Algorithm, found: Findings): Fit {
  const algorithm = variantFor(whole, scenario.params);
  if (scenario.algorithm !== algorithm.id) {
    const problem = `This is a scenario for ${quote(scenario.algorithm)}, not ${algorithm.id}.`;
    found.add(['algorithm'], problem, 'Open the scenario with the algorithm it was written for.');
  }
  const { leader, logs } = scenario.initial ?? {};
  if ((leader !== undefined || logs !== undefined) && !canSeat(algorithm)) {
    const hint = 'Remove "leader" and "logs" from "initial".';
    found.add(
      ['initial'],
      `${algorithm.id} does not support an initial leader or initial logs.`,
      hint,
    );
  }
  const asked = scenario.workload?.kind;
  if (asked !== undefined && asked !== algorithm.workload?.id) {
    const hint = 'Open the scenario with the workload it was written for.';
    found.add(['workload', 'kind'], `The workload ${quote(asked)} is not loaded.`, hint);
  }
  const paramFitter = new ParamFitter(algorithm, nodeIds(scenario.nodes), found);
  const commandFitter = new CommandFitter(algorithm, paramFitter, found);
  const commands = (scenario.commands ?? []).map((command, index) =>
    commandFitter.fit(command, ['commands', index]),
  );
  if (scenario.point !== undefined) commandFitter.point(scenario.point);
  const params = paramFitter.all(scenario.params ?? {});
  const { workload: chosen } = scenario;
  const on = algorithm.workload;
  if (chosen === undefined || on === undefined) {
    return { params, commands, unknownKeys: paramFitter.unknownKeys };
  }
  const { kind, ...given } = chosen;
  const of = { id: on.id, variantNames: [], params: on.params };
  const fitter = new ParamFitter(of, nodeIds(scenario.nodes), found, 'workload');
  const workload = { kind, ...fitter.all(given) };
  const unknownKeys = [...paramFitter.unknownKeys, ...fitter.unknownKeys];
  return { params, commands, workload, unknownKeys };
}
