/** The caption that compares the outcome of a variation with the original's. */
import i18next from 'i18next';
import type { CSSProperties } from 'react';
import { getWorkloadMetricLabels } from '../../../drawing/workloadMetricLabels';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';
import { formatDuration } from '../../../lib/textFormats';
import { isAfter } from '../../../measure/positions';
import { formatSpan, groupDigits } from '../../../narration/steps/rowLabels';
import { DEFAULT_SEED } from '../../../scenario/defaultSettings';
import { findViolatedProperty } from '../../../session/safetyViolations';
import { createAlgorithmTranslator } from '../../lib/labels/nodeDescriptionsAndLabels';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { canExplore } from '../../state/context/canExplore';
import { getSeenBy } from '../../state/context/seenBy';
import { pageStore } from '../../state/stores/globalUiStore';
import type { CaptionSource } from '../caption/captionSources';
import type { Ending, Variation } from './variation';
import { findVariation } from './variation';

/** More names would leave the outcome no room. */
const MAX_NAMED_CHANGES = 2;

/** Names the settings in which the two runs differ, as the given one has them. */
function nameRun({ changes, marks, after }: Variation, ending: Ending): string {
  const isChanged = ending === after;
  if (Object.keys(changes).length > MAX_NAMED_CHANGES)
    return i18next.t(isChanged ? 'whatIf.changed' : 'whatIf.original');
  const { scenario, algorithm } = ending.run;
  const read = (key: 'nodes' | 'timeoutMs' | 'delayMs'): number =>
    isChanged ? changes[key]! : marks[key]!.value;
  // The original algorithm has neither this timeout nor this rule.
  const hasOwn = isChanged || changes.algorithm === undefined;
  const names = [
    'algorithm' in changes && getAlgorithmName(scenario),
    'nodes' in changes && i18next.t('whatIf.nodeCount', { count: read('nodes') }),
    'timeoutMs' in changes &&
      hasOwn &&
      `${marks.timeoutMs!.label} ${formatDuration(read('timeoutMs'))}`,
    'delayMs' in changes && i18next.t('whatIf.delayOf', { time: formatDuration(read('delayMs')) }),
    'fencing' in changes &&
      i18next.t(changes.fencing === isChanged ? 'whatIf.fenced' : 'whatIf.unfenced'),
    'bug' in changes && hasOwn && i18next.t(algorithm.bug ? 'whatIf.broken' : 'whatIf.correct'),
    'seed' in changes && i18next.t('whatIf.seed', { seed: scenario.seed ?? DEFAULT_SEED }),
    changes.crashesMajority && isChanged && i18next.t('whatIf.majority'),
  ];
  return names.filter(Boolean).join(', ') || i18next.t('whatIf.original');
}

/** Between asterisks, a text is bold. */
function describeResult({ run, election }: Ending, hasTime: boolean): string {
  const { result, cost } = election;
  if (result.kind === 'splitBrain')
    return i18next.t('whatIf.splitBrain', { nodes: formatNodeNames(...result.leaders) });
  const count = cost.electionMessages;
  const messages = i18next.t('whatIf.messages', { count, number: groupDigits(count) });
  const failure = run.world.holding.length > 0 ? 'held' : result.kind;
  if (result.kind !== 'leader') return i18next.t(`whatIf.${failure}`, { messages });
  const node = capitalizeNodeName(formatNodeNames(result.leader));
  if (count === 0 && cost.outageMs === 0) return i18next.t('whatIf.keepsLeading', { node });
  const time = formatSpan(run, cost.outageMs * 1000);
  return i18next.t(hasTime ? 'whatIf.leadsAfterTime' : 'whatIf.leads', { node, messages, time });
}

function describeHarm({ run, election: { result, cost } }: Ending): string {
  const words = createAlgorithmTranslator(i18next.t, () => run.algorithm);
  const alarm = getWorkloadMetricLabels(run, words).find((metric) => metric.alarm);
  if (alarm !== undefined) return `${alarm.words.replace(/^./, (first) => first.toUpperCase())}.`;
  if (result.kind === 'splitBrain') return '';
  if (cost.twoActiveLeadersMs > 0)
    return i18next.t('whatIf.twoLeaders', {
      time: formatSpan(run, cost.twoActiveLeadersMs * 1000),
    });
  const { bug } = run.algorithm;
  return bug && findViolatedProperty(run) ? i18next.t('whatIf.violated', { id: bug.property }) : '';
}

function compare(variation: Variation): ReturnType<CaptionSource> {
  const { before, after, changes } = variation;
  const harms = [before, after].map(describeHarm);
  // A timeout, a delay or a seed often changes nothing but the time.
  const hasTime =
    (changes.timeoutMs ?? changes.delayMs ?? changes.seed) !== undefined && !harms.some(Boolean);
  const lines = [before, after].map((ending, at) => ({
    name: `${nameRun(variation, ending)}:`,
    parts: describeResult(ending, hasTime).split('*'),
    harm: harms[at]!,
  }));
  const texts = lines.map(({ name, parts, harm }) => `${name} ${parts.join('')} ${harm}`.trim());
  const style = { '--length': Math.max(...texts.map(({ length }) => length)) } as CSSProperties;
  return {
    text: texts.join(' '),
    display: (
      <p className="caption__text what-if-caption" data-caption style={style}>
        {lines.map(({ name, parts, harm }, line) => (
          <span key={line}>
            <span>{name} </span>
            <span>
              {parts.map((part, at) => (at % 2 === 1 ? <b key={at}>{part}</b> : part))}{' '}
              {harm && <strong>{harm} </strong>}
            </span>
          </span>
        ))}
      </p>
    ),
  };
}

const captions = new WeakMap<Variation, ReturnType<CaptionSource>>();

/** Applies at the outcome, and also after it while the panel is open. */
export const readComparison: CaptionSource = (app) => {
  const variation = findVariation(app);
  if (!variation || Object.keys(variation.changes).length === 0) return undefined;
  const [{ to }, { playhead }] = [variation.after.election, app.session];
  const isPast = isAfter(playhead, to) && pageStore.getState().dialog !== 'whatIf';
  if (isAfter(to, playhead) || isPast || !canExplore(app) || getSeenBy(app)) return undefined;
  return captions.get(variation) ?? captions.set(variation, compare(variation)).get(variation);
};
