/** The library scenarios. Tests check that each one still behaves as its description says. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';
import { CS425, TANENBAUM } from '../shared/textbookCitations';

export const listing: LibraryListing = {
  names: ['Garcia-Molina'],
  variantBooks: { textbook: ['Coulouris', 'Tanenbaum'] },
  essentials: ['leader-crashes', 'lowest-notices', 'two-leaders'],
};

const base = { algorithm: 'bully', nodes: 5, seed: '1', initial: { leader: 'n5' } };

/** The coordinator crashes, and `node` suspects it before the others do. */
const createCrashNoticedBy = (node: string) => [
  { atMs: 400, do: 'crash', node: 'n5' },
  { atMs: 500, do: 'timeout', node },
];

const PARTITION = {
  atMs: 500,
  do: 'partition',
  groups: [
    ['n1', 'n2', 'n3'],
    ['n4', 'n5'],
  ],
};

const textbookVariant = defineScenarios(base, {
  'leader-crashes': {
    title: 'Leader crash',
    description:
      'The crash goes unnoticed until the next ping. Then all four followers suspect n5 at the same time and send ELECTION to the nodes with higher IDs. Only n4 receives no OK. After 50 ms it declares itself coordinator, and the other three accept it.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 500,
      say: 'n4 has the highest ID of the live nodes, so it becomes the coordinator.',
    },
    scenario: { commands: [{ atMs: 500, do: 'crash', node: 'leader' }] },
  },
  'lowest-notices': {
    title: 'Worst case: crash detected by the lowest node',
    description:
      'Only n1 detects the crash. It sends ELECTION to four nodes, and each live one replies OK and starts its own election. Replacing the coordinator takes 10 ELECTION, 6 OK and 3 COORDINATOR messages.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 400,
      say: 'n4 becomes the coordinator. The election took 10 ELECTION, 6 OK and 3 COORDINATOR messages.',
    },
    scenario: { commands: createCrashNoticedBy('n1'), shiftMs: 0 },
  },
  'second-notices': {
    title: 'Best case: crash detected by the second-highest node',
    description:
      'n4 detects that n5 has crashed. With the shortcut enabled, n4 does not need to send ELECTION. It takes over with three COORDINATOR messages, in a single message delay.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 400,
      say: 'n4 becomes the coordinator with just three COORDINATOR messages, because no live node has a higher ID.',
    },
    scenario: { params: { shortcut: true }, commands: createCrashNoticedBy('n4'), shiftMs: 0 },
  },
  'everyone-starts': {
    title: 'All nodes start at once',
    description:
      'Five nodes start without a coordinator. n5 has the highest ID and announces itself at once, while the other four each send ELECTION to the nodes above them. Their messages are still being answered when n5 already leads.',
    highlight: {
      when: 'seated',
      node: 'n5',
      say: 'Four nodes started elections, but all now follow n5, which has the highest ID.',
    },
    scenario: { initial: null },
  },
  'slow-answer': {
    title: 'Late OK message',
    description:
      'n4 is alive and replies OK, but the reply takes 60 ms and n3 waits only 50 ms. As a result, n3 declares itself coordinator, and n4 does the same 10 ms later. There are two coordinators until the COORDINATOR message from n4 reaches n3.',
    highlight: {
      when: 'rivals',
      node: 'n4',
      say: 'The OK from n4 is still in flight, so both n3 and n4 are acting as coordinator.',
    },
    scenario: {
      network: { delayMs: 10, links: { 'n4>n3': { delayMs: 60 } } },
      // The ping timeout is long enough for the slow link, so that only the OK timeout expires.
      params: { pingWaitMs: 200 },
      commands: createCrashNoticedBy('n3'),
    },
  },
  'short-wait': {
    title: 'Timeout shorter than a round trip',
    description:
      'Every message takes 30 ms, so a round trip takes 60 ms, but the timeout is only 40 ms. The OK from n4 arrives 20 ms after n3 has declared itself coordinator, and then n4 does the same. The result is two coordinators on a perfectly healthy network.',
    highlight: {
      when: 'rivals',
      node: 'n4',
      say: 'n3 did not wait long enough for an OK, so both n3 and n4 have declared themselves coordinator.',
    },
    scenario: {
      network: { delayMs: 30 },
      // The OK timeout is shorter than the 60 ms round trip. The ping timeout is long enough.
      params: { okWaitMs: 40, pingWaitMs: 200 },
      commands: createCrashNoticedBy('n3'),
    },
  },
  'two-leaders': {
    title: 'Split brain after a partition',
    description:
      'A partition separates n1, n2 and n3 from n5, so they elect n3, while n4 keeps following n5. Healing the partition changes nothing. Both coordinators reply to their followers’ pings, so no node starts an election and the split brain is permanent.',
    highlight: {
      when: 'applies',
      rule: 'PI2',
      node: 'n3',
      afterMs: 2500,
      say: 'The partition has healed, but n3 and n5 both remain coordinators. Each replies to pings, so no election starts.',
    },
    scenario: { commands: [PARTITION, { atMs: 2500, do: 'heal' }] },
  },
  'highest-returns': {
    title: 'Restart of the highest node',
    description:
      'n4 is the coordinator and is working normally. When n5 restarts, it immediately declares itself coordinator and forces n4 to step down. This is how the Bully algorithm gets its name.',
    highlight: {
      when: 'applies',
      rule: 'CO1',
      node: 'n4',
      afterMs: 1200,
      say: 'n5 takes over from n4, even though n4 was healthy. This is how the Bully algorithm gets its name.',
    },
    scenario: {
      commands: [...createCrashNoticedBy('n4'), { atMs: 1200, do: 'restart', node: 'n5' }],
    },
  },
  overtaken: {
    title: 'Late COORDINATOR message',
    description:
      'n5 restarts just after n4 has declared itself coordinator. The COORDINATOR message from n4 takes 20 ms to reach n1 and arrives after the one from n5, so n1 follows n4 while n4 follows n5. When its next ping goes unanswered, n1 starts an election and discovers n5.',
    highlight: {
      when: 'applies',
      rule: 'CO1',
      node: 'n1',
      afterMs: 260,
      say: 'The COORDINATOR message from n4 arrives late, so n1 switches to n4 even though n5 is the coordinator.',
    },
    scenario: {
      network: { delayMs: 5, links: { 'n4>n1': { delayMs: 20 } } },
      commands: [
        { atMs: 100, do: 'crash', node: 'n5' },
        { atMs: 200, do: 'timeout', node: 'n4' },
        { atMs: 251, do: 'restart', node: 'n5' },
      ],
    },
  },
  'answerer-dies': {
    title: 'Crash after replying OK',
    description:
      'n4 replies OK to n3, then crashes before it can announce itself. After waiting 150 ms for a COORDINATOR message, n3 starts a new election, receives no OK and becomes the coordinator.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 530,
      say: 'The node that replied OK has crashed, so n3 holds a second election and wins.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [...createCrashNoticedBy('n3'), { atMs: 530, do: 'crash', node: 'n4' }],
    },
  },
});

const garciaMolinaBase = { ...base, params: { variant: 'garcia-molina' } };

const garciaMolinaVariant = defineScenarios(garciaMolinaBase, {
  'original-crash': {
    title: 'Garcia-Molina: coordinator crash',
    description:
      'All four followers send AreYouThere to n5 and get no reply. Three of them find a live node with a higher ID and leave the election to that node. Only n4 continues. It halts the others one by one before it takes over, so there are never two coordinators.',
    highlight: {
      when: 'seated',
      node: 'n4',
      afterMs: 500,
      say: 'n4 becomes the coordinator. It halted the other nodes first, so there were never two coordinators.',
    },
    scenario: { commands: [{ atMs: 500, do: 'crash', node: 'leader' }] },
  },
  'original-returns': {
    title: 'Garcia-Molina: restart of the highest node',
    description:
      'n5 restarts with the highest ID and halts every other node, starting with n4. There is briefly no coordinator, because n4 stops before n5 takes over. In the textbook variant, the two overlap for one message delay.',
    highlight: {
      when: 'unseated',
      node: 'n4',
      afterMs: 2000,
      say: 'After restarting, n5 halts n4 first. As a result, n4 steps down before a new coordinator takes over.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [...createCrashNoticedBy('n4'), { atMs: 2000, do: 'restart', node: 'n5' }],
    },
  },
  'original-joins': {
    title: 'Garcia-Molina: restart of a lower node',
    description:
      'n2 restarts, finds that n3 is alive and waits. At its next periodic check, n5 learns that n2 is not in the NORMAL state. It holds a full election just to let that one node rejoin.',
    highlight: {
      when: 'applies',
      rule: 'CK3',
      node: 'n5',
      say: 'n2 is not in the NORMAL state, so n5 steps down and holds a full election to let n2 rejoin.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [
        { atMs: 300, do: 'crash', node: 'n2' },
        { atMs: 1300, do: 'restart', node: 'n2' },
      ],
    },
  },
  'original-forgets': {
    title: 'Garcia-Molina: restart of a halted node',
    description:
      'n2 is halted by n4, then crashes and restarts immediately. It has forgotten which node halted it, so it does not accept n4 as coordinator. The other nodes resume work. At its next check, n4 finds that n2 is not in the NORMAL state and holds another election.',
    highlight: {
      when: 'applies',
      rule: 'NC5',
      node: 'n2',
      say: 'n2 has forgotten which node halted it, so it does not accept n4 as coordinator.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [
        ...createCrashNoticedBy('n4'),
        { atMs: 600, do: 'crash', node: 'n2' },
        { atMs: 601, do: 'restart', node: 'n2' },
      ],
    },
  },
  'original-candidate-dies': {
    title: 'Garcia-Molina: candidate crash during an election',
    description:
      'n4 halts n3 and n2, then crashes. The halted nodes wait for 150 ms. Then n3 times out, finds no live node with a higher ID and holds a new election.',
    highlight: {
      when: 'applies',
      rule: 'TO4',
      node: 'n3',
      say: 'n4 has crashed and left the nodes it had halted waiting. Now n3 times out and starts a new election.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [...createCrashNoticedBy('n4'), { atMs: 592, do: 'crash', node: 'n4' }],
    },
  },
  'original-slow': {
    title: 'Garcia-Molina: late reply',
    description:
      'Messages from n4 to n3 take 200 ms, but calls time out after 50 ms, so n3 wrongly suspects n4 and becomes the coordinator of n1 and n2. Later, n4 detects that n5 has crashed and takes over before its Halt reaches n3. Then n3 holds another election and wins back n1 and n2. Both still report NORMAL to n4, which notices nothing wrong, so the cluster is left with two coordinators.',
    highlight: {
      when: 'rivals',
      node: 'n4',
      say: 'The Halt message from n4 is still in flight, so both n3 and n4 are acting as coordinator.',
    },
    scenario: {
      network: { delayMs: 10, links: { 'n4>n3': { delayMs: 200 } } },
      commands: createCrashNoticedBy('n3'),
    },
  },
  'original-split': {
    title: 'Garcia-Molina: network partition',
    description:
      'n1, n2 and n3 lose contact with n5 and elect n3. After the partition heals, both n3 and n5 send AreYouNormal to every node. Every node reports NORMAL, so the split brain is permanent.',
    highlight: {
      when: 'applies',
      rule: 'CK2',
      node: 'n3',
      afterMs: 4000,
      say: 'The partition has healed and every node reports NORMAL, so n3 and n5 both remain coordinators indefinitely.',
    },
    scenario: { commands: [PARTITION, { atMs: 4000, do: 'heal' }] },
  },
});

const exerciseBase = { algorithm: 'bully', timing: 'textbook' };

function createExercise(nodes: readonly number[], crashedLeader: number, detector: number) {
  return {
    nodes,
    initial: { leader: crashedLeader, down: [crashedLeader] },
    commands: [{ atMs: 0, do: 'timeout', node: [detector] }],
  };
}

/** The exercises of the Textbook collection. */
const exercises = defineScenarios(exerciseBase, {
  tanenbaum: {
    title: 'Bully with processes 0 to 7',
    description:
      'Process 7 was the coordinator and has crashed. Process 4 is the first to notice. Which process wins, and how many messages does the election take?',
    citation: TANENBAUM,
    highlight: {
      when: 'applies',
      rule: 'WN1',
      node: '6',
      say: '6 gets no OK from 7, so it wins and announces itself with COORDINATOR.',
    },
    scenario: createExercise([0, 1, 2, 3, 4, 5, 6, 7], 7, 4),
  },
  cs425: {
    title: 'Bully with six processes',
    description:
      'The IDs are 3, 32, 5, 80, 6 and 12. The coordinator, 80, has crashed, and 6 notices. Which process wins, and how many messages does the election take?',
    citation: CS425,
    highlight: {
      when: 'applies',
      rule: 'WN1',
      node: '32',
      say: '32 gets no OK from 80, so it wins and announces itself with COORDINATOR.',
    },
    scenario: createExercise([3, 32, 5, 80, 6, 12], 80, 6),
  },
});

export const scenarios = [...textbookVariant, ...garciaMolinaVariant, ...exercises];
