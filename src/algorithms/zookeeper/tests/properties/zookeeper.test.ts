/**
 * Tests that the ZooKeeper recipe's property checkers reject corrupted steps and accept valid ones.
 */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import { startRunFromDocument } from '../runScenario';
import type { DataTree, ServerState } from '../../protocol/types';
import type { Fact, LayerState, Step } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { buildRunSummary } from '../../../../session/runSummary';
import type { Property, CheckerRunInfo } from '../../../../properties/types';
import { loadProperties } from '../../../../properties/registry';
import { properties } from '../../properties/index';
import {
  noSplitBrain,
  readsQueueBeforeLeading,
  stepsDownOnSessionLoss,
} from '../../properties/clientSafety';
import {
  fencingTokensIncrease,
  notifiesOnlySuccessor,
  oneZnodePerSession,
  serversAgreeOnQueue,
} from '../../properties/serverSafety';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

const played = startRunFromDocument({
  v: 2,
  algorithm: 'zookeeper',
  nodes: 3,
  seed: '7',
  network: { delayMs: 10 },
  params: { careful: true },
  commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
}).to(2500);

const run: CheckerRunInfo = {
  algorithm: 'zookeeper',
  candidates: ['n1', 'n2', 'n3'],
  params: played.kernel.view.params,
  delayUs: { min: 10_000, max: 10_000 },
  writeUsMax: 0,
  rank: () => 0,
};

/**
 * Replays the run through a property's checker and returns the violations. `corrupt` may replace a
 * step, or return null to keep it.
 */
function findViolations(
  property: Property,
  corrupt: (step: Step) => Step | null,
): readonly string[] {
  const checker = property.start(run);
  return played.steps.flatMap((step) => {
    const facts: readonly Fact[] = played.facts.filter(({ event }) => event === step.event.number);
    const found = checker.see(corrupt(step) ?? step, facts);
    return found === null ? [] : [found.why];
  });
}

const keepStep = (): null => null;

/** Returns a function that corrupts the tree in the server's steps. */
function withTree(
  change: (tree: DataTree, before: DataTree) => DataTree,
): (step: Step) => Step | null {
  return (step) => {
    if (step.node !== 's1' || step.after === null || step.before === null) return null;
    const after = step.after as ServerState;
    const { tree } = step.before as ServerState;
    if (after.tree === tree || after.tree.nodes.length === 0) return null;
    return { ...step, after: { ...after, tree: change(after.tree, tree) } as LayerState };
  };
}

describe('property checkers', () => {
  it('report no violation in a correct run', () => {
    for (const property of properties)
      expect(findViolations(property, keepStep), property.id).toEqual([]);
  });

  it('Z1: detects a znode of a closed session, unordered sequence numbers and divergent queues', () => {
    const orphan = withTree((tree) => ({ ...tree, sessions: [] }));
    expect(findViolations(serversAgreeOnQueue, orphan)[0]).toMatch(
      /belongs to session \d+, which is closed/,
    );
    const twice = withTree((tree) => ({ ...tree, nodes: [...tree.nodes, ...tree.nodes] }));
    expect(findViolations(serversAgreeOnQueue, twice)[0]).toMatch(/comes after/);
    const stuck = withTree((tree) => ({ ...tree, zxid: 1 }));
    expect(findViolations(serversAgreeOnQueue, stuck)[0]).toMatch(/another server had/);
  });

  it('Z2: detects a candidate that leads without reading that it is first', () => {
    const withEmptyQueue = (step: Step): Step | null =>
      step.message?.type === 'GetChildrenReply'
        ? { ...step, message: { ...step.message, children: [] } }
        : null;
    expect(findViolations(readsQueueBeforeLeading, withEmptyQueue)[0]).toMatch(
      /became the leader without reading/,
    );
  });

  it('Z3: detects a leader that is disconnected or has no session', () => {
    const corrupt =
      (more: object) =>
      (step: Step): Step | null => {
        const isClient = step.node !== null && step.node.startsWith('n') && step.after !== null;
        if (!isClient || !(step.after as unknown as { leads: boolean }).leads) return null;
        return { ...step, after: { ...step.after, ...more } as LayerState };
      };
    expect(findViolations(stepsDownOnSessionLoss, corrupt({ link: 'apart' }))[0]).toMatch(
      /as leader while disconnected/,
    );
    expect(findViolations(stepsDownOnSessionLoss, corrupt({ session: null }))[0]).toMatch(
      /as leader without a session/,
    );
  });

  it('Z4: detects a znode deletion that notifies several candidates', () => {
    const watching = (step: Step): Step | null => {
      const notification = step.effects.find(
        (effect) => effect.do === 'send' && effect.message.type === 'NodeDeleted',
      );
      if (notification === undefined || notification.do !== 'send') return null;
      const node = (id: string) => {
        const found = step.world.node(id);
        const state = { ...found.state, watching: notification.message['node'] };
        return { ...found, kind: found.kind, state } as typeof found;
      };
      const both = ['n1', 'n2', 'n3'].map((to) => ({ ...notification, to }));
      return {
        ...step,
        effects: both,
        world: { ...step.world, ids: step.world.ids, params: run.params, node },
      };
    };
    expect(findViolations(notifiesOnlySuccessor, watching)[0]).toMatch(
      /notified several candidates/,
    );
  });

  it('Z5: detects a session with two znodes', () => {
    const doubled = withTree((tree) => ({
      ...tree,
      nodes: tree.nodes.map((node) => ({ ...node, session: tree.nodes[0]?.session ?? 0 })),
    }));
    expect(findViolations(oneZnodePerSession, doubled)[0]).toMatch(/owns both znode/);
  });

  it('Z6: detects a decreasing fencing token', () => {
    const older = withTree((tree) => ({
      ...tree,
      nodes: tree.nodes.map((child) => ({ ...child, czxid: 100 - tree.zxid })),
    }));
    expect(findViolations(fencingTokensIncrease, older)[0]).toMatch(/lower than the earlier token/);
  });
});

/** Runs the scenario and returns the verdict for one property. */
async function getVerdict(
  scenario: Partial<Scenario>,
  id: string,
): Promise<{ verdict: string; assumed: boolean } | null> {
  await loadProperties('zookeeper');
  const session = runToEnd(
    { v: 2, algorithm: 'zookeeper', nodes: 3, seed: '7', ...scenario },
    algorithm,
  );
  const found = buildRunSummary(session).properties.find((one) => one.id === id);
  return found === undefined ? null : { verdict: found.verdict, assumed: found.assumed };
}

describe('property verdicts', () => {
  const preset = (id: string): Partial<Scenario> =>
    getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario as Partial<Scenario>;

  it('Z8: split brain is an expected violation if the leader pauses or careful is off, and otherwise does not occur', async () => {
    const cut: Partial<Scenario> = {
      params: { careful: true },
      commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
      untilMs: 4000,
    };
    expect(await getVerdict(preset('pause'), 'Z8')).toEqual({ verdict: 'lesson', assumed: false });
    expect(await getVerdict(cut, 'Z8')).toEqual({ verdict: 'holds', assumed: true });
    expect(await getVerdict(preset('stubborn'), 'Z8')).toEqual({
      verdict: 'lesson',
      assumed: false,
    });
    expect(noSplitBrain.kind).toBe('IF');
  });

  it('checks the FLE properties when there are several servers', async () => {
    expect(await getVerdict(preset('store-leader'), 'fle:F1')).toEqual({
      verdict: 'holds',
      assumed: true,
    });
  });
});
