/**
 * Shows beside each cluster's name whether it has a leader again and how long it had none, or an
 * exercise's answer, and announces this to screen readers.
 */
import type { TFunction } from 'i18next';
import { Award, Check, Hourglass, Info, OctagonX, TriangleAlert } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import { areBugTwins } from '../../../scenario/bugSettings';
import {
  describeDisagreement,
  formatElectionCost,
  formatOutcome,
} from '../../../session/describeAnswer';
import { getExerciseProgress } from '../../../session/exerciseAnswer';
import type { RunView } from '../../../session/types';
import { useSessionTick } from '../../state/context/appContext';
import type { ComparedCluster } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { chooseDurationUnit, formatDuration } from '../../../i18n/formatDuration';
import { isExerciseComparison } from './comparisonMetrics';
import type { ExerciseDifference } from '../../../session/exerciseDifferences';
import { listExerciseDifferences } from '../../../session/exerciseDifferences';
import type { LeaderRecoveryStatus } from './leaderRecoveryStatus';
import { getFastestRecoveryFlags, computeLeaderRecoveries } from './leaderRecoveryStatus';
import {
  findViolatedProperty,
  findViolationSoFar,
  hasViolatedSafety,
} from '../../../session/safetyViolations';

const ICONS = {
  first: Award,
  again: Check,
  without: Hourglass,
  unavailable: Hourglass,
  never: OctagonX,
  split: TriangleAlert,
  unsafe: TriangleAlert,
  differs: Info,
} as const satisfies Readonly<Record<string, LucideIcon>>;

interface VerdictText {
  readonly how: keyof typeof ICONS;
  readonly text: string;
  /** Explains how the time without a leader was spent. */
  readonly why: string;
}

function explainUnsafe(violated: LeaderRecoveryStatus['violated'], t: TFunction): string {
  return violated === undefined
    ? t('compare.why.split')
    : t('compare.why.unsafe', {
        id: violated.id,
        claim: t(violated.claim, { defaultValue: violated.claim }),
      });
}

function explainRecovery(
  { state, us, soughtUs, isServed, outages, isUnsafe, violated }: LeaderRecoveryStatus,
  t: TFunction,
  language: string,
): string {
  const unit = chooseDurationUnit([us / 1000]);
  const ms = (time: number): string => formatDuration(Math.round(time / 1000), unit, language);
  if (isUnsafe) return explainUnsafe(violated, t);
  if (state === 'never') return '';
  if (outages > 1) return t('compare.why.outages', { outages, last: ms(us), context: state });
  if (isServed) return t('compare.why.served', { context: state });
  if (soughtUs === null) return state === 'without' ? t('compare.why.unnoticed') : '';
  if (soughtUs === 0) return t('compare.why.underWay');
  // Round the detection time and the election time so that they add up to the displayed total.
  const noticedMs = Math.round(soughtUs / 1000);
  const chosenMs = Math.round(us / 1000) - noticedMs;
  const values = { noticed: ms(1000 * noticedMs), chosen: ms(1000 * chosenMs) };
  return t(state === 'again' ? 'compare.why.chosen' : 'compare.why.choosing', values);
}

/**
 * Formats a cluster's recovery status. Returns null if the cluster never lost its leader, can use it, and
 * violated no safety property.
 */
function formatVerdict(
  recovery: LeaderRecoveryStatus,
  isFirst: boolean,
  t: TFunction,
  language: string,
): VerdictText | null {
  const { state, us, outages, totalUs, heldUs, isUnsafe, unavailable, violated } = recovery;
  if (unavailable !== null && state !== 'split')
    return {
      how: 'unavailable',
      text: t(`compare.${unavailable.cause}`, { count: unavailable.count }),
      why: isUnsafe ? explainUnsafe(violated, t) : t('compare.why.unavailable'),
    };
  if (state === 'steady' && !isUnsafe) return null;
  const how = isFirst ? 'first' : state === 'steady' ? 'unsafe' : state;
  const totalMs = Math.round(totalUs / 1000);
  const time = formatDuration(totalMs, chooseDurationUnit([totalMs]), language);
  const isTotal = outages > 1 && (how === 'first' || how === 'again' || how === 'without');
  const text = t(isTotal ? `compare.${how}.total` : `compare.${how}`, { time });
  const why = explainRecovery(recovery, t, language);
  if (heldUs === 0 || state !== 'again') return { how, text, why };
  const [heldMs, downMs] = [Math.round(heldUs / 1000), Math.round(us / 1000)];
  const format = (ms: number): string =>
    formatDuration(ms, chooseDurationUnit([heldMs + downMs]), language);
  const held = t(downMs === 0 ? 'compare.why.handover' : 'compare.why.held', {
    time: format(heldMs),
  });
  return {
    how,
    text: t(`compare.${how}.held`, { time: format(heldMs + downMs) }),
    why: isUnsafe ? `${held} ${why}` : held,
  };
}

/** Like the Overview, this reveals nothing before the cluster's run has ended. */
function formatExerciseVerdict(run: RunView, t: TFunction): VerdictText | null {
  const progress = getExerciseProgress(run);
  if (progress === null)
    return { how: 'never', text: t('compare.exercise.none'), why: t('compare.exercise.noneWhy') };
  const { answer } = progress;
  if (answer === null) return null;
  const text = formatOutcome(answer);
  if (answer.winner === null) return { how: 'never', text, why: answer.noWinnerReason };
  const costs = answer.elections.length > 1 ? answer.elections : [answer];
  const cost = costs.map((one) => formatElectionCost(run.scenario, one)).join(', then ');
  const why = `${cost}. ${describeDisagreement(run, answer)}`.trim();
  if (answer.otherLeaders.length > 0) return { how: 'unsafe', text, why };
  if (!hasViolatedSafety(run)) return { how: 'again', text, why };
  return { how: 'unsafe', text, why: `${why} ${explainUnsafe(findViolatedProperty(run), t)}` };
}

/** Says from the start how a cluster's exercise differs from the first one. */
function addDifferences(
  verdict: VerdictText | null,
  differences: readonly ExerciseDifference[],
  t: TFunction,
): VerdictText | null {
  if (differences.length === 0) return verdict;
  const reasons = differences.map(({ key, ...values }) => t(`compare.differs.${key}`, values));
  const why = t('compare.differs.why', { reasons });
  if (verdict === null) return { how: 'differs', text: t('compare.differs'), why };
  return { ...verdict, why: `${verdict.why} ${why}` };
}

/** Once a bug has broken its property, says how the run and its correct twin differ. */
function formatBugVerdicts(runs: readonly RunView[], t: TFunction): readonly VerdictText[] | null {
  const [buggy, correct] = runs;
  const id = buggy?.algorithm.bug?.property;
  if (buggy === undefined || correct === undefined || id === undefined) return null;
  if (runs.length > 2 || correct.algorithm.bug !== undefined) return null;
  if (!areBugTwins(buggy.scenario, correct.scenario)) return null;
  const violation = findViolationSoFar(buggy, id);
  if (violation === null || findViolationSoFar(correct, id) !== null) return null;
  const result = correct.findings().find((one) => one.id === id);
  // The result covers all that has been computed, which can reach beyond the playhead.
  const outcome = result?.breach ? 'later' : result?.inconclusive ? 'unconfirmed' : 'holds';
  return [
    { how: 'unsafe', text: t('compare.bug.violated', { id }), why: `${violation.why}.` },
    {
      how: outcome === 'holds' ? 'again' : 'differs',
      text: t(`compare.bug.${outcome}`, { id }),
      why: t(`compare.bug.${outcome}Why`, { why: result?.why }),
    },
  ];
}

/** Returns what is shown beside each cluster's name. */
export function formatVerdicts(
  runs: readonly RunView[],
  ledUs: Micros,
  t: TFunction,
  language: string,
): readonly (VerdictText | null)[] {
  const bugVerdicts = formatBugVerdicts(runs, t);
  if (bugVerdicts !== null) return bugVerdicts;
  if (isExerciseComparison(runs))
    return runs.map((run) =>
      addDifferences(
        formatExerciseVerdict(run, t),
        listExerciseDifferences(runs[0] ?? run, run),
        t,
      ),
    );
  const all = computeLeaderRecoveries(runs, ledUs);
  const first = getFastestRecoveryFlags(all);
  return all.map((one, index) => formatVerdict(one, first[index] === true, t, language));
}

function useVerdicts(): readonly {
  readonly side: ComparedCluster;
  readonly said: VerdictText | null;
}[] {
  const { t, i18n } = useTranslation();
  const now = useComparison();
  useSessionTick();
  if (now === null) return [];
  const runs = now.sides.map(({ app }) => app.session);
  const verdicts = formatVerdicts(runs, now.ledUs, t, i18n.language);
  return now.sides.map((side, index) => ({ side, said: verdicts[index] ?? null }));
}

/** Shows whether the cluster at `index` has recovered from the last fault. */
export function ClusterRecoveryStatus({ index }: { readonly index: number }): ReactNode {
  const all = useVerdicts();
  const { how, text, why } = all[index]?.said ?? {};
  const Icon = how && ICONS[how];
  return (
    <>
      {Icon && (
        <p className="row row--nowrap row--tight strong compare__verdict" data-how={how}>
          <Icon size={18} aria-hidden />
          {text}
        </p>
      )}
      <p className="compare__why">{why}</p>
      {all
        .filter((_, at) => at !== index)
        .map(({ side, said: other }) => (
          <p key={side.name} className="compare__why compare__why--other" aria-hidden>
            {other?.why && `${side.short}: ${other.why}`}
          </p>
        ))}
    </>
  );
}

/**
 * Announces when a cluster recovers or cannot recover. Ongoing outages are skipped, because their
 * text keeps changing.
 */
export function RecoveryAnnouncer(): ReactNode {
  const { t } = useTranslation();
  const announcements = useVerdicts().flatMap((one) =>
    one.said === null || one.said.how === 'without'
      ? []
      : `${one.side.short}: ${one.said.text}. ${one.said.why}`,
  );
  return (
    <div className="visually-hidden" role="status" aria-label={t('compare.told')}>
      {announcements.join(' ')}
    </div>
  );
}
