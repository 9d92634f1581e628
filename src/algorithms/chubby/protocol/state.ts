/** Creates and copies replica and client states. Contains no protocol logic. */
import type { NodeEnv } from '../../../engine/protocol';
import type { ChubbyParams, ClientState, Database, DurableState, ReplicaState } from './types';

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

export function initReplica(): ReplicaState {
  return {
    stable: { ...INITIAL_DURABLE_STATE },
    role: 'replica',
    master: null,
    promiseUntil: null,
    promisedTo: null,
    waitUntil: null,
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

export function copyReplica(s: ReplicaState): ReplicaState {
  return { ...s, stable: { ...s.stable } };
}

export function initClient(env: NodeEnv<ChubbyParams>): ClientState {
  return {
    stable: { id: env.self },
    status: 'outside',
    session: null,
    epoch: 0,
    master: null,
    asked: 0,
    seeking: false,
    tries: 0,
    redirects: 0,
    number: 0,
    awaited: null,
    leaseEnd: null,
    graceEnd: null,
    holds: null,
    resting: false,
    primary: null,
    acks: [],
  };
}

export function copyClient(s: ClientState): ClientState {
  return { ...s, stable: { ...s.stable } };
}

/** Copies only the database fields, from a database or from a message that carries one. */
export function pickDatabaseFields(source: Database): Database {
  const { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy } = source;
  return { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy };
}
