/** Titles and descriptions of the scenarios of all Paxos variants. */
import { leaseScenarioTexts } from './lease/scenarioTexts';

export const scenarioTexts: { readonly [key: string]: string } = {
  'preset.typical.title': 'Five competing proposers',
  'preset.typical.watch':
    'All five nodes propose at the same time. The highest ballot collects promises from a majority, the acceptors accept its value, and every node learns which node was chosen.',
  'preset.best.title': 'Single proposer',
  'preset.best.watch':
    'Only n5 makes a proposal. Its value is chosen after two round trips to a majority, and one more message informs the other nodes.',
  'preset.duel.title': 'Dueling proposers',
  'preset.duel.watch':
    'n1 and n2 both retry after 30 ms, or three message delays. Each new ballot preempts the other proposer just before it can finish. No value is ever chosen, but safety is not violated.',
  'preset.duel-ends.title': 'Dueling proposers with a longer timeout',
  'preset.duel-ends.watch':
    'Both proposers retry after 42 ms, or 4.2 message delays. One of them runs for more than two message delays without being preempted, and it is chosen.',
  'preset.bound.title': 'Adoption of an accepted value',
  'preset.bound.watch':
    'A majority accepts n1, but n1 crashes before it learns the result. When n5 proposes later, the Promise messages report n1 as the accepted value, so n5 must propose n1 instead of itself.',
  'preset.dead-leader.title': 'Crash of the chosen leader',
  'preset.dead-leader.watch':
    'n5 crashes after it is chosen. Any node that proposes later only learns that n5 was chosen. The decision is final, because consensus does not detect failures.',
  'preset.multi-typical.title': 'Multi-Paxos: leader failover',
  'preset.multi-typical.watch':
    'One node collects promises for all slots at once and becomes the leader. Each request then takes one round trip. When the leader crashes, the first node to time out takes over and keeps every chosen value.',
  'preset.multi-stable.title': 'Multi-Paxos: stable leader',
  'preset.multi-stable.watch':
    'n1 is already the leader. Each request is chosen after one round trip, using 4 Accept messages, 4 Accepted replies and 4 Chosen announcements.',
  'preset.multi-gap.title': 'Multi-Paxos: gap in the log',
  'preset.multi-gap.watch':
    'n1 proposes values for slots 1 and 2. The first proposal reaches no other node, and the second reaches only n2. As the next leader, n2 must re-propose the value for slot 2 and fill slot 1 with a no-op.',
  'preset.multi-impatient.title': 'Multi-Paxos: election timeout too short',
  'preset.multi-impatient.watch':
    'The leader sends a heartbeat every 50 ms, but followers time out after only 35 ms. One leader after another is replaced, even though none of them has failed.',
  'preset.multi-silent.title': 'Multi-Paxos: stale leader without Nacks',
  'preset.multi-silent.watch':
    'Nacks are turned off. n1 and one follower are partitioned from the rest, and n1 resends its proposal after the partition heals. The other nodes have promised a higher ballot and do not reply, so n1 believes it is still the leader until it hears from the new one.',
  'preset.multi-cut-off.title': 'Multi-Paxos: stale leader after a partition',
  'preset.multi-cut-off.watch':
    'n1 and n2 are partitioned from the rest. n1 believes it is still the leader but cannot get any value chosen, so its request is lost. The other three nodes elect a new leader and continue. After the partition heals, n2’s ballot is rejected as too low, n1 steps down, and the logs converge.',
  'preset.no-majority.title': 'Loss of quorum',
  'preset.no-majority.watch':
    'Three of the five nodes are down. The other two cannot form a quorum, so no value is chosen until a third node restarts.',
  ...leaseScenarioTexts,
};
