/** Creates and copies replica and client states. Contains no protocol logic. */
import type { NodeEnv } from '../../../engine/protocol';
import type {
  ChubbyParams,
  ChubbyClientState,
  ChubbyDatabase,
  DurableReplicaState,
  ChubbyReplicaState,
} from './types';

const EMPTY_DATABASE: ChubbyDatabase = {
  epoch: 0,
  lastSession: 0,
  sessions: [],
  generation: 0,
  holder: null,
  delayed: false,
  primary: null,
  writtenBy: 0,
};

const INITIAL_DURABLE_STATE: DurableReplicaState = {
  promisedBallot: 0,
  acceptedMaster: null,
  acceptedBallot: 0,
  version: 0,
  database: EMPTY_DATABASE,
};

export function createChubbyReplicaState(): ChubbyReplicaState {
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

export function copyChubbyReplicaState(s: ChubbyReplicaState): ChubbyReplicaState {
  return { ...s, stable: { ...s.stable } };
}

export function createChubbyClientState(env: NodeEnv<ChubbyParams>): ChubbyClientState {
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

export function copyChubbyClientState(s: ChubbyClientState): ChubbyClientState {
  return { ...s, stable: { ...s.stable } };
}

/** Copies only the database fields, from a database or from a message that carries one. */
export function pickDatabaseFields(source: ChubbyDatabase): ChubbyDatabase {
  const { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy } = source;
  return { epoch, lastSession, sessions, generation, holder, delayed, primary, writtenBy };
}
