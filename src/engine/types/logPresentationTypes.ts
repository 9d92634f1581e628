/** Types with which an algorithm describes its replicated log, and predicts votes from it. */
import type { PersistentList } from '../../lib/collections/persistentList';
import type { LayerState, Method } from './layerTypes';
import type { Step, WorldView } from './runRecordTypes';
import type { NodeId } from './valueTypes';
import type { TranslatablePhrase } from './textTypes';

/** One entry of a server's log. */
export interface LogEntryView {
  /** The term, ballot or epoch in which the entry was written. */
  readonly term: number;
  /** The text to show instead of the term, such as a zxid. */
  readonly label?: string;
  /** True if this server knows that the entry is committed (in Paxos, chosen). */
  readonly isCommitted: boolean;
}

/** One server's log. Entries are read on demand, because a log can have thousands. */
export interface ServerLog {
  readonly lastIndex: number;
  /** The last index that a snapshot has replaced, if any. */
  readonly snapshotIndex?: number | undefined;
  /** True if the server believes that it is the leader. */
  readonly isLeader: boolean;
  /** Returns the entry at a 1-based index, or nothing if the slot is empty. */
  readonly getEntry: (index: number) => LogEntryView | null | undefined;
}

/** How each server would answer one candidate, given the current state. */
export interface VotePrediction {
  /** Says which election is predicted. */
  readonly premise: TranslatablePhrase;
  readonly votes: readonly {
    readonly node: NodeId;
    readonly isGranted: boolean;
    readonly reason: TranslatablePhrase;
  }[];
  /** The votes for the candidate, including its own, and the size of a majority. */
  readonly granted: number;
  readonly needed: number;
  readonly canWin: boolean;
  readonly outcome: TranslatablePhrase;
}

/** Predicts an election among `servers`, the nodes that have a log. */
export interface VotePredictor {
  readonly predict: (
    world: WorldView,
    servers: readonly NodeId[],
    candidate: NodeId,
  ) => VotePrediction;
  /**
   * True if the candidate can win after it has caught up with the others' terms. Only for
   * algorithms in which the winner depends on who runs first.
   */
  readonly canWinNewTerm?: (
    world: WorldView,
    servers: readonly NodeId[],
    candidate: NodeId,
    /** Assumes that it catches up even with servers that ignore it. */
    learnsAllTerms?: boolean,
  ) => boolean;
  /** True if a server in this state of the log's layer is asking for votes. */
  readonly isCandidate: (state: LayerState) => boolean;
  /** The English templates of the prediction's phrases, by key. */
  readonly texts: { readonly [key: string]: string };
}

/** Describes an algorithm's replicated log, for the log grid. */
export interface LogPresentation {
  /** The kind of node that has a log, and the protocol layer that holds it. */
  readonly kind: string;
  readonly part: string;
  /** What an entry's number is called. It selects the grid's vocabulary. */
  readonly unit: 'term' | 'ballot' | 'epoch';
  readonly read: (state: LayerState) => ServerLog;
  /** Only for algorithms in which the logs decide who can be elected. */
  readonly loadVotePredictor?: () => Promise<{ readonly votePredictor: VotePredictor }>;
}

/** A client's request that a leader has appended to its log. */
export interface AcceptedRequest {
  readonly node: NodeId;
  readonly index: number;
  readonly term: number;
  /** The request as JSON. */
  readonly command: string | null;
  /** Absent while the leader may still answer. After its crash, the client gets `none`. */
  readonly answer?: 'ok' | 'unknown' | 'none';
}

/** The requests so far. No server stores this, and it never affects a run. */
export interface RequestJournal {
  readonly open: readonly AcceptedRequest[];
  readonly closed: PersistentList<AcceptedRequest>;
}

/** What one server knows about replication. */
export interface ReplicationState {
  readonly term: number;
  readonly commitIndex: number;
  readonly machine: { readonly [key: string]: string };
  /** Empty unless the server leads. */
  readonly nextIndex: { readonly [node: NodeId]: number };
  readonly matchIndex: { readonly [node: NodeId]: number };
  /** `old` is set while a commit needs a majority of the previous voters too. */
  readonly members: {
    readonly voters: readonly NodeId[];
    readonly old: readonly NodeId[] | null;
    readonly learners: readonly NodeId[];
  };
  /** Returns an entry's command as JSON, or nothing if it has none. */
  readonly getCommand: (index: number) => string | null | undefined;
}

/** Describes how the `logs` replicate clients' writes, for Send a write and the Log and Writes cards. */
export interface ReplicationPresentation {
  readonly emptyJournal: RequestJournal;
  /** Returns the same journal if the step adds nothing. */
  readonly record: Method<[journal: RequestJournal, step: Step], RequestJournal>;
  readonly read: Method<[state: LayerState], ReplicationState>;
}
