/**
 * The reference loop runs five-node Raft elections and heartbeats as fast as JavaScript allows. The
 * engine's speed is reported as a fraction of its speed. It shares no code with the product.
 *
 * A message or timer takes 12 bytes in typed arrays: a packed header (kind, sender, receiver, vote), its term and its
 * sequence number. Slots are reused. Pending events are in a 4-ary heap of (time, slot), ordered by time and then by
 * sequence number like the engine's queue. Timers are reset lazily: a node stores its new deadline, and a timer that
 * comes up too early is rescheduled. Rescheduling does not count as an event, as in the engine.
 */

const NODES = 5;
const MAJORITY = 3;

/** Delay 10 to 15 ms, timeout 100 to 200 ms, heartbeat 50 ms; all in microseconds. */
const DELAY_US = 10_000;
const DELAY_SPAN_US = 5_001;
const TIMEOUT_US = 100_000;
const TIMEOUT_SPAN_US = 100_001;
const HEARTBEAT_US = 50_000;
/** A leader pauses after this many heartbeats, so that there are elections to measure. */
const HEARTBEATS_PER_LEADER = 40;
const SILENCE_US = 400_000;

const REQUEST_VOTE = 0;
const VOTE = 1;
const APPEND = 2;
const APPEND_REPLY = 3;
const ELECTION_TIMER = 4;
const HEARTBEAT_TIMER = 5;

const FOLLOWER = 0;
const CANDIDATE = 1;
const LEADER = 2;

/** Bit offsets in a header: kind (3 bits), sender (3), receiver (3), vote granted (1). */
const FROM = 3;
const TO = 6;
const GRANTED = 9;

const CAPACITY = 1024;

/** Enough information to check that a run held valid elections. */
export interface ReferenceRun {
  readonly events: number;
  readonly elections: number;
  readonly heartbeats: number;
  readonly highestTerm: number;
  /** Node index of the last node that became leader, -1 if none did. */
  readonly lastLeader: number;
  /** Whether two nodes became leader in the same term, which would be a bug in the reference loop. */
  readonly hasSafetyViolation: boolean;
  readonly endUs: number;
}

// The cluster state is global for speed. Every run starts by resetting it.
const headers = new Int32Array(CAPACITY);
const slotTerms = new Int32Array(CAPACITY);
const sequence = new Int32Array(CAPACITY);
const freeSlots = new Int32Array(CAPACITY);
let freeCount = 0;
let nextSequence = 0;

const dueUs = new Float64Array(CAPACITY);
const slotAt = new Int32Array(CAPACITY);
let size = 0;

const term = new Int32Array(NODES);
const votedFor = new Int32Array(NODES);
const role = new Uint8Array(NODES);
const votes = new Uint8Array(NODES);
const heartbeatsSent = new Int32Array(NODES);
const deadlineUs = new Float64Array(NODES);
const silentUntilUs = new Float64Array(NODES);

let nowUs = 0;
let random = 1;
let elections = 0;
let heartbeats = 0;
let highestTerm = 0;
let lastLeader = -1;
let lastLeaderTerm = 0;
let hasSafetyViolation = false;

/** A random integer in [0, span), from a xorshift generator. */
function randomInt(span: number): number {
  random ^= random << 13;
  random ^= random >>> 17;
  random ^= random << 5;
  return Math.floor((random >>> 0) * 2.3283064365386963e-10 * span);
}

/** Schedules a message or timer of node `from`. */
function schedule(atUs: number, packed: number, from: number): void {
  freeCount -= 1;
  const slot = freeSlots[freeCount]!;
  headers[slot] = packed;
  slotTerms[slot] = term[from]!;
  sequence[slot] = nextSequence;
  nextSequence = (nextSequence + 1) | 0;
  pushHeap(atUs, slot);
}

/** Inserts a slot into the heap. It has the highest sequence number, so it only moves past later times. */
function pushHeap(atUs: number, slot: number): void {
  let at = size;
  size += 1;
  while (at > 0) {
    const parent = (at - 1) >> 2;
    const parentUs = dueUs[parent]!;
    if (parentUs <= atUs) break;
    dueUs[at] = parentUs;
    slotAt[at] = slotAt[parent]!;
    at = parent;
  }
  dueUs[at] = atUs;
  slotAt[at] = slot;
}

/** Replaces the root of the heap and sifts the new slot down. */
function replaceTop(atUs: number, slot: number): void {
  const ownSequence = sequence[slot]!;
  let at = 0;
  for (;;) {
    const first = 4 * at + 1;
    if (first >= size) break;
    const end = first + 4 < size ? first + 4 : size;
    let least = first;
    let leastUs = dueUs[first]!;
    for (let child = first + 1; child < end; child += 1) {
      const childUs = dueUs[child]!;
      if (childUs < leastUs || (childUs === leastUs && isEarlier(child, least))) {
        leastUs = childUs;
        least = child;
      }
    }
    if (leastUs > atUs) break;
    if (leastUs === atUs && sequence[slotAt[least]!]! - ownSequence > 0) break;
    dueUs[at] = leastUs;
    slotAt[at] = slotAt[least]!;
    at = least;
  }
  dueUs[at] = atUs;
  slotAt[at] = slot;
}

function isEarlier(one: number, other: number): boolean {
  return sequence[slotAt[one]!]! - sequence[slotAt[other]!]! < 0;
}

function send(kind: number, from: number, to: number, granted: number): void {
  const packed = kind | (from << FROM) | (to << TO) | (granted << GRANTED);
  schedule(nowUs + DELAY_US + randomInt(DELAY_SPAN_US), packed, from);
}

function broadcast(kind: number, from: number): void {
  for (let to = 0; to < NODES; to += 1) if (to !== from) send(kind, from, to, 0);
}

function resetElectionTimer(node: number): void {
  deadlineUs[node] = nowUs + TIMEOUT_US + randomInt(TIMEOUT_SPAN_US);
}

function becomeFollower(node: number, newTerm: number): void {
  term[node] = newTerm;
  votedFor[node] = -1;
  role[node] = FOLLOWER;
}

function startElection(node: number): void {
  becomeFollower(node, term[node]! + 1);
  if (term[node]! > highestTerm) highestTerm = term[node]!;
  role[node] = CANDIDATE;
  votedFor[node] = node;
  votes[node] = 1 << node;
  broadcast(REQUEST_VOTE, node);
}

function becomeLeader(node: number): void {
  role[node] = LEADER;
  heartbeatsSent[node] = 0;
  elections += 1;
  if (term[node] === lastLeaderTerm) hasSafetyViolation = true;
  lastLeader = node;
  lastLeaderTerm = term[node]!;
  sendHeartbeat(node);
}

function sendHeartbeat(node: number): void {
  heartbeats += 1;
  heartbeatsSent[node] = heartbeatsSent[node]! + 1;
  broadcast(APPEND, node);
  schedule(nowUs + HEARTBEAT_US, HEARTBEAT_TIMER | (node << TO), node);
}

function onMessage(packed: number, messageTerm: number): void {
  const kind = packed & 7;
  const from = (packed >> FROM) & 7;
  const to = (packed >> TO) & 7;
  if (silentUntilUs[to]! > nowUs) return;
  if (messageTerm > term[to]!) becomeFollower(to, messageTerm);
  const current = messageTerm === term[to];
  if (kind === APPEND) {
    if (current) {
      role[to] = FOLLOWER;
      resetElectionTimer(to);
    }
    send(APPEND_REPLY, to, from, current ? 1 : 0);
  } else if (kind === REQUEST_VOTE) {
    const granted = current && (votedFor[to] === -1 || votedFor[to] === from);
    if (granted) {
      votedFor[to] = from;
      resetElectionTimer(to);
    }
    send(VOTE, to, from, granted ? 1 : 0);
  } else if (kind === VOTE && current && role[to] === CANDIDATE && (packed >> GRANTED) & 1) {
    votes[to] = votes[to]! | (1 << from);
    if (countBits(votes[to]) >= MAJORITY) becomeLeader(to);
  }
}

/** A leader sends the next heartbeat, or pauses after its last one and resumes as a follower. */
function onHeartbeat(node: number, timerTerm: number): void {
  if (role[node] !== LEADER || term[node] !== timerTerm) return;
  if (heartbeatsSent[node]! < HEARTBEATS_PER_LEADER) {
    sendHeartbeat(node);
    return;
  }
  role[node] = FOLLOWER;
  silentUntilUs[node] = nowUs + SILENCE_US;
  deadlineUs[node] = nowUs + SILENCE_US + TIMEOUT_US + randomInt(TIMEOUT_SPAN_US);
}

/** Returns whether the timer fired. Either way, it is rescheduled for the node's deadline. */
function onElectionTimer(slot: number): boolean {
  const node = (headers[slot]! >> TO) & 7;
  const fires = role[node] !== LEADER && deadlineUs[node]! <= nowUs;
  if (fires || role[node] === LEADER) resetElectionTimer(node);
  sequence[slot] = nextSequence;
  nextSequence = (nextSequence + 1) | 0;
  replaceTop(deadlineUs[node]!, slot);
  if (fires) startElection(node);
  return fires;
}

/** Five followers at time 0, each with its election timer running. */
function reset(seed: number): void {
  for (let slot = 0; slot < CAPACITY; slot += 1) freeSlots[slot] = CAPACITY - 1 - slot;
  freeCount = CAPACITY;
  size = nextSequence = nowUs = elections = heartbeats = highestTerm = lastLeaderTerm = 0;
  lastLeader = -1;
  hasSafetyViolation = false;
  random = Math.imul(seed, 0x9e3779b1) | 1;
  for (const array of [term, role, votes, heartbeatsSent, silentUntilUs]) array.fill(0);
  votedFor.fill(-1);
  for (let node = 0; node < NODES; node += 1) {
    resetElectionTimer(node);
    schedule(deadlineUs[node]!, ELECTION_TIMER | (node << TO), node);
  }
}

/** Processes the earliest pending slot. Returns 1 for an event, and 0 if a timer was only rescheduled. */
function step(): number {
  nowUs = dueUs[0]!;
  const slot = slotAt[0]!;
  const packed = headers[slot]!;
  const kind = packed & 7;
  if (kind === ELECTION_TIMER) return onElectionTimer(slot) ? 1 : 0;
  size -= 1;
  replaceTop(dueUs[size]!, slotAt[size]!);
  freeSlots[freeCount] = slot;
  freeCount += 1;
  if (kind === HEARTBEAT_TIMER) onHeartbeat((packed >> TO) & 7, slotTerms[slot]!);
  else onMessage(packed, slotTerms[slot]!);
  return 1;
}

/** Handles `budget` events from a fresh cluster. The same seed gives the same run. */
export function runReference(budget: number, seed = 1): ReferenceRun {
  reset(seed);
  let events = 0;
  while (events < budget) events += step();
  return {
    events,
    elections,
    heartbeats,
    highestTerm,
    lastLeader,
    hasSafetyViolation,
    endUs: nowUs,
  };
}

export interface ReferenceTrial {
  readonly events: number;
  /** Counts the elections both before and after the crash. */
  readonly elections: number;
  /** The time from the crash to the next leader. Null if there was no leader to crash, or no successor. */
  readonly reelectedUs: number | null;
  readonly hasSafetyViolation: boolean;
}

/**
 * One trial of the kind that the lab runs: five nodes start, the leader at `crashUs` crashes permanently, and the run
 * continues until `endUs`.
 */
export function runReferenceTrial(seed: number, crashUs: number, endUs: number): ReferenceTrial {
  reset(seed);
  let events = 0;
  while (dueUs[0]! < crashUs) events += step();
  const leader = lastLeader;
  const crashed = leader >= 0 && role[leader] === LEADER;
  if (crashed) {
    role[leader] = FOLLOWER;
    silentUntilUs[leader] = Infinity;
    deadlineUs[leader] = Infinity;
  }
  const before = elections;
  let reelectedUs: number | null = null;
  while (dueUs[0]! <= endUs) {
    events += step();
    if (reelectedUs === null && crashed && elections > before) reelectedUs = nowUs - crashUs;
  }
  return { events, elections, reelectedUs, hasSafetyViolation };
}

function countBits(set: number): number {
  let count = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}
