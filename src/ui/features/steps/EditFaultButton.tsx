/** The button in a command's row that opens its fields. */
import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { COMMANDS } from '../../../engine/commands/commandTable';
import type { RunStep } from '../../../narration/steps/stepList';
import { tellStep } from '../../../narration/steps/stepRecord';
import { formatCommandEvent } from '../../../session/commands/describeCommand';
import type { CommandRecord } from '../../../session/types';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';
import type { App } from '../../state/context/appContext';
import { canEdit, openCommand } from '../fault-editor/editFaults';

/** Returns the step's first editable command. A request or a timeout has the step of the event that it causes. */
export const findEditableCommand = (app: App, step: RunStep): CommandRecord | undefined =>
  app.session.commands.find(({ command, outcome }) => {
    if (outcome === null || outcome.us !== step.us || !canEdit(app, command)) return false;
    const isTold = COMMANDS[command.do].isToldByItsEvent && outcome.effect === 'done';
    return step.events.includes(outcome.event + (isTold ? 1 : 0));
  });

interface EditFaultButtonProps {
  readonly step: RunStep;
  readonly top: number;
}

export function EditFaultButton({ step, top }: EditFaultButtonProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const record = findEditableCommand(app, step);
  if (record === undefined) return null;
  const { time } = tellStep(app.session, step);
  const what = formatCommandEvent(app.session, record.index);
  const label = t('faultEditor.edit', { what, time });
  return (
    <div className="steps__editor" style={{ top }}>
      <Button
        variant="outlined"
        icon={Pencil}
        iconSize={14}
        label={label}
        aria-label={label}
        onPress={() => openCommand(app, record.index)}
      >
        <span>{time}</span>
      </Button>
    </div>
  );
}
