/**
 * The English labels and help texts of the ring elections. Step captions are in the rule tables.
 */

const labels = {
  'role.idle': 'non-participant',
  'role.running': 'candidate',
  'role.outbid': 'relay',
  'role.follower': 'follower',
  'role.leader': 'leader',
  'word.election': 'Best so far',
  'word.list': 'Nodes so far',
  'word.probe': 'Who beats',
  'word.first': 'I represent',
  'word.second': 'Neighbor has',
  'word.reply': 'Keep going',
  'word.elected': 'Leader is',
  'word.ack': 'Got it',
  'word.ping': 'Alive?',
  'word.pong': 'Alive',
  'wait.ping': 'ping timer',
  'wait.pingWait': 'ping timeout',
  'wait.ackWait': 'ACK timeout',
  'wait.restart': 'election timeout',
  'until.pingWait': 'ping timeout',
  'round.forwards_one': 'forwards ID {{id}}',
  'round.forwards_other': 'forward ID {{id}}',
  'round.replaces_one': 'replaces ID {{id}} with its own',
  'round.replaces_other': 'replace ID {{id}} with their own',
  'round.discards_one': 'discards ID {{id}}',
  'round.discards_other': 'discard ID {{id}}',
  'round.adds_one': 'adds itself to the list started by {{initiator}} and sends it to {{next}}',
  'round.adds_other': 'add themselves to the list started by {{initiator}} and send it to {{next}}',
  'round.announces_one': 'gets its list back and announces {{leader}} as the coordinator',
  'round.announces_other': 'get their lists back and announce {{leader}} as the coordinator',
  'round.passesOn_one': 'forwards COORDINATOR({{leader}}) to {{next}}',
  'round.passesOn_other': 'forward COORDINATOR({{leader}}) to {{next}}',
  'round.completes_one': 'gets its announcement back',
  'round.completes_other': 'get their announcements back',
  'round.skips_one': 'gets no ACK from {{silent}} and tries {{next}} instead',
  'round.skips_other': 'get no ACK from {{silent}} and try {{next}} instead',
  'round.acknowledged_one': 'receives an ACK from {{peers}}',
  'round.acknowledged_other': 'receive an ACK from {{peers}}',
  'ring.id': 'node ID',
  'ring.standsFor': 'temporary ID',
};

const roleChangeReasons = {
  'why.started': 'it has just started',
  'why.returned': 'it restarted and does not know the coordinator',
  'why.suspects': 'it suspects that the coordinator has crashed',
  'why.noResult': 'no coordinator was elected in time',
  'why.asked': 'it received an election message',
  'why.better': 'another ID outranks its own',
  'why.passive': 'it is not an initiator, so it only forwards messages',
  'why.waits': 'it is not an initiator',
  'why.ownId': 'its own ID traveled all the way around the ring',
  'why.idReturned': 'its temporary ID traveled all the way around the ring',
  'why.best': 'it has the winning ID on the list',
  'why.counted': 'another node has the winning ID on the list',
  'why.announced': 'the election result was announced',
  'why.alone': 'no other node acknowledged its message',
  'why.top.max': 'it has the highest ID',
  'why.top.min': 'it has the lowest ID',
  'why.won.max': 'it had the highest ID among the candidates',
  'why.won.min': 'it had the lowest ID among the candidates',
  'why.seated': 'the scenario starts with a coordinator in place',
};

/** Explanations of why some nodes never learn of the leader. */
const strandedTexts = {
  'stranded.gap':
    '{{leader}} is the leader, but the ring is broken at {{gap}}. Until that node restarts, {{others}} cannot complete an election.',
  'stranded.torn':
    '{{leader}} is the leader, but the ring is partitioned. Until it heals and a new election starts, {{others}} will have no leader.',
  'stranded.one':
    '{{leader}} is the leader, but {{others}} does not know that. Its election has stalled and will not be retried.',
  'stranded.many':
    '{{leader}} is the leader, but {{others}} do not know that. Their election has stalled and will not be retried.',
};

const helpTexts = {
  'variant.chang-roberts': 'Chang-Roberts',
  'variant.passive': 'Chang-Roberts (passive)',
  'variant.list': 'Circulating list',
  'variant.hirschberg-sinclair': 'Hirschberg-Sinclair (bidirectional)',
  'variant.peterson': 'Peterson',
  'param.winner.label': 'Winner',
  'param.winner': 'Whether the highest or the lowest ID wins the election.',
  'param.winner.max': 'highest ID',
  'param.winner.min': 'lowest ID',
  'param.initiators.label': 'Initiators',
  'param.initiators':
    'Which nodes initiate an election at startup: all nodes, only the selected nodes, or none until a coordinator failure is suspected.',
  'param.initiators.all': 'all nodes',
  'param.initiators.detector': 'none at startup',
  'param.placement.label': 'Order of IDs',
  'param.placement':
    'How the IDs are arranged around the ring: in the order the nodes are listed, or in a random order determined by the seed.',
  'param.placement.given': 'as listed',
  'param.placement.random': 'random',
  'param.ackWaitMs.label': 'ACK timeout',
  'param.ackWaitMs':
    'How long a node waits for an ACK before it skips its successor. When this is off, messages are not acknowledged and a crashed node breaks the ring.',
  'param.restartMs.label': 'Election retry timeout',
  'param.restartMs':
    'How long an initiator waits for a result before it starts a new election. When this is off, a lost message goes undetected.',
  'param.pingEveryMs.label': 'Ping interval',
  'param.pingEveryMs': 'How often each follower pings the coordinator.',
  'param.pingWaitMs.label': 'Ping timeout',
  'param.pingWaitMs':
    'How long a follower waits for a PONG before it suspects that the coordinator has crashed.',
  'column.swallowed': 'Last discarded',
  'var.id': 'The node’s name. This is the only state that must survive a crash.',
  'var.status':
    'idle: not a participant, and no coordinator is known. running: a candidate in the election. outbid: only relays messages. settled: knows the coordinator.',
  'var.leader':
    'The current coordinator, as far as this node knows. Empty while it is a participant in an election.',
  'var.swallowed': 'The last ID that this node discarded.',
  'var.unacked': 'The messages sent by this node that have not been acknowledged yet.',
  'var.awaitingPong': 'True while the node is waiting for the coordinator to reply to a PING.',
  'var.bids':
    'The number of elections this node has initiated since it last started up. Only the simulator uses this counter.',
  'var.members': 'The nodes that were on the list when the coordinator was chosen.',
  'var.phase':
    'The number of phases this node has survived. Each phase probes twice as far as the previous one.',
  'var.answered': 'The directions from which a REPLY has arrived in this phase.',
  'var.tid':
    'The node’s temporary ID. It starts as the node’s own ID and is later replaced by an ID that outranks it.',
  'var.ntid': 'The first ID that this node received in the current phase.',
};

const scenarioTexts = {
  'preset.all-initiators.title': 'Chang-Roberts: all nodes as initiators',
  'preset.all-initiators.watch':
    'All five nodes send their IDs. Each node discards any ID lower than its own, so only ELECTION(5) travels all the way around the ring. When it returns, node 5 becomes the coordinator and sends ELECTED around the ring.',
  'preset.ascending.title': 'Best case: 2n - 1 messages',
  'preset.ascending.watch':
    'The IDs increase around the ring, so every ID except the highest is discarded after one hop. With 5 nodes, the election takes 9 ELECTION messages and 5 ELECTED messages.',
  'preset.descending.title': 'Worst case: n(n + 1) / 2 messages',
  'preset.descending.watch':
    'The IDs decrease around the ring, so every ID travels until it reaches the node with the highest ID. With 5 nodes, the election takes 15 ELECTION messages and 5 ELECTED messages.',
  'preset.broken-ring.title': 'Ring broken by a crash',
  'preset.broken-ring.watch':
    'The coordinator, node 5, crashes, and node 1 starts an election. The ELECTION message is lost when it is forwarded to node 5. Without acknowledgments, nodes cannot skip a crashed successor, so no coordinator is ever elected. Bully makes the opposite trade-off: it risks having two coordinators rather than none.',
  'preset.winner-crashes.title': 'Crash of the would-be winner',
  'preset.winner-crashes.watch':
    'With acknowledgments, the ring can skip crashed nodes. However, node 5 crashes while its ID is still circulating. That ID eliminates every other candidate, so no node can win. Two seconds later the initiator, node 1, times out and starts a new election.',
  'preset.passive-initiators.title': 'Passive variant with two initiators',
  'preset.passive-initiators.watch':
    'Nodes 2 and 4 initiate the election, and the other nodes only forward messages. The initiator with the higher ID, node 4, wins. Although node 5 is alive and has the highest ID, it is never a candidate.',
  'preset.list-skips-crashed.title': 'Circulating list with crashed nodes',
  'preset.list-skips-crashed.watch':
    'Nodes 4 and 5 have crashed, and node 1 sends a list around the ring. After waiting 50 ms for an ACK from node 4 and another 50 ms for node 5, node 3 skips both and forwards the list to node 1. The list contains nodes 1, 2 and 3, so node 3 becomes the coordinator.',
  'preset.concurrent-lists.title': 'Two concurrent elections',
  'preset.concurrent-lists.watch':
    'Nodes 1 and 3 detect at the same time that node 5 has crashed. Two lists circulate and elect the same coordinator. This doubles the number of messages but does no harm.',
  'preset.partitioned-ring.title': 'Split brain in a partitioned ring',
  'preset.partitioned-ring.watch':
    'The network is partitioned. The nodes that are cut off from the coordinator skip the unreachable nodes, form a smaller ring and elect a coordinator of their own. Each side now has a coordinator and is unaware of the other.',
  'preset.doubling-probes.title': 'Hirschberg-Sinclair: doubling the probe distance',
  'preset.doubling-probes.watch':
    'Every node probes its two neighbors. A node that sees a higher ID drops out and becomes a relay. The remaining candidates probe two hops away, then four, so only a few are left by the time probes travel a long way.',
  'preset.temporary-ids.title': 'Peterson: O(n log n) messages on a one-way ring',
  'preset.temporary-ids.watch':
    'Each candidate compares the previous candidate’s ID with its own ID and with the ID before that. Only local maxima advance to the next phase. Eventually one node receives its temporary ID back and announces the winner: the node that this ID originally belonged to.',
};

/**
 * The algorithms' assumptions and their deviations from the sources. The README has the details.
 */
const aboutTexts = {
  'about.assumes.1':
    'Every message is eventually delivered, and no node crashes during an election. Message delays do not need to be bounded.',
  'about.assumes.2': 'Every node has a unique ID. Nodes do not need to know the size of the ring.',
  'about.differs.1':
    'The algorithms do not specify a failure detector. Here, each follower pings the coordinator directly and suspects it after one missed reply.',
  'about.differs.2':
    'Chang-Roberts can optionally use acknowledgments to skip crashed nodes, and the circulating list does so by default. Each message then carries a unique tag, and no node forwards the same message twice. Otherwise, every late ACK would create a duplicate.',
  'about.differs.restart':
    'A node that restarts initiates an election immediately, because it has no other way to find the coordinator.',
  'about.differs.passive':
    'The specification ends as soon as the winner knows that it has won. Here, the winner also announces the result, and announces it again whenever it receives a losing ID.',
  'about.differs.list':
    'A node discards another initiator’s list if it is already on that list. The initiator has been skipped, so the list would otherwise circulate forever.',
  'about.differs.hirschberg-sinclair':
    'Messages carry their direction of travel so that a two-node ring works. A non-participant becomes a candidate when it receives a PROBE with an ID that it outranks.',
  'about.differs.peterson':
    'The election ends as in the equivalent algorithm by Dolev, Klawe and Rodeh: the node that discovers the winning ID announces it. A non-participant joins the election when it receives its first message.',
};

/** All English texts of the ring elections, by translation key. */
export const ringEnglishTexts: { readonly [key: string]: string } = {
  toWin: 'The winner is known once a message has gone all the way around the ring.',
  ...labels,
  ...roleChangeReasons,
  ...strandedTexts,
  ...helpTexts,
  ...scenarioTexts,
  ...aboutTexts,
};
