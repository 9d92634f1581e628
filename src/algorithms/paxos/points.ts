/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  typical: {
    when: 'applies',
    rule: 'CH1',
    node: 'n5',
    say: 'A majority has accepted n5: it is chosen, so n5 leads.',
  },
  best: {
    when: 'applies',
    rule: 'CH1',
    node: 'n5',
    say: 'Two round trips, and n5 is chosen: n5 leads.',
  },
  duel: {
    when: 'applies',
    rule: 'AC2',
    node: 'n2',
    say: 'n2 has promised ballot 2 and refuses ballot 1 of n1, which already tries again with 4. So it goes on: nobody leads.',
  },
  'duel-ends': {
    when: 'seated',
    node: 'n1',
    say: 'A little more patience was enough: n1 is chosen, so n1 leads.',
  },
  bound: {
    when: 'applies',
    rule: 'PM3',
    node: 'n5',
    say: 'n1 may have been chosen already, so n5 must propose n1 instead of itself.',
  },
  'dead-leader': {
    when: 'applies',
    rule: 'CH1',
    node: 'n1',
    afterMs: 400,
    say: 'n5 was chosen, so it is chosen again, although n5 is dead.',
  },
  'no-majority': {
    when: 'seated',
    node: 'n1',
    afterMs: 2000,
    say: 'A third node is back, and three of five are a majority: n1 leads.',
  },
  'multi-typical': {
    when: 'seated',
    node: 'n1',
    afterMs: 1000,
    say: 'A majority has promised to follow n1: it leads now, and has every entry that was decided before.',
  },
  'multi-stable': {
    when: 'applies',
    rule: 'MAD2',
    node: 'n1',
    say: 'n1 leads already, so one round trip was enough: the request is chosen.',
  },
  'multi-gap': {
    when: 'applies',
    rule: 'MPM3',
    node: 'n2',
    say: 'n2 leads. It proposes slot 2 again, and fills slot 1 with a no-op.',
  },
  'multi-impatient': {
    when: 'unseated',
    node: 'n3',
    say: 'The others were not patient enough: n3 steps down, though it never failed.',
  },
  'multi-cut-off': {
    when: 'applies',
    rule: 'MNK2',
    node: 'n2',
    afterMs: 2000,
    say: 'n2 asked with a ballot that is too low and is refused: n3 leads on.',
  },
  'multi-silent': {
    when: 'applies',
    rule: 'MAC3',
    afterMs: 995,
    say: 'n3 has promised a higher ballot, and does not even answer n1.',
  },
  'lease-typical': {
    when: 'seated',
    node: 'n4',
    afterMs: 3000,
    say: 'n5 is dead, and its lease had to run out first: now n4 leads.',
  },
  'lease-best': {
    when: 'seated',
    node: 'n1',
    say: 'Two round trips, and n1 holds the lease: n1 leads.',
  },
  'lease-worst': {
    when: 'seated',
    node: 'n3',
    afterMs: 2000,
    say: 'The restarted acceptors were silent for 10 seconds. Now n3 leads, and never did two.',
  },
  'lease-too-short': {
    when: 'applies',
    rule: 'LLE1',
    node: 'n1',
    say: 'The lease has run out before it could be used: nobody leads.',
  },
  'lease-release': {
    when: 'seated',
    node: 'n3',
    afterMs: 2500,
    say: 'n1 gave the lease back, so nobody had to wait 7 seconds: n3 takes the lead.',
  },
  'lease-amnesia': {
    when: 'rivals',
    node: 'n3',
    say: 'n2 and n3 forgot that they had lent the lease, and lent it again: n1 and n3 both lead.',
  },
  'lease-drift': {
    when: 'rivals',
    node: 'n3',
    say: 'By the slow clock of n1 its lease still runs: n1 and n3 both lead.',
  },
  'lease-pause': {
    when: 'rivals',
    node: 'n3',
    say: 'n1 is paused and does not see that its lease is over: n1 and n3 both believe that they lead.',
  },
  'lease-late-answer': {
    when: 'rivals',
    node: 'n1',
    say: 'n3 has forgotten its promise and accepted an old proposal: n1 and n5 both lead.',
  },
};
