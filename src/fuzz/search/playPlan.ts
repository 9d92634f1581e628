/** Plays a run plan. The moves are recorded as commands, so the run replays as an ordinary scenario. */
import type {
  Command,
  CommandAction,
  InFlightMessage,
  Micros,
  NodeId,
} from '../../engine/protocol';
import { getLongestTimeLimitUs } from '../propertyCheckedRun';
import { buildCommandSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { sortByTime } from '../generateTrial';
import { isSameJson } from '../shrink/reductions';
import type { FuzzTrialRandom } from '../trialRandom';
import { JudgedRun } from './judgedRun';
import type { RunChecks } from './judgedRun';
import { NotableEventTracker } from './notableEvents';
import type { PlannedMove, RunPlan } from './runPlans';
import { listCandidates } from './searchMoves';
import type { SearchSpace } from './searchSpace';
import type { SearchTarget } from './types';

/** No move waits longer than this many units, even if the cluster never becomes quiet. */
const MAX_WAIT_UNITS = 3;
/** A run continues for this many units after its last command. */
const TAIL_UNITS = 2;

export interface PlayedRun {
  readonly scenario: Scenario;
  readonly judged: JudgedRun;
}

export interface PlayOptions {
  readonly target: SearchTarget;
  readonly space: SearchSpace;
  readonly checks: RunChecks;
  /** True to end all faults after the last move, and run until the liveness checks apply. */
  readonly awaitsRecovery: boolean;
  readonly random: FuzzTrialRandom;
}

/** Continues a run after its last command, for as long as its checks need. */
export function finishRun(
  judged: JudgedRun,
  lastCommandUs: Micros,
  unitUs: Micros,
  { checks, awaitsRecovery }: PlayOptions,
): void {
  const limitUs = awaitsRecovery ? getLongestTimeLimitUs(judged.run.spec, checks.properties) : 0;
  judged.advance(Math.ceil(lastCommandUs + limitUs + TAIL_UNITS * unitUs));
  const { recovery } = judged;
  if (!awaitsRecovery || recovery === null) return;
  const deadlineUs = judged.us + recovery.limitUs;
  while (judged.us < deadlineUs && !judged.isIncomplete && recovery.isPending(judged.us)) {
    judged.advance(judged.us + unitUs);
  }
}

class PlanPlayer {
  private readonly notable = new NotableEventTracker();
  private readonly judged: JudgedRun;
  private readonly commands: Command[];
  private readonly repairs: CommandAction[] = [];
  private readonly unitUs: Micros;
  /** The time at which the last fault with a known duration ends. */
  private faultsEndUs: Micros = 0;
  /** The number of leaders that had declared themselves when the last move was played. */
  private leadersSeen = 0;

  constructor(
    private readonly plan: RunPlan,
    private readonly options: PlayOptions,
  ) {
    this.commands = [...(plan.start.commands ?? [])];
    this.unitUs = Math.ceil(plan.unitMs * 1000);
    const { target, checks } = options;
    this.judged = new JudgedRun(plan.start, target.algorithm, checks, this.notable.see);
  }

  play(): PlayedRun {
    const { judged, plan, options, unitUs } = this;
    for (const planned of plan.moves) {
      this.wait(planned);
      if (!judged.isIncomplete) this.playMove(planned);
    }
    if (this.repairs.length > 0 && (options.awaitsRecovery || options.random.chance(1, 3))) {
      this.schedule(Math.max(judged.us, this.faultsEndUs) + TAIL_UNITS * unitUs, this.repairs);
    }
    finishRun(judged, Math.max(judged.us, this.faultsEndUs), unitUs, options);
    const commands = sortByTime(this.commands);
    return { judged, scenario: { ...plan.start, commands, untilMs: judged.us / 1000 } };
  }

  private wait({ after, patience, victim }: PlannedMove): void {
    const { judged, notable, unitUs } = this;
    const { count } = notable;
    const fromUs = judged.us;
    const hasArrived = (): boolean => {
      if (after === 'leader') return notable.leaders > this.leadersSeen;
      return (
        notable.count >= count + after && (victim === undefined || notable.last?.node === victim)
      );
    };
    while (!hasArrived() && !judged.isIncomplete) {
      const quietUs = Math.max(fromUs, notable.last?.us ?? 0) + Math.ceil(patience * unitUs);
      const untilUs = Math.min(quietUs, fromUs + MAX_WAIT_UNITS * unitUs);
      if (judged.us >= untilUs) return;
      judged.advance(untilUs, hasArrived);
    }
  }

  private pickNode({ target, victim }: PlannedMove): NodeId {
    if (victim !== undefined) return victim;
    const { random } = this.options;
    const { last, newestLeader } = this.notable;
    if (target === 'actor' && last !== null) return last.node;
    const leaders = target === 'any' ? [] : listCandidates(this.judged.run.kernel.view, true);
    if (newestLeader !== null && leaders.includes(newestLeader)) return newestLeader;
    return random.pick(leaders.length > 0 ? leaders : this.plan.cluster.allNodes);
  }

  /** Lists the messages of the last notable event if any is still in flight, and otherwise all. */
  private readonly listMessages = (): readonly InFlightMessage[] => {
    const flights = this.judged.run.kernel.flights().filter(({ from, to }) => from !== to);
    const [from, to] = this.notable.last?.sends ?? [0, 0];
    const latest = flights.filter(({ sent }) => sent >= from && sent < to);
    return latest.length > 0 ? latest : flights;
  };

  private playMove(planned: PlannedMove): void {
    const { judged, listMessages } = this;
    const { cluster, unitMs } = this.plan;
    const { space, random } = this.options;
    const world = judged.run.kernel.view;
    const node = this.pickNode(planned);
    const context = { space, cluster, random, world, node, listMessages, unitMs };
    const { now, undo, undoAfterMs } = planned.move.play(context);
    // One microsecond later, so that the command does not depend on the order within an instant.
    const us = judged.us + 1;
    this.leadersSeen = this.notable.leaders;
    this.schedule(us, now);
    if (undo !== undefined && undoAfterMs !== undefined)
      this.schedule(us + undoAfterMs * 1000, [undo]);
    else if (undo !== undefined) this.addRepair(undo);
    judged.advance(us);
  }

  private addRepair(undo: CommandAction): void {
    if (!this.repairs.some((known) => isSameJson(known, undo))) this.repairs.push(undo);
  }

  private schedule(us: Micros, actions: readonly CommandAction[]): void {
    for (const action of actions) {
      // The ID keeps a command's random stream when the list is sorted.
      this.commands.push({ atMs: us / 1000, ...action, id: `c${this.commands.length}` });
      const forMs = 'forMs' in action ? action.forMs : 'byMs' in action ? action.byMs : 0;
      this.faultsEndUs = Math.max(this.faultsEndUs, us + forMs * 1000);
    }
    this.judged.run.kernel.setCommands(this.commands.map(buildCommandSpec));
  }
}

export function playPlan(plan: RunPlan, options: PlayOptions): PlayedRun {
  return new PlanPlayer(plan, options).play();
}
