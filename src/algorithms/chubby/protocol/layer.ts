/** A replica's initial state, and the handler for each of its messages and timers. */
import type { InitialState, NodeEnv, NodeId } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import * as election from './election';
import { PEER_MESSAGES, REPLIES, REQUESTS } from './messages';
import * as replication from './replication';
import * as sessions from './sessions';
import type {
  Database,
  DurableState,
  Params,
  ReplicaContext,
  ReplicaMessageContext,
  ReplicaState,
} from './types';
import * as writes from './writes';

const EMPTY_DATABASE: Database = {
  epoch: 0,
  lastSession: 0,
  sessions: [],
  generation: 0,
  holder: null,
  delayed: false,
  primary: null,
  writtenBy: 0,
};

const INITIAL_DURABLE_STATE: DurableState = {
  promisedBallot: 0,
  acceptedMaster: null,
  acceptedBallot: 0,
  version: 0,
  database: EMPTY_DATABASE,
};

/** The disk of a replica that voted for this master in its first ballot, and stored its epoch. */
function createFirstEpochState(master: NodeId, all: readonly NodeId[]): DurableState {
  const ballot = all.length + all.indexOf(master);
  return {
    promisedBallot: ballot,
    acceptedMaster: master,
    acceptedBallot: ballot,
    version: 1,
    database: { ...EMPTY_DATABASE, epoch: 1 },
  };
}

/** In a cell that is already up, even a replica that is down from the start has stored the first epoch. */
function initialState({ all, params }: NodeEnv<Params>): ReplicaState {
  return {
    stable: {
      ...(params.serversReady ? createFirstEpochState(all[0]!, all) : INITIAL_DURABLE_STATE),
    },
    role: 'replica',
    master: null,
    promiseUntil: null,
    promisedTo: null,
    waitUntil: null,
    hasRefused: false,
    splitVotes: 0,
    heard: 0,
    ballot: 0,
    sentUs: 0,
    votes: [],
    newest: INITIAL_DURABLE_STATE,
    leaseEnd: null,
    round: 0,
    rounds: [],
    stage: null,
    synced: [],
    beyond: [],
    committed: 0,
    answers: [],
    leases: [],
    parked: [],
    freeAt: null,
  };
}

function onStart(s: ReplicaState, ctx: ReplicaContext): void {
  if (ctx.params.serversReady) startWithMaster(s, ctx.all[0]!, ctx);
  else election.onStart(s, ctx);
}

function onInitialState(s: ReplicaState, { leader }: InitialState, ctx: ReplicaContext): void {
  if (leader === null) onStart(s, ctx);
  else startWithMaster(s, leader, ctx);
}

/** Sets up a run that starts with a master already elected. Clients start normally. */
function startWithMaster(s: ReplicaState, leader: NodeId, ctx: ReplicaContext): void {
  ctx.rule('ST4');
  Object.assign(s.stable, createFirstEpochState(leader, ctx.all));
  const ballot = s.stable.promisedBallot;
  s.heard = ballot;
  s.master = leader;
  election.makePromise(s, leader, ctx);
  ctx.believes(leader, ballot);
  if (leader === ctx.self) {
    s.role = 'master';
    s.ballot = ballot;
    s.stage = 'open';
    s.committed = 1;
    s.synced = ctx.all.map((node) => ({ node, version: 1 }));
    s.leaseEnd = election.computeLeaseEnd(ctx.now, ctx.params);
    ctx.becomes('master', 'seated');
    ctx.cancelTimer('promise');
    ctx.setTimer('lease', s.leaseEnd - ctx.now);
    election.broadcastRenewal(s, ctx);
  } else {
    ctx.becomes('replica', 'seated');
  }
  ctx.persist();
}

type OnMessage<M> = (s: ReplicaState, message: M, ctx: ReplicaMessageContext) => void;
type OnTimer = (s: ReplicaState, ctx: ReplicaContext, key: string) => void;

/** Wraps a handler so that a master whose lease has expired steps down before the handler runs. */
function checked<M>(handle: OnMessage<M>): OnMessage<M> {
  return (s, m, ctx) => {
    election.stepDownIfLeaseExpired(s, ctx);
    handle(s, m, ctx);
  };
}

function checkedTimer(handle: OnTimer): OnTimer {
  return (s, ctx, key) => {
    election.stepDownIfLeaseExpired(s, ctx);
    handle(s, ctx, key);
  };
}

export const replica = defineLayer({
  manualStatus: true,
  messages: { ...PEER_MESSAGES, ...REQUESTS },
  sends: REPLIES,
  initialState,
  onStart,
  onRestart: election.onRestart,
  onInitialState,
  onMessage: {
    VOTE_REQ: checked(election.onVoteRequest),
    VOTE: checked(election.onVote),
    RENEW: checked(replication.onRenew),
    RENEW_ACK: checked(replication.onRenewAck),
    WRITE: checked(replication.onWrite),
    WRITE_ACK: checked(replication.onWriteAck),
    WHO_IS_MASTER: checked(sessions.onWhoIsMaster),
    OPEN: checked(writes.onOpen),
    KEEPALIVE: checked(sessions.onKeepAlive),
    ACQUIRE: checked(writes.onAcquire),
    SET_CONTENTS: checked(writes.onSetContents),
    RELEASE: checked(writes.onRelease),
  },
  onTimer: {
    backoff: checkedTimer(election.onBackoffTimeout),
    promise: checkedTimer(election.onPromiseTimeout),
    wait: checkedTimer(election.onWaitTimeout),
    lease: checkedTimer(election.onLeaseTimeout),
    renew: checkedTimer(replication.onRenewalDue),
    takeOver: checkedTimer(writes.onTakeover),
    hold: checkedTimer(sessions.onHoldTimeout),
    session: checkedTimer(writes.onSessionTimeout),
    lockDelay: checkedTimer(writes.onLockDelayTimeout),
  },
});
