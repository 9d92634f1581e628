/**
 * Works out what applying the Settings form would do (nothing, change parameters at the playhead,
 * or restart with a new scenario) and validates the result.
 */
import type { Algorithm, NodeId, ParamSpec } from '../../../engine/protocol';
import { otherNodesOf } from '../../../scenario/assemble';
import { nodeIds } from '../../../scenario/nodes';
import { validate } from '../../../scenario/schema';
import type { Problem, Scenario, WorkloadChoice } from '../../../scenario/types';
import { filled, withWorkload } from '../../../workloads/withWorkload';
import type { Workload } from '../../../workloads/types';
import type { Setup } from '../../state/player/edits';
import { edited } from '../../state/player/edits';
import type { Values } from './paramForm';
import { changesOf, sayParams } from './paramForm';

export interface WantedWorkload {
  readonly of: Workload;
  readonly values: Values;
}

export interface Wanted {
  /** The parameter values in effect at the playhead. */
  readonly before: Values;
  readonly after: Values;
  /** Parameter specs of the requested variant. */
  readonly specs: readonly ParamSpec[];
  readonly variant: string | null;
  /** Null to run the election without a workload. */
  readonly workload: WantedWorkload | null;
  /** The remaining settings, or null if they are unchanged. */
  readonly setup: Setup | null;
}

type Problems = ReadonlyMap<string, Problem>;

export interface Plan {
  /** The changes to apply at the playhead, or null if any change requires a restart. */
  readonly live: Values | null;
  /** The updated scenario to restart with. Null if nothing changed or validation failed. */
  readonly anew: Scenario | null;
  /** True if the current script is dropped because it refers to things that no longer exist. */
  readonly unscripted: boolean;
  /** Warnings about values that are accepted but questionable. */
  readonly doubts: readonly Problem[];
  /** Validation errors by parameter name. The key '' holds errors that belong to no parameter. */
  readonly problems: Problems;
  /** Validation errors by workload parameter name. */
  readonly above: Problems;
}

/** For example, `params.heartbeatMs[0]` yields `heartbeatMs`. */
function nameIn(path: string, under: 'params' | 'workload'): string {
  const [, where, name = ''] = /^(\w+)\.([A-Za-z0-9_]+)/.exec(path) ?? [];
  return where === under ? name : '';
}

/** Returns the workload's kind and its non-default parameters. */
function sayWorkload({ of, values }: WantedWorkload): WorkloadChoice {
  return { kind: of.id, ...changesOf(of.params, filled(of, undefined), values) };
}

function isAsBefore({ workload: before }: Scenario, wanted: WantedWorkload | null): boolean {
  if (before === undefined || wanted === null) return before === undefined && wanted === null;
  const { of, values } = wanted;
  const changes = changesOf(of.params, filled(of, before), values);
  return before.kind === of.id && Object.keys(changes).length === 0;
}

/** Removes clock and link settings for nodes that no longer exist. */
function withoutStrangers(scenario: Scenario, ids: ReadonlySet<NodeId>): Scenario {
  const only = <T>(all: { readonly [name: string]: T }): { readonly [name: string]: T } =>
    Object.fromEntries(
      Object.entries(all).filter(([name]) => name.split('>').every((id) => ids.has(id))),
    );
  const { clocks, network } = scenario;
  return {
    ...scenario,
    ...(clocks && { clocks: only(clocks) }),
    ...(network?.links && { network: { ...network, links: only(network.links) } }),
  };
}

interface Changed {
  readonly next: Scenario;
  readonly unscripted: boolean;
}

/** Builds the requested scenario, and drops its script if the script is no longer valid. */
function changed(scenario: Scenario, whole: Algorithm, top: Algorithm, wanted: Wanted): Changed {
  const { specs, after, variant, setup, workload } = wanted;
  const same = edited(scenario, setup === null ? {} : { setup });
  const { params: _params, workload: _workload, ...rest } = same;
  const params = sayParams(specs, after, variant, whole.variantNames);
  const said: Scenario = {
    ...rest,
    ...(Object.keys(params).length > 0 && { params }),
    ...(workload !== null && { workload: sayWorkload(workload) }),
  };
  const ids = new Set([...nodeIds(said.nodes), ...otherNodesOf(said, top)]);
  const next = withoutStrangers(said, ids);
  const checked = validate(next, top, 'link');
  const isScript = ({ path }: Problem): boolean => /^(commands|initial)\b/.test(path);
  if (checked.ok || !checked.problems.every(isScript)) return { next, unscripted: false };
  const { commands: _commands, initial: _initial, ...bare } = next;
  return { next: bare, unscripted: true };
}

function told(problems: readonly Problem[]): Pick<Plan, 'problems' | 'above'> {
  const [below, above] = [new Map<string, Problem>(), new Map<string, Problem>()];
  for (const problem of problems) {
    const ofWorkload = nameIn(problem.path, 'workload');
    const [into, name] =
      ofWorkload === '' ? [below, nameIn(problem.path, 'params')] : [above, ofWorkload];
    if (!into.has(name)) into.set(name, problem);
  }
  return { problems: below, above };
}

export function planOf(scenario: Scenario, whole: Algorithm, wanted: Wanted): Plan {
  const { before, after, specs, variant, setup, workload } = wanted;
  const live = new Set(specs.filter((spec) => spec.live === true).map(({ name }) => name));
  const stays = variant === (before['variant'] ?? null);
  const isAlike = stays && setup === null && isAsBefore(scenario, workload);
  const changes = stays ? changesOf(specs, before, after) : after;
  const names = Object.keys(changes);
  const top = workload === null ? whole : withWorkload(whole, workload.of);
  const { next, unscripted } = changed(scenario, whole, top, wanted);
  const checked = validate(next, top, 'link');
  const idle = isAlike && names.length === 0;
  const isLive = isAlike && names.every((name) => live.has(name));
  return {
    live: isLive && !idle && checked.ok ? changes : null,
    anew: checked.ok && !idle ? checked.value : null,
    unscripted,
    doubts: (checked.ok && checked.notes) || [],
    ...told(checked.ok ? [] : checked.problems),
  };
}
