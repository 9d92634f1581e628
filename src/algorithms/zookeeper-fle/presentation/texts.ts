/** English UI text for ZooKeeper FLE. Captions are defined with the rules. */
import { roundClauseTexts } from './roundClauses';

const roles = {
  'role.looking': 'looking',
  'role.joining': 'joining',
  'role.following': 'following',
  'role.elected': 'elected',
  'role.leading': 'leading',
  'badge.epoch': 'epoch',
  'fle.votes': 'matching votes (hatched: different vote)',
  'fle.joined': 'followers that have joined',
  'wait.finalize': 'finalizeWait timer',
  'wait.resend': 'vote resend timer',
  'wait.connect': 'connection retry timer',
  'wait.initLimit': 'initLimit timer',
  'wait.syncLimit': 'syncLimit timer',
  'wait.ping': 'ping timer',
  'mark.looking': 'looking for a leader',
  'awaits.joined':
    'There is no leader until a quorum joins {{node}}, which won the vote. Votes are ranked by epoch, then zxid, then server ID.',
  'mark.elected': 'elected, waiting for a quorum to join',
  'until.syncLimit': 'leader timeout (syncLimit)',
  'until.finalize': 'quorum reached, waiting for better votes',
  'mark.cells': 'log entries by epoch (solid: committed)',
};

const messages = {
  'word.looking': 'My vote',
  'word.following': 'Following',
  'word.leading': 'Leading',
  'word.followerInfo': 'May I join?',
  'word.leaderInfo': 'New epoch',
  'word.ackEpoch': 'Epoch accepted',
  'word.ackEpochAgain': 'Already accepted',
  'word.newLeader': 'New leader',
  'word.ack': 'Stored',
  'word.upToDate': 'Up to date',
  'word.proposal': 'Proposal',
  'word.commit': 'Commit',
  'word.ping': 'Ping',
  'word.close': 'Closed',
};

const why = {
  start: 'it started',
  restart: 'it restarted',
  seated: 'the scenario starts that way',
  silence: 'it timed out waiting for its leader',
  closed: 'its leader closed the connection',
  noQuorum: 'it lost contact with a quorum',
  tooLate: 'synchronization timed out',
  oldEpoch: 'the proposed epoch is out of date',
  gap: 'a message was lost',
  decided: 'the election has ended',
  quorum: 'a quorum has acknowledged its epoch and log',
  upToDate: 'it has caught up with its leader',
};

const panel = {
  'param.finalizeWaitMs.label': 'Wait for a better vote',
  'param.finalizeWaitMs':
    'How long a server waits for a better vote after a quorum agrees with its current vote.',
  'param.resendMs.label': 'Vote resend interval',
  'param.resendMs':
    'How long a LOOKING server waits for a notification before resending its vote. The interval doubles each time, up to one minute.',
  'param.connectMs.label': 'Connection retry interval',
  'param.connectMs': 'How long a follower waits before retrying its connection to the leader.',
  'param.pingEveryMs.label': 'Ping interval',
  'param.pingEveryMs': 'How often a leader pings its followers.',
  'param.initLimitMs.label': 'Leader activation timeout',
  'param.initLimitMs':
    'The timeout for each phase of leader activation: connecting, agreeing on the epoch, and synchronizing the log.',
  'param.syncLimitMs.label': 'Failure detection timeout',
  'param.syncLimitMs':
    'How long a leader or follower can be silent before the other side considers it failed.',
  'column.vote': 'Vote',
  'var.acceptedEpoch':
    'The highest epoch this server has accepted from a prospective leader. It never decreases.',
  'var.currentEpoch': 'The epoch of the last leader this server synchronized with.',
  'var.log': 'The transaction log. Each entry shows its zxid (epoch.counter) and its request.',
  'var.state': 'The server’s state: LOOKING, FOLLOWING or LEADING.',
  'var.zab': 'The current Zab phase: election, discovery, synchronization or broadcast.',
  'var.round': 'The current or most recent election round.',
  'var.vote':
    'The candidate this server is currently voting for, along with the candidate’s epoch and last zxid.',
  'var.recvset': 'The votes received in this round.',
  'var.outofelection': 'The votes received from servers that are already FOLLOWING or LEADING.',
  'var.epoch': 'The epoch this server is proposing as the prospective leader.',
  'var.learners': 'The servers that have connected to this leader.',
  'var.committed': 'The zxid of the last transaction known to be committed.',
};

const presets = {
  'preset.typical.title': 'Leader crash',
  'preset.typical.watch':
    'The crash closes the leader’s connections, so the followers start an election immediately. Their epochs and logs are equal, so the votes converge on n4, which has the highest ID. Each server waits 200 ms for a better vote before deciding. Then n4 proposes epoch 2 and becomes the leader once a quorum has synchronized with its log.',
  'preset.best.title': 'Simultaneous start',
  'preset.best.watch':
    'Five servers start with empty logs. After two message delays they all vote for n5, which is elected 200 ms later. A handshake of five consecutive messages then makes n5 the leader of epoch 1.',
  'preset.longest-log.title': 'Most recent log wins',
  'preset.longest-log.watch':
    'Only n1 and n2 have a transaction from epoch 3, so n2 beats the servers with higher IDs. It sends them the missing transactions before it starts serving.',
  'preset.late-joiner.title': 'Late joiner',
  'preset.late-joiner.watch':
    'n5 restarts while n4 is the leader. It has the highest ID and votes for itself, but a quorum already follows n4, and n4 confirms that it is the leader. As a result, n5 becomes a follower without a new election.',
  'preset.elected-dies.title': 'Election of a crashed server',
  'preset.elected-dies.watch':
    'n5 crashes while the other servers are waiting for better votes. The votes for n5 still count, so they all elect it, but its host refuses their connections. After five attempts, they start a new election.',
  'preset.hasty.title': 'Premature decision',
  'preset.hasty.watch':
    'The servers wait only 1 ms for better votes instead of 200 ms. Messages from n1, which has the longest log, are slow, so the others elect n3 before its vote arrives. Leader activation catches the mistake: n3 sees that n1’s log is ahead of its own and closes the connection.',
  'preset.cut-off.title': 'Leader in a minority partition',
  'preset.cut-off.watch':
    'A partition leaves n5 with one follower, so its last transaction cannot be committed. It steps down after 1000 ms without a quorum, and the majority elects n4 for epoch 2. After the partition heals, n5 and n1 resend their votes, join n4, and discard the uncommitted transaction.',
  'preset.forgetful.title': 'Data loss after a disk wipe',
  'preset.forgetful.watch':
    'n2 and n3 commit a transaction while n1 is down. Then both crash, and n3’s disk is wiped. When n1 and n3 restart, they form a quorum in which no server has the transaction, so it is lost.',
  'preset.majority-lost.title': 'Loss of quorum',
  'preset.majority-lost.watch':
    'Only two of the five servers are still up. They agree on a vote but cannot form a quorum, so they keep resending it, doubling the interval each time. A leader is elected as soon as a third server restarts.',
};

/** The algorithm's assumptions and its differences from real ZooKeeper. The README has details. */
const about = {
  'about.assumes.1':
    'Safety does not depend on timing. Servers may crash and restart, connections may break, and messages may be delayed, as long as data on disk survives.',
  'about.assumes.2':
    'Liveness requires that a majority of the servers are up and can reach each other, and that message delays are much shorter than the timeouts.',
  'about.differs.disk':
    'In this simulation, a server that is waiting for its disk neither sends nor answers pings, so other servers may suspect it. ZooKeeper writes its log on a separate thread, so a real server with a stalled disk keeps answering pings.',
  'about.differs.1':
    'If the leader does not have a follower’s last transaction, it sends its entire log, whereas ZooKeeper can truncate the follower’s log instead. The transactions are carried in the NEWLEADER message itself.',
  'about.differs.2':
    'CLOSE represents a closed or refused connection. A gap in the sequence of received messages represents a broken connection.',
  'about.differs.3':
    'A tick is 200 ms instead of 2 s, so followers time out on a silent leader after 1 s instead of 10 s. Pings also report how much of the log has been stored or committed.',
  'about.differs.4':
    'Observers, weighted and hierarchical quorums, sessions, snapshots and reconfiguration are not modeled. Followers do not forward requests, and reads go through the log.',
};

export const fleEnglishTexts: { readonly [key: string]: string } = {
  ...roundClauseTexts,
  toWin:
    'A quorum must vote for the same server. The most recent log wins, and the highest ID breaks ties.',
  ...roles,
  ...messages,
  'why.bestVote': 'it has a majority’s best vote (highest epoch, then zxid, then ID)',
  ...why,
  ...panel,
  ...presets,
  ...about,
};
