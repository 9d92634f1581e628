/**
 * Test helpers that run PaxosLease and report when each node believed it held the lease and which
 * rules it applied.
 */
import type { Command, Json, NodeId } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runScenarioDocument, runPreset } from '../runScenario';
import type { PaxosTestRun as PlayedPaxos } from '../runScenario';
import type { LeaseState } from '../../protocol/lease/types';

/** Options for a test run. Message delays default to 10 ms. */
export interface LeaseRunOptions {
  readonly nodes?: number;
  readonly params?: { readonly [name: string]: Json };
  readonly network?: Scenario['network'];
  readonly clocks?: Scenario['clocks'];
  readonly seed?: string;
  readonly leader?: NodeId;
  readonly commands?: readonly Command[];
}

/** A period in which a node believed it held the lease. `toMs` is null if it still does. */
export type LeasePeriod = readonly [node: NodeId, fromMs: number, toMs: number | null];

export interface LeaseTestRun {
  readonly paxos: PlayedPaxos;
  /** Advances the run to `ms`, including the events at that time. */
  to(ms: number): LeaseTestRun;
  state(node: NodeId): LeaseState;
  /** Live nodes that believe that they hold the lease. */
  holders(): readonly NodeId[];
  holdings(): readonly LeasePeriod[];
  /** Returns the rules that a node has applied so far, in order. */
  rulesAt(node: NodeId): readonly string[];
  /** True if two nodes ever believed at the same time that they held the lease. */
  overlapped(): boolean;
}

export function toLeaseTestRun(paxos: PlayedPaxos): LeaseTestRun {
  const { kernel, steps, facts } = paxos;
  const { view } = kernel;
  const holdings = (): readonly LeasePeriod[] => {
    const found: LeasePeriod[] = [];
    const since = new Map<NodeId, number>();
    for (const fact of facts) {
      if (fact.fact !== 'belief' && fact.fact !== 'crashed') continue;
      const from = since.get(fact.node);
      const leads = fact.fact === 'belief' && fact.leader === fact.node;
      if (leads && from === undefined) since.set(fact.node, fact.us / 1000);
      if (leads || from === undefined) continue;
      since.delete(fact.node);
      found.push([fact.node, from, fact.us / 1000]);
    }
    return [...found, ...[...since].map(([node, from]): LeasePeriod => [node, from, null])];
  };
  const run: LeaseTestRun = {
    paxos,
    to: (ms) => {
      paxos.to(ms);
      return run;
    },
    state: (node) => view.node(node).state as LeaseState,
    holders: () =>
      view.candidates.filter((id) => view.node(id).up && view.node(id).belief.leader === id),
    holdings,
    rulesAt: (node) =>
      steps
        .filter((step) => step.node === node)
        .flatMap(({ effects }) => effects.flatMap((one) => (one.do === 'rule' ? [one.id] : []))),
    overlapped: () => {
      const spans = holdings();
      return spans.some(([a, from, to], i) =>
        spans
          .slice(i + 1)
          .some(
            ([b, start, end]) => a !== b && start < (to ?? Infinity) && from < (end ?? Infinity),
          ),
      );
    },
  };
  return run;
}

export function runLeasePreset(id: string): LeaseTestRun {
  return toLeaseTestRun(runPreset(id));
}

/** Creates a PaxosLease run. The retry timeout defaults to 2000 ms, as in Keyspace. */
export function createLeaseRun(options: LeaseRunOptions): LeaseTestRun {
  const { nodes = 3, params, network, clocks, seed = '7', leader, commands } = options;
  const document = {
    v: 2,
    algorithm: 'paxos',
    nodes,
    seed,
    network: { delayMs: 10, ...network },
    params: { variant: 'lease', retryMs: 2000, ...params },
    ...(clocks !== undefined && { clocks }),
    ...(leader !== undefined && { initial: { leader } }),
    ...(commands !== undefined && { commands }),
    untilMs: 120_000,
  };
  return toLeaseTestRun(runScenarioDocument(document));
}
