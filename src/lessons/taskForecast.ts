/**
 * Plays a learner's attempt at a task ahead, in a session of its own, to find out how it ends if
 * the learner does nothing more.
 */
import type { Micros, NodeId } from '../engine/protocol';
import type { ClusterStatus } from '../measure/clusterStatus';
import { NO_LEADER } from '../measure/clusterStatus';
import type { StatusChange } from '../measure/statusHistory';
import { getStatusAfter } from '../measure/statusHistory';
import { createSession } from '../session/createSession';
import type { UnmetGoal } from '../session/goals/goalEvaluation';
import type { Playhead, RunEndInfo, RunView, Session } from '../session/types';
import { evaluateLessonTask, findUnmetTaskGoal, getSceneDeadlineUs } from './evaluateSceneProgress';
import { MAX_EVENTS_PER_ANSWER } from './limits';
import type { PlayableScene } from './readLesson';
import type { LessonTask } from './types';

const EVENTS_PER_SLICE = 250;

/** Who leads as a result of the learner's last action. */
interface LeaderOutcome {
  /** Empty if no leader works, and several nodes in a split brain. */
  readonly leaders: readonly NodeId[];
  /** When they take over, and how long that is after the action. Null if nobody takes over. */
  readonly takeover: { readonly at: Playhead; readonly afterUs: Micros } | null;
  readonly changesAgain: boolean;
}

export interface TaskForecast extends LeaderOutcome {
  readonly solved: boolean;
  /** Null if the goal is met, even with too many actions. */
  readonly unmet: UnmetGoal | null;
  /** Where the goal is met, or else where the forecast stopped. */
  readonly end: Playhead;
  /** False if the run goes on after `end`, and may still meet the goal. */
  readonly isCertain: boolean;
}

const listLeaders = ({ working, conflicting }: ClusterStatus): readonly NodeId[] =>
  conflicting.length > 0 || working === null ? conflicting : [working];

/** Goals are about the candidates. If a client works as the leader instead, follow the established one. */
function listLeaderChanges({
  statusChanges,
  leadershipPeriods,
  world,
}: RunView): readonly StatusChange[] {
  if (statusChanges.every(({ working }) => working === null || world.candidates.includes(working)))
    return statusChanges;
  return leadershipPeriods.flatMap(({ leader, fromEvent, fromUs, toEvent, toUs }, at) => [
    { ...NO_LEADER, working: leader, event: fromEvent, us: fromUs },
    ...(toEvent === null ||
    toUs === null ||
    toEvent >= (leadershipPeriods[at + 1]?.fromEvent ?? Infinity)
      ? []
      : [{ ...NO_LEADER, event: toEvent, us: toUs }]),
  ]);
}

function findLeaderOutcome(run: RunView, from: Playhead, to: Playhead): LeaderOutcome {
  const statusChanges = listLeaderChanges(run);
  const before = listLeaders(getStatusAfter(statusChanges, from.event));
  const last = listLeaders(getStatusAfter(statusChanges, to.event));
  const takeovers = statusChanges.filter(
    (change) =>
      change.event >= from.event &&
      change.event < to.event &&
      listLeaders(change).some((id) => !before.includes(id)),
  );
  const lasting = takeovers.find((change) => listLeaders(change).join() === last.join());
  const change = lasting ?? takeovers[0];
  if (change === undefined) return { leaders: last, takeover: null, changesAgain: false };
  return {
    leaders: listLeaders(change),
    takeover: { at: { event: change.event + 1, us: change.us }, afterUs: change.us - from.us },
    changesAgain: lasting === undefined,
  };
}

/** Returns a function that simulates one short slice, and returns null until it has the forecast. */
export function startTaskForecast(
  attempt: Session,
  { scene, algorithm }: PlayableScene,
  task: LessonTask,
  from: Playhead,
): () => TaskForecast | null {
  const run = createSession(attempt.toScenario(), algorithm);
  const findLastAction = () => run.commands.findLast(({ origin }) => origin === 'hand');
  const lastUs = getSceneDeadlineUs(scene, run, { ...from, us: findLastAction()?.us ?? from.us });
  return () => {
    const isAtDeadline = run.computeTo(lastUs, EVENTS_PER_SLICE);
    const { frontier } = run;
    const isOver = isAtDeadline && run.ended !== null;
    const { solved, met, at } = evaluateLessonTask(run, task, from, isOver, frontier);
    if (!met && !isAtDeadline && frontier.event < MAX_EVENTS_PER_ANSWER) return null;
    const end = at ?? frontier;
    return {
      ...findLeaderOutcome(run, findLastAction()?.outcome ?? from, end),
      solved,
      unmet: met ? null : findUnmetTaskGoal(run, task, from),
      end,
      isCertain: met || isOver,
    };
  };
}

/** `needsAction`: waiting will not solve the task, but another action may. */
export type AttemptVerdict = 'willSolve' | 'needsAction' | 'failed' | 'undecided';

/** `acts` and `ended` describe the playhead: the actions before it, and the run's end if it is there. */
export function judgeAttempt(
  { solved, isCertain }: TaskForecast,
  { atMost = Infinity }: LessonTask,
  acts: number,
  ended: RunEndInfo | null,
): AttemptVerdict {
  if (solved) return 'willSolve';
  if (acts > atMost) return 'failed';
  if (!isCertain && ended === null) return 'undecided';
  const hasTime = ended === null || ended.reason === 'quiet' || ended.reason === 'held';
  return hasTime && acts < atMost ? 'needsAction' : 'failed';
}
