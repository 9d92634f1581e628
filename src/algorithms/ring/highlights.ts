/**
 * For each built-in ring scenario, the event that the scenario demonstrates and the caption shown
 * for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  'all-initiators': {
    when: 'applies',
    rule: 'CR5',
    say: 'Only ELECTION(5) has traveled all the way around the ring, so node 5 becomes the coordinator.',
  },
  ascending: {
    when: 'applies',
    rule: 'CR5',
    say: 'After just nine ELECTION messages, node 5 receives its own ID back and becomes the coordinator.',
  },
  descending: {
    when: 'applies',
    rule: 'CR5',
    say: 'After 15 ELECTION messages, node 5 finally receives its own ID back and becomes the coordinator.',
  },
  'broken-ring': {
    when: 'lost',
    node: '5',
    type: 'ELECTION',
    afterMs: 300,
    say: 'The ELECTION message is lost because node 5 is down. It is never resent, so no coordinator will be elected.',
  },
  'winner-crashes': {
    when: 'applies',
    rule: 'PA6',
    node: '1',
    say: 'Node 5 has crashed, but its ID has eliminated every other candidate. No node can win this election.',
  },
  'passive-initiators': {
    when: 'applies',
    rule: 'CR5',
    say: 'Node 4 becomes the coordinator. Although node 5 has a higher ID, it was never a candidate.',
  },
  'list-skips-crashed': {
    when: 'seated',
    node: '3',
    afterMs: 200,
    say: 'The crashed nodes were skipped. Among the nodes on the list, node 3 has the highest ID and becomes the coordinator.',
  },
  'concurrent-lists': {
    when: 'seated',
    node: '4',
    afterMs: 200,
    say: 'Both lists have returned to their initiators, and both elect node 4 as coordinator.',
  },
  'partitioned-ring': {
    when: 'rivals',
    node: '3',
    say: 'The partition has split the ring in two. Both node 3 and node 5 are acting as coordinator.',
  },
  'doubling-probes': {
    when: 'applies',
    rule: 'HS7',
    say: 'The PROBE from node 8 has circled the ring without meeting a higher ID, so node 8 becomes the coordinator.',
  },
  'temporary-ids': {
    when: 'applies',
    rule: 'PD6',
    say: 'Node 3 receives its temporary ID back. That ID belongs to node 8, so node 8 has won.',
  },
  coulouris: {
    when: 'applies',
    rule: 'CR5',
    say: '28 receives its own ID back after 11 ELECTION messages, and announces itself with ELECTED.',
  },
  'cs425-3': {
    when: 'applies',
    rule: 'CR5',
    say: 'It took three hops to reach 80, and six more for its ID to return. 80 wins.',
  },
  'cs425-6': {
    when: 'applies',
    rule: 'CR5',
    say: 'It took five hops to reach 80, and six more for its ID to return. This is the worst case for one initiator.',
  },
  'cs425-80': {
    when: 'applies',
    rule: 'CR5',
    say: '80 receives its own ID back after six hops. This is the best case for one initiator.',
  },
  'chang-roberts-best': {
    when: 'applies',
    rule: 'CR5',
    say: 'Every other ID was discarded after one hop, so 8 wins after 2n − 1 = 15 ELECTION messages.',
  },
  'chang-roberts-worst': {
    when: 'applies',
    rule: 'CR5',
    say: 'Every other ID traveled until it reached 8, so 8 wins after n(n + 1)/2 = 36 ELECTION messages.',
  },
  tanenbaum: {
    when: 'applies',
    rule: 'LI3',
    nth: 2,
    say: 'Both lists have returned with the same members, so both initiators announce 6.',
  },
};
