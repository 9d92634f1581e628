/** For each "What if?" switch, a scenario that shows its bug, and a caption that must appear in it. */

export interface BugExample {
  readonly algorithm: string;
  readonly caption: RegExp;
  readonly scenario: object;
}

const timeout = (atMs: number, node: string) => ({ atMs, do: 'timeout', node });
const crash = (atMs: number, node: string) => ({ atMs, do: 'crash', node });
const restart = (atMs: number, node: string) => ({ atMs, do: 'restart', node });
const cut = (atMs: number, from: string, to: string) => ({ atMs, do: 'cut', from, to });
const split = (atMs: number, ...nodes: string[]) => ({
  atMs,
  do: 'partition',
  groups: [nodes, ['rest']],
});
const heal = (atMs: number) => ({ atMs, do: 'heal' });
const put = (atMs: number, node: string) => ({
  atMs,
  do: 'request',
  node,
  op: { put: ['x', node] },
});

function createExampleFactory(algorithm: string, shared: object) {
  return (caption: RegExp, nodes: number, commands: object[], more: object = {}): BugExample => ({
    algorithm,
    caption,
    scenario: {
      algorithm,
      nodes,
      network: { delayMs: 5, fifo: true },
      commands,
      ...shared,
      ...more,
    },
  });
}

const LED_BY_N1 = { initial: { leader: 'n1' } };
const raft = createExampleFactory('raft', { untilMs: 400 });
const bully = createExampleFactory('bully', { untilMs: 8000 });
const highestIdRing = createExampleFactory('ring', {
  params: { variant: 'highest-id' },
  untilMs: 5000,
});
const ring = createExampleFactory('ring', { untilMs: 500, initial: { leader: 'n4' } });
const watch = createExampleFactory('successor-watch', { untilMs: 6000 });
const majorityWatch = createExampleFactory('successor-watch', {
  params: { variant: 'majority' },
  untilMs: 1500,
});
const paxos = createExampleFactory('paxos', { untilMs: 140 });
const chubby = createExampleFactory('chubby', { params: { clients: 0 }, untilMs: 6000 });
const zookeeper = createExampleFactory('zookeeper', { untilMs: 3000, params: { careful: true } });

export const BUG_EXAMPLES: { readonly [bug: string]: BugExample } = {
  'vote-not-durable': raft(/does not save the vote/, 3, [
    cut(1, 'n1', 'n3'),
    timeout(1, 'n1'),
    crash(15, 'n2'),
    restart(16, 'n2'),
    { atMs: 16, do: 'block', types: ['AppendEntries'] },
    timeout(20, 'n3'),
  ]),
  'votes-twice': raft(/already voted for n1 in term 1, but votes for n3 too/, 3, [
    timeout(1, 'n1'),
    timeout(1, 'n3'),
  ]),
  'no-up-to-date-check': raft(
    /n3's log is less up-to-date/,
    3,
    [split(1, 'n3'), put(10, 'n1'), heal(40), timeout(40, 'n3')],
    LED_BY_N1,
  ),
  'majority-off-by-one': raft(/with only 2 of 4 votes/, 4, [
    split(1, 'n1', 'n2'),
    timeout(1, 'n1'),
    timeout(1, 'n3'),
  ]),
  'duplicate-vote-counted': raft(/counts 3 votes .* only 2 of 5 servers/, 5, [
    split(1, 'n1', 'n2'),
    timeout(1, 'n1'),
    timeout(1, 'n3'),
    { atMs: 7, do: 'duplicate', message: 'n2>n1#1' },
  ]),
  // Figure 8 of the Raft paper, with three servers.
  'commits-old-term-entry': raft(
    /although it is from term 1/,
    3,
    [
      split(1, 'n1'),
      put(2, 'n1'),
      timeout(10, 'n3'),
      split(21, 'n1', 'n2'),
      put(22, 'n3'),
      timeout(70, 'n1'),
      split(140, 'n1'),
      timeout(200, 'n3'),
    ],
    LED_BY_N1,
  ),
  'no-step-down': raft(/does not step down/, 3, [cut(1, 'n1', 'n3'), timeout(10, 'n3')], LED_BY_N1),
  'cuts-log-without-conflict': raft(
    /n2 deletes its entries from index 2 onward, although none conflicts/,
    3,
    [
      split(1, 'n3'),
      put(12, 'n1'),
      { atMs: 13, do: 'delay', message: 'n1>n2#2', byMs: 20 },
      put(14, 'n1'),
      split(38, 'n1'),
      timeout(39, 'n2'),
    ],
    { ...LED_BY_N1, network: { delayMs: 5 } },
  ),
  'heartbeat-clears-vote': raft(/n2 follows n1, and forgets that it has voted in term 1/, 3, [
    cut(1, 'n1', 'n3'),
    timeout(1, 'n1'),
    timeout(14, 'n3'),
  ]),
  'coordinator-not-announced': bully(/notifies no other node/, 3, [crash(500, 'n3')]),
  'no-coordinator-timeout': bully(
    /with no timeout/,
    3,
    [crash(1, 'n3'), timeout(2, 'n1'), crash(13, 'n2')],
    { initial: { leader: 'n3' } },
  ),
  'no-election-on-restart': bully(/restarts.* notifies no other node/, 3, [
    crash(500, 'n3'),
    restart(3000, 'n3'),
  ]),
  'forwards-every-id': ring(/without comparing ID 1 with its own ID, 2/, 4, [timeout(1, 'n1')]),
  'wins-on-any-id': ring(/without checking the ID/, 4, [timeout(1, 'n1')]),
  'elected-not-forwarded': ring(/does not forward ELECTED/, 4, [timeout(1, 'n1')]),
  'always-replaces-id': highestIdRing(/replaces ID 3 with its own ID, 1, without/, 3, [
    timeout(100, 'n2'),
  ]),
  'dead-node-not-skipped': highestIdRing(/drops the message/, 3, [crash(100, 'n3')]),
  'no-election-retry': highestIdRing(/does not start an election/, 3, [crash(12, 'n1')]),
  'no-duplicate-check': highestIdRing(/but handles it again/, 3, [crash(12, 'n1')], {
    untilMs: 300,
  }),
  'watch-takes-over-from-anyone': watch(/without asking whether/, 3, [crash(100, 'n2')]),
  'watch-forgets-skipped': watch(/n2 times out on its successor/, 3, [
    split(100, 'n3'),
    heal(1000),
  ]),
  'watch-ignores-promise': majorityWatch(/without checking for a promise/, 3, [
    cut(100, 'n3', 'n2'),
  ]),
  'watch-forgets-epoch': majorityWatch(/remembers no ACK for epoch 1, so it gives one to n2/, 3, [
    ...['n1', 'n2', 'n3'].map((node) => crash(100, node)),
    restart(200, 'n1'),
    restart(200, 'n2'),
  ]),
  'paxos-never-persists': paxos(/without writing the value to disk/, 3, [
    split(0, 'n3'),
    timeout(1, 'n1'),
    crash(40, 'n2'),
    restart(41, 'n2'),
    split(41, 'n1'),
    timeout(42, 'n3'),
  ]),
  'paxos-ignores-accepted-values': paxos(/ignores the report that the value n1 was accepted/, 3, [
    split(0, 'n3'),
    timeout(1, 'n1'),
    split(41, 'n1'),
    timeout(42, 'n3'),
  ]),
  'paxos-accepts-lower-ballot': paxos(/although it has promised ballot 6/, 3, [
    timeout(1, 'n1'),
    timeout(3, 'n3'),
  ]),
  'paxos-majority-off-by-one': paxos(/counts 2 of 4 acceptances/, 4, [
    split(0, 'n1', 'n2'),
    timeout(1, 'n1'),
    timeout(1, 'n3'),
  ]),
  'chubby-votes-twice': chubby(/n2 votes for n3, although it is still promised to n1/, 3, [
    cut(0, 'n1', 'n3'),
    timeout(1, 'n1'),
    timeout(50, 'n3'),
  ]),
  'chubby-renews-alone': chubby(/without waiting for any vote/, 3, [
    timeout(1, 'n1'),
    split(50, 'n1'),
  ]),
  'chubby-no-restart-wait': chubby(/is free to vote at once/, 3, [
    cut(0, 'n1', 'n3'),
    timeout(1, 'n1'),
    crash(40, 'n2'),
    restart(41, 'n2'),
    timeout(50, 'n3'),
  ]),
  'zookeeper-no-recheck-after-watch': zookeeper(/without checking that it is first/, 3, [
    crash(500, 'n2'),
  ]),
  'zookeeper-ignores-disconnect': zookeeper(/keeps acting as leader/, 3, [split(500, 'leader')]),
};
