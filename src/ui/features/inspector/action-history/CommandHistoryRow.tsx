/** One command in the History panel: its time, description and outcome. */
import { Ban, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Micros } from '../../../../engine/protocol';
import { describeEvent } from '../../../../narration/captions/stepCaptions';
import { describeCommandSkipReason } from '../../../../session/runSummary';
import type { CommandRecord } from '../../../../session/types';
import { useApp } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { Chip } from '../../../components/Chip';
import { usePhraseFormatter } from '../../../lib/translateCaptions';
import { capitalizeCommand, describeCommand } from '../../../../session/commands/describeCommand';
import { useCommandTimeField } from './useCommandTimeField';
import { useTimeFormatter } from '../../../../i18n/initTranslations';

interface Props {
  readonly record: CommandRecord;
  /** True if the user issued the command, and false if the scenario did. */
  readonly isManual: boolean;
  /** True if the playhead is directly after this command. */
  readonly isCurrent: boolean;
  /** True if the command was just rescheduled. */
  readonly isMoved: boolean;
  readonly onMove: (us: Micros) => void;
  readonly onRemove: () => void;
}

export function CommandHistoryRow(props: Props): ReactNode {
  const { record, isManual, isCurrent, onRemove } = props;
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { controls, session } = useApp();
  const { scenario, algorithm } = session;
  const { us, outcome } = record;
  const what = capitalizeCommand(describeCommand(record.command, { scenario, algorithm }));
  const time = times.instant(us);
  const place = outcome === null ? null : outcome.event + 1;
  const go = (): void => (place === null ? controls.seekUs(us) : controls.seekEvent(place));
  return (
    <li className="done__line" {...(isCurrent && { 'aria-current': 'step' as const })}>
      {isManual ? (
        <TimeEditor {...props} what={what} />
      ) : (
        <span className="muted done__fixed">{time}</span>
      )}
      <Button variant="link" aria-label={t('done.go', { time, what })} onPress={go}>
        {what}
      </Button>
      {isManual ? (
        <Button label={t('done.remove', { what })} icon={X} iconSize={18} onPress={onRemove} />
      ) : (
        <Chip>{t('done.scenario')}</Chip>
      )}
      <CommandOutcomeText record={record} what={what} />
    </li>
  );
}

/** The command's time field. A button to reschedule appears once the time is edited. */
function TimeEditor({
  record,
  isMoved,
  onMove,
  what,
}: Props & { readonly what: string }): ReactNode {
  const { t } = useTranslation();
  const { us } = record;
  const label = t('done.time', { what });
  const { field, ref, submit, isEdited } = useCommandTimeField(label, us, (next) => {
    if (next !== us) onMove(next);
  });
  // Reordering the list makes the browser drop focus, so restore it.
  useEffect(() => {
    if (isMoved) ref.current?.focus();
  }, [ref, isMoved, us]);
  return (
    <form className="done__when" noValidate onSubmit={submit}>
      {field}
      {isEdited && (
        <Button submits variant="outlined" aria-label={t('done.moveIt', { what })}>
          {t('done.move')}
        </Button>
      )}
    </form>
  );
}

/** Shows the command's effect as the caption describes it, or why it had none. */
function CommandOutcomeText({
  record,
  what,
}: Pick<Props, 'record'> & { readonly what: string }): ReactNode {
  const { outcome } = record;
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  const { revision } = session;
  const event = outcome?.effect === 'done' ? outcome.event : null;
  const phrase = useMemo(() => {
    // Depend on `revision`, because after the run is edited the same index may refer to a different
    // event.
    void revision;
    return event === null ? null : describeEvent(session, event);
  }, [session, revision, event]);
  if (phrase !== null) {
    const caption = say(phrase);
    const repeatsLabel = caption.toLowerCase().endsWith(`${what.toLowerCase()}.`);
    return repeatsLabel ? null : <p className="note done__came">{caption}</p>;
  }
  if (outcome === null) {
    const time = times.instant(session.frontier.us);
    return <p className="note done__came">{t('done.notYet', { time })}</p>;
  }
  return (
    <p className="note done__came done__came--missed">
      <Ban size={16} aria-hidden />
      <span>{t('done.missed', { why: describeCommandSkipReason(outcome) })}</span>
    </p>
  );
}
