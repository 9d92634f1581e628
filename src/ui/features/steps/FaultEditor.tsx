/** Reschedules or removes one of the user's own faults, in its row. */
import { Pencil, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '../../../engine/protocol';
import { actionHistoryTexts } from '../../../i18n/en/actionHistory';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { formatStepTime } from '../../../narration/steps/rowLabels';
import type { RunStep } from '../../../narration/steps/stepList';
import { formatCommandEvent } from '../../../session/commands/describeCommand';
import {
  getManualCommands,
  rescheduleCommand,
  sortCommandsByTime,
} from '../../../session/commands/editManualCommands';
import type { CommandRecord, RunView } from '../../../session/types';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import { useCommandTimeField } from '../inspector/action-history/useCommandTimeField';

registerUiTranslations(actionHistoryTexts);

/** Lists the step's commands if all of them are the user's, and otherwise none. */
export function listOwnCommands(run: RunView, step: RunStep): readonly CommandRecord[] {
  if (!step.isCommand) return [];
  const own = getManualCommands(run).filter(({ outcome }) =>
    step.events.includes(outcome?.event ?? -1),
  );
  return own.length === step.events.length ? own : [];
}

interface TimeFormProps {
  readonly what: string;
  readonly us: number;
  readonly onMove: (us: number) => void;
  readonly onCancel: () => void;
}

function TimeForm({ what, us, onMove, onCancel }: TimeFormProps): ReactNode {
  const { t } = useTranslation();
  const { field, ref, submit } = useCommandTimeField(t('done.time', { what }), us, onMove);
  useEffect(() => {
    ref.current?.focus();
    ref.current?.select();
  }, [ref]);
  return (
    <form
      className="floating steps__when"
      noValidate
      onSubmit={submit}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        onCancel();
      }}
    >
      {field}
      <Button submits variant="outlined" aria-label={t('done.moveIt', { what })}>
        {t('done.move')}
      </Button>
    </form>
  );
}

interface FaultEditorProps {
  readonly step: RunStep;
  readonly top: number;
  /** Called when the focused control is about to disappear. */
  readonly onDone: () => void;
}

export function FaultEditor({ step, top, onDone }: FaultEditorProps): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const [isMoving, setMoving] = useState(false);
  const records = listOwnCommands(session, step);
  const what = records.map(({ index }) => formatCommandEvent(session, index)).join('; ');
  const time = formatStepTime(session, step);
  const close = (): void => {
    setMoving(false);
    onDone();
  };
  const replace = (change: (command: Command) => readonly Command[]): void => {
    close();
    const commands = getManualCommands(session).flatMap((record) =>
      records.some(({ index }) => index === record.index)
        ? change(record.command)
        : [record.command],
    );
    controls.amend(sortCommandsByTime(commands));
  };
  const move = (us: number): void =>
    us === step.us ? close() : replace((command) => [rescheduleCommand(command, us / 1000)]);
  return (
    <div className="steps__editor" style={{ top }}>
      {isMoving ? (
        <TimeForm what={what} us={step.us} onMove={move} onCancel={close} />
      ) : (
        <Button
          variant="outlined"
          icon={Pencil}
          iconSize={14}
          label={t('steps.reschedule', { what, time })}
          aria-label={t('steps.reschedule', { what, time })}
          onPress={() => setMoving(true)}
        >
          <span>{time}</span>
        </Button>
      )}
      <Button
        label={t('done.remove', { what })}
        icon={Trash2}
        iconSize={16}
        onPress={() => replace(() => [])}
      />
    </div>
  );
}
