/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  typical: {
    when: 'seated',
    node: 'n5',
    afterMs: 1000,
    say: 'The session of n4 has run out and its place with it: n5 leads.',
  },
  best: {
    when: 'seated',
    node: 'n5',
    afterMs: 1000,
    say: 'n4 gave its place up, so n5 leads a few messages later.',
  },
  worst: {
    when: 'seated',
    node: 'n4',
    afterMs: 3000,
    say: 'The old sessions have finally expired, and n4 leads again with a new session.',
  },
  'mid-queue': {
    when: 'applies',
    rule: 'EL2',
    node: 'n1',
    afterMs: 1000,
    say: 'Only n1 was told. It is not first, and watches the next one before it: n4 leads on.',
  },
  herd: {
    when: 'seated',
    node: 'n7',
    afterMs: 1000,
    say: 'All were woken, though only one can lead: n7 leads.',
  },
  pause: {
    when: 'rivals',
    node: 'n5',
    say: 'n4 slept through the end of its session: n5 leads, and n4 still believes that it leads.',
  },
  stubborn: {
    when: 'rivals',
    node: 'n5',
    say: 'n4 is cut off, and its place was given away: n5 takes the lead beside it.',
  },
  drift: {
    when: 'rivals',
    node: 'n5',
    say: 'By its slow clock n4 still has time, but n5 takes the lead beside it.',
  },
  'store-leader': {
    when: 'applies',
    rule: 'EL1',
    node: 'n3',
    afterMs: 2000,
    say: 'The servers have a new leader and no session has run out: n3 leads on.',
  },
  'expiry-saved': {
    when: 'applies',
    rule: 'LE1',
    node: 's2',
    afterMs: 2400,
    say: 's2 is the head of the servers now and begins to count anew, even for n3, which is dead.',
  },
  moved: {
    when: 'applies',
    rule: 'WR3',
    node: 's3',
    say: 'An old write comes over a connection that is no longer used: s3 drops it.',
  },
  'lost-create': {
    when: 'applies',
    rule: 'VO3',
    node: 'n1',
    say: 'n1 finds its own mark in the queue and does not ask for a second place.',
  },
  'cut-off-server': {
    when: 'rivals',
    node: 'n2',
    say: 'The server of n3 is cut off and answers it all the same: n2 and n3 both lead.',
  },
  'hard-times': {
    when: 'seated',
    node: 'n3',
    afterMs: 6500,
    say: 'Many faults later it is as ever: the smallest node is that of n3, so n3 leads.',
  },
};
