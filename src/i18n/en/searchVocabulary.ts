/** English stop words and synonyms for searching the scenario library. */

export const searchStopWords: readonly string[] =
  'a about after algorithm an and are as at be by can do does during example explain for from happen happens how i if in is it its me of on or s should show that the to vs we what when which who with'.split(
    ' ',
  );

/**
 * Synonyms for the scenario search, separated by `|`. Phrases after `>` match in one direction
 * only: searching for a synonym finds them, but not the reverse. Algorithm and author names are in
 * each algorithm's `listing`.
 */
export const searchSynonyms: readonly string[] = [
  'split brain|splitbrain|two leaders|multiple leaders|dual leaders|two masters|two coordinators|two primaries',
  'partition|network partition|netsplit|net split|network split|cut off|isolated|disconnected',
  'failover|fail over|takeover|re-election|reelection > leader crash|master crash|coordinator crash',
  'crash|die|dies|dead|kill|failure|fail|goes down > outage',
  'restart|reboot|recover|recovery|comes back > rejoin',
  'leader|master|coordinator|primary',
  'node|server|replica|process|machine',
  'stale leader|old leader|former leader|zombie leader|zombie|deposed leader',
  'herd|herd effect|thundering herd|stampede',
  'liveness|progress|termination > livelock|dueling|loss of quorum',
  'livelock|dueling|duelling|duel',
  'quorum|majority',
  'split vote|tie|tied vote',
  'pause|gc pause|gc|garbage collection|stop the world|freeze|frozen|hang|sleep',
  'clock drift|clock skew|skew|drift|ntp > slow clock|fast clock|clock',
  'fencing|fencing token|sequencer',
  'prevote|pre-vote',
  'checkquorum|check quorum',
  'readindex|read index',
  'membership change|membership|reconfiguration|configuration change > joint consensus|adding|removing|removed node',
  'handover|hand over|handoff|leadership transfer|step down|resign|resignation > release',
  'cap|cap theorem|brewer|partition tolerance|partition tolerant > consistency and availability|consistency|availability',
  'linearizability|linearizable|strong consistency',
  'lost message|message loss|packet loss|dropped message|lossy > lost',
  'delay|late|latency|lag > slow',
  'one-way|asymmetric|unidirectional',
  'message complexity|message count|number of messages|how many messages|big o > worst case|best case',
  'snapshot|compaction|log compaction',
  'heartbeat|keep-alive|keepalive|ping',
  'disk|storage|persistence|fsync',
  'double|twice|duplicate',
  'payment|charge|billing',
  'idempotency|idempotent|exactly once|deduplication > double charge',
  'log replication|append entries|appendentries > log repair|replicated log',
  'state machine|replicated state machine|state machine replication|smr > linearizable register',
  'faulty|bad|buggy|rogue|misbehaving',
  'election restriction|up-to-date log > figure 7',
  'sequence number|sequential znode|sequential node > znode',
  'lock|mutex|mutual exclusion',
  'lease|ttl',
  'bug|mutant|mutation|whatif > counterexample',
  'choose|choice|pick|select|recommend|recommendation',
  'manage|supervise|monitor|oversee|look after',
  'lesson|tutorial|course',
  'start here|introduction|intro|getting started|basics',
];

/** The questions that a scene answers in other words than its own, by lesson and scene title. */
export const sceneAliases: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'course/be-the-network': {
    'Elect n1': ['deliver messages by hand'],
  },
  'course/story': {
    'Three servers': ['why elect', 'why need leader'],
    'You are n1': ['crashed or slow', 'frozen or crashed'],
    'What a leader costs': ['downsides', 'disadvantages'],
    'Which to choose': [
      'choose',
      'when to use',
      'use cases',
      'which is best',
      'in production',
      'alternatives',
      'without election',
      'scheduled job',
      'cron',
      'queue consumer',
      'database lock',
      'advisory lock',
      'postgres',
      'mysql',
      'redis',
    ],
  },
};
