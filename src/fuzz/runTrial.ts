/**
 * Runs and evaluates a fuzz trial: checks every property on every event, and then whether the
 * repaired nodes (the "core") elected a leader and kept it. Start at `runFuzzTrial`.
 */
import type { Algorithm, NodeId, Micros } from '../engine/protocol';
import { electsOnlyOnce } from '../lib/electsOnlyOnce';
import { RUN_LIMIT_TEXT, isRunLimitReason } from '../engine/runLimits';
import { Kernel } from '../engine/kernel';
import type { PropertyResult, Property } from '../properties/types';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { getLongestTimeLimitUs, PropertyCheckedRun } from './propertyCheckedRun';
import type { FuzzTrial } from './generateTrial';

/** The outcome of a fuzz trial. If several apply, the first one listed is used. */
export type FuzzTrialVerdict =
  | 'crash'
  | 'budget'
  | 'nondeterminism'
  | 'safety'
  | 'liveness'
  | 'fine';

/**
 * A run that reaches a resource limit is blamed on message duplication only if it has at least this
 * many duplicates.
 */
const MIN_STORM_DUPLICATES = 1000;

export interface FuzzTrialOutcome {
  readonly seed: string;
  readonly verdict: FuzzTrialVerdict;
  /** The properties that failed because of a bug or a lack of progress, earliest failure first. */
  readonly broken: readonly PropertyResult[];
  /** The IDs of properties with an expected violation, because their assumptions did not hold. */
  readonly lessons: readonly string[];
  readonly events: number;
  readonly hash: string;
  /** A description of the failure. Empty if the trial passed. */
  readonly why: string;
  /**
   * The longest time that the cluster took to recover, either from the faults or from a later crash
   * or forced timeout. Null if it did not recover, its membership changed or it elects only once.
   */
  readonly settledUs: Micros | null;
  /**
   * Labels for what the run exercised, such as `rule:RV3` for a protocol rule or `do:crash` for a
   * command.
   */
  readonly seen: readonly string[];
}

export interface RunFuzzTrialOptions {
  /** Repeat the run without observers and compare the trace hashes. */
  readonly twice?: boolean;
}

/**
 * Returns the established leader that all live repaired nodes follow, or null if they disagree. At
 * most `maxDown` of them may be down.
 */
export function findAgreedLeader(
  { kernel }: PropertyCheckedRun,
  core: readonly NodeId[],
  maxDown: number,
): NodeId | null {
  const { view } = kernel;
  const live = core.filter((id) => view.node(id).up);
  const informed = kernel.spec.algorithm.onlyLeaderKnows?.(view.params)
    ? live.filter((id) => view.node(id).belief.leader !== null)
    : live;
  const { leader } = view.node(informed[0] ?? core[0] ?? '').belief;
  if (leader === null || live.length < core.length - maxDown) return null;
  // A workload may have restarted a node that the trial left down, and that node is then allowed to
  // lead.
  const isRestartedLeader = kernel.spec.algorithm.workload !== undefined && view.node(leader).up;
  if (!live.includes(leader) && !isRestartedLeader) return null;
  const agrees = informed.every((id) => view.node(id).belief.leader === leader);
  return agrees && view.leaderships.some((leadership) => leadership.node === leader)
    ? leader
    : null;
}

/** Tracks which leader the repaired nodes agree on, and since when. */
class LeaderAgreementTracker {
  private leader: NodeId | null = null;
  private facts = 0;
  sinceUs: Micros = 0;
  /** When the current recovery began. */
  private recoveryStartUs: Micros;
  private longestEarlierRecoveryUs: Micros = 0;
  /** When the trial will next crash repaired nodes or fire their timers, earliest first. */
  private readonly disruptionsUs: Micros[];

  constructor(
    private readonly run: PropertyCheckedRun,
    private readonly trial: FuzzTrial,
  ) {
    this.recoveryStartUs = trial.faultsEndUs;
    this.disruptionsUs = run.spec.commands
      .filter(({ command }) => command.do === 'crash' || command.do === 'timeout')
      .map(({ atLoUs }) => atLoUs)
      .filter((us) => us > trial.faultsEndUs)
      .sort((a, b) => a - b);
  }

  /**
   * Called before the event at `us`. If the nodes have recovered by the time of a disruption, it
   * starts a new recovery. Otherwise the current one goes on.
   */
  noteDisruptions(us: Micros): void {
    while ((this.disruptionsUs[0] ?? Infinity) <= us) {
      this.disruptionsUs.shift();
      if (!this.hasLeader) continue;
      this.longestEarlierRecoveryUs = this.waitedUs;
      this.recoveryStartUs = us;
    }
  }

  /** The longest recovery so far. */
  get waitedUs(): Micros {
    return Math.max(this.longestEarlierRecoveryUs, this.sinceUs - this.recoveryStartUs);
  }

  update(): void {
    const { facts, kernel } = this.run;
    if (facts.length === this.facts) return;
    this.facts = facts.length;
    const hasLeaderCrashed = kernel.us >= (this.trial.leaderCrashUs ?? Infinity);
    const leader = findAgreedLeader(this.run, this.trial.core, hasLeaderCrashed ? 1 : 0);
    if (leader !== this.leader) {
      this.leader = leader;
      this.sinceUs = kernel.us;
    }
  }

  get hasLeader(): boolean {
    return this.leader !== null;
  }
}

interface VerdictWithReason {
  readonly verdict: FuzzTrialVerdict;
  readonly why: string;
}

/**
 * Runs until the repaired nodes have kept one leader for long enough, or until the scenario ends.
 * After the repair, properties that hold only under assumptions are also checked as if the run
 * began then.
 */
function runUntilStable(
  run: PropertyCheckedRun,
  trial: FuzzTrial,
  properties: readonly Property[],
  agreement: LeaderAgreementTracker,
): void {
  const { kernel } = run;
  const { core, progressRequiredUs, leaderCrashUs, stableLeaderUs, endUs } = trial;
  const lastUs = leaderCrashUs ?? progressRequiredUs;
  const requestsUs = run.spec.commands
    .filter(({ command, atLoUs }) => command.do === 'request' && atLoUs > progressRequiredUs)
    .map(({ atLoUs }) => atLoUs);
  const limitUs = getLongestTimeLimitUs(run.spec, properties);
  let isDemanded = false;
  const isDone = (us: Micros): boolean => {
    if (us <= lastUs || !agreement.hasLeader) return false;
    const fromUs = Math.max(agreement.sinceUs, lastUs + limitUs);
    // The leader needs time to complete the next client request.
    const requestUs = requestsUs.find((at) => at > fromUs) ?? fromUs;
    return us > requestUs + stableLeaderUs;
  };
  for (let us = kernel.nextUs(); us !== null && us <= endUs; us = kernel.nextUs()) {
    if (isDone(us)) break;
    if (!isDemanded && !trial.isFaultFree && us >= progressRequiredUs) {
      run.startLateMonitor(
        core,
        properties.filter(({ kind }) => kind === 'IF'),
      );
      isDemanded = true;
    }
    agreement.noteDisruptions(us);
    kernel.step();
    agreement.update();
  }
}

/**
 * True if duplicated messages have flooded the network under an algorithm that assumes no
 * duplicates.
 */
function isDuplicateStorm(run: PropertyCheckedRun): boolean {
  return run.spec.algorithm.forwardsDuplicates === true && run.duplicated >= MIN_STORM_DUPLICATES;
}

/** Returns the reason if an error or a resource limit ended the trial early, and otherwise null. */
function runCatchingErrors(
  run: PropertyCheckedRun,
  trial: FuzzTrial,
  properties: readonly Property[],
  agreement: LeaderAgreementTracker,
): VerdictWithReason | null {
  try {
    runUntilStable(run, trial, properties, agreement);
  } catch (error) {
    return { verdict: 'crash', why: error instanceof Error ? error.message : String(error) };
  }
  const ended = run.kernel.ended?.reason;
  if (!isRunLimitReason(ended) || isDuplicateStorm(run)) return null;
  return { verdict: 'budget', why: `The run stopped at the limit of ${RUN_LIMIT_TEXT[ended]}.` };
}

/** Repeats the run without observers and returns its trace hash. */
function computeReplayHash(run: PropertyCheckedRun): string {
  const kernel = new Kernel(run.spec);
  while (kernel.events < run.kernel.events && kernel.step());
  return kernel.hash();
}

/**
 * True if the cluster's membership changed during the run. The repaired nodes are then not required
 * to elect a leader.
 */
export function hasMembershipChanged({ spec, kernel }: PropertyCheckedRun): boolean {
  return (spec.algorithm.voters?.(kernel.view, null) ?? null) !== null;
}

/**
 * Explains why the repaired nodes have no stable leader. Empty if they have one, or if none is
 * required.
 */
function describeStall(
  run: PropertyCheckedRun,
  trial: FuzzTrial,
  agreement: LeaderAgreementTracker,
): string {
  const { core, progressRequiredUs, leaderCrashUs, deadlineUs } = trial;
  if (agreement.hasLeader && agreement.sinceUs <= deadlineUs) return '';
  const { algorithm, params } = run.spec;
  const mayHaveNoLeader = algorithm.getParamWarnings?.(params).includes('doubt.noLeader') === true;
  if (algorithm.recovers === false || mayHaveNoLeader || hasMembershipChanged(run)) return '';
  const { view } = run.kernel;
  const beliefs = core.map((id) => {
    const { up, belief } = view.node(id);
    return `${id} ${up ? (belief.leader === null ? 'has no leader' : `follows ${belief.leader}`) : 'is down'}`;
  });
  const ms = (deadlineUs - (leaderCrashUs ?? progressRequiredUs)) / 1000;
  return `The healthy nodes did not agree on a stable leader within ${ms} ms of the last fault: ${beliefs.join(', ')}.`;
}

const isUnexpectedViolation = ({ verdict }: PropertyResult): boolean =>
  verdict === 'bug' || verdict === 'stalled';

function decideVerdict(
  run: PropertyCheckedRun,
  stop: VerdictWithReason | null,
  broken: readonly PropertyResult[],
  stall: string,
  twice: boolean,
): VerdictWithReason {
  if (stop !== null) return stop;
  if (twice && computeReplayHash(run) !== run.kernel.hash()) {
    return {
      verdict: 'nondeterminism',
      why: 'Two runs of the same scenario produced different traces.',
    };
  }
  const bug = broken.find(({ verdict }) => verdict === 'bug') ?? broken[0];
  if (bug !== undefined) {
    const { id, verdict, breach, why } = bug;
    const where = breach === null ? '' : ` at event ${breach.event}, ${breach.us / 1000} ms`;
    return { verdict: verdict === 'bug' ? 'safety' : 'liveness', why: `${id}${where}: ${why}` };
  }
  if (stall !== '') return { verdict: 'liveness', why: stall };
  return { verdict: 'fine', why: '' };
}

/**
 * Lists labels for what the run exercised. A label that starts with `asked:` names a property whose
 * assumptions held.
 */
function collectCoverage(
  run: PropertyCheckedRun,
  findings: readonly PropertyResult[],
): readonly string[] {
  const seen = new Set<string>();
  for (const { id, assumed } of findings) if (assumed) seen.add(`asked:${id}`);
  for (const rule of run.rules) seen.add(`rule:${rule}`);
  for (const type of run.handled) seen.add(`handled:${type}`);
  for (const fact of run.facts) {
    if (fact.fact === 'command' && fact.effect === 'done') seen.add(`do:${fact.action.do}`);
  }
  for (let index = 0; index < run.trace.sends; index++) {
    seen.add(`fate:${run.trace.fateOf(index)}`);
  }
  return [...seen].sort((a, b) => (a < b ? -1 : 1));
}

/**
 * True if a workload restarted a node that the trial meant to leave down. Checks that cover only
 * the repaired nodes are then invalid.
 */
function hasNonCoreNodeUp(
  { kernel: { spec, view } }: PropertyCheckedRun,
  { core }: FuzzTrial,
): boolean {
  if (spec.algorithm.workload === undefined) return false;
  return view.candidates.some((id) => view.node(id).up && !core.includes(id));
}

/** Errors thrown during the run are reported as a `crash` verdict instead of being rethrown. */
export function runFuzzTrial(
  trial: FuzzTrial,
  algorithm: Algorithm,
  properties: readonly Property[],
  { twice = false }: RunFuzzTrialOptions = {},
): FuzzTrialOutcome {
  const run = new PropertyCheckedRun(buildRunSpec(trial.scenario, algorithm), properties);
  const agreement = new LeaderAgreementTracker(run, trial);
  const stop = runCatchingErrors(run, trial, properties, agreement);
  const { kernel } = run;
  // An election that terminates leaves no event after the time limit, but must still be judged.
  const endUs =
    trial.isFaultFree && stop === null && kernel.ended?.reason === 'quiet'
      ? trial.endUs
      : kernel.us;
  const overall = stop?.verdict === 'crash' ? [] : run.findings(endUs);
  const late =
    stop?.verdict === 'crash' || hasNonCoreNodeUp(run, trial) ? [] : run.lateFindings(endUs);
  const broken = [...overall, ...late]
    .filter(isUnexpectedViolation)
    .sort((a, b) => (a.breach?.event ?? 0) - (b.breach?.event ?? 0));
  const stall = describeStall(run, trial, agreement);
  const lessons = overall.filter(({ verdict }) => verdict === 'lesson').map(({ id }) => id);
  return {
    seed: trial.seed,
    ...decideVerdict(run, stop, broken, stall, twice),
    broken,
    lessons,
    events: kernel.events,
    hash: kernel.hash(),
    settledUs:
      stall === '' && !hasMembershipChanged(run) && !electsOnlyOnce(algorithm)
        ? agreement.waitedUs
        : null,
    seen: collectCoverage(run, [...overall, ...late]),
  };
}
