/** The words of ZooKeeper's election in English; its sentences stand with the rules. */

const roles = {
  'role.looking': 'looking',
  'role.joining': 'joining',
  'role.following': 'following',
  'role.elected': 'elected',
  'role.leading': 'leading',
  'badge.epoch': 'epoch',
  'fle.votes': 'votes as it does (hatched: otherwise)',
  'fle.joined': 'joined it',
  'wait.finalize': 'waits for better votes',
  'wait.resend': 'until it says its vote again',
  'wait.connect': 'until it tries to connect again',
  'wait.initLimit': 'until it gives up joining',
  'wait.syncLimit': 'until it gives its leader up',
  'wait.ping': 'until it pings',
  'mark.looking': 'looks for a leader',
  'awaits.joined':
    'Nobody leads yet: {{node}} is elected, but leads only once enough have joined it. Among those in reach, the newest log wins, then the highest number.',
  'mark.elected': 'elected: leads once enough have joined',
  'until.syncLimit': 'time until it gives its leader up',
  'until.finalize': 'enough agree: waits for better votes',
  'mark.cells': 'log: epoch of each entry; solid: committed',
};

const messages = {
  'word.looking': 'My vote',
  'word.following': 'Following',
  'word.leading': 'Leading',
  'word.followerInfo': 'May I join?',
  'word.leaderInfo': 'Epoch?',
  'word.ackEpoch': 'Epoch agreed',
  'word.ackEpochAgain': 'Epoch known',
  'word.newLeader': 'New leader',
  'word.ack': 'Stored',
  'word.upToDate': 'Up to date',
  'word.proposal': 'Proposal',
  'word.commit': 'Commit',
  'word.ping': 'Ping',
  'word.close': 'Closed',
};

const why = {
  start: 'it starts',
  restart: 'it restarts',
  seated: 'the scenario says so',
  silence: 'it did not hear from its leader',
  closed: 'its leader closed the connection',
  noQuorum: 'it did not hear from a quorum',
  tooLate: 'joining took too long',
  oldEpoch: 'the epoch it was offered is too old',
  gap: 'something was lost on the way',
  decided: 'the election is decided',
  quorum: 'a quorum has its log and its epoch',
  upToDate: 'its leader serves',
};

const panel = {
  'param.finalizeWaitMs':
    'How long a server goes on waiting for better votes once a quorum agrees with its own.',
  'param.resendMs':
    'The silence after which a server says its vote again; it doubles each time, up to a minute.',
  'param.connectMs': 'The pause before a follower tries again to connect to the leader.',
  'param.pingEveryMs': 'How often a leader pings its followers.',
  'param.initLimitMs':
    'How long each stage of joining a leader, or of being joined, may take before it is given up: connecting, agreeing on the epoch, taking over the log.',
  'param.syncLimitMs': 'The silence after which a leader or a follower is given up.',
  'var.acceptedEpoch': 'The newest epoch that a leader has proposed to it. It never goes back.',
  'var.currentEpoch': 'The epoch of the last leader whose log it has taken over.',
  'var.log': 'Its transactions: epoch, number within it, request.',
  'var.state': 'LOOKING, FOLLOWING or LEADING.',
  'var.zab':
    'How far it has come with a leader: election, agreeing on the epoch, on the log, serving.',
  'var.round': 'The round of elections it is in, or was in last.',
  'var.vote': 'For whom it votes: the epoch, the last transaction and the name of that server.',
  'var.recvset': 'The votes of this round that it knows.',
  'var.outofelection': 'What servers say that follow or lead already.',
  'var.epoch': 'The epoch it proposes as a leader.',
  'var.learners': 'Who has connected to it, and how far each has come.',
  'var.committed': 'The last transaction it knows to be committed.',
};

const presets = {
  'preset.typical.title': 'The leader crashes',
  'preset.typical.watch':
    'Its process closes its connections: the followers hear of it at once and vote. Votes spread until all name n4: the same epoch and log, the highest id. Each waits 200 ms for better votes before it decides. Then n4 proposes epoch 2, gives its log to a quorum, and only then leads.',
  'preset.best.title': 'All start at once',
  'preset.best.watch':
    'Five servers without any history. After two messages everybody votes for n5, and 200 ms later it is elected. Five messages, each waiting for the one before, make it the leader of epoch 1.',
  'preset.longest-log.title': 'The log decides',
  'preset.longest-log.watch':
    'n1 and n2 have a transaction of epoch 3 that the others lack. n2 wins over the higher ids, and gives the others what they lack before it serves.',
  'preset.late-joiner.title': 'A server comes late',
  'preset.late-joiner.watch':
    'n5 restarts while n4 leads. It has the highest id and votes for itself, but a quorum follows n4 and n4 says itself that it leads: n5 joins, and nobody votes again.',
  'preset.elected-dies.title': 'Elected, and already dead',
  'preset.elected-dies.watch':
    'n5 crashes while the others still wait for better votes. Its votes still count: they all decide for it, and its host refuses their connections. After five attempts they start another election.',
  'preset.hasty.title': 'No time for better votes',
  'preset.hasty.watch':
    'The wait is 1 ms instead of 200, and the messages of n1, whose log is the longest, are slow. The others elect n3 before they hear of it. The activation finds out: when n1 joins, it is ahead of n3, and n3 closes the connection.',
  'preset.cut-off.title': 'The leader is cut off',
  'preset.cut-off.watch':
    'n5 keeps one follower. It goes on leading until it has not heard from a quorum for 1000 ms; its last transaction stays uncommitted. The other side elects n4 for epoch 2. When the network heals, n5 and n1 join it, as soon as they say their vote again, and what they alone had is cut off.',
  'preset.forgetful.title': 'A disk that forgets',
  'preset.forgetful.watch':
    'n2 and n3 have committed a transaction with n1. n3 loses its disk, n2 stays down: n3 and n1, which lacked it, are a quorum, and the transaction is gone.',
  'preset.majority-lost.title': 'The majority is lost',
  'preset.majority-lost.watch':
    'Two of five are left. They agree on a vote, but never have a quorum; the pauses between their messages double. As soon as a third is back, there is a leader.',
};

/** What it assumes, and where it differs from its source; the README says more. */
const about = {
  'about.assumes.1':
    'For safety, nothing about time: servers may crash and come back, connections may break, messages may be late; what is on disk survives.',
  'about.assumes.2':
    'For progress, that a majority is up and linked both ways, and that messages are much faster than the limits.',
  'about.differs.disk':
    'Here a server that waits for its disk neither sends nor answers pings, so it can be suspected. ZooKeeper writes its log on a separate thread: a server with a stuck disk keeps answering pings.',
  'about.differs.1':
    'A follower whose last transaction the leader does not know is sent the whole log; ZooKeeper can cut it back instead. What is sent travels in one message with NEWLEADER.',
  'about.differs.2':
    'CLOSE stands for a connection that is closed or refused. A gap in the received messages stands for a broken connection.',
  'about.differs.3':
    'A tick is 200 ms instead of 2 s, so that a silent leader is given up after 1 s instead of 10. Pings also carry how far the log is committed or stored.',
  'about.differs.4':
    'Left out: observers, weights and groups of servers, sessions, snapshots, changes of membership; followers do not pass requests on, and reads go through the log.',
};

/** The English texts by key. */
export const en: { readonly [key: string]: string } = {
  toWin: 'A majority must agree on one: the newest log wins, then the highest number.',
  ...roles,
  ...messages,
  'why.joined': 'a majority of the servers joined it',
  ...why,
  ...panel,
  ...presets,
  ...about,
};
