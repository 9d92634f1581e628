/** Tests runs on a topology: delivery, faults, who leads, and how the generic properties judge them. */
import { describe, expect, it } from 'vitest';
import type { Command } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { defineAlgorithm } from './defineAlgorithm';
import { defineTopology } from './defineTopology';
import { floodingAlgorithm } from './testing/floodingAlgorithm';
import { listViolations, runScenario } from './testing/runScenario';
import type { Session } from '../session/types';
import { getRunHistory } from '../narration/runHistoryIndex';
import { defineCaptionAccuracyTest } from '../narration/testing/captionAccuracySuite';
import { hasEdge } from '../lib/graphs/graphSearch';

function run(scenario: Partial<Scenario>, algorithm = floodingAlgorithm): Session {
  const session = runScenario(algorithm, { untilMs: 60_000, ...scenario });
  session.seekEvent(session.trace.length);
  return session;
}

const runLine = (commands: readonly Command[], more: Partial<Scenario> = {}): Session =>
  run({ nodes: 5, topology: { kind: 'line' }, commands, ...more });

const listLeaders = ({ world }: Session): readonly string[] =>
  world.leaderships.map(({ node }) => node).toSorted((a, b) => (a < b ? -1 : 1));

describe('a run on a topology', () => {
  it.each(['line', 'ring', 'star', 'tree', 'grid', 'random', 'mesh'] as const)(
    'elects the highest ID on a %s, using only its edges',
    (kind) => {
      const session = run({ nodes: 9, topology: { kind } });
      const { trace, world } = session;
      const sends = Array.from({ length: trace.sends }, (_, index) => trace.sent(index));
      expect(sends.filter(({ from, to }) => !hasEdge(world.topology, from, to))).toEqual([]);
      expect(listLeaders(session)).toEqual(['n9']);
      expect(world.groups).toHaveLength(1);
      expect(listViolations(session)).toEqual({});
    },
  );

  it('establishes the leader only when the farthest node follows it', () => {
    const session = runLine([], { timing: 'textbook', params: { initiators: ['n5'] } });
    expect(session.leadershipPeriods.map(({ leader, fromUs }) => [leader, fromUs])).toEqual([
      ['n5', 4000],
    ]);
  });

  it('does not connect nodes through a crashed node', () => {
    const session = runLine([], { initial: { down: ['n3'] } });
    expect(listLeaders(session)).toEqual(['n2', 'n5']);
    expect(session.findings().find(({ id }) => id === 'agreement')).toMatchObject({
      verdict: 'lesson',
      why: expect.stringContaining('crashed nodes have split the network') as string,
    });
  });

  it('cuts only existing edges, and heals back to the topology', () => {
    const session = runLine([
      { atMs: 500, do: 'partition', groups: [['n3'], ['rest']] },
      { atMs: 600, do: 'heal' },
      { atMs: 700, do: 'cut', from: 'leader', to: 'n1' },
    ]);
    const changes = session.facts.flatMap((fact) =>
      fact.fact === 'links' ? [[[...fact.cuts].join(' '), fact.groups.join(' | ')]] : [],
    );
    expect(changes).toEqual([
      ['n2>n3 n3>n2 n3>n4 n4>n3', 'n1,n2 | n3 | n4,n5'],
      ['', 'n1,n2,n3,n4,n5'],
    ]);
    expect(session.commands[2]?.outcome).toMatchObject({ effect: 'missed', why: 'noEdge' });
  });

  it('counts a crash that cuts nodes off from the leader as a loss of the leader', () => {
    const session = runLine([{ atMs: 500, do: 'crash', node: 'n3' }]);
    expect(session.elections.map(({ startUs, endUs }) => [startUs, endUs === null])).toEqual([
      [0, false],
      [500_000, true],
    ]);
    expect(getRunHistory(session).countReachable('n5', session.trace.length)).toBe(2);
  });

  it('ends with an error if a node sends to a node that is not its neighbor', () => {
    const algorithm = defineAlgorithm({
      id: 'shortcut',
      topology: defineTopology({ requires: 'tree', default: { kind: 'line' } }),
      onStart: (_, ctx) => ctx.send('n3', { type: 'Hello' }),
      onMessage: { Hello: () => undefined },
    });
    expect(run({}, algorithm).ended?.detail).toBe('n1 sent Hello to n3, which is not its neighbor');
  });

  it('does not let a missing edge excuse a violation', () => {
    const algorithm = defineAlgorithm({
      id: 'selfish',
      topology: defineTopology({ requires: 'tree' }),
      recovers: false,
      onStart: (state, ctx) => void (state.leader = ctx.self),
      onMessage: {},
    });
    expect(listViolations(run({ nodes: 6 }, algorithm))).toEqual({
      agreement: 'stalled',
      eventualLeader: 'stalled',
    });
  });
});

// This test has the tag 'full'.
defineCaptionAccuracyTest('has true captions on graphs', 6, floodingAlgorithm);
