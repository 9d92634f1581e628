/**
 * Text for the timeline: descriptions of events and message outcomes, and time spans, built from
 * the trace and the algorithm's labels.
 */
import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { TranslatablePhrase } from '../../../engine/protocol';
import { formatMessageField } from '../../../lib/programs/programValues';
import { getKeyEvents } from '../../../narration/key-events/keyEventList';
import { formatCommandEvent } from '../../../session/commands/describeCommand';
import { isDeadlineEvent } from '../../../session/goals/isDeadlineEvent';
import type { RunView } from '../../../session/types';
import type { TimelineMessageClassifier } from '../../../drawing/timeline/messageClassifier';
import { useApp } from '../../state/context/appContext';
import { getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';
import { usePhraseFormatter } from '../../lib/translateCaptions';
import type { PhrasePlaceholderValues } from '../../../narration/phraseFormat';
import { getTimeFormatter } from '../../../i18n/timeFormatter';

export interface TimelineTextContext {
  readonly t: TFunction;
  readonly run: RunView;
  readonly kinds: TimelineMessageClassifier;
  /** Formats a narration phrase. */
  readonly say: (phrase: TranslatablePhrase) => string;
}

export function describeTimelineEvent(context: TimelineTextContext, event: number): string {
  const { t, run } = context;
  const { kind, actor, message, timer, command } = run.trace.event(event);
  const format = (key: string, values: PhrasePlaceholderValues): string =>
    t(`timeline.event.${key}`, values);
  if (message !== null) {
    const { from, to, fate } = run.trace.sent(message);
    const isOwn = kind === 'deliver' && from === to;
    const key = kind === 'drop' ? `drop.${fate}` : isOwn ? 'own' : kind;
    const values = { from, to, word: context.kinds.label(message) };
    // The arrow in a dropped message's label already shows that the numbers are nodes.
    return kind === 'drop' ? t(`timeline.event.${key}`, values) : format(key, values);
  }
  if (kind === 'deliver') return format('own', { to: actor ?? '' });
  if (timer !== null) {
    const wait = run.algorithm.presentation.waits[timer.name];
    const words =
      wait === undefined
        ? timer.name
        : t(wait.word, { ns: getAlgorithmI18nNamespace(run.algorithm) });
    const key = isDeadlineEvent(run, event) ? 'deadline' : 'timer';
    return format(key, { node: actor ?? '', timer: words });
  }
  if (command !== null) {
    const keyEvent = getKeyEvents(run).all.find((one) => one.event === event);
    if (keyEvent !== undefined) return context.say(keyEvent.phrase).replace(/\.$/, '');
    return formatCommandEvent(run, command);
  }
  return format(kind, { node: actor ?? '' });
}

export function describeEventWithTime(context: TimelineTextContext, event: number): string {
  const time = getTimeFormatter(context.run.scenario).instant(context.run.trace.timeUs(event));
  return context.t('timeline.place', { time, what: describeTimelineEvent(context, event) });
}

/** Describes when a message was sent and, if known, how it ended. */
export function describeMessageOutcome(
  { t, run }: TimelineTextContext,
  sent: number,
): readonly string[] {
  const { sentUs, endedUs, fate } = run.trace.sent(sent);
  const { instant } = getTimeFormatter(run.scenario);
  const known = endedUs >= 0;
  return [
    t('timeline.sentAt', { time: instant(sentUs) }),
    t(`timeline.end.${fate}`, { time: known ? instant(endedUs) : '' }).trim(),
  ];
}

export function formatMessageFields(
  { t, run }: TimelineTextContext,
  sent: number,
): readonly string[] {
  return Object.entries(run.message(sent))
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => {
      const text = formatMessageField(value ?? t('timeline.none'), run.algorithm.programLanguage);
      return t('timeline.field', { name, value: text });
    });
}

export function useTimelineTextContext(kinds: TimelineMessageClassifier): TimelineTextContext {
  const { t } = useTranslation();
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  return { t, run: session, kinds, say };
}
