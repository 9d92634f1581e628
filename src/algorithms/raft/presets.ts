/**
 * Examples of Raft at work: those of Figure 2 here, those of its features in `presets/`. What each `watch` text
 * promises is what `presets.test.ts` checks; a change of defaults or of behaviour that breaks a promise fails there.
 */
import { presetTextsOf, presetsOf } from '../shared/presetTable';
import type { Examples } from '../shared/presetTable';
import { contactExamples } from './presets/contact';
import { disksExamples } from './presets/disks';
import { membersExamples } from './presets/members';
import { preVoteExamples } from './presets/preVote';
import { readsExamples } from './presets/reads';
import { ticksExamples } from './presets/ticks';
import { transferExamples } from './presets/transfer';

/** All five go down. */
const EVERYBODY = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** The requests of n1 reach n3 first and n4 late, those of n2 the other way round. */
const CROSSED = {
  'n1>n3': { delayMs: 5 },
  'n1>n4': { delayMs: 15 },
  'n2>n3': { delayMs: 15 },
  'n2>n4': { delayMs: 5 },
};

/** Five logs of five lengths: only the two longest of the other four can win a majority. */
const STAIRS = {
  n1: [1, 1, 1, 1, 1],
  n2: [1, 1, 1, 1],
  n3: [1, 1, 1],
  n4: [1, 1],
  n5: [1],
};

const examples: Examples = {
  'leader-crashes': {
    title: 'The leader crashes',
    watch:
      'The leader falls silent. The first follower whose timer ends asks for votes in the next term, three of five are enough, and the old leader comes back as a follower.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      commands: [
        { atMs: 1000, do: 'crash', node: 'leader' },
        { atMs: 2500, do: 'restart', node: 'crashed' },
      ],
    },
  },
  'old-leader': {
    title: 'The old leader on the minority side',
    watch:
      'n1 still believes that it leads term 1, but with n2 alone it can commit nothing: its entry stays hollow. The other side elects a leader of a newer term. When the network heals, n1 steps down and its entry is overwritten.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      initial: { leader: 'n1' },
      commands: [
        {
          atMs: 400,
          do: 'partition',
          groups: [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
        },
        { atMs: 600, do: 'request', node: 'n1', op: { put: ['x', 'lost'] } },
        { atMs: 1300, do: 'request', node: 'leader', op: { put: ['x', 'kept'] } },
        { atMs: 2000, do: 'heal' },
      ],
    },
  },
  'split-vote': {
    title: 'A split vote',
    watch:
      'n1 and n2 ask at the same instant and each gets two of the three votes it needs. Nobody leads term 2. Random timers break the tie: the next to wake asks again, and wins.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      network: { delayMs: 10, links: CROSSED },
      initial: { leader: 'n5' },
      commands: [
        { atMs: 400, do: 'crash', node: 'n5' },
        { atMs: 430, do: 'timeout', node: 'n1' },
        { atMs: 430, do: 'timeout', node: 'n2' },
      ],
    },
  },
  'majority-lost': {
    title: 'The majority is lost',
    watch:
      'Two of five are left. They ask again and again, the term climbs, and nobody can lead. As soon as a third is back, there is a leader.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      initial: { leader: 'n1' },
      commands: [
        { atMs: 400, do: 'crash', node: ['n1', 'n2', 'n3'] },
        { atMs: 2400, do: 'restart', node: 'n3' },
      ],
    },
  },
  'restart-all': {
    title: 'Everybody restarts',
    watch:
      'All five go down and come back. Term, vote and log come back from disk; who led and what was committed does not. The new leader commits the old entries together with the first of its own term.',
    scenario: {
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      initial: { leader: 'n1' },
      commands: [
        { atMs: 200, do: 'request', node: 'leader', op: { put: ['x', '1'] } },
        { atMs: 300, do: 'request', node: 'leader', op: { put: ['y', '2'] } },
        { atMs: 800, do: 'crash', node: EVERYBODY },
        { atMs: 1200, do: 'restart', node: EVERYBODY },
        { atMs: 2200, do: 'request', node: 'leader', op: { put: ['z', '3'] } },
      ],
    },
  },
  'log-repair': {
    title: 'Logs that disagree',
    watch:
      'The seven logs of Figure 7 in the paper. n1 is elected for term 8 although n4 and n5 refuse it. It walks back, follower by follower, to where the logs agree, and from there all become like its own.',
    scenario: {
      algorithm: 'raft',
      nodes: 7,
      seed: '1',
      params: { noop: true },
      initial: {
        logs: {
          n1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
          n2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
          n3: [1, 1, 1, 4],
          n4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
          n5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
          n6: [1, 1, 1, 4, 4, 4, 4],
          n7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
        },
      },
      commands: [{ atMs: 100, do: 'timeout', node: 'n1' }],
    },
  },
  'published-downtime': {
    title: 'How long without a leader',
    watch:
      'The Raft paper (extended version, section 9.3, Figure 16) crashed the leader of five nodes a thousand times. With timeouts of 150 to 155 ms several nodes ask at once, votes split, and half of its crashes left no leader for more than 287 ms. This is one such crash: a first round that nobody wins, then a second. The median of 1,000 seeds here is also 287 ms, but only because we fitted the split between network and disk delay, which the paper does not give.',
    scenario: {
      name: 'How long without a leader: the paper\u2019s experiment',
      about:
        'After the Raft paper, extended version, section 9.3 and Figure 16, the line 150-155 ms: five ' +
        'servers, logs of different lengths, the leader crashes at a random instant of its heartbeat ' +
        'period, just after a heartbeat that reached all at once. The paper names the broadcast time, ' +
        '15 ms; here 2.5 ms of it are spent each way and 10 ms on the disk. The answers to the old ' +
        'leader are blocked, so that it does not repair the logs first.',
      algorithm: 'raft',
      nodes: 5,
      seed: '8',
      params: { electionTimeoutMs: [150, 155], heartbeatMs: 75 },
      network: { delayMs: 2.5 },
      disk: { writeMs: 10 },
      initial: { leader: 'n1', logs: STAIRS },
      commands: [
        { atMs: 0, do: 'block', types: ['AppendEntriesReply'], to: 'n1' },
        { atMs: [0, 75], do: 'crash', node: 'n1' },
      ],
      untilMs: 3000,
      shiftMs: 0,
    },
  },
  'first-timeout': {
    title: 'The first of four timers',
    watch:
      'Four timers start together, each random between 150 and 300 ms. The Raft thesis (section 9.1) works out when the first rings: on average after a fifth of that range, so at 180 ms. A thousand seeds here: 180.7 ms without a leader.',
    scenario: {
      about:
        'After the Raft thesis, section 9.1: all timers start together, and what is measured is how ' +
        'long the first takes to ring. Messages take next to no time, so nothing else counts.',
      algorithm: 'raft',
      nodes: 5,
      seed: '1',
      network: { delayMs: 0.1 },
      initial: { leader: 'n1' },
      commands: [{ atMs: 1, do: 'crash', node: 'n1' }],
      untilMs: 1000,
      shiftMs: 0,
    },
  },
};

const all: Examples = {
  ...examples,
  ...preVoteExamples,
  ...contactExamples,
  ...readsExamples,
  ...transferExamples,
  ...ticksExamples,
  ...disksExamples,
  ...membersExamples,
};
export const presets = presetsOf(all);
export const presetTexts = presetTextsOf(all);
