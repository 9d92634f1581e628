/**
 * Whether a scenario fits the algorithm it names, in the form of its variant: parameters, the message
 * types, timers, actions and parameters its commands name, what it asks of a seated or serving cluster.
 * Everything is read from the algorithm's own description, so nothing here knows any algorithm.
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

/** The outermost part of the nodes that may lead: the one commands speak to. */
function electingPart(algorithm: Algorithm): Part | undefined {
  const kind = algorithm.kinds[algorithm.candidates];
  return kind?.parts[kind.order[0] ?? ''];
}

/** Every message type by its wire name: those of embedded parts are prefixed (`raft/RequestVote`). */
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

/** The outermost part of each kind of node, that of the candidates first. */
function outerParts(algorithm: Algorithm): readonly Part[] {
  const parts = Object.values(algorithm.kinds).map(({ order, parts }) => parts[order[0] ?? '']);
  return [...new Set([electingPart(algorithm), ...parts])].filter((part) => part !== undefined);
}

/** Every timer that a command can make ring, at a node of some kind. */
export function timerNames(algorithm: Algorithm): readonly string[] {
  const kinds = Object.values(algorithm.kinds);
  const embedded = kinds.flatMap(({ order, parts }) => order.slice(1).map((name) => parts[name]));
  const all = [...outerParts(algorithm), ...embedded];
  return [...new Set(all.flatMap((part) => part?.timers ?? []))];
}

/** Everything a person may ask of a node of this algorithm by name. */
export function actionNames(algorithm: Algorithm): readonly string[] {
  const names = outerParts(algorithm).flatMap(({ actions }) => Object.keys(actions ?? {}));
  return [...new Set(names)];
}

/** The parameters that may change during a run. */
export function liveParams(algorithm: Algorithm): readonly ParamSpec[] {
  return algorithm.params.filter(({ live }) => live === true);
}

/** True if a scenario may seat a leader or give logs. */
export function canSeat(algorithm: Algorithm): boolean {
  return electingPart(algorithm)?.onSeat !== undefined;
}

/** True if a scenario may send requests. */
export function canServe(algorithm: Algorithm): boolean {
  return electingPart(algorithm)?.onRequest !== undefined;
}

/** The bounds of a parameter that is a number or a range of numbers. */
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

/** One of the choices, or a list of nodes; whether they are nodes of the scenario is checked with them. */
function readChoiceOrNodes(spec: ParamSpec, value: Json, say: Say): Json | undefined {
  const choices = spec.choices ?? [];
  if (choices.some((choice) => choice === value)) return value;
  const isList = Array.isArray(value) && value.length > 0 && value.length <= NODES_MAX;
  if (isList && value.every((node) => typeof node === 'string')) return [...value];
  const hint = `Use ${oneOf(choices)}, or a list of nodes such as ["n1", "n3"].`;
  return say('Expected one of the predefined values or a list of nodes.', hint);
}

/** A list of at least one number, each within bounds. */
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

/** One parameter's value in its shape and bounds; undefined after a word to `say`. */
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

/** What `checkFit` learnt: parameters and commands rebuilt, and keys the algorithm does not know. */
export interface Fit {
  readonly params: { readonly [name: string]: Json };
  readonly commands: readonly Command[];
  /** Absent where the scenario asks for none. */
  readonly workload?: WorkloadChoice;
  readonly unknownKeys: readonly Problem[];
}

type Params = { readonly [name: string]: Json };

/** Parameters and how those that are not there are met: each is one of the algorithm, in its bounds. */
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

  /** The parameters of the document, rebuilt. */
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

  /** Parameters set during a run: only those that are marked live, rebuilt. */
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

  /** The same value, after a word on every node in it that is none of the scenario's. */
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

/** Whether what a command speaks of is known to the algorithm. */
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

  /** The command, its parameters rebuilt where it sets some. */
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

  /** What a point waits for is known too. */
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

/** Adds what does not fit the algorithm; returns parameters and commands rebuilt. */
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
