/**
 * For each built-in Bully scenario, the event that the scenario demonstrates and the caption shown
 * for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  'leader-crashes': {
    when: 'seated',
    node: 'n4',
    afterMs: 500,
    say: 'n4 has the highest ID of the live nodes, so it becomes the coordinator.',
  },
  'lowest-notices': {
    when: 'seated',
    node: 'n4',
    afterMs: 400,
    say: 'n4 becomes the coordinator. The election took 10 ELECTION, 6 OK and 3 COORDINATOR messages.',
  },
  'second-notices': {
    when: 'seated',
    node: 'n4',
    afterMs: 400,
    say: 'n4 becomes the coordinator with just three COORDINATOR messages, because no live node has a higher ID.',
  },
  'slow-answer': {
    when: 'rivals',
    node: 'n4',
    say: 'The OK from n4 is still in flight, so both n3 and n4 are acting as coordinator.',
  },
  'short-wait': {
    when: 'rivals',
    node: 'n4',
    say: 'n3 did not wait long enough for an OK, so both n3 and n4 have declared themselves coordinator.',
  },
  'two-leaders': {
    when: 'applies',
    rule: 'PI2',
    node: 'n3',
    afterMs: 2500,
    say: 'The partition has healed, but n3 and n5 both remain coordinators. Each replies to pings, so no election starts.',
  },
  'highest-returns': {
    when: 'applies',
    rule: 'CO1',
    node: 'n4',
    afterMs: 1200,
    say: 'n5 takes over from n4, even though n4 was healthy. This is how the Bully algorithm gets its name.',
  },
  overtaken: {
    when: 'applies',
    rule: 'CO1',
    node: 'n1',
    afterMs: 260,
    say: 'The COORDINATOR message from n4 arrives late, so n1 switches to n4 even though n5 is the coordinator.',
  },
  'answerer-dies': {
    when: 'seated',
    node: 'n3',
    afterMs: 530,
    say: 'The node that replied OK has crashed, so n3 holds a second election and wins.',
  },
  'original-crash': {
    when: 'seated',
    node: 'n4',
    afterMs: 500,
    say: 'n4 becomes the coordinator. It halted the other nodes first, so there were never two coordinators.',
  },
  'original-returns': {
    when: 'unseated',
    node: 'n4',
    afterMs: 2000,
    say: 'After restarting, n5 halts n4 first. As a result, n4 steps down before a new coordinator takes over.',
  },
  'original-joins': {
    when: 'applies',
    rule: 'CK3',
    node: 'n5',
    say: 'n2 is not in the NORMAL state, so n5 steps down and holds a full election to let n2 rejoin.',
  },
  'original-forgets': {
    when: 'applies',
    rule: 'NC5',
    node: 'n2',
    say: 'n2 has forgotten which node halted it, so it does not accept n4 as coordinator.',
  },
  'original-candidate-dies': {
    when: 'applies',
    rule: 'TO4',
    node: 'n3',
    say: 'n4 has crashed and left the nodes it had halted waiting. Now n3 times out and starts a new election.',
  },
  'original-slow': {
    when: 'rivals',
    node: 'n4',
    say: 'The Halt message from n4 is still in flight, so both n3 and n4 are acting as coordinator.',
  },
  'original-split': {
    when: 'applies',
    rule: 'CK2',
    node: 'n3',
    afterMs: 4000,
    say: 'The partition has healed and every node reports NORMAL, so n3 and n5 both remain coordinators indefinitely.',
  },
  tanenbaum: {
    when: 'applies',
    rule: 'WN1',
    node: '6',
    say: '6 gets no OK from 7, so it wins and announces itself with COORDINATOR.',
  },
  cs425: {
    when: 'applies',
    rule: 'WN1',
    node: '32',
    say: '32 gets no OK from 80, so it wins and announces itself with COORDINATOR.',
  },
};
