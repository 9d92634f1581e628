/** One command in the History panel: its time, description and outcome. */
import { Ban, X } from 'lucide-react';
import type { FormEvent, ReactNode } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../engine/protocol';
import { stepSentence } from '../../../narration/stepSentence';
import { whyNot } from '../../../session/summary';
import type { CommandRecord } from '../../../session/types';
import { useApp } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant } from '../../../i18n/format';
import { useWords } from '../../lib/story';
import { deedWords } from './deedWords';
import { TimeField, timeWritten, useTimeOf } from './TimeField';
import type { Typed } from './timeOf';

interface Props {
  readonly record: CommandRecord;
  /** True if the user issued the command, and false if the scenario did. */
  readonly isMine: boolean;
  /** True if the playhead is directly after this command. */
  readonly isHere: boolean;
  /** True if the command was just rescheduled. */
  readonly isMoved: boolean;
  readonly onMove: (us: Micros) => void;
  readonly onRemove: () => void;
}

export function DoneLine(props: Props): ReactNode {
  const { record, isMine, isHere, onRemove } = props;
  const { t, i18n } = useTranslation();
  const { controls } = useApp();
  const { us, outcome } = record;
  const what = deedWords(t, record.command);
  const time = instant(us, i18n.language);
  const place = outcome === null ? null : outcome.event + 1;
  const go = (): void => (place === null ? controls.seekUs(us) : controls.seekEvent(place));
  return (
    <li className="done__line" {...(isHere && { 'aria-current': 'step' as const })}>
      {isMine ? <When {...props} what={what} /> : <span className="done__fixed">{time}</span>}
      <button
        type="button"
        className="done__what"
        aria-label={t('done.go', { time, what })}
        onClick={go}
      >
        {what}
      </button>
      {isMine ? (
        <Press label={t('done.remove', { what })} icon={X} iconSize={18} onPress={onRemove} />
      ) : (
        <span className="done__tag">{t('done.scenario')}</span>
      )}
      <CameOf record={record} />
    </li>
  );
}

/** The command's time field. A button to reschedule appears once the time is edited. */
function When({ record, isMoved, onMove, what }: Props & { readonly what: string }): ReactNode {
  const { t, i18n } = useTranslation();
  const { us } = record;
  const read = useTimeOf();
  const [typed, setTyped] = useState<string | null>(null);
  const [refused, setRefused] = useState<Extract<Typed, { ok: false }> | null>(null);
  const field = useRef<HTMLInputElement>(null);
  // Reordering the list makes the browser drop focus, so restore it.
  useEffect(() => {
    if (isMoved) field.current?.focus();
  }, [isMoved, us]);
  const written = timeWritten(us, i18n.language);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const meant = read(typed ?? written);
    setRefused(meant.ok ? null : meant);
    if (!meant.ok) return;
    setTyped(null);
    if (meant.us !== us) onMove(meant.us);
  };
  return (
    <form className="done__when" noValidate onSubmit={submit}>
      <TimeField
        ref={field}
        label={t('done.time', { what })}
        text={typed ?? written}
        refused={refused}
        onType={(text) => {
          setTyped(text);
          setRefused(null);
        }}
      />
      {typed !== null && typed !== written && (
        <button
          type="submit"
          className="button button--outlined"
          aria-label={t('done.moveIt', { what })}
        >
          {t('done.move')}
        </button>
      )}
    </form>
  );
}

/** Shows the command's effect as the caption describes it, or why it had none. */
function CameOf({ record }: Pick<Props, 'record'>): ReactNode {
  const { outcome } = record;
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const say = useWords(session.algorithm);
  const { revision } = session;
  const event = outcome?.effect === 'done' ? outcome.event : null;
  const phrase = useMemo(() => {
    // After a fork, the same index may refer to a different event.
    void revision;
    return event === null ? null : stepSentence(session, event);
  }, [session, revision, event]);
  if (phrase !== null) return <p className="done__came">{say(phrase)}</p>;
  if (outcome === null) {
    const time = instant(session.frontier.us, i18n.language);
    return <p className="done__came">{t('done.notYet', { time })}</p>;
  }
  return (
    <p className="done__came done__came--missed">
      <Ban size={16} aria-hidden />
      <span>{t('done.missed', { why: whyNot(outcome) })}</span>
    </p>
  );
}
