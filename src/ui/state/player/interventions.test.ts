/** Tests when each quick action is available and which command it issues. */
import { describe, expect, it } from 'vitest';
import { canHeal, INTERVENTIONS, intervention, leaderNow } from './interventions';
import { fakeRun, fakeWorld } from '../../lib/testing/fakes';

const seat = (node: string, sinceUs: number) => ({ node, attempt: 1, sinceUs });

/** Returns the IDs of the quick actions for a node, or for no selection if `node` is null. */
function offered(run: ReturnType<typeof fakeRun>, node: string | null): readonly string[] {
  return INTERVENTIONS.filter((one) => one.appliesTo(run, node)).map(({ id }) => id);
}

describe("available quick actions", () => {
  it("depend on whether the node is running, paused or down", () => {
    const run = fakeRun(fakeWorld([{}, { paused: true }, { up: false }]));
    expect(offered(run, 'n1')).toEqual(['crash', 'pause', 'timeout', 'cutOff']);
    expect(offered(run, 'n2')).toEqual(['crash', 'resume', 'cutOff']);
    expect(offered(run, 'n3')).toEqual(['restart', 'cutOff']);
  });

  it("target the leader, if any, when no node is selected", () => {
    expect(offered(fakeRun(fakeWorld([{}, {}])), null)).toEqual([]);
    const led = fakeRun(fakeWorld([{}, {}, {}], [seat('n2', 5)]));
    expect(offered(led, null)).toEqual(['crash', 'pause', 'cutOff']);
  });

  it("include healing only while a link is cut in either direction or messages are blocked", () => {
    expect(canHeal(fakeRun(fakeWorld([{}, {}])))).toBe(false);
    expect(canHeal(fakeRun(fakeWorld([{}, {}, {}], [], ['n1>n3'])))).toBe(true);
    expect(canHeal(fakeRun(fakeWorld([{}, {}], [], ['n1>n2'])))).toBe(true);
    const blocked = [{ types: ['Beat'], from: null, to: null }];
    const facts = [{ event: 0, us: 0, fact: 'blocks', blocked } as const];
    expect(canHeal(fakeRun(fakeWorld([{}, {}]), { facts }))).toBe(true);
  });
});

describe("the current leader", () => {
  it("is the latest established leader, or else the self-declared leader with the highest attempt", () => {
    expect(leaderNow(fakeWorld([{}, {}, {}], [seat('n1', 5), seat('n3', 9)]))).toBe('n3');
    const believers = [
      { leader: 'n1', attempt: 2 },
      { leader: 'n2', attempt: 3 },
      { leader: 'n3', attempt: 9, up: false },
    ];
    expect(leaderNow(fakeWorld(believers))).toBe('n2');
    expect(leaderNow(fakeWorld([{ leader: 'n2', attempt: 1 }, {}]))).toBeNull();
  });
});

it("creates the command for the given node or for the leader", () => {
  const run = fakeRun(fakeWorld([{}, {}]));
  const deed = (id: Parameters<typeof intervention>[0], node: string | null) =>
    intervention(id).deed(run, node);
  expect(deed('crash', null)).toEqual({ do: 'crash', node: 'leader' });
  expect(deed('cutOff', 'n2')).toEqual({ do: 'partition', groups: [['n2'], ['rest']] });
  expect(deed('restart', null)).toEqual({ do: 'restart', node: 'crashed' });
  expect(deed('request', 'n1')).toEqual({ do: 'request', node: 'n1', op: { put: ['x', '1'] } });
});
