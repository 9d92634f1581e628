/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  typical: {
    when: 'seated',
    node: 'n2',
    afterMs: 5000,
    say: 'The lease of n1 has run out, and only the next in line was woken: n2 leads.',
  },
  best: {
    when: 'seated',
    node: 'n2',
    afterMs: 5000,
    say: 'n1 resigned, so nothing had to run out: n2 leads.',
  },
  worst: {
    when: 'applies',
    rule: 'SV2',
    afterMs: 9000,
    say: 'The store has a new leader, and every lease its full time again: everybody waits twice.',
  },
  pause: {
    when: 'rivals',
    node: 'n2',
    say: 'n1 sleeps through the end of its lease: n1 and n2 both believe that they lead.',
  },
  'mid-queue': {
    when: 'applies',
    rule: 'EL4',
    node: 'n3',
    afterMs: 5000,
    say: 'Only n3 was woken. Another key is still before its own: n1 leads on.',
  },
  'cut-off': {
    when: 'rivals',
    node: 'n2',
    say: 'n1 counts its lease from the last answer and looks once a second: n2 takes the lead beside it.',
  },
  'store-cut': {
    when: 'unseated',
    node: 'n1',
    say: 'The store has no majority and renews nothing: n1 steps down.',
  },
  proclaim: {
    when: 'applies',
    rule: 'PR2',
    node: 'n1',
    say: 'The key of n1 has a new value, and nobody else moves: n1 leads on.',
  },
  'stale-store': {
    when: 'applies',
    rule: 'SV5',
    node: 's3',
    afterMs: 5100,
    say: 's3 takes the request, but it is cut off from the other servers: it can never commit it.',
  },
  'just-too-late': {
    when: 'applies',
    rule: 'SE4',
    node: 'n1',
    say: 'n1 woke too late: its lease is over, and its keep-alive fails.',
  },
  fenced: {
    when: 'applies',
    rule: 'PR3',
    node: 'n1',
    say: 'The store refused the write of n1. Only now n1 notices, and stops leading.',
  },
  drift: {
    when: 'rivals',
    afterMs: 5000,
    say: 'n2 slept through the end of its own lease: n2 and n3 both believe that they lead.',
  },
  'own-key': {
    when: 'applies',
    rule: 'EL5',
    node: 'n2',
    say: 'n2 looks before it leads: its own key is gone, so n2 begins anew and n3 leads.',
  },
  'split-vote': {
    when: 'applies',
    rule: 'raft:RVR4',
    nth: 3,
    say: 'All three servers have voted for themselves: the store has no leader, so nobody leads.',
  },
  'left-behind': {
    when: 'applies',
    rule: 'raft:RV1',
    say: 's1 asks for votes in a term that the others are past: s2 refuses.',
  },
  'written-before': {
    when: 'applies',
    rule: 'raft:C1',
    node: 's1',
    afterMs: 4300,
    say: 's1 commits the request of n3 at last, together with an entry of its own term.',
  },
  'all-restart': {
    when: 'applies',
    rule: 'raft:C1',
    node: 's3',
    afterMs: 6000,
    say: 'The store has read its log again, and everything is back: n1 leads on.',
  },
  'stuck-disk': {
    when: 'seated',
    node: 'n2',
    afterMs: 5200,
    say: 's3 hangs on its stuck disk, so s2 has taken its place as the head of the servers. n2 leads at last.',
  },
  'pre-vote': {
    when: 'applies',
    rule: 'raft:PV3',
    say: 's3 only asks whether it would be elected: its log is too old, so it is refused.',
  },
};
