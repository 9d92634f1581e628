/**
 * Defines, for each ZooKeeper FLE scenario, the event that the scenario demonstrates and the
 * caption shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'seated',
    node: 'n4',
    afterMs: 300,
    say: 'n4 becomes the leader only after a quorum has synchronized with its log.',
  },
  best: {
    when: 'seated',
    node: 'n5',
    say: 'Every server voted for n5 and a quorum has synchronized with it, so n5 is the leader.',
  },
  'longest-log': {
    when: 'seated',
    node: 'n2',
    say: 'n2 is the leader even though three servers have higher IDs, because its log is more recent.',
  },
  'late-joiner': {
    when: 'applies',
    rule: 'UD1',
    node: 'n5',
    say: 'n5 has the highest ID, but it joins without a new election, and n4 is still the leader.',
  },
  'elected-dies': {
    when: 'applies',
    rule: 'CL3',
    say: 'The servers elected n5, which is down. After five refused connection attempts, they start a new election.',
  },
  hasty: {
    when: 'applies',
    rule: 'AE2',
    node: 'n3',
    say: 'n3 was elected too early. It sees that n1’s log is ahead of its own and closes the connection.',
  },
  'cut-off': {
    when: 'applies',
    rule: 'NL1',
    node: 'n5',
    afterMs: 3000,
    say: 'n4 is the leader, so n5 adopts its log and discards the uncommitted transaction.',
  },
  forgetful: {
    when: 'seated',
    node: 'n1',
    afterMs: 420,
    say: 'n1 is the leader, but a committed transaction has been lost because a disk was wiped.',
  },
  'majority-lost': {
    when: 'seated',
    node: 'n4',
    afterMs: 5000,
    say: 'A third server has restarted, which restores the quorum. Now n4 is the leader.',
  },
  'by-zxid': {
    when: 'seated',
    node: '3',
    say: 'Servers 2 and 3 have the newest zxid. The higher server ID breaks the tie, so 3 wins.',
  },
};
