/**
 * English texts for the glossary, loaded with it. Each term has a name, a short definition and an
 * optional source. `glossaryPhrases` lists the phrases that link to each term.
 */
export const glossaryTexts = {
  'glossary.title': 'Glossary',
  'glossary.all': 'All terms',
  'glossary.close': 'Close',
  'glossary.find': 'Search terms',
  'glossary.none': 'No matching terms.',
  'glossary.source': 'Source: {{source}}',

  'term.answerWindow.name': 'answer timeout',
  'term.answerWindow.text':
    'How long a node waits for an OK from any higher-ranked node. If none arrives in time, the node declares itself the coordinator. A timeout that is too short can produce two coordinators.',
  'term.answerWindow.source': 'Garcia-Molina 1982, the Bully algorithm',

  'term.availability.name': 'availability',
  'term.availability.text':
    'The guarantee that every request to a running node eventually gets a response that is not an error. In operations, the word also means the fraction of time that a service is usable.',
  'term.availability.source': 'Gilbert and Lynch 2002',

  'term.ballot.name': 'ballot',
  'term.ballot.text':
    'A numbered attempt to get a value or a leader accepted. Once an acceptor has promised to honor a ballot, it rejects all lower ones.',
  'term.ballot.source': 'Lamport 1998, The Part-Time Parliament',

  'term.step.name': 'step',
  'term.step.text':
    'One thing that happens in a run, such as a fault, a timeout or the votes for a candidate. A step groups neighboring events in which nodes do the same, and skips routine messages.',

  'term.belief.name': 'belief',
  'term.belief.text':
    'A node’s view of who the current leader is. Different nodes can hold different beliefs, and a belief can be out of date.',

  'term.candidate.name': 'candidate',
  'term.candidate.text':
    'A node that is trying to become the leader, for example by requesting votes from the other nodes.',
  'term.candidate.source': 'Raft, section 5.1',

  'term.cap.name': 'CAP theorem',
  'term.cap.text':
    'During a network partition (P), a replicated system cannot provide both strong consistency (C) and availability (A). It must either leave some requests unanswered or risk returning stale data.',
  'term.cap.source': 'Brewer 2000; Gilbert and Lynch 2002',

  'term.claim.name': 'leadership claim',
  'term.claim.text':
    'A node claims leadership when it believes it is the leader, whether or not enough other nodes agree.',

  'term.clockDrift.name': 'clock drift',
  'term.clockDrift.text':
    'The difference between the rates of two clocks. Timeouts expire early on a fast clock and late on a slow one.',

  'term.commit.name': 'commit',
  'term.commit.text':
    'A log entry is committed once it is guaranteed never to be lost: a majority has stored it, and every future leader will have it.',
  'term.commit.source': 'Raft, sections 5.3 and 5.4',

  'term.consensus.name': 'consensus',
  'term.consensus.text':
    'The problem of getting nodes to agree on one of the proposed values despite failures. It requires agreement, validity and termination. Electing a leader is a special case, in which the value is the leader’s identity.',
  'term.consensus.source': 'Pease, Shostak and Lamport 1980',

  'term.coordinator.name': 'coordinator',
  'term.coordinator.text':
    'Another name for the leader, used in the Bully and ring algorithms. In Bully, the winner of an election announces itself with a COORDINATOR message.',
  'term.coordinator.source': 'Garcia-Molina 1982',

  'term.crash.name': 'crash',
  'term.crash.text':
    'A failure in which a node stops and loses all state that is not on its disk. The node cannot send or receive messages until it restarts.',

  'term.disk.name': 'disk',
  'term.disk.text':
    'A node’s stable storage. Data on disk survives a crash, while data in memory is lost. A node waits for each disk write to complete.',

  'term.election.name': 'election',
  'term.election.text': 'The process of choosing a leader. An election can take several rounds.',

  'term.electionRestriction.name': 'election restriction',
  'term.electionRestriction.text':
    'In Raft, a node votes only for a candidate whose log is at least as up to date as its own. The log with the higher last term is more up to date. If the last terms are equal, the longer log is more up to date.',
  'term.electionRestriction.source': 'Raft, section 5.4.1',

  'term.electionTimeout.name': 'election timeout',
  'term.electionTimeout.text':
    'How long a follower waits for a message from the leader before it starts an election. The timeout is randomized so that followers rarely become candidates at the same time.',
  'term.electionTimeout.source': 'Raft, section 5.2',

  'term.entry.name': 'log entry',
  'term.entry.text':
    'One command in a log, stored with the term in which the leader received it. An entry’s position in the log is its index.',
  'term.entry.source': 'Raft, section 5.3',

  'term.ephemeral.name': 'ephemeral znode',
  'term.ephemeral.text':
    'A znode that ZooKeeper deletes automatically when the session of the client that created it ends.',
  'term.ephemeral.source': 'Hunt et al. 2010, section 2.1',

  'term.epoch.name': 'epoch',
  'term.epoch.text':
    'ZooKeeper’s equivalent of a Raft term. Each new leader uses a higher epoch, so that messages from earlier leaders can be recognized and rejected.',
  'term.epoch.source': 'ZooKeeper, Zab protocol',

  'term.event.name': 'event',
  'term.event.text':
    'A single step of the simulation, such as a message arriving, a timer firing or a node crashing. A run is a sequence of events.',

  'term.eventualConsistency.name': 'eventual consistency',
  'term.eventualConsistency.text':
    'The guarantee that all replicas converge to the same value once writes stop. Until then, a read may return a stale value.',
  'term.eventualConsistency.source': 'Vogels 2009, Eventually Consistent',

  'term.failover.name': 'failover',
  'term.failover.text':
    'The replacement of a failed leader by another node. Failover time includes both detecting the failure and electing the new leader.',

  'term.failureDetector.name': 'failure detector',
  'term.failureDetector.text':
    'The mechanism by which a node suspects that another node has crashed, usually because a timeout expired without a message. It can be wrong, because a slow node looks the same as a crashed one.',
  'term.failureDetector.source': 'Chandra and Toueg 1996',

  'term.fencingToken.name': 'fencing token',
  'term.fencingToken.text':
    'A number that increases with each new leader and accompanies the leader’s requests. A service rejects any token lower than the highest it has seen, which shuts out stale leaders. This check is called fencing.',
  'term.fencingToken.source': 'Kleppmann 2016',

  'term.flp.name': 'FLP result',
  'term.flp.text':
    'In an asynchronous system, no deterministic consensus algorithm can guarantee termination if even one node may crash. If a majority stays up, partial synchrony, the leader detector Ω or randomization gets around this.',
  'term.flp.source': 'Fischer, Lynch and Paterson 1985',

  'term.follower.name': 'follower',
  'term.follower.text':
    'A node that accepts another node as the leader, or is waiting for a leader to contact it.',
  'term.follower.source': 'Raft, section 5.1',

  'term.heal.name': 'heal',
  'term.heal.text': 'To restore all network links in both directions, which ends any partition.',

  'term.heartbeat.name': 'heartbeat',
  'term.heartbeat.text':
    'A short message that a leader sends periodically to show that it is still running. A follower that stops receiving heartbeats starts an election.',
  'term.heartbeat.source': 'Raft, section 5.2',

  'term.leader.name': 'leader',
  'term.leader.text':
    'The node that makes decisions on behalf of the cluster. An election algorithm aims to have exactly one, but a replaced leader may still believe that it leads.',

  'term.lease.name': 'lease',
  'term.lease.text':
    'The right to be the leader for a limited time. A lease expires unless its holder renews it. It is safe only if the clocks involved run at nearly the same rate.',
  'term.lease.source': 'Gray and Cheriton 1989',

  'term.link.name': 'network link',
  'term.link.text':
    'The channel that carries messages from one node to another. Each direction can fail independently.',

  'term.liveness.name': 'liveness',
  'term.liveness.text':
    'A liveness property states that something good eventually happens. For example, a leader is eventually elected.',
  'term.liveness.source': 'Lamport 1977',

  'term.log.name': 'log',
  'term.log.text':
    'The ordered sequence of commands that a node has stored. In Raft, a node whose log is missing a committed entry cannot win an election.',
  'term.log.source': 'Raft, section 5.3',

  'term.lost.name': 'lost message',
  'term.lost.text':
    'A message that never arrives. The sender is not notified and can only observe that there is no reply.',

  'term.majority.name': 'majority',
  'term.majority.text':
    'More than half of all nodes, including those that are down. Any two majorities overlap, so two candidates cannot both win a majority in the same term.',

  'term.message.name': 'message',
  'term.message.text':
    'Data that one node sends to another over the network. A message takes time to arrive and can be lost, duplicated or reordered.',

  'term.messageComplexity.name': 'message complexity',
  'term.messageComplexity.text':
    'The number of messages that an algorithm sends, as a function of the number of nodes, n. For example, a Bully election takes O(n²) messages in the worst case.',

  'term.node.name': 'node',
  'term.node.text':
    'One member of the cluster. Depending on the context, a node is also called a server, a process or a replica.',

  'term.partition.name': 'network partition',
  'term.partition.text':
    'A failure that splits the nodes into groups that cannot communicate with each other. A node cannot distinguish a partition from a crash of the nodes on the other side.',

  'term.pause.name': 'pause',
  'term.pause.text':
    'A period in which a process does not run, for example during a long garbage collection. The process then resumes with its state intact, unaware of how much time has passed.',

  'term.property.name': 'property',
  'term.property.text':
    'A statement about a run that the simulator checks, such as “no term has two leaders.” Each property lists the assumptions under which it holds.',

  'term.quorum.name': 'quorum',
  'term.quorum.text':
    'A set of nodes that is large enough to make a decision, usually a majority. Any two quorums have at least one node in common.',
  'term.quorum.source': 'Gifford 1979',

  'term.rank.name': 'rank',
  'term.rank.text':
    'A node’s position in a fixed order, determined by its ID unless a priority is set. In Bully, the highest-ranked running node becomes the coordinator.',
  'term.rank.source': 'Garcia-Molina 1982',

  'term.restart.name': 'restart',
  'term.restart.text':
    'When a crashed node restarts, it has only the state stored on its disk. It does not know which node is currently the leader.',

  'term.round.name': 'round',
  'term.round.text':
    'One attempt to choose a leader within an election. In Raft, each round starts a new term. Under textbook timing, a round is one message delay: the nodes act, and then their messages travel.',

  'term.safety.name': 'safety',
  'term.safety.text':
    'A safety property states that something bad never happens. For example, no term ever has two leaders.',
  'term.safety.source': 'Lamport 1977',

  'term.seed.name': 'seed',
  'term.seed.text':
    'The number that determines every random choice in a run. The same scenario, seed and actions always produce the same run, on any machine.',

  'term.sequential.name': 'sequential znode',
  'term.sequential.text':
    'A znode whose name ends in an increasing counter that ZooKeeper assigns. In the leader election recipe, the client with the lowest number is the leader.',
  'term.sequential.source': 'Hunt et al. 2010, section 2.1',

  'term.session.name': 'session',
  'term.session.text':
    'A client’s registration with a coordination service, kept alive by periodic messages. When a session expires, the service releases the client’s locks and deletes its ephemeral znodes.',
  'term.session.source': 'Burrows 2006, section 2.8; Hunt et al. 2010',

  'term.singlePointOfFailure.name': 'single point of failure',
  'term.singlePointOfFailure.text':
    'A component whose failure stops the whole service. A leader is a single point of failure unless another node can take over.',

  'term.snapshot.name': 'snapshot',
  'term.snapshot.text':
    'A saved copy of the state after a prefix of the log has been applied. The entries in that prefix can then be discarded. A follower that still needs them receives the snapshot instead.',
  'term.snapshot.source': 'Raft thesis, section 5.1',

  'term.splitBrain.name': 'split brain',
  'term.splitBrain.text':
    'A situation in which two nodes act as the leader at the same time. If both nodes’ decisions take effect, data can diverge and work can be done twice.',

  'term.splitVote.name': 'split vote',
  'term.splitVote.text':
    'A round in which the votes are divided among several candidates, so that none wins a majority. Each candidate waits for a random timeout and tries again.',
  'term.splitVote.source': 'Raft, section 5.2',

  'term.staleLeader.name': 'stale leader',
  'term.staleLeader.text':
    'A node that still believes it is the leader, although it is paused, its lease has expired or it can no longer get a majority. Its requests may still reach other services, which need fencing.',

  'term.staleRead.name': 'stale read',
  'term.staleRead.text':
    'A read that returns an old value even though a newer write has already completed.',

  'term.strongConsistency.name': 'strong consistency (linearizability)',
  'term.strongConsistency.text':
    'The guarantee that a replicated system behaves like a single copy of the data. Once a write has completed, every later read returns that value or a newer one.',
  'term.strongConsistency.source': 'Herlihy and Wing 1990',

  'term.term.name': 'term',
  'term.term.text':
    'A numbered period that begins with an election and has at most one leader. Term numbers only increase, and a node that learns of a higher term adopts it.',
  'term.term.source': 'Raft, section 5.1',

  'term.timer.name': 'timer',
  'term.timer.text':
    'A countdown that a node sets in order to act later, for example if no reply arrives. A timer runs on the node’s own clock.',

  'term.virtualTime.name': 'simulated time',
  'term.virtualTime.text':
    'The time inside the simulation. It stops while playback is paused, and the speed setting determines how much of it passes per second of real time.',

  'term.vote.name': 'vote',
  'term.vote.text':
    'A node’s support for a candidate. A node casts at most one vote per term and writes it to disk before replying.',
  'term.vote.source': 'Raft, section 5.2',

  'term.watch.name': 'watch',
  'term.watch.text':
    'A client’s request to be notified when a znode or key changes, so that it does not have to poll. A ZooKeeper watch fires once and must then be set again.',
  'term.watch.source': 'Hunt et al. 2010, section 2.1',

  'term.znode.name': 'znode',
  'term.znode.text':
    'A small data item in ZooKeeper’s hierarchical namespace, addressed by a path like a file. In an election, each candidate creates its own znode.',
  'term.znode.source': 'Hunt et al. 2010, section 2.1',
} as const;
