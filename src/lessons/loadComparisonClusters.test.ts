/**
 * Tests that a scene's comparison clusters inherit those faults of the main run that their
 * algorithm supports.
 */
import { describe, expect, it } from 'vitest';
import { readLesson } from './readLesson';

const RAFT = { v: 2, algorithm: 'raft', nodes: 5, shiftMs: 200, untilMs: 3000 };
const CRASH = { atMs: 500, do: 'crash', node: 'leader' };
const BULLY = { v: 2, algorithm: 'bully', nodes: 5 };

async function loadComparisons(commands: readonly object[], ...beside: readonly object[]) {
  const scene = { title: 'One', scenario: { ...RAFT, commands }, beside };
  const read = await readLesson({ v: 1, title: 'x', scenes: [scene] }, 'link');
  return read.ok
    ? { runs: read.value.scenes[0]?.beside?.map(({ scenario }) => scenario), problems: [] }
    : { runs: [], problems: read.problems.map(({ path }) => path) };
}

describe("a scene's comparison cluster", () => {
  it("inherits the main run's faults and shift, and drops its own end time", async () => {
    const { runs } = await loadComparisons([CRASH], { ...BULLY, untilMs: 100 });
    expect(runs).toMatchObject([{ algorithm: 'bully', commands: [CRASH], shiftMs: 200 }]);
    expect(runs?.[0]).not.toHaveProperty('untilMs');
  });

  it("starts with a leader it can elect, and the original leader's faults target that leader", async () => {
    const initial = { leader: 'n1' };
    const scenario = { ...RAFT, initial, commands: [{ ...CRASH, node: 'n1' }] };
    const scene = { title: 'One', scenario, beside: [{ ...BULLY, initial }, BULLY] };
    const read = await readLesson({ v: 1, title: 'x', scenes: [scene] }, 'link');
    expect(read.ok && read.value.scenes[0]?.beside).toMatchObject([
      { scenario: { initial: { leader: 'n5' }, commands: [{ node: 'n5' }] } },
      { scenario: { commands: [{ node: 'n5' }] } },
    ]);
  });

  it('is started like the main exercise, unless it starts by itself', async () => {
    const exercise = { v: 2, nodes: 5, timing: 'textbook' };
    const scenario = { ...exercise, algorithm: 'ring', params: { initiators: ['n2'] } };
    const beside = ['bully', 'franklin'].map((algorithm) => ({ ...exercise, algorithm }));
    const read = await readLesson(
      { v: 1, title: 'x', scenes: [{ title: 'One', scenario, beside }] },
      'link',
    );
    expect(
      read.ok && read.value.scenes[0]?.beside?.map((run) => run.scenario.commands ?? []),
    ).toEqual([[{ atMs: 0, do: 'timeout', node: ['n2'] }], []]);
  });

  it('keeps its own faults', async () => {
    const own = { atMs: 700, do: 'pause', node: 'n1' };
    const { runs } = await loadComparisons([CRASH], { ...BULLY, commands: [own] });
    expect(runs).toMatchObject([{ commands: [own] }]);
  });

  it('omits commands that its algorithm does not support', async () => {
    const { runs } = await loadComparisons(
      [CRASH, { atMs: 900, do: 'block', types: ['RequestVote'] }],
      BULLY,
    );
    expect(runs?.[0]?.commands).toEqual([CRASH]);
  });

  it('is identified in the path of a validation problem', async () => {
    const wrong = { ...BULLY, params: { heartbeatMs: 5 } };
    expect(await loadComparisons([], BULLY, wrong)).toEqual({
      runs: [],
      problems: ['scenes[0].beside[1].params.heartbeatMs'],
    });
    const tooMany = Array.from({ length: 6 }, () => BULLY);
    expect((await loadComparisons([], ...tooMany)).problems).toEqual(['scenes[0].beside']);
  });
});
