/** Tells an exercise by its rounds, each with the messages that have been counted so far. */
import type { Stop } from '../../comments/stopTypes';
import { ROUND_US, getRoundNumber, getStartEvent } from '../../narration/rounds/rounds';
import { getRunHistory } from '../../narration/runHistoryIndex';
import { formatNodes } from '../../narration/steps/rowTemplate';
import type { RunStep } from '../../narration/steps/stepList';
import { tellStep } from '../../narration/steps/stepRecord';
import type { TextLine } from '../../narration/steps/textLine';
import { toPlainLine } from '../../narration/steps/textLine';
import { getClockUs } from '../../session/clockTime';
import {
  formatElectionCost,
  formatMessageSum,
  formatOutcome,
} from '../../session/exercises/describeAnswer';
import { describeTimeoutWait } from '../../session/exercises/describeTimeoutWait';
import { computeExerciseAnswer, countBetween } from '../../session/exercises/exerciseAnswer';
import { asksAboutLog } from '../../session/exercises/logTopic';
import { viewAfter } from '../../session/replay/viewAfter';
import type { Playhead, RunView } from '../../session/types';
import type { SplitVote } from './findSplitVotes';
import { findSplitVotes } from './findSplitVotes';
import { planTrails } from './planTrails';
import { getMaxPanels } from './splitIntoStoryboards';
import { chooseSubject, getPanelPosition, isAboutLogs, isOnlyReceiving } from './stepPanels';
import type { Panel, PanelSubject, Story, StorySource } from './storyboardTypes';

/** Of more rounds, only evenly spaced ones are drawn. The totals still count them all. */
const MAX_ROUNDS = 12;

function thinOut<T>(all: readonly T[], most: number): readonly T[] {
  if (all.length <= most) return all;
  return Array.from(
    { length: most },
    (_, at) => all[Math.round((at * (all.length - 1)) / (most - 1))]!,
  );
}

/** Returns the stops up to the election's last round, or all if the question is also about the log. */
function listAskedRounds(run: RunView, stops: readonly Stop[]): readonly Stop[] {
  const { trace } = run;
  const isElecting = (step: RunStep): boolean =>
    step.events.some((event) => trace.kind(event) === 'command') ||
    tellStep(run, step).changesLeader ||
    tellStep(run, step).messages.some(({ index }) => trace.isElectionMessage(index));
  const rounds = stops.filter(
    ({ step, event }) =>
      step !== null && (event > getStartEvent(run) || tellStep(run, step).electionSends > 0),
  );
  const last = rounds.findLastIndex(({ step }) => isElecting(step!));
  return last < 0 || asksAboutLog(run) ? rounds : rounds.slice(0, last + 1);
}

/** True if the nodes only react to messages, and none becomes a candidate or a leader. */
const isOnlyAnswering = (run: RunView, step: RunStep): boolean =>
  !tellStep(run, step).changesLeader &&
  step.events.every((event) => !['command', 'timer'].includes(run.trace.kind(event))) &&
  getRunHistory(run)
    .factsIn(step.first, step.until)
    .every(({ fact }) => fact !== 'attempt');

/** Assigns each split vote to the last round that has its tallies and nothing else to tell. */
const placeSplitVotes = (
  run: RunView,
  splits: readonly SplitVote[],
  rounds: readonly Stop[],
): ReadonlyMap<Stop, SplitVote> =>
  new Map(
    splits.flatMap((split) => {
      const round = rounds.findLast(
        ({ event, step }) =>
          event > split.from && event <= split.until && isOnlyAnswering(run, step!),
      );
      return round ? [[round, split] as const] : [];
    }),
  );

function describeSplitVote(
  { run, formatter: { t } }: StorySource,
  { tallies, majority }: SplitVote,
): TextLine {
  const candidates = tallies.map(({ node }) => node);
  const nodes = formatNodes(run.world.ids, candidates);
  const votes = tallies.map((one) => one.votes).join('–');
  return [
    { text: t('storyboard.splitVote'), isBold: true },
    ...toPlainLine(t('storyboard.tallies', { votes, nodes, majority })),
  ];
}

/** A message that a convention leaves out is still drawn, so the total mentions it. */
function describeTotal({ run, formatter: { t } }: StorySource, position: Playhead): string {
  const to = { event: position.event, us: getClockUs(run, position) };
  const { total, uncounted } = countBetween(run, 0, to, () => viewAfter(run, to.event).world)!;
  return t(uncounted > 0 ? 'storyboard.partialTotal' : 'storyboard.total', {
    count: total,
    uncounted,
  });
}

export function planRounds(source: StorySource, stops: readonly Stop[]): Story | null {
  const { run } = source;
  const { t } = source.formatter;
  const rounds = listAskedRounds(run, stops);
  if (rounds.length === 0) return null;
  const answer = computeExerciseAnswer(run);
  const isCounted = answer !== null && !answer.isOnlyAboutLog;
  const splits = findSplitVotes(run);
  const outcome = isCounted
    ? `${formatOutcome(answer)}, after ${formatElectionCost(run.scenario, answer)}`
    : t('storyboard.rounds');
  const heading = {
    opening: t('storyboard.rounds'),
    title: splits.length > 0 ? `${t('storyboard.splitVote')}. ${outcome}` : outcome,
    detail: isCounted
      ? [formatMessageSum(answer), describeTimeoutWait(run, answer)].filter(Boolean).join(' · ')
      : '',
  };
  const isRing = run.algorithm.presentation.layout === 'ring';
  const start = rounds.find(({ step }) => tellStep(run, step!).electionSends > 0);
  const trails = start && planTrails(source, start.step!, run.playhead);
  if (trails) return { ...heading, ...trails };
  // On a ring, the rounds in which a single message travels on all look alike.
  const isTelling = (step: RunStep): boolean =>
    isRing
      ? tellStep(run, step).electionSends > 1 ||
        tellStep(run, step).changesLeader ||
        step === start?.step
      : !isOnlyReceiving(run, step) || isAboutLogs(run, step);
  // The title's time ends as the last messages arrive, so only the rounds before that are numbered.
  const startsAt = isCounted ? answer.elections[0]?.startsAt : undefined;
  const endUs =
    startsAt === undefined ? Infinity : Math.round((startsAt + answer!.duration) * ROUND_US);
  const getLabel = (us: number): string => {
    const round = getRoundNumber(us);
    if (us < endUs) return t('storyboard.round', { round });
    if (us === endUs) return t('storyboard.result');
    return t(asksAboutLog(run) ? 'storyboard.laterRound' : 'storyboard.afterward', { round });
  };
  const ties = placeSplitVotes(run, splits, rounds);
  // The panels of a split vote and of the result show the votes, so those need no panels of their own.
  const isVoting = ({ us, step }: Stop): boolean =>
    ties.size > 0 && us < endUs && isOnlyAnswering(run, step!) && !isAboutLogs(run, step!);
  const shown = rounds.filter(
    (stop) =>
      stop === rounds.at(-1) || ties.has(stop) || (isTelling(stop.step!) && !isVoting(stop)),
  );
  const panels = thinOut(shown, MAX_ROUNDS).map((stop): Panel => {
    const position = getPanelPosition(run, stop);
    const tie = ties.get(stop);
    const subject: PanelSubject = tie?.arrivals.length
      ? { of: 'step', events: tie.arrivals }
      : chooseSubject(run, stop.step);
    const total = isCounted && stop.us < endUs ? describeTotal(source, position) : '';
    return {
      position,
      subject,
      label: getLabel(stop.us),
      caption: [
        ...(tie ? describeSplitVote(source, tie) : tellStep(run, stop.step!).sentence),
        ...toPlainLine(total),
      ],
    };
  });
  return { ...heading, panels, maxPanels: getMaxPanels(run) };
}
