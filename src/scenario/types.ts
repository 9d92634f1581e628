/**
 * Types of the scenario, the versioned document that determines a run. Any module above the engine may import them.
 *
 * Times are milliseconds with at most three decimals; `buildRunSpec` converts them to microseconds.
 * `validateScenario` is the only way to create a `Scenario` from JSON.
 */
import type {
  ElectionPropertyId,
  Json,
  NodeId,
  Command,
  EventCondition,
  NetworkLinkSettings,
  NumberOrRange,
  ScenarioHighlight,
  TopologySpec,
} from '../engine/protocol';
import type { ProgramErrorDetails } from '../lib/programs/programError';
import type { ProgramLanguage } from '../lib/programs/programLanguage';

export type * from './exercise/definitionTypes';

/** The current scenario format version. */
export type ScenarioVersion = 2;

export interface NetworkConfig extends NetworkLinkSettings {
  /** Overrides by directed link name, such as `n1>n2`. */
  readonly links?: { readonly [link: string]: NetworkLinkSettings };
  /**
   * Handling of messages that reach a crashed node. With `kept`, they are delivered after it
   * restarts.
   */
  readonly crashedInbox?: 'lost' | 'kept';
}

/** Disk write latency, with per-node overrides in `nodes`. */
export interface DiskConfig {
  readonly writeMs?: NumberOrRange;
  readonly nodes?: { readonly [node: NodeId]: NumberOrRange };
}

/** The state in which the cluster starts, such as an existing leader and logs. */
export interface InitialStateConfig {
  /**
   * `fresh` starts every timer at 0 ms with its full timeout. `random` picks each first expiry
   * uniformly from [0, timeout].
   */
  readonly timers?: 'fresh' | 'random';
  readonly leader?: NodeId;
  /** The term of each entry in each node's initial log. */
  readonly logs?: { readonly [node: NodeId]: readonly number[] };
  /** Nodes that have already crashed. If the leader is among them, the others still follow it. */
  readonly down?: readonly NodeId[];
  /** Each node's current term (Raft), current epoch (ZooKeeper) or promised ballot (Multi-Paxos). */
  readonly terms?: { readonly [node: NodeId]: number };
  /** Each node's vote in its current term (Raft). Null if it has not voted. */
  readonly votedFor?: { readonly [node: NodeId]: NodeId | null };
  /** The highest index that each node knows to be committed (Raft). */
  readonly commitIndex?: { readonly [node: NodeId]: number };
}

/** A condition that is met when a state holds continuously for `forMs`. */
export interface StateCondition {
  /**
   * The state to wait for, as `docs/reference/lessons.md` defines it. The first three are those of the
   * leader bar. Stored lessons depend on the others, which can differ from the bar.
   */
  readonly when:
    | ('working' | 'outage' | 'twoActiveLeaders')
    | ('led' | 'rivals' | 'leaderless' | 'majorityLost');
  readonly node?: NodeId | readonly NodeId[];
  readonly forMs: number;
}

/**
 * Bounds on a metric such as `doubleCharges`, `leaderlessMs` or `messages`, measured over the
 * evaluated time range.
 */
export interface MetricGoal {
  readonly figure: string;
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** A condition that a run can meet, such as an event occurring or a metric reaching a value. */
export type Goal =
  | EventCondition
  | StateCondition
  | MetricGoal
  | { readonly all: readonly Goal[] }
  | { readonly any: readonly Goal[] }
  | { readonly not: Goal }
  /** The goals must be met one after another, in this order. */
  | { readonly then: readonly Goal[] };

/** How the library lists an algorithm or workload. Its `scenarios.ts` may export one as `listing`. */
export interface LibraryListing {
  /** Extra search terms for the algorithm or workload, such as authors and abbreviations. */
  readonly names?: readonly string[];
  /** Extra search terms that match only one variant, by variant ID. */
  readonly variantNames?: { readonly [variant: string]: readonly string[] };
  /** The authors of books that teach a variant, by variant ID. They only narrow a longer search. */
  readonly variantBooks?: { readonly [variant: string]: readonly string[] };
  /** What people call a preset besides its title, by preset ID. */
  readonly aliases?: { readonly [preset: string]: readonly string[] };
  /** IDs of the presets that the library shows first. */
  readonly essentials?: readonly string[];
}

/** Saved display settings. They never affect the run or its identity. */
export interface SavedViewSettings {
  /** Playhead position, as the number of events handled when the scenario was copied. */
  readonly at?: number;
  /** Playback speed in virtual ms per wall-clock second, or `auto`. */
  readonly pace?: 'auto' | number;
  readonly messages?: 'focus' | 'all';
  /** Draws each server's log and table, if the algorithm describes them. */
  readonly replicas?: boolean;
  /** Leaves out the nodes' timers and terms. */
  readonly minimal?: boolean;
  readonly select?: NodeId;
  /** Draws the cluster as this node knows it. */
  readonly seenBy?: NodeId;
  /** The ID of a property. The page opens the explanation of its violation. */
  readonly explain?: string;
  /** The ID of a bug. The explanation presents the run as the correction of that bug. */
  readonly withoutBug?: string;
  /** Opens Steps, and is the time range of the timeline that the page exports. */
  readonly windowMs?: readonly [number, number];
  readonly seats?: { readonly [node: NodeId]: readonly [number, number] };
}

/** The workload that runs on top of the algorithm, and its parameters. */
export interface WorkloadConfig {
  readonly kind: string;
  readonly [name: string]: Json;
}

/** Overrides what a program declares or what is inferred from it, as an assignment does. */
export interface ProgramOptions {
  /** The complete list of properties to check. */
  readonly properties?: readonly ElectionPropertyId[];
  readonly leadershipRule?: 'majority' | 'component';
  /** Whether the program must elect a leader again after faults. If false, it is judged only in fault-free runs. */
  readonly recovers?: boolean;
  /** How long the program may take to settle after the last fault. */
  readonly timeLimitMs?: number;
}

/** A remark on one step. Without a condition, the step is that of the command `after`, or the start. */
export interface ScenarioComment extends Partial<EventCondition> {
  /** The ID of the command from which the condition is counted. */
  readonly after?: string;
  /** The step's time when the comment was attached. The search for it ends at the next later command. */
  readonly atMs?: number;
  /** The step's row at that time, which is shown if the step changes. */
  readonly was?: string;
  /** The nodes that led after the step at that time, stale ones included. Others mark the step as changed. */
  readonly leaders?: readonly NodeId[];
  /** The title of the step's slide and scene. */
  readonly title?: string;
  readonly say: string;
}

/** Everything that determines a run, plus descriptive metadata. */
export interface Scenario {
  readonly v: ScenarioVersion;
  readonly name?: string;
  readonly about?: string;
  readonly algorithm: string;
  /** The language of `program`. Without it, the source shows the language. */
  readonly language?: ProgramLanguage;
  /** The source of a user's program. Present exactly if `algorithm` is `custom`. */
  readonly program?: string;
  readonly programOptions?: ProgramOptions;
  /**
   * A count creates nodes n1..nN. A list gives their IDs and priorities in order. Validation expands
   * a document's short forms, such as `17` and `"A"`, to objects.
   */
  readonly nodes:
    | number
    | readonly {
        readonly id: NodeId;
        readonly priority?: number;
        /** The name of its random streams, by default its ID. A renamed node keeps its former one. */
        readonly stream?: NodeId;
        /** Overrides the scenario's `params` on this node. */
        readonly params?: { readonly [name: string]: Json };
      }[];
  /** Which nodes can send to each other. Defaults to the algorithm's topology, or else a full mesh. */
  readonly topology?: TopologySpec;
  readonly seed?: string;
  /** With `textbook`, every message takes 1 ms, and no node acts until it is told to start. */
  readonly timing?: 'textbook';
  /** How the answer to an exercise counts messages. It does not affect the run. */
  readonly counting?: { readonly toCrashedNodes?: boolean; readonly toSuspectedLeader?: boolean };
  readonly params?: { readonly [name: string]: Json };
  readonly workload?: WorkloadConfig;
  /** The ID of a deliberate bug (a "What if?" switch) to inject into the algorithm. */
  readonly bug?: string;
  readonly network?: NetworkConfig;
  readonly disk?: DiskConfig;
  readonly clocks?: {
    readonly [node: NodeId]: { readonly ppm?: number; readonly offsetMs?: number };
  };
  readonly initial?: InitialStateConfig;
  readonly commands?: readonly Command[];
  readonly untilMs?: number;
  /** Delays all scripted commands and the end of the run by one offset, drawn once per seed. */
  readonly shiftMs?: NumberOrRange;
  /**
   * Marks a run that has left another one's script, and so has no answer. Under textbook timing,
   * background timers run until `scriptEndMs`, as they did while the script had commands left.
   */
  readonly branch?: { readonly scriptEndMs?: number };
  readonly point?: ScenarioHighlight;
  /**
   * Hints shown during playback. `beat` is the number of the notable event after which the hint
   * `say` appears.
   */
  readonly watch?: readonly { readonly beat: number; readonly say: string }[];
  readonly comments?: readonly ScenarioComment[];
  /** The IDs of the faults after which Present, slides and lessons skip to the outcome. */
  readonly resultOnly?: readonly string[];
  readonly notes?: string;
  readonly view?: SavedViewSettings;
}

/** A validation problem: its location in the document, what is wrong and how to fix it. */
export interface Problem {
  /** A path such as `commands[2].node`. Empty for the entire document. */
  readonly path: string;
  readonly problem: string;
  readonly hint: string;
  /** The source of a program that the host's policy did not allow to run. */
  readonly unapprovedProgram?: string;
  /** Set if a program failed to load. */
  readonly programError?: ProgramErrorDetails;
}

export type Result<T> =
  | { readonly ok: true; readonly value: T; readonly notes?: readonly Problem[] }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** The versions that created a link or a file. Each integer increases whenever behavior changes. */
export interface SimulatorVersions {
  readonly engine: number;
  readonly algorithm: number;
  readonly workload?: number;
}

/**
 * Metadata of a link submitted as the answer to a lesson task. Grading relies only on the run
 * itself.
 */
export interface LessonAnswerMetadata {
  /** The title of the task that the link answers. */
  readonly task: string;
  readonly lesson: string;
  /** The student's name, if given. */
  readonly by?: string;
  /** The student's release, as in `versions/formerReleases.ts`. Links up to version 0.6 have none. */
  readonly revision?: number;
}

/** A run as stored in a share link. */
export interface RunInShareLink {
  readonly scenario: Scenario;
  /** What the sender saw: the event count, and the trace hash at that point. */
  readonly at?: {
    readonly event: number;
    readonly hash: string;
    /** The playhead's time, unless it is that of the last event. */
    readonly us?: number;
    /** Marks the compared cluster that a phone draws, unless it is the first. */
    readonly chosen?: boolean;
  };
  readonly made: SimulatorVersions;
}

/** The decoded contents of a share link. */
export interface ShareLinkContent extends RunInShareLink {
  readonly answer?: LessonAnswerMetadata;
  /** The runs shown next to the main run for comparison. */
  readonly beside?: readonly RunInShareLink[];
}
