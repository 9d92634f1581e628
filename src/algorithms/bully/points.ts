/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  'leader-crashes': {
    when: 'seated',
    node: 'n4',
    afterMs: 500,
    say: 'Nobody above n4 is alive: n4 leads.',
  },
  'lowest-notices': {
    when: 'seated',
    node: 'n4',
    afterMs: 400,
    say: 'n4 leads: nobody above it is alive. That took 10 questions, 6 answers and 3 announcements.',
  },
  'second-notices': {
    when: 'seated',
    node: 'n4',
    afterMs: 400,
    say: 'n4 leads after three announcements: nobody with a higher number was left to ask.',
  },
  'slow-answer': {
    when: 'rivals',
    node: 'n4',
    say: 'The answer of n4 is still on its way: n3 and n4 both lead.',
  },
  'short-wait': {
    when: 'rivals',
    node: 'n4',
    say: 'n3 did not wait long enough for an answer: now n3 and n4 both say that they lead.',
  },
  'two-leaders': {
    when: 'applies',
    rule: 'PI2',
    node: 'n3',
    afterMs: 2500,
    say: 'The network is whole again. Each leader answers its followers, so nobody calls an election: n3 and n5 both lead.',
  },
  'highest-returns': {
    when: 'applies',
    rule: 'CO1',
    node: 'n4',
    afterMs: 1200,
    say: 'n4 was in good health and has to go: n5 leads. This is the bully.',
  },
  overtaken: {
    when: 'applies',
    rule: 'CO1',
    node: 'n1',
    afterMs: 260,
    say: 'The word of n4 comes late: n1 turns to n4, though n5 leads.',
  },
  'answerer-dies': {
    when: 'seated',
    node: 'n3',
    afterMs: 530,
    say: 'The one that answered is dead. n3 has asked again, and leads.',
  },
  'original-crash': {
    when: 'seated',
    node: 'n4',
    afterMs: 500,
    say: 'n4 leads. All others had stopped first, so there were never two.',
  },
  'original-returns': {
    when: 'unseated',
    node: 'n4',
    afterMs: 2000,
    say: 'n5 is back and halts n4 first: n4 steps down before anybody else leads.',
  },
  'original-joins': {
    when: 'applies',
    rule: 'CK3',
    node: 'n5',
    say: 'n2 is not normal yet, so n5 steps down and holds a whole election for its sake.',
  },
  'original-forgets': {
    when: 'applies',
    rule: 'NC5',
    node: 'n2',
    say: 'n2 no longer knows who halted it, so it does not accept n4.',
  },
  'original-candidate-dies': {
    when: 'applies',
    rule: 'TO4',
    node: 'n3',
    say: 'n4 is dead, and whoever it halted stood still. Now n3 begins again.',
  },
  'original-slow': {
    when: 'rivals',
    node: 'n4',
    say: 'n4 leads, and its word has not reached n3: n3 and n4 both lead.',
  },
  'original-split': {
    when: 'applies',
    rule: 'CK2',
    node: 'n3',
    afterMs: 4000,
    say: 'The network is whole again and all say that they are normal: n3 and n5 both lead, for ever.',
  },
};
