/**
 * Sorts a scenario's object keys into a canonical order, so that equal scenarios produce equal
 * links. Parameters and arguments are sorted by name, and keys that name nodes by node order.
 * Values are unchanged.
 */
import type { Json } from '../engine/protocol';
import type { Command, Scenario, WorkloadChoice } from './types';
import { nodeIds } from './nodes';

function ordered<T>(
  object: { readonly [key: string]: T },
  before: (a: string, b: string) => number,
): { readonly [key: string]: T } {
  return Object.fromEntries(Object.entries(object).sort(([a], [b]) => before(a, b)));
}

/** Compares by UTF-16 code units, so that the order does not depend on the locale. */
function byName(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function orderedJson(value: Json): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map(orderedJson);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(ordered(value as { readonly [key: string]: Json }, byName)).map(
      ([key, item]) => [key, orderedJson(item)],
    ),
  );
}

/** Sorts the free-form keys of a command: the parameters of `set` and the arguments of `act`. */
function arrangeCommand(command: Command): Command {
  if (command.do === 'set' && 'params' in command) {
    return { ...command, params: ordered(command.params, byName) };
  }
  if (command.do === 'act' && command.args !== undefined) {
    return { ...command, args: orderedJson(command.args) };
  }
  return command;
}

/** Puts `kind` first, followed by the parameters in name order. */
function arrangeWorkload({ kind, ...params }: WorkloadChoice): WorkloadChoice {
  return { kind, ...ordered(params, byName) };
}

/**
 * Returns the scenario with its keys in canonical order. All node names must be valid. `otherNodes`
 * lists the nodes that the algorithm adds.
 */
export function arrange(scenario: Scenario, otherNodes: readonly string[] = []): Scenario {
  const ids = [...nodeIds(scenario.nodes), ...otherNodes];
  const places = new Map(ids.map((id, index) => [id, index]));
  const place = (id: string): number => places.get(id) ?? -1;
  const byNode = (a: string, b: string): number => place(a) - place(b);
  const byLink = (a: string, b: string): number => {
    const [fromA = '', toA = ''] = a.split('>');
    const [fromB = '', toB = ''] = b.split('>');
    return byNode(fromA, fromB) || byNode(toA, toB);
  };
  // Object spread preserves the position of existing keys, so the top-level order does not change.
  const { params, workload, network, clocks, initial, commands, view } = scenario;
  const { links } = network ?? {};
  return {
    ...scenario,
    ...(params && { params: ordered(params, byName) }),
    ...(workload && { workload: arrangeWorkload(workload) }),
    ...(network && { network: { ...network, ...(links && { links: ordered(links, byLink) }) } }),
    ...(clocks && { clocks: ordered(clocks, byNode) }),
    ...(initial && {
      initial: { ...initial, ...(initial.logs && { logs: ordered(initial.logs, byNode) }) },
    }),
    ...(commands && { commands: commands.map(arrangeCommand) }),
    ...(view && { view: { ...view, ...(view.seats && { seats: ordered(view.seats, byNode) }) } }),
  };
}
