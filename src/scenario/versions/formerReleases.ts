/**
 * The simulator as former releases ran it. Variants that a homework does not record are found again by
 * playing draws as its release did. Work also earns its points if it was right in the run that the
 * student saw.
 */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm, ScenarioParams } from '../../engine/protocol';
import { mapValues } from '../../lib/collections/mapValues';
import type { Scenario, SimulatorVersions } from '../types';

export interface FormerRelease {
  readonly name: string;
  /** Identifies the release in submissions and saved work. */
  readonly revision: number;
  /** Its version of each algorithm that the next release changed. */
  readonly versions: { readonly [algorithm: string]: number };
  /** True if the release could not run the scenario. */
  readonly lacks?: (scenario: Scenario) => boolean;
  /** The release knew a lesson's `variants`, and rejected draws whose logs no run reaches. */
  readonly hasDrawPools?: true;
  /** The next release changed metrics but not the runs, so a link's versions do not tell the two apart. */
  readonly hasOtherMetrics?: true;
  /** Turns the next release's algorithm into this one's. */
  readonly undoCorrections: (algorithm: Algorithm) => Algorithm;
}

interface Playable {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/** The revision of work that records none. */
export const FIRST_REVISION = 1;
/** Version 0.6 ran every scenario as the next one does, but graded puzzles and some questions differently. */
export const REVISION_OF_0_6 = 5;
export const CURRENT_REVISION = 6;

const withDefaults = (algorithm: Algorithm, defaults: ScenarioParams): Algorithm => ({
  ...algorithm,
  resolveParams: (given) => algorithm.resolveParams({ ...defaults, ...given }),
});

/** Oldest first. */
const FORMER_RELEASES: readonly FormerRelease[] = [
  {
    name: '0.2.0',
    revision: FIRST_REVISION,
    versions: {
      bully: 2,
      chubby: 2,
      consul: 3,
      echo: 1,
      etcd: 2,
      paxos: 1,
      raft: 3,
      ring: 1,
      wireless: 1,
      'zookeeper-fle': 3,
    },
    undoCorrections: (algorithm) => ({
      // An embedded Raft reset its election timer as in the paper, and a store counted as empty until it had replayed its log.
      ...withDefaults(algorithm, { electionTimerReset: 'paper', waitsForReplay: false }),
      // Given timeouts started no background timers.
      ...(algorithm.textbookTiming && {
        textbookTiming: { ...algorithm.textbookTiming, timerParams: {} },
      }),
      // Random phases shortened every timer.
      kinds: mapValues(algorithm.kinds, (kind) => ({
        ...kind,
        parts: mapValues(kind.parts, (layer) => ({ ...layer, safetyTimers: [] })),
      })),
      formerBehavior: {
        ...algorithm.formerBehavior,
        losesInitialTerm: true,
        timesUnhandledMessages: true,
        countsLateVotes: true,
        followsOnlyOpener: true,
        overlooksIgnoredPreVotes: true,
      },
      runLimits: { messagesInFlight: 50_000, countsEarlierMessages: true },
    }),
  },
  {
    name: '0.3.0',
    revision: 2,
    versions: { chubby: 3, consul: 4 },
    lacks: ({ algorithm, params, timing }) =>
      algorithm === 'successor-watch' ||
      (algorithm === 'ring' && params?.['variant'] === 'highest-id') ||
      (algorithm === 'chubby' && timing === 'textbook'),
    undoCorrections: (algorithm) =>
      withDefaults(algorithm, {
        // A restarted Chubby replica renewed any master's lease, and split votes never lengthened a backoff.
        keepsVoteAfterRestart: false,
        pausesAfterSplitVotes: false,
        // Consul's servers ignored the candidacy of their own leader.
        exemptsOwnLeader: false,
      }),
  },
  {
    name: '0.4.0',
    revision: 3,
    versions: { consul: 5, paxos: 2 },
    hasDrawPools: true,
    hasOtherMetrics: true,
    undoCorrections: (algorithm) => ({
      ...withDefaults(algorithm, {
        // A PaxosLease acceptor cut a lease short when its holder proposed a shorter one.
        keepsLongerLease: false,
        // In Consul, acquiring one's own lock again counted as a change to the key.
        skipsUnchangedKey: false,
      }),
      formerBehavior: { ...algorithm.formerBehavior, seesOnlyCuts: true },
    }),
  },
  {
    name: '0.5.0',
    revision: 4,
    versions: { consul: 6, etcd: 3, zookeeper: 3 },
    hasDrawPools: true,
    hasOtherMetrics: true,
    undoCorrections: (algorithm) =>
      withDefaults(algorithm, {
        // A new Raft leader of etcd added no election timeout to the leases.
        extendsLeases: false,
        // A server of etcd or Consul that was behind a client reported its old state as a change.
        waitsForRevision: false,
        // In ZooKeeper, a late Connect replaced the client's newer connection.
        ignoresLateConnect: false,
      }),
  },
];

/** Lists the release with this revision and the former releases after it, oldest first. */
export const listReleasesSince = (revision = CURRENT_REVISION): readonly FormerRelease[] =>
  FORMER_RELEASES.filter((release) => release.revision >= revision);

/** Lists the former releases that may have run a document which was saved with `made`, oldest first. */
export function listPossibleReleases(
  made: SimulatorVersions | null,
  scenario: Scenario,
): readonly FormerRelease[] {
  const tooOld = FORMER_RELEASES.findLastIndex(
    ({ versions, lacks }) =>
      lacks?.(scenario) === true ||
      (made !== null && made.algorithm > (versions[scenario.algorithm] ?? Infinity)),
  );
  return FORMER_RELEASES.slice(tooOld + 1);
}

/** Returns the scene or run with an algorithm that behaves as it did in the release with this revision. */
export function withFormerAlgorithm<T extends Playable>(run: T, revision: number): T {
  const algorithm = listReleasesSince(revision).reduceRight(
    (later, { undoCorrections }) => undoCorrections(later),
    selectAlgorithmVariant(run.algorithm, run.scenario.params),
  );
  return { ...run, algorithm };
}
