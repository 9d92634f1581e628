/**
 * Generates a fuzz trial from a seed: a random cluster, a fault phase and a recovery phase. The
 * result is an ordinary scenario, so a share link or one command replays it. Start at
 * `generateTrial`.
 */
import { selectAlgorithmVariant } from '../engine/algorithmVariants';
import { Kernel } from '../engine/kernel';
import type { Algorithm, Command, Micros, NodeId } from '../engine/protocol';
import { getGraphSize } from '../lib/graphs/graphSearch';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { buildRecoveryCommands, pickNodesToRepair, getMinNodesToRepair } from './recoveryPhase';
import type { FuzzRecoveryPhasePlan } from './recoveryPhase';
import { FuzzTrialRandom } from './trialRandom';
import type { FaultClass } from './faultClasses';
import { listApplicableFaultClasses, pickRandomFaultClasses } from './faultClasses';
import { MAX_TIMEOUT_SCALE, generateDiskFaults, generateRandomFaults } from './randomFaults';
import type { FaultGenerationContext } from './randomFaults';
import { addSimulatedUserCommands } from './simulatedUserCommands';
import { generateClusterSetup } from './randomCluster';
import { isFuzzedOnGraphs, keepConnectedNodes } from './randomTopology';
import type { RandomClusterSetup } from './randomCluster';

export interface FuzzTrial {
  readonly seed: string;
  /** An ordinary scenario that `run` accepts and that a share link can hold. */
  readonly scenario: Scenario;
  /** The enabled fault classes. */
  readonly classes: readonly FaultClass[];
  /** True if the trial has no command at all, and so no recovery phase either. */
  readonly isFaultFree?: true;
  /** The nodes that are repaired after the faults stop, and that must then elect a leader. */
  readonly core: readonly NodeId[];
  /** The time at which the faults stop and the nodes that must recover are repaired. */
  readonly faultsEndUs: Micros;
  /**
   * The time from which the cluster must make progress, once the effects of the faults have worn
   * off.
   */
  readonly progressRequiredUs: Micros;
  /**
   * The time at which the leader elected after recovery is crashed, or null if it is left running.
   */
  readonly leaderCrashUs: Micros | null;
  /**
   * The time by which the repaired nodes must have a leader. If the trial crashes that leader, this
   * is the deadline for its replacement.
   */
  readonly deadlineUs: Micros;
  /** How long the repaired nodes must keep the same leader. */
  readonly stableLeaderUs: Micros;
  /**
   * The longest timeout among the algorithm's parameters. The trial's deadlines are multiples of
   * this value.
   */
  readonly longestUs: Micros;
  readonly endUs: Micros;
}

export interface FuzzTrialOptions {
  /** The classes to choose from at random. Defaults to all that apply to the algorithm. */
  readonly classes?: readonly FaultClass[];
  /** Enables exactly these classes instead of a random subset. */
  readonly exactly?: readonly FaultClass[];
  readonly nodes?: number;
  /** Also allow slow and stuck disks. */
  readonly disks?: boolean;
}

/** The repaired nodes must have a leader within this multiple of the longest timeout. */
export const RECOVERY_DEADLINE_UNITS = 50;
/** The leader elected after recovery is crashed after this multiple of the longest timeout. */
const LEADER_CRASH_UNITS = 5;
/** The repaired nodes must keep their leader for this multiple of the longest timeout. */
export const STABLE_LEADER_UNITS = 4;

const msToUs = (ms: number): Micros => Math.round(ms * 1000);
export const roundToMicrosecond = (ms: number): number => Math.round(ms * 1000) / 1000;

const disklessCache = new WeakMap<Algorithm, boolean>();

/**
 * True if the algorithm never writes to disk, so that disk loss cannot harm it. Determined from a
 * short run, to avoid special cases per algorithm.
 */
export function isDisklessAlgorithm(algorithm: Algorithm): boolean {
  const known = disklessCache.get(algorithm);
  if (known !== undefined) return known;
  const kernel = new Kernel(buildRunSpec({ v: 2, algorithm: algorithm.id, nodes: 3 }, algorithm));
  let writes = false;
  kernel.observe({
    trace: null,
    facts: null,
    onStep: (step) => {
      if (step.effects.some((effect) => effect.do === 'persist')) writes = true;
    },
  });
  for (let events = 0; events < 500 && !writes && kernel.step(); events++);
  disklessCache.set(algorithm, !writes);
  return !writes;
}

/** Picks the nodes to repair and the times of the recovery phase. */
function generateRecoveryPlan(
  algorithm: Algorithm,
  setting: RandomClusterSetup,
  draws: FuzzTrialRandom,
): FuzzRecoveryPhasePlan {
  const { ids, shortestMs, longestMs } = setting;
  const calmMs = roundToMicrosecond(longestMs * draws.integer(3, 12) + 200);
  // Allow time for delayed messages to arrive. A message takes at most six times the shortest
  // timeout, and a command may delay it twice.
  const drainMs = roundToMicrosecond(shortestMs * 13);
  const demandMs = roundToMicrosecond(
    calmMs + drainMs + MAX_TIMEOUT_SCALE * longestMs + shortestMs,
  );
  const picked = pickNodesToRepair(algorithm, ids, draws);
  const connected = setting.topology ? keepConnectedNodes(picked, setting.topology) : picked;
  const core = connected.length < getMinNodesToRepair(algorithm, ids) ? ids : connected;
  // In a topology, the leader's crash could disconnect the others.
  const canLose =
    algorithm.recovers !== false &&
    setting.topology === null &&
    core.length > getMinNodesToRepair(algorithm, ids);
  const blowMs =
    canLose && draws.chance(1, 2)
      ? roundToMicrosecond(demandMs + LEADER_CRASH_UNITS * longestMs)
      : null;
  return { core, calmMs, drainMs, demandMs, leaderCrashMs: blowMs };
}

/** Picks the times in the fault phase at which the simulated user acts. */
function pickCommandTimes(
  isOn: boolean,
  maxCount: number,
  fromMs: number,
  plan: FuzzRecoveryPhasePlan,
  draws: FuzzTrialRandom,
): Micros[] {
  if (!isOn) return [];
  return Array.from({ length: draws.integer(1, maxCount) }, () =>
    msToUs(draws.ms(fromMs, plan.calmMs)),
  );
}

/**
 * Adds disk faults to one trial in three. They use a separate random stream, so the rest of the
 * trial is unaffected.
 */
function maybeGenerateDiskFaults(
  context: FaultGenerationContext,
  seed: string,
  { disks = false }: FuzzTrialOptions,
): readonly Command[] {
  const draws = new FuzzTrialRandom(`disks/${context.algorithm.id}/${seed}`);
  return disks && draws.chance(1, 3) ? generateDiskFaults({ ...context, draws }) : [];
}

/**
 * Generates a trial in which only the graph, the initiators and the delays are random. An algorithm that
 * tolerates no faults promises a leader only in such a run.
 */
function generateFaultFreeTrial(
  baseAlgorithm: Algorithm,
  seed: string,
  draws: FuzzTrialRandom,
  nodes: number | undefined,
): FuzzTrial {
  const setting = generateClusterSetup(baseAlgorithm, seed, new Set(), draws, nodes);
  const { scenario, ids, topology, longestMs } = setting;
  const { algorithm, params } = buildRunSpec(scenario, baseAlgorithm);
  const longestUs = msToUs(longestMs);
  const limitUs = algorithm.checks?.timeLimitUs(params, getGraphSize(ids.length, topology)) ?? 0;
  const deadlineUs = Math.max(Math.ceil(limitUs), RECOVERY_DEADLINE_UNITS * longestUs);
  const stableLeaderUs = STABLE_LEADER_UNITS * longestUs;
  const endUs = deadlineUs + stableLeaderUs;
  return {
    seed,
    scenario: { ...scenario, commands: [], untilMs: endUs / 1000 },
    classes: [],
    isFaultFree: true,
    core: ids,
    faultsEndUs: 0,
    progressRequiredUs: 0,
    leaderCrashUs: null,
    deadlineUs,
    stableLeaderUs,
    longestUs,
    endUs,
  };
}

/**
 * Generates a random fuzzing scenario from a seed. The same seed gives the same result while the
 * generator and the algorithm are unchanged.
 */
export function generateFuzzTrial(
  baseAlgorithm: Algorithm,
  seed: string,
  options: FuzzTrialOptions = {},
): FuzzTrial {
  const draws = new FuzzTrialRandom(`trial/${baseAlgorithm.id}/${seed}`);
  const needsFaultFreeTrials = baseAlgorithm.recovers === false && isFuzzedOnGraphs(baseAlgorithm);
  const { exactly } = options;
  if (needsFaultFreeTrials && (exactly === undefined ? draws.chance(1, 2) : exactly.length === 0))
    return generateFaultFreeTrial(baseAlgorithm, seed, draws, options.nodes);
  const classes =
    options.classes ??
    listApplicableFaultClasses(baseAlgorithm, isDisklessAlgorithm(baseAlgorithm));
  const picked = pickRandomFaultClasses(classes, draws);
  const on = options.exactly === undefined ? picked : new Set(options.exactly);
  const setting = generateClusterSetup(baseAlgorithm, seed, on, draws, options.nodes);
  const algorithm = selectAlgorithmVariant(baseAlgorithm, setting.scenario.params);
  const plan = generateRecoveryPlan(algorithm, setting, draws);
  const { shortestMs, longestMs, scenario } = setting;
  // Delay the first fault until the nodes have written their initial state to disk.
  const fromMs = roundToMicrosecond(shortestMs);
  const untilMs = roundToMicrosecond(plan.calmMs - 0.001);
  // A chosen fault class may not apply to the chosen variant.
  const possible = new Set(
    listApplicableFaultClasses(algorithm, true).filter((one) => on.has(one)),
  );
  const context = { algorithm, setting, draws, fromMs, untilMs, on: possible };
  const faults = [
    ...generateRandomFaults(context),
    ...maybeGenerateDiskFaults(context, seed, options),
  ];
  const recovery = buildRecoveryCommands(algorithm, setting, plan, faults, draws);
  const stayMs = STABLE_LEADER_UNITS * longestMs;
  const deadlineMs = roundToMicrosecond(
    (plan.leaderCrashMs ?? plan.demandMs) + RECOVERY_DEADLINE_UNITS * longestMs,
  );
  const endMs = roundToMicrosecond(deadlineMs + stayMs);
  const script: Scenario = {
    ...scenario,
    commands: sortByTime([...faults, ...recovery]),
    untilMs: endMs,
  };
  const manualPlan = {
    messageUs: pickCommandTimes(on.has('message'), 10, fromMs, plan, draws),
    chooseUs: pickCommandTimes(on.has('hold'), 12, fromMs, plan, draws),
    delayMsMax: shortestMs * 3,
    untilUs: msToUs(plan.calmMs),
  };
  return {
    seed,
    scenario: {
      ...script,
      commands: addSimulatedUserCommands(script, algorithm, manualPlan, draws),
    },
    classes: [...on].filter((one) => possible.has(one)),
    core: plan.core,
    faultsEndUs: msToUs(plan.calmMs),
    progressRequiredUs: msToUs(plan.demandMs),
    leaderCrashUs: plan.leaderCrashMs === null ? null : msToUs(plan.leaderCrashMs),
    deadlineUs: msToUs(deadlineMs),
    stableLeaderUs: msToUs(stayMs),
    longestUs: msToUs(longestMs),
    endUs: msToUs(endMs),
  };
}

/** A stable sort: commands with the same time keep their order. */
export function sortByTime(commands: readonly Command[]): readonly Command[] {
  return commands
    .map((command, index) => ({ command, index }))
    .sort((a, b) => Number(a.command.atMs) - Number(b.command.atMs) || a.index - b.index)
    .map(({ command }) => command);
}
