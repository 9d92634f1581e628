/** Tests when each quick action is available and which command it issues. */
import { describe, expect, it } from 'vitest';
import {
  hasCutLinksOrBlockedMessages,
  QUICK_ACTIONS,
  getQuickAction,
  findCurrentLeader,
} from './quickNodeActions';
import { createFakeRun, createFakeWorld } from '../../lib/testing/fakeRuns';

const createLeadership = (node: string, sinceUs: number) => ({ node, attempt: 1, sinceUs });

/** Returns the IDs of the quick actions for a node, or for no selection if `node` is null. */
function getAvailableIds(
  run: ReturnType<typeof createFakeRun>,
  node: string | null,
): readonly string[] {
  return QUICK_ACTIONS.filter((one) => one.appliesTo(run, node)).map(({ id }) => id);
}

describe('available quick actions', () => {
  it('depend on whether the node is running, paused or down', () => {
    const run = createFakeRun(createFakeWorld([{}, { paused: true }, { up: false }]));
    expect(getAvailableIds(run, 'n1')).toEqual(['crash', 'pause', 'timeout', 'cutOff']);
    expect(getAvailableIds(run, 'n2')).toEqual(['crash', 'resume', 'cutOff']);
    expect(getAvailableIds(run, 'n3')).toEqual(['restart', 'cutOff']);
  });

  it('target the leader, if any, when no node is selected', () => {
    expect(getAvailableIds(createFakeRun(createFakeWorld([{}, {}])), null)).toEqual([]);
    const led = createFakeRun(createFakeWorld([{}, {}, {}], [createLeadership('n2', 5)]));
    expect(getAvailableIds(led, null)).toEqual(['crash', 'pause', 'cutOff']);
  });

  it('include healing only while a link is cut in either direction or messages are blocked', () => {
    expect(hasCutLinksOrBlockedMessages(createFakeRun(createFakeWorld([{}, {}])))).toBe(false);
    expect(
      hasCutLinksOrBlockedMessages(createFakeRun(createFakeWorld([{}, {}, {}], [], ['n1>n3']))),
    ).toBe(true);
    expect(
      hasCutLinksOrBlockedMessages(createFakeRun(createFakeWorld([{}, {}], [], ['n1>n2']))),
    ).toBe(true);
    const blocked = [{ types: ['Beat'], from: null, to: null }];
    const facts = [{ event: 0, us: 0, fact: 'blocks', blocked } as const];
    expect(hasCutLinksOrBlockedMessages(createFakeRun(createFakeWorld([{}, {}]), { facts }))).toBe(
      true,
    );
  });
});

describe('the current leader', () => {
  it('is the latest established leader, or else the self-declared leader with the highest attempt', () => {
    expect(
      findCurrentLeader(
        createFakeWorld([{}, {}, {}], [createLeadership('n1', 5), createLeadership('n3', 9)]),
      ),
    ).toBe('n3');
    const believers = [
      { leader: 'n1', attempt: 2 },
      { leader: 'n2', attempt: 3 },
      { leader: 'n3', attempt: 9, up: false },
    ];
    expect(findCurrentLeader(createFakeWorld(believers))).toBe('n2');
    expect(findCurrentLeader(createFakeWorld([{ leader: 'n2', attempt: 1 }, {}]))).toBeNull();
  });
});

it('creates the command for the given node or for the leader', () => {
  const run = createFakeRun(createFakeWorld([{}, {}]));
  const getCommand = (id: Parameters<typeof getQuickAction>[0], node: string | null) =>
    getQuickAction(id).createCommand(run, node);
  expect(getCommand('crash', null)).toEqual({ do: 'crash', node: 'leader' });
  expect(getCommand('cutOff', 'n2')).toEqual({ do: 'partition', groups: [['n2'], ['rest']] });
  expect(getCommand('restart', null)).toEqual({ do: 'restart', node: 'crashed' });
  expect(getCommand('request', 'n1')).toEqual({
    do: 'request',
    node: 'n1',
    op: { put: ['x', '1'] },
  });
});
