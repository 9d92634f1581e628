/**
 * Text for the timeline: descriptions of events and message outcomes, and time spans, built from
 * the trace and the algorithm's labels.
 */
import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { Phrase, Micros } from '../../../engine/protocol';
import { beatsOf } from '../../../narration/beats';
import type { RunView } from '../../../session/types';
import type { TimelineKinds } from '../../../scene/timeline/messageKinds';
import { useApp } from '../../state/context/app';
import { instant, number } from '../../../i18n/format';
import { spaceOf } from '../../../i18n/words';
import { useWords } from '../../lib/story';

export interface Speech {
  readonly t: TFunction;
  readonly language: string;
  readonly run: RunView;
  readonly kinds: TimelineKinds;
  /** Formats a narration phrase. */
  readonly say: (phrase: Phrase) => string;
}

export function messageWord({ kinds }: Speech, sent: number): string {
  return kinds.label(sent);
}

export function eventWords(speech: Speech, event: number): string {
  const { t, run } = speech;
  const { kind, actor, message, timer, command } = run.trace.event(event);
  if (message !== null) {
    const { from, to, fate } = run.trace.sent(message);
    const isOwn = kind === 'deliver' && from === to;
    const key = kind === 'drop' ? `drop.${fate}` : isOwn ? 'own' : kind;
    return t(`timeline.event.${key}`, { from, to, word: messageWord(speech, message) });
  }
  if (kind === 'deliver') return t('timeline.event.own', { to: actor ?? '' });
  if (timer !== null) {
    const wait = run.algorithm.face.waits[timer.name];
    const words = wait === undefined ? timer.name : t(wait.word, { ns: spaceOf(run.algorithm) });
    return t('timeline.event.timer', { node: actor, timer: words });
  }
  if (command !== null) {
    const beat = beatsOf(run).all.find((one) => one.event === event);
    if (beat !== undefined) return speech.say(beat.phrase).replace(/\.$/, '');
    const record = run.commands[command];
    const nodes = record?.outcome?.targets.join(', ') ?? '';
    return t('timeline.event.command', { what: record?.command.do ?? '', nodes }).trim();
  }
  return t(`timeline.event.${kind}`, { node: actor ?? '' });
}

export function placeWords(speech: Speech, event: number): string {
  const time = instant(speech.run.trace.timeUs(event), speech.language);
  return speech.t('timeline.place', { time, what: eventWords(speech, event) });
}

/** Describes when a message was sent and, if known, how it ended. */
export function messageFate({ t, language, run }: Speech, sent: number): readonly string[] {
  const { sentUs, endedUs, fate } = run.trace.sent(sent);
  const known = endedUs >= 0;
  return [
    t('timeline.sentAt', { time: instant(sentUs, language) }),
    t(`timeline.end.${fate}`, { time: known ? instant(endedUs, language) : '' }).trim(),
  ];
}

export function messageFields({ t, run }: Speech, sent: number): readonly string[] {
  return Object.entries(run.message(sent))
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => {
      const isNone = value === null || value === undefined;
      const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
      return t('timeline.field', { name, value: isNone ? t('timeline.none') : text });
    });
}

/** Formats a duration with a suitable unit, such as `400 ms`, `12.5 s` or `2 min`. */
export function spanWords(us: Micros, language: string): string {
  if (us < 10_000_000) return `${number(us / 1000, us < 100_000 ? 1 : 0, language)} ms`;
  if (us < 120_000_000) return `${number(us / 1_000_000, 1, language)} s`;
  return `${number(us / 60_000_000, 1, language)} min`;
}

export function useSpeech(kinds: TimelineKinds): Speech {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const say = useWords(session.algorithm);
  return { t, language: i18n.language, run: session, kinds, say };
}
