/**
 * Tests where chapters end, what their outcomes say, and which steps are left out around them.
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { formatStepLog } from './stepLog';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';

const crash = (node: unknown, atMs = 1000) => ({ atMs, do: 'crash', node });
const cutOff = (side: string[], atMs = 1000) => ({
  atMs,
  do: 'partition',
  groups: [side, ['rest']],
});

/** Returns the lines from the first command on. */
async function readLog(
  algorithm: string,
  commands: { atMs: number; do: string }[],
  { seconds = 10, ...more }: Record<string, unknown> = {},
) {
  const run = await openScenarioDocument({ algorithm, nodes: 5, seed: '1', commands, ...more });
  const toUs = Number(seconds) * 1e6;
  run.seekUs(toUs);
  const fromUs = 1000 * (commands[0]?.atMs ?? 0);
  return formatStepLog(run, { fromUs, toUs }, false).map((line) => line.trim());
}

const listOutcomes = (lines: readonly string[]) =>
  lines.flatMap((line) => /^Outcome +(.*)/.exec(line)?.[1] ?? []);

describe('a chapter ends with its outcome', () => {
  it.each([
    [
      'bully',
      crash('n5'),
      /^n4 leads, and all 4 live nodes agree\. \d+ ms without a working leader, \d+ election messages\.$/,
    ],
    ['bully', crash('n1'), /^n5 still leads, and all 4 live nodes agree\.$/],
    ['bully', cutOff(['n4', 'n5']), /^Split brain: n3 and n5 both lead\. .* from a crash\.$/],
    [
      'raft',
      cutOff(['leader']),
      /^n\d leads\. n\d still believes it is the leader\. .* commit nothing/,
    ],
    ['raft', crash(['leader', 'n1', 'n2', 'n3']), /^No leader\. .* A majority is 3/],
    [
      'paxos',
      crash('leader'),
      /^No leader: the nodes follow n5, which has crashed\. .* the choice is final.* Multi-Paxos/,
    ],
    ['ring', crash('n5'), /^No leader\. The ring is broken at n5/],
    ['ring', cutOff(['n4', 'n5']), /^No working leader\. .* The partition breaks the ring/],
    ['franklin', cutOff(['n4', 'n5']), /^No working leader\. .* elects only once\.$/],
    // Omega notices a crash only at the end of the second period.
    ['omega', crash('n5'), /^n4 leads, and all 4 live nodes agree\./],
  ])('%s: %j', async (algorithm, command, text) => {
    const lines = await readLog(algorithm, [command]);
    expect(listOutcomes(lines)).toEqual([expect.stringMatching(text)]);
    expect(lines.at(-1)).toMatch(/^Outcome/);
  });

  it('says that all clients are down, and not that the others do not retry', async () => {
    const more = { nodes: 2, seconds: 90 };
    const lines = await readLog('kubernetes', [crash(['n1', 'n2'], 5000)], more);
    expect(listOutcomes(lines)).toEqual(['No leader. All eligible nodes are down.']);
  });

  it('has one when two proposers keep overtaking each other', async () => {
    const params = { proposers: ['n1', 'n2'], proposeAtMs: [0, 15], retryMs: 30 };
    const lines = await readLog('paxos', [], { nodes: 3, params, network: { delayMs: 10 } });
    expect(lines.at(-1)).toMatch(/^Outcome +There is no leader yet, but n1 and n2 are proposing/);
    expect(lines.length).toBeLessThan(100);
  });

  it('says that leaders keep changing, once on the way and again at the end, and hides no election', async () => {
    const params = { variant: 'multi', retryMs: 35 };
    const more = { nodes: 3, params, network: { delayMs: 10 }, untilMs: 1000, seconds: 1 };
    const lines = await readLog('paxos', [], more);
    const counts = listOutcomes(lines).map((text) =>
      Number(/^No stable leader\. The leadership has changed (\d+) times/.exec(text)?.[1]),
    );
    const elections = lines.filter((line) => line.includes('is elected leader')).length;
    expect(counts).toEqual([5, elections - 1]);
    expect(lines.at(-1)).toMatch(/^Outcome/);
  });

  it('has one if the scenario ends with a step', async () => {
    const more = { params: { maxNumber: 1 }, network: { delayMs: 10 }, untilMs: 50, seconds: 0.05 };
    const lines = await readLog('itai-rodeh', [], more);
    expect(lines.slice(-2).join(' | ')).toMatch(/^at 50 ms .* tie .* \| Outcome +No leader/);
  });

  it('has one at the end of the scenario, even during an election', async () => {
    const lines = await readLog('bully', [crash('n5')], { untilMs: 1100, seconds: 1.1 });
    expect(lines.at(-1)).toMatch(/^Outcome +No leader\. The election has not finished\. 100 ms/);
  });

  it('says for how long two leaders were active', async () => {
    const more = { params: { variant: 'single-key', serversReady: true }, seconds: 60 };
    const lines = await readLog('etcd', [cutOff(['leader'], 5000)], more);
    expect(lines.at(-1)).toMatch(/is cut off\. .* \d+ ms with two active leaders/);
  });

  it('has none if the next fault interrupts it', async () => {
    const lines = await readLog('bully', [crash('n5'), crash('n4', 1100)]);
    expect(listOutcomes(lines)).toEqual([expect.stringMatching(/^n3 leads, and all 3 live/)]);
  });

  it('has one before the next fault if its election is over', async () => {
    const lines = await readLog('bully', [crash('n5'), crash('n4', 1800)]);
    expect(listOutcomes(lines).map((text) => text.slice(0, 8))).toEqual(['n4 leads', 'n3 leads']);
    const healed = await readLog('bully', [cutOff(['n1', 'n2']), { atMs: 2000, do: 'heal' }]);
    expect(listOutcomes(healed).map((text) => text.slice(0, 5))).toEqual(['Split', 'Split']);
  });
});

describe('the steps', () => {
  it('leave out the first ping after an election', async () => {
    const lines = await readLog('bully', [cutOff(['n4', 'n5'])]);
    expect(lines.at(-2)).toMatch(/n1 and n2 follow n3$/);
  });

  it.each(['consul', 'kubernetes'])(
    'leave out the renewals after an election in %s',
    async (id) => {
      const lines = await readLog(id, [crash('leader', 20_000)], { nodes: 3, seconds: 200 });
      const won = lines.findIndex((line) => line.includes(' and leads'));
      expect(won).toBeGreaterThan(0);
      expect(lines.slice(won).join()).not.toMatch(/renew|unchanged/);
    },
  );

  it('do not grow while a minority keeps campaigning', async () => {
    const commands = [cutOff(['n1', 'n2'])];
    const initial = { leader: 'n5' };
    const lines = await readLog('raft', commands, { initial });
    expect(lines.at(-1)).toMatch(/n5 still leads\. n1 and n2 are cut off\. They reach no majority/);
    expect(await readLog('raft', commands, { initial, seconds: 30 })).toEqual(lines);
  });

  it('list no more futile attempts if the other side waits longer for the lock', async () => {
    const countRowsWhileWaiting = async (lockDelayMs: number) => {
      const more = { nodes: 3, seconds: 250, params: { lockDelayMs } };
      const lines = await readLog('consul', [cutOff(['leader'], 20_000)], more);
      expect(lines.at(-1)).toMatch(/^Outcome +Split brain/);
      const granted = lines.findIndex((line) => line.includes('as lock holder'));
      expect(granted).toBeGreaterThan(0);
      return granted;
    };
    expect(await countRowsWhileWaiting(60_000)).toBe(await countRowsWhileWaiting(15_000));
  });

  it('list no vote without its request', async () => {
    const more = { params: { clients: 0 }, initial: { leader: 'n1' }, seconds: 60 };
    const lines = await readLog('chubby', [crash(['n3', 'n4', 'n5'])], more);
    const count = (text: RegExp) => lines.filter((line) => text.test(line)).length;
    expect(count(/n2 votes for n1/)).toBeGreaterThan(1);
    expect(count(/n2 votes for n1/)).toBeLessThanOrEqual(count(/n1 .*\[VOTE_REQ/));
  });

  it('have different times long after their fault', async () => {
    const lines = await readLog('etcd', [crash('leader', 5000)], { nodes: 3, seconds: 200 });
    const times = lines.flatMap((line) => /^\+\d\d,\d{3} ms/.exec(line) ?? []);
    expect(new Set(times).size).toBeGreaterThan(3);
  });
});
