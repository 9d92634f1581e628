/** English UI text for the ZooKeeper recipe. Captions are defined with the rules. */
export const zooKeeperEnglishTexts: { readonly [key: string]: string } = {
  'kind.client': 'candidate',
  'kind.server': 'server',

  'role.outside': 'not in the queue',
  'role.queued': 'in the queue',
  'role.leader': 'leader',
  'role.suspended': 'suspended',
  'role.apart': 'disconnected',
  'role.serving': 'serving',
  'role.leading': 'ensemble leader',

  'word.Connect.new': 'New session',
  'word.Connect.again': 'Reconnect',
  'word.ConnectReply.yes': 'Connected',
  'word.ConnectReply.no': 'Expired',
  'word.Gone': 'Crashed',
  'word.Closed': 'Closed',
  'word.Create': 'Join queue',
  'word.CreateReply': 'Queued',
  'word.GetChildren': 'Who is first?',
  'word.GetChildrenReply': 'Queue',
  'word.Exists': 'Watch',
  'word.ExistsReply.yes': 'Watching',
  'word.ExistsReply.no': 'Already gone',
  'word.Delete': 'Leave queue',
  'word.DeleteReply': 'Deleted',
  'word.Ping': 'Ping',
  'word.PingReply': 'Pong',
  'word.NodeDeleted': 'Watch fired',
  'word.Request': 'Forward write',
  'word.Revalidate': 'Session valid?',
  'word.RevalidateReply': 'Checked',
  'word.Touch': 'Live sessions',

  'wait.silence': 'read timer',
  'wait.expiry': 'session timer',
  'wait.connectWait': 'connection timer',
  'wait.reconnect': 'reconnect timer',
  'wait.reply': 'request timer',
  'wait.idle': 'ping timer',
  'quiet.wait.tick': '{{node}} checks for expired sessions and finds none.',
  'quiet.wait.touch': '{{node}} has no session activity to report to the ensemble leader.',
  'wait.tick': 'tick timer',
  'wait.touch': 'session report timer',

  'attempt.transaction': 'transaction',
  'mark.leader': 'leader (first in the queue)',
  'mark.claims': 'stale leader (no longer first in the queue)',
  'mark.danger': 'session will expire earlier than the client expects',
  'mark.spent': 'does not know its znode was deleted',
  'mark.tie': 'connection to a server',
  'mark.queue': 'position in the queue',
  'mark.sight': 'watch on another candidate’s znode',
  'mark.token': 'fencing token (higher is newer)',
  'held.session': 'session',
  'mark.held': 'time until the old leader’s session expires',
  'mark.session': 'session timeout (outer ring: server, inner ring: client)',

  'param.sessionTimeoutMs.label': 'Session timeout',
  'param.sessionTimeoutMs':
    'How long ZooKeeper keeps a session alive without hearing from its client. The server limits this value to between 2 and 20 ticks.',
  'param.tickMs.label': 'Tick length',
  'param.tickMs':
    'ZooKeeper’s basic unit of time (tickTime). Sessions expire on tick boundaries, and the ensemble’s own timeouts are measured in ticks.',
  'param.careful.label': 'Step down when disconnected',
  'param.careful':
    'When on, a leader that loses its connection stops acting as leader until it reconnects, as the ZooKeeper documentation recommends. When off, it keeps acting as leader until its session expires, which is the client library’s default.',
  'param.wallClock.label': 'Expire sessions by the wall clock',
  'param.wallClock':
    'When on, session expiry uses the server’s wall clock, which can jump, as in older ZooKeeper versions. When off, it uses a monotonic clock.',
  'param.replicas.label': 'Number of servers',
  'param.replicas':
    'The number of servers in the ensemble. With two or more, the servers elect an ensemble leader.',

  'action.resign': 'Resign',

  'about.assumes.1':
    'ZooKeeper is available: either its only server or a majority of the ensemble is running, with disks intact.',
  'about.assumes.2':
    'Avoiding split brain requires that clocks run at about the same rate and that no process pauses. The clocks do not need to be synchronized.',
  'about.differs.disk':
    'In this simulation, a server that is waiting for its disk neither sends nor answers pings, so other nodes may suspect it. ZooKeeper writes its log on a separate thread, so a real server with a stalled disk keeps answering pings.',
  'about.differs.1':
    'Instead of pinging, a waiting candidate reads the queue three times per session timeout, so that the simulator can show which leader it follows. A real application would read the queue only when needed.',
  'about.differs.2':
    'The ensemble uses ZooKeeper FLE to elect its leader and a simple primary-backup broadcast to replicate transactions. A server accepts a reconnecting client only after applying every transaction that the ensemble leader had already proposed.',
  'about.differs.3':
    'After reconnecting, a candidate reads the queue again, whereas the real client would re-register its watch. If a request gets no reply within two thirds of the session timeout, the client closes the connection.',
  'about.differs.4':
    'Timeouts are one tenth of ZooKeeper’s usual values. Transactions are numbered consecutively across epochs, whereas ZooKeeper stores the epoch in the upper 32 bits of the zxid.',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.expired': 'its session has expired',
  'why.smallest': 'it is first in the queue',
  'why.notSmallest': 'it is not first in the queue',
  'why.noNode': 'it has no znode',
  'why.resigns': 'it resigned',
  'why.silence': 'its server stopped responding',
  'why.noAnswer': 'a request timed out',
  'why.closed': 'its server closed the connection',
  'why.gap': 'a packet was lost',
  'why.ensemble': 'its role in the ensemble changed',

  'column.node': 'Znode',
  'column.watching': 'Watching',
  'var.role': 'This server’s role in the ensemble.',
  'var.zxid': 'The number of transactions this server has applied.',
  'var.nodes': 'The election znodes and their owners, in queue order.',
  'var.sessions': 'The open sessions and their clients.',
  'var.connections': 'The clients connected to this server.',
  'var.watches':
    'The watches set on this server. Each watch fires once, when its znode is deleted.',
  'var.expires':
    'When each session will expire if its client stays silent, according to this server’s clock.',
  'var.touched': 'Active sessions that have not yet been reported to the ensemble leader.',
  'var.link': 'The state of this candidate’s connection.',
  'var.session': 'This candidate’s session ID.',
  'var.node': 'This candidate’s ephemeral sequential znode.',
  'var.guid': 'A unique ID that lets the candidate recognize its own znode.',
  'var.czxid': 'The zxid of the transaction that created this candidate’s znode.',
  'var.leads': 'Whether this candidate is acting as leader.',
  'var.watching': 'The znode that this candidate is watching.',
  'var.first': 'The client that owned the first znode when this candidate last read the queue.',
  'var.asked': 'The requests that are still waiting for a reply.',

  'preset.typical.title': 'Leader crash',
  'preset.typical.watch':
    'ZooKeeper waits for the crashed leader’s session to expire, then deletes its ephemeral znode. The next candidate’s watch fires, and that candidate becomes the leader.',
  'preset.best.title': 'Leader resignation',
  'preset.best.watch':
    'The leader deletes its znode, so the next candidate takes over within a few messages. The old leader rejoins at the back of the queue.',
  'preset.worst.title': 'ZooKeeper outage',
  'preset.worst.watch':
    'The only server crashes. After 800 ms without a connection, every candidate, including the leader, treats its session as expired. When the server restarts, the old znodes are still in the queue, so there is no leader until the old sessions expire.',
  'preset.mid-queue.title': 'Crash in the middle of the queue',
  'preset.mid-queue.watch':
    'Only the candidate directly behind the crashed one is notified. It reads the queue, finds that it is still not first, and sets a watch on its new predecessor.',
  'preset.herd.title': 'Herd effect',
  'preset.herd.watch':
    'Every candidate watches the leader’s znode. When that znode is deleted, they are all notified and all read the queue again, even though only one of them can become the leader.',
  'preset.pause.title': 'Session expiry during a pause',
  'preset.pause.watch':
    'The leader is paused for longer than its session timeout. The next candidate takes over while the paused node still believes it is the leader. The old leader discovers that its session has expired only after it resumes.',
  'preset.stubborn.title': 'Stale leader after a partition',
  'preset.stubborn.watch':
    'By default, a partitioned leader keeps acting as leader until its client library declares the session expired, after 800 ms. By then the next candidate has taken over, and only the fencing token identifies the stale leader. Turn on “careful” to make the leader step down as soon as it is disconnected, which prevents the split brain.',
  'preset.drift.title': 'Slow clock',
  'preset.drift.watch':
    'The partitioned leader is set to step down after two thirds of the session timeout, but its clock runs at half speed. Its session expires first, and the next candidate takes over.',
  'preset.store-leader.title': 'Ensemble leader crash',
  'preset.store-leader.watch':
    'The crash closes the ensemble leader’s connections, so the other servers start an election immediately. The new ensemble leader resets every session timeout, so no session expires and the same candidate remains the leader.',
  'preset.expiry-saved.title': 'Ensemble failover delays session expiry',
  'preset.expiry-saved.watch':
    'The leader has crashed and its session is about to expire when the ensemble leader also crashes. The new ensemble leader restarts the session timeout from the beginning.',
  'preset.moved.title': 'Delayed write from an old connection',
  'preset.moved.watch':
    'A write forwarded by one server is delayed. By the time it reaches the ensemble leader, the candidate has reconnected to another server, so the write is dropped.',
  'preset.hard-times.title': 'Unreliable ensemble',
  'preset.hard-times.watch':
    'The network loses 5% of messages while servers crash and are partitioned. Candidates move between servers and some lose their sessions, but each new leader is the candidate at the front of the queue.',
  'preset.lost-create.title': 'Lost CreateReply',
  'preset.lost-create.watch':
    'The reply to Create is lost, so the candidate cannot tell whether its znode exists. After reconnecting, it finds its GUID in the queue and does not create a second znode.',
  'preset.cut-off-server.title': 'Leader connected to a partitioned server',
  'preset.cut-off-server.watch':
    'Split brain occurs even with “careful” turned on. The leader’s server is partitioned from the ensemble but keeps answering pings for five ticks. It cannot report those pings to the ensemble leader, so the session expires without the leader noticing.',
};
