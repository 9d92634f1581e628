/**
 * Tests that the ZooKeeper recipe's property checkers reject corrupted steps and accept valid ones.
 */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../../index';
import { playDocument } from '../runs';
import type { ServerState, Tree } from '../../protocol/types';
import type { Fact, PartState, Step } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';
import { runToEnd } from '../../../../session/runToEnd';
import { summarise } from '../../../../session/summary';
import type { Property, RunFacts } from '../../../../properties/types';
import { loadProperties } from '../../../../properties/registry';
import { properties } from '../../properties/index';
import { oneBeliever, readBefore, stopsBlind } from '../../properties/clients';
import { oneNode, oneQueue, oneWoken, risingTokens } from '../../properties/service';
import { examplesOf } from '../../../../scenario/examples';

const played = playDocument({
  v: 2,
  algorithm: 'zookeeper',
  nodes: 3,
  seed: '7',
  network: { delayMs: 10 },
  params: { careful: true },
  commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
}).to(2500);

const run: RunFacts = {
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
function breaches(property: Property, spoil: (step: Step) => Step | null): readonly string[] {
  const checker = property.start(run);
  return played.steps.flatMap((step) => {
    const facts: readonly Fact[] = played.facts.filter(({ event }) => event === step.event.number);
    const found = checker.see(spoil(step) ?? step, facts);
    return found === null ? [] : [found.why];
  });
}

const asItWas = (): null => null;

/** Returns a function that corrupts the tree in the server's steps. */
function withTree(change: (tree: Tree, before: Tree) => Tree): (step: Step) => Step | null {
  return (step) => {
    if (step.node !== 's1' || step.after === null || step.before === null) return null;
    const after = step.after as ServerState;
    const { tree } = step.before as ServerState;
    if (after.tree === tree || after.tree.nodes.length === 0) return null;
    return { ...step, after: { ...after, tree: change(after.tree, tree) } as PartState };
  };
}

describe("property checkers", () => {
  it("report no violation in a correct run", () => {
    for (const property of properties) expect(breaches(property, asItWas), property.id).toEqual([]);
  });

  it("Z1: detects a znode of a closed session, unordered sequence numbers and divergent queues", () => {
    const orphan = withTree((tree) => ({ ...tree, sessions: [] }));
    expect(breaches(oneQueue, orphan)[0]).toMatch(/belongs to session \d+, which is closed/);
    const twice = withTree((tree) => ({ ...tree, nodes: [...tree.nodes, ...tree.nodes] }));
    expect(breaches(oneQueue, twice)[0]).toMatch(/comes after/);
    const stuck = withTree((tree) => ({ ...tree, zxid: 1 }));
    expect(breaches(oneQueue, stuck)[0]).toMatch(/another server had/);
  });

  it("Z2: detects a candidate that leads without reading that it is first", () => {
    const blind = (step: Step): Step | null =>
      step.message?.type === 'GetChildrenReply'
        ? { ...step, message: { ...step.message, children: [] } }
        : null;
    expect(breaches(readBefore, blind)[0]).toMatch(/became the leader without reading/);
  });

  it("Z3: detects a leader that is disconnected or has no session", () => {
    const spoil =
      (more: object) =>
      (step: Step): Step | null => {
        const isClient = step.node !== null && step.node.startsWith('n') && step.after !== null;
        if (!isClient || !(step.after as unknown as { leads: boolean }).leads) return null;
        return { ...step, after: { ...step.after, ...more } as PartState };
      };
    expect(breaches(stopsBlind, spoil({ link: 'apart' }))[0]).toMatch(
      /as leader while disconnected/,
    );
    expect(breaches(stopsBlind, spoil({ session: null }))[0]).toMatch(
      /as leader without a session/,
    );
  });

  it("Z4: detects a znode deletion that notifies several candidates", () => {
    const watching = (step: Step): Step | null => {
      const told = step.effects.find(
        (effect) => effect.do === 'send' && effect.message.type === 'NodeDeleted',
      );
      if (told === undefined || told.do !== 'send') return null;
      const node = (id: string) => {
        const found = step.world.node(id);
        const state = { ...found.state, watching: told.message['node'] };
        return { ...found, kind: found.kind, state } as typeof found;
      };
      const both = ['n1', 'n2', 'n3'].map((to) => ({ ...told, to }));
      return {
        ...step,
        effects: both,
        world: { ...step.world, ids: step.world.ids, params: run.params, node },
      };
    };
    expect(breaches(oneWoken, watching)[0]).toMatch(/notified several candidates/);
  });

  it("Z5: detects a session with two znodes", () => {
    const doubled = withTree((tree) => ({
      ...tree,
      nodes: tree.nodes.map((node) => ({ ...node, session: tree.nodes[0]?.session ?? 0 })),
    }));
    expect(breaches(oneNode, doubled)[0]).toMatch(/owns both znode/);
  });

  it("Z6: detects a decreasing fencing token", () => {
    const older = withTree((tree) => ({
      ...tree,
      nodes: tree.nodes.map((child) => ({ ...child, czxid: 100 - tree.zxid })),
    }));
    expect(breaches(risingTokens, older)[0]).toMatch(/lower than the earlier token/);
  });
});

/** Runs the scenario and returns the verdict for one property. */
async function verdictOf(
  scenario: Partial<Scenario>,
  id: string,
): Promise<{ verdict: string; assumed: boolean } | null> {
  await loadProperties('zookeeper');
  const session = runToEnd(
    { v: 2, algorithm: 'zookeeper', nodes: 3, seed: '7', ...scenario },
    algorithm,
  );
  const found = summarise(session).properties.find((one) => one.id === id);
  return found === undefined ? null : { verdict: found.verdict, assumed: found.assumed };
}

describe("property verdicts", () => {
  const preset = (id: string): Partial<Scenario> =>
    examplesOf(algorithm).find((one) => one.id === id)?.scenario as Partial<Scenario>;

  it("Z8: split brain is an expected violation if the leader pauses or careful is off, and otherwise does not occur", async () => {
    const cut: Partial<Scenario> = {
      params: { careful: true },
      commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
      untilMs: 4000,
    };
    expect(await verdictOf(preset('pause'), 'Z8')).toEqual({ verdict: 'lesson', assumed: false });
    expect(await verdictOf(cut, 'Z8')).toEqual({ verdict: 'holds', assumed: true });
    expect(await verdictOf(preset('stubborn'), 'Z8')).toEqual({
      verdict: 'lesson',
      assumed: false,
    });
    expect(oneBeliever.kind).toBe('IF');
  });

  it("checks the FLE properties when there are several servers", async () => {
    expect(await verdictOf(preset('store-leader'), 'fle:F1')).toEqual({
      verdict: 'holds',
      assumed: true,
    });
  });
});
