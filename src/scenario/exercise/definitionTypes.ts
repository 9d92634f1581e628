/** The types with which an algorithm describes its exercises, in the `exercise.ts` in its folder. */
import type { AnyMessage, GraphSize, Json, NodeId, Step } from '../../engine/protocol';

/** A form field that has one value per node. */
export type PerNodeExerciseField = 'logs' | 'zxids' | 'terms' | 'votes' | 'commits' | 'capacities';

/** A form field that only some algorithms have. */
export type OptionalExerciseField =
  | 'leader'
  | 'down'
  | 'starters'
  | 'topology'
  | PerNodeExerciseField;

/** The selected option of each convention, by convention ID. */
export type ConventionValues = { readonly [id: string]: string | boolean };

/** A detail in which books differ. */
export interface Convention {
  /** The key under which the scenario stores the selected option. */
  readonly id: string;
  /** A convention in `params` changes the run. One in `counting` changes only the answer. */
  readonly storedIn: 'params' | 'counting';
  readonly label: string;
  /** The first option is the default. A convention with one option is only stated, and never stored. */
  readonly options: readonly { readonly value: string | boolean; readonly label: string }[];
  /** The option of new exercises, if the default must stay another one for existing scenarios. */
  readonly recommended?: string;
  /** Set if the convention is stated only in an exercise that has log entries. */
  readonly isAboutLog?: true;
}

/** The situation that a formula assumes, as an exercise whose nodes have the IDs 1 to n. */
export interface FormulaSetup {
  /** The order of the IDs. Defaults to a different random order for each seed. */
  readonly ids?: 'ascending' | 'descending' | 'random' | readonly number[];
  /** The ID of the only node that starts. By default, all nodes start. */
  readonly starter?: number;
  readonly crashedLeader?: number;
  readonly params?: { readonly [name: string]: Json };
  readonly getNodeParams?: (id: number) => { readonly [name: string]: Json };
  /** Ends the run after this many rounds, for a formula that describes only its beginning. */
  readonly rounds?: number;
}

/** A message count as a function of the size of the network. */
export interface MessageFormula {
  /** `exact` is for a count that is the same in every run on a given graph. */
  readonly case: 'best' | 'worst' | 'exact' | 'upperBound';
  /** The situation that the formula describes, as a phrase such as "all nodes start". */
  readonly when: string;
  /** How many nodes start the election, if the algorithm has formulas for both cases. */
  readonly starters?: 'one' | 'all';
  /** The message types that the formula counts. Omitted if it counts all election messages. */
  readonly types?: readonly string[];
  /** The formula in terms of n nodes, m edges and the diameter D, such as "2n − 1" or "2mD". */
  readonly text: string;
  readonly evaluate: (n: number, graph: GraphSize) => number;
  /** True if the formula is listed only for scenarios in which no node is ever down. */
  readonly needsAllUp?: true;
  /** True if the formula is listed only for scenarios without a `timeout` command. */
  readonly needsNoEarlyTimeout?: true;
  /** The smallest n for which the formula holds. Defaults to 2. */
  readonly minNodes?: number;
  /** The run in which a sweep measures the formula. It must reach a best or worst case exactly. */
  readonly getSetup?: (n: number) => FormulaSetup;
}

/** A formula that a sweep can plot. */
export interface PlottedFormula extends Omit<MessageFormula, 'case'> {
  readonly case: MessageFormula['case'] | 'average';
}

/** What the questions about an exercise ask for, so that the givens state only the rules that matter. */
export interface AskedTopics {
  /** How many of the live nodes start the election. */
  readonly starters: 'one' | 'some' | 'all';
  /** True for multiple choice and tasks, which can be about any detail of the run. */
  readonly asksAnything: boolean;
  readonly asksWinner: boolean;
  readonly asksRounds: boolean;
  /** True if a computed answer is about replicating the log. */
  readonly asksLog: boolean;
  /** True if it is a number of rejections or the time of a commit, which depend on the log's conventions. */
  readonly asksLogCost: boolean;
  /** True if the scenario gives the commit indexes. */
  readonly hasCommitIndexes: boolean;
  /** True if messages of this type are counted. Without a type, true if any are. */
  readonly counts: (type?: string) => boolean;
  /** True if the answer depends on the course of the run: on its messages or its rounds. */
  readonly asksCost: boolean;
  /** True if this background timer runs on some node, because the scenario gives its timeout. */
  readonly runsTimer: (name: string) => boolean;
}

/** An election message that counts toward the answer. */
export interface CountedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  /** The round in which it is sent. The first round is 1. */
  readonly round: number;
  readonly fields: AnyMessage;
}

/** A finished run without faults, except for nodes that are down from the start. */
export interface SolvedExercise {
  /** In the scenario's order, which is clockwise in a ring. */
  readonly ids: readonly NodeId[];
  readonly down: readonly NodeId[];
  readonly starters: readonly NodeId[];
  readonly winner: NodeId | null;
  readonly graph: GraphSize;
  readonly params: object;
  readonly messages: readonly CountedMessage[];
}

/** A calculation as a student would write it. It is shown only if `result` is the run's answer. */
export interface Derivation<Result> {
  readonly steps: readonly string[];
  readonly result: Result;
}

/** The part that a message plays in an election that has phases. */
export interface PhaseMessage {
  readonly phase: number;
  /** Identifies a candidate's bid. The first node to send it in a phase is that candidate. */
  readonly bid?: string;
  /** What the candidate competes with, if not with its own ID. */
  readonly note?: string;
}

export interface Proposal {
  readonly ballot: number;
  readonly value: NodeId;
}

/** A node's part in consensus on one value. */
interface ConsensusState {
  /** What it has asked the acceptors to accept, with the nodes whose promises reported that value. */
  readonly proposed: (Proposal & { readonly reportedBy: readonly NodeId[] }) | null;
  /** The last proposal that it has accepted and written to disk. */
  readonly accepted: Proposal | null;
}

/** A follower's comparison of its log with the leader's. */
export interface LogCheck {
  /** The leader's term. */
  readonly term: number;
  readonly nextIndex: number;
  readonly isRejected: boolean;
}

/** What an algorithm supplies for questions about the repair and the commit of its log. */
export interface LogQuestions {
  /** The question of an exercise that has none of its own. */
  readonly question: string;
  /** Says when the leader and a follower commit. */
  readonly commitHint: string;
  readonly readCommitIndex: (state: unknown) => number;
  /** Returns null unless a follower checks its log in this step. Omitted if followers never do. */
  readonly readCheck?: (step: Step) => LogCheck | null;
  /** Returns the highest index that no later leader can overwrite, given the terms in all logs. */
  readonly findSafeIndex?: (logs: readonly (readonly number[])[]) => number;
}

export interface ExerciseDefinition {
  /** Completes "The nodes run …". Defaults to the algorithm's name. */
  readonly nameInSentence?: string;
  /** The words that the source uses, if they are not "node" and "leader". */
  readonly nodeNoun?: 'server' | 'replica';
  readonly leaderNoun?: 'coordinator' | 'master';
  /** The parameters that every exercise has, because they select the algorithm's special case. */
  readonly params?: { readonly [name: string]: Json };
  /** The variant's name in the form, in the words that a textbook uses. */
  readonly variantLabel?: string;
  /**
   * Set for each variant that books call by the algorithm's bare name. The form explains these, and an
   * answer also gives the counts of the others. `name` starts a sentence.
   */
  readonly namesake?: { readonly name: string; readonly rule: string };
  /** A line that explains the algorithm's name in the form. */
  readonly algorithmHint?: string;
  /** The IDs that the form starts with. Defaults to 1 to 5. */
  readonly exampleIds?: string;
  /** True if the form starts with the highest ID as a leader that has crashed. */
  readonly startsWithCrashedLeader?: true;
  readonly fields: readonly OptionalExerciseField[];
  /**
   * The parameter that lists the starting nodes if there is no initial leader. Otherwise they are
   * started by a `timeout` command.
   */
  readonly startersParam?: string;
  /** Says how every run begins, if the nodes' first messages do not start an election. */
  readonly startSentence?: string;
  /** What a `timeout` command makes nodes do, if it does not always start an election. */
  readonly timeoutAction?: readonly [one: string, several: string];
  /** Completes "It does not start an election, because …", from the node's state at its timeout. */
  readonly explainIgnoredTimeout?: (state: unknown) => string;
  /** The timeout that makes a node start an election, so that the form needs no default starter. */
  readonly startingTimeout?: string;
  /** The parameters that the algorithm needs to get past a crashed node, by timing. */
  readonly paramsIfDown?: {
    readonly [timing in 'textbook' | 'realistic']: { readonly [name: string]: Json };
  };
  readonly conventions: readonly Convention[];
  readonly logQuestions?: LogQuestions;
  /** True if the order of simultaneous messages can change the answer, so that the page states it. */
  readonly dependsOnArrivalOrder?: true;
  /** The message type to which the `toSuspectedLeader` convention applies. */
  readonly suspicionMessage?: string;
  /** The types in the total that only detect the failure. Other algorithms leave these out, so the answer also counts without them. */
  readonly pingTypes?: readonly string[];
  /** Returns the formulas that hold under these conventions. */
  readonly getFormulas?: (conventions: ConventionValues) => readonly MessageFormula[];
  /** The expected count over random runs. It says nothing about one run, so only sweeps show it. */
  readonly averageFormula?: PlottedFormula;
  /** True if n in the formulas leaves out the nodes that start crashed. */
  readonly countsLiveNodesOnly?: true;
  /**
   * Set if the winner needs a majority. With `votes`, candidates ask for votes that are final, and
   * the answer lists them.
   */
  readonly majority?: 'votes' | 'agreement';
  /** True if a node votes for the first candidate that asks, so that the form can offer a split vote. */
  readonly canSplitVote?: true;
  /** Set if the nodes choose one value, which is a node's ID. The answer then names the chosen value. */
  readonly readConsensus?: (node: {
    readonly state: unknown;
    readonly durable: unknown;
  }) => ConsensusState;
  /**
   * States the rules that a student needs on paper: timeouts, the conventions in `params`, and whatever
   * else books differ on. Times in `params` are in µs. False stands for a rule that does not matter.
   */
  readonly describeRules?: (params: object, asked: AskedTopics) => readonly (string | false)[];
  /** The scenario's parameters that `describeRules` covers, besides the conventions. */
  readonly describedParams?: readonly string[];
  /** Derives the number of messages of one type, or of all types. Null selects the count by sender or type. */
  readonly deriveMessages?: (run: SolvedExercise, type?: string) => Derivation<number> | null;
  readonly deriveRounds?: (run: SolvedExercise) => Derivation<number> | null;
  readonly deriveWinner?: (run: SolvedExercise) => Derivation<NodeId> | null;
  /** Organizes the worked solution by phase. */
  readonly phases?: {
    /** Says which nodes survive a phase. */
    readonly rule: string;
    /** Returns null for the announcement. `lastPhase` is that of the sender's previous message, or 0. */
    readonly readMessage: (
      message: AnyMessage,
      from: NodeId,
      lastPhase: number,
    ) => PhaseMessage | null;
  };
  /** For a randomized algorithm: returns parameters for each of n nodes that fix all its random choices. */
  readonly createDraws?: (
    n: number,
    random: { between(lo: number, hi: number): number },
  ) => readonly { readonly [param: string]: Json }[];
  /** With the field `capacities`: returns a node's parameter `capacity`, or the default for its ID. */
  readonly getCapacity?: (params: object, id: number) => number;
  /** Explains why this algorithm can stop without a winner although no message was lost. */
  readonly noWinnerHint?: string;
}

/** An algorithm's exercises by variant name. An algorithm without variants uses the key `default`. */
export type ExerciseDefinitions = { readonly [variant: string]: ExerciseDefinition };
