/** Clusters beside the run of a scene: under its faults, with what they know of them. */
import { describe, expect, it } from 'vitest';
import { readLesson } from './read';

const RAFT = { v: 2, algorithm: 'raft', nodes: 5, shiftMs: 200, untilMs: 3000 };
const CRASH = { atMs: 500, do: 'crash', node: 'leader' };
const BULLY = { v: 2, algorithm: 'bully', nodes: 5 };

async function besideOf(commands: readonly object[], ...beside: readonly object[]) {
  const scene = { title: 'One', scenario: { ...RAFT, commands }, beside };
  const read = await readLesson({ v: 1, title: 'x', scenes: [scene] }, 'link');
  return read.ok
    ? { runs: read.value.scenes[0]?.beside?.map(({ scenario }) => scenario), problems: [] }
    : { runs: [], problems: read.problems.map(({ path }) => path) };
}

describe('a cluster beside the run of a scene', () => {
  it('gets its faults and their wait, and no end of its own', async () => {
    const { runs } = await besideOf([CRASH], { ...BULLY, untilMs: 100 });
    expect(runs).toMatchObject([{ algorithm: 'bully', commands: [CRASH], shiftMs: 200 }]);
    expect(runs?.[0]).not.toHaveProperty('untilMs');
  });

  it('starts under a leader that it can elect, which then gets the faults of the first leader', async () => {
    const initial = { leader: 'n1' };
    const scenario = { ...RAFT, initial, commands: [{ ...CRASH, node: 'n1' }] };
    const scene = { title: 'One', scenario, beside: [{ ...BULLY, initial }, BULLY] };
    const read = await readLesson({ v: 1, title: 'x', scenes: [scene] }, 'link');
    expect(read.ok && read.value.scenes[0]?.beside).toMatchObject([
      { scenario: { initial: { leader: 'n5' }, commands: [{ node: 'n5' }] } },
      { scenario: { commands: [{ node: 'n5' }] } },
    ]);
  });

  it('keeps faults of its own', async () => {
    const own = { atMs: 700, do: 'pause', node: 'n1' };
    const { runs } = await besideOf([CRASH], { ...BULLY, commands: [own] });
    expect(runs).toMatchObject([{ commands: [own] }]);
  });

  it('goes without what its algorithm does not know', async () => {
    const { runs } = await besideOf(
      [CRASH, { atMs: 900, do: 'block', types: ['RequestVote'] }],
      BULLY,
    );
    expect(runs?.[0]?.commands).toEqual([CRASH]);
  });

  it('is named where something is wrong with it', async () => {
    const wrong = { ...BULLY, params: { heartbeatMs: 5 } };
    expect(await besideOf([], BULLY, wrong)).toEqual({
      runs: [],
      problems: ['scenes[0].beside[1].params.heartbeatMs'],
    });
    expect((await besideOf([], BULLY, BULLY, BULLY)).problems).toEqual(['scenes[0].beside']);
  });
});
