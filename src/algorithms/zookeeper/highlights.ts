/**
 * Defines, for each ZooKeeper recipe scenario, the event that the scenario demonstrates and the
 * caption shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'seated',
    node: 'n5',
    afterMs: 1000,
    say: 'n4’s session has expired and its znode has been deleted, so n5 is the leader.',
  },
  best: {
    when: 'seated',
    node: 'n5',
    afterMs: 1000,
    say: 'n4 resigned, so n5 becomes the leader only a few messages later.',
  },
  worst: {
    when: 'seated',
    node: 'n4',
    afterMs: 3000,
    say: 'The old sessions have finally expired, and n4 is the leader again, with a new session.',
  },
  'mid-queue': {
    when: 'applies',
    rule: 'EL2',
    node: 'n1',
    afterMs: 1000,
    say: 'Only n1 was notified, and it now watches its new predecessor. Meanwhile, n4 is still the leader.',
  },
  herd: {
    when: 'seated',
    node: 'n7',
    afterMs: 1000,
    say: 'Every waiting candidate was notified, but only n7 becomes the leader.',
  },
  pause: {
    when: 'rivals',
    node: 'n5',
    say: 'n4’s session expired during the pause. Now n5 is the leader, but n4 still believes it is the leader.',
  },
  stubborn: {
    when: 'rivals',
    node: 'n5',
    say: 'n4 is partitioned and its session has expired, so n5 takes over before n4 has stepped down.',
  },
  drift: {
    when: 'rivals',
    node: 'n5',
    say: 'Because n4’s clock is slow, n5 takes over before n4 has stepped down.',
  },
  'store-leader': {
    when: 'applies',
    rule: 'EL1',
    node: 'n3',
    afterMs: 2000,
    say: 'The ensemble has a new leader and no session has expired, so n3 is still the leader.',
  },
  'expiry-saved': {
    when: 'applies',
    rule: 'LE1',
    node: 's2',
    afterMs: 2400,
    say: 's2 becomes the ensemble leader and resets every session timeout, even for n3, which is down.',
  },
  moved: {
    when: 'applies',
    rule: 'WR3',
    node: 's3',
    say: 's3 drops a delayed write, because the client has since moved to another connection.',
  },
  'lost-create': {
    when: 'applies',
    rule: 'VO3',
    node: 'n1',
    say: 'n1 finds its GUID in the queue, so it does not create a second znode.',
  },
  'cut-off-server': {
    when: 'rivals',
    node: 'n2',
    say: 'n3’s server is partitioned but still answers pings, so n2 and n3 both believe they are the leader.',
  },
  'hard-times': {
    when: 'seated',
    node: 'n3',
    afterMs: 6500,
    say: 'After all these faults, the same rule applies. The first znode in the queue belongs to n3, so n3 is the leader.',
  },
};
