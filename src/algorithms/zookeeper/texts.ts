/** The words of the recipe in English; its sentences stand with the rules. */
export const en: { readonly [key: string]: string } = {
  'kind.client': 'candidate',
  'kind.server': 'server',

  'role.outside': 'not in the queue',
  'role.queued': 'in the queue',
  'role.leader': 'leader',
  'role.suspended': 'suspended',
  'role.apart': 'disconnected',
  'role.serving': 'serving',
  'role.leading': 'head of the servers',

  'word.Connect.new': 'A session?',
  'word.Connect.again': 'My session?',
  'word.ConnectReply.yes': 'Connected',
  'word.ConnectReply.no': 'Expired',
  'word.Gone': 'Crashed',
  'word.Closed': 'Closed',
  'word.Create': 'A place?',
  'word.CreateReply': 'Your place',
  'word.GetChildren': 'Who is first?',
  'word.GetChildrenReply': 'The queue',
  'word.Exists': 'Watch',
  'word.ExistsReply.yes': 'Watching',
  'word.ExistsReply.no': 'It has left',
  'word.Delete': 'I leave',
  'word.DeleteReply': 'You have left',
  'word.Ping': 'Ping',
  'word.PingReply': 'Here',
  'word.NodeDeleted': 'It has left',
  'word.Request': 'For a client',
  'word.Revalidate': 'This session?',
  'word.RevalidateReply': 'Yours',
  'word.Touch': 'Heard from',

  'wait.silence': 'silence timer',
  'wait.expiry': 'session timer',
  'wait.connectWait': 'connection timer',
  'wait.reconnect': 'reconnection timer',
  'wait.reply': 'answer timer',
  'wait.idle': 'ping timer',
  'quiet.wait.tick': '{{node}} looks whether a session has run out: none has since it last looked.',
  'quiet.wait.touch': '{{node}} has no word of a candidate to pass on to the head of the servers.',
  'wait.tick': 'tick timer',
  'wait.touch': 'report timer',

  'attempt.transaction': 'transaction',
  'mark.leader': 'leads: first in the queue',
  'mark.claims': 'believes it leads: another is first',
  'mark.danger': 'its session ends sooner than it thinks',
  'mark.spent': 'has lost its place, does not know yet',
  'mark.tie': 'the server it is connected to',
  'mark.queue': 'place in the queue',
  'mark.sight': 'watches this one: waits for it to leave',
  'mark.token': 'its fencing token: higher is newer',
  'held.session': 'session',
  'mark.held': 'time until the old leader’s place is free',
  'mark.session': 'session runs out: outer ring for the service, inner for the node',

  'param.sessionTimeoutMs':
    'How long the service waits for a silent candidate. Granted are 2 to 20 ticks.',
  'param.tickMs':
    'Sessions expire in whole ticks; the servers’ own limits are counted in them, too.',
  'param.careful':
    'A leader that loses its connection stops acting as one until it is connected again, as ZooKeeper’s documentation asks. Off: the library alone, with which it leads on until its session ends.',
  'param.wallClock':
    'Sessions expire by the wall clock of the servers, which may be set, as in old versions. Off: by one that never jumps.',
  'param.replicas': 'Servers of the service. From 2 on they elect a leader of their own.',

  'action.resign': 'Give the place up',

  'about.assumes.1':
    'The service is there: its one server, or a majority of its servers with their disks.',
  'about.assumes.2':
    'Clocks may show anything, but their rates are about the same, and nobody pauses: only then is there one believer at a time.',
  'about.differs.disk':
    'Here a server that waits for its disk neither sends nor answers pings, so it can be suspected. ZooKeeper writes its log on a separate thread: a server with a stuck disk keeps answering pings.',
  'about.differs.1':
    'Who waits in the queue asks who is first every third of the session timeout, in place of a ping, so that one sees what it believes. An application would ask when it needs to know.',
  'about.differs.2':
    'The servers elect as in ZooKeeper FLE and spread transactions with its plain primary-backup broadcast. A session that comes back is let in once its server has applied all that the leader had begun.',
  'about.differs.3':
    'After a reconnect the queue is read again; ZooKeeper’s client would set its watch anew. An answer that does not come within two thirds of the timeout ends the connection.',
  'about.differs.4':
    'Times are a tenth of ZooKeeper’s. Transactions are counted through all epochs, where ZooKeeper puts the epoch into the upper half of the number.',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.expired': 'its session has expired',
  'why.smallest': 'it is first in the queue',
  'why.notSmallest': 'it is not first in the queue',
  'why.noNode': 'it has no place in the queue',
  'why.resigns': 'it gives its place up',
  'why.silence': 'it heard nothing',
  'why.noAnswer': 'an answer did not come',
  'why.closed': 'its server closed the connection',
  'why.gap': 'a packet is missing',
  'why.ensemble': 'the servers’ election says so',

  'var.role': 'What it is among the servers',
  'var.zxid': 'Transactions applied',
  'var.nodes': 'The queue: election nodes and whose they are',
  'var.sessions': 'Sessions, by number, and whose they are',
  'var.connections': 'Who is connected here',
  'var.watches': 'Who is to be told of the end of which node, once',
  'var.expires': 'When each session expires unless it is heard, on its own clock',
  'var.touched': 'Sessions heard from that its leader has not been told of',
  'var.link': 'Its connection',
  'var.session': 'Its session, by number',
  'var.node': 'Its node in the queue',
  'var.guid': 'The mark by which it recognises its node',
  'var.czxid': 'The transaction that created its node',
  'var.leads': 'Whether it acts as leader',
  'var.watching': 'The node it watches',
  'var.first': 'Whose node was first when it last read the queue',
  'var.asked': 'What it has asked and not been answered',

  'preset.typical.title': 'The leader crashes',
  'preset.typical.watch':
    'The service waits for its session to run out. Its place in the queue goes with it. The next in line is told, and leads.',
  'preset.best.title': 'The leader gives its place up',
  'preset.best.watch':
    'It leaves the queue at once: the next one leads a few messages later, and the old leader queues up at the back.',
  'preset.worst.title': 'The service is gone for a while',
  'preset.worst.watch':
    'Nobody can be told anything. After 800 ms without a server every candidate, the leader too, takes its session for expired. When the server is back, their old places still stand in the queue, and nobody leads before those sessions have run out.',
  'preset.mid-queue.title': 'One in the middle dies',
  'preset.mid-queue.watch':
    'Only the one behind it is told. It reads the queue, finds that it is not first, and watches the next one before it.',
  'preset.herd.title': 'Everybody watches the leader',
  'preset.herd.watch':
    'All watch the first in the queue. When it leaves, all are told and all look again, though only one can lead.',
  'preset.pause.title': 'A pause longer than the session',
  'preset.pause.watch':
    'The leader sleeps through the end of its session. The next one leads while the sleeper still believes that it does; when it wakes up it finds its time over.',
  'preset.stubborn.title': 'The leader is cut off: careful or not',
  'preset.stubborn.watch':
    'As in the library, a leader that is cut off leads on until its client gives the session up, after 800 ms. The service has given its place to the next one by then: two believe, and only the older token tells them apart. Turn on “careful”: it stops as soon as it is disconnected, and there is never more than one.',
  'preset.drift.title': 'A slow clock',
  'preset.drift.watch':
    'The leader is careful, but counts two thirds of its timeout on a clock that runs at half speed. The service has given its place away by then.',
  'preset.store-leader.title': 'The servers lose their leader',
  'preset.store-leader.watch':
    'Its process closes its connections, so the other servers elect at once. No session expires meanwhile: the new leader gives each its whole timeout, and the same candidate leads on.',
  'preset.expiry-saved.title': 'The servers’ leader dies while a session runs out',
  'preset.expiry-saved.watch':
    'The candidate that leads is dead, and its session about to expire. With the servers’ leader goes the count: the next one begins it anew.',
  'preset.moved.title': 'A write over an old connection',
  'preset.moved.watch':
    'What one server passes on is late. Its candidate has moved to another server by then, so the old write is dropped.',
  'preset.hard-times.title': 'Hard times for the servers',
  'preset.hard-times.watch':
    'One message in twenty is lost, and servers crash and are cut off. Candidates move from one to the next, and some lose their sessions; whoever leads is first in the queue.',
  'preset.lost-create.title': 'Has it a place in the queue?',
  'preset.lost-create.watch':
    'The answer is lost, so the candidate cannot know. Connected again, it finds itself in the queue and asks for no second place.',
  'preset.cut-off-server.title': 'Connected to a server that is cut off',
  'preset.cut-off-server.watch':
    'All are careful, and yet two believe: the server of the leader answers its pings for five ticks without a leader of its own, and tells nobody that it heard them. The session expires behind its back.',
};
