/**
 * The History panel lists a run's commands in time order. The user can reschedule or remove their
 * own commands and add new ones at any time, and the run is recomputed from there.
 */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  getManualCommands,
  sortCommandsByTime,
  rescheduleCommand,
} from '../../../../session/commands/editManualCommands';
import type { Command } from '../../../../engine/protocol';
import type { CommandRecord } from '../../../../session/types';
import { ActionButton } from '../../actions/ActionButton';
import { Button } from '../../../components/Button';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { actionHistoryTexts } from '../../../../i18n/en/actionHistory';
import { registerUiTranslations, useTimeFormatter } from '../../../../i18n/initTranslations';
import { AddCommandForm } from './AddCommandForm';
import { CommandHistoryRow } from './CommandHistoryRow';
import './history.css';

registerUiTranslations(actionHistoryTexts);

/** React keys for commands, which stay the same when a command is rescheduled. */
const commandIds = new WeakMap<Command, number>();
let lastId = 0;

function getCommandId(command: Command): number {
  const id = commandIds.get(command) ?? ++lastId;
  commandIds.set(command, id);
  return id;
}

export function CommandHistoryPanel(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls } = useApp();
  const [status, setStatus] = useState('');
  /** ID of the last rescheduled command, which keeps focus. */
  const [moved, setMoved] = useState<number | null>(null);
  useSessionTick();
  const manual = getManualCommands(session);
  const commands = manual.map(({ command }) => command);
  const all = session.commands.toSorted((a, b) => a.us - b.us || a.index - b.index);
  const amend = (next: readonly Command[], what: string): void => {
    controls.amend(sortCommandsByTime(next));
    setStatus(what);
  };
  const move = ({ command }: CommandRecord, us: number): void => {
    const next = rescheduleCommand(command, us / 1000);
    commandIds.set(next, getCommandId(command));
    setMoved(getCommandId(command));
    amend(
      commands.with(commands.indexOf(command), next),
      t('done.moved', { time: times.instant(us) }),
    );
  };
  const remove = ({ command }: CommandRecord): void => {
    setMoved(null);
    amend(
      commands.filter((one) => one !== command),
      t('done.removed'),
    );
  };
  // Find the current command by time rather than by event index, because the playhead usually stops
  // after the events that a command causes immediately.
  const { playhead } = session;
  const current = all.findLast(
    ({ outcome }) => outcome?.us === playhead.us && outcome.event < playhead.event,
  );
  const skippedCount = manual.filter(({ outcome }) => outcome?.effect === 'missed').length;
  const hasScript = manual.length < session.commands.length;
  return (
    <div className="stack stack--loose">
      <p className="note done__help">{t(manual.length === 0 ? 'done.none' : 'done.help')}</p>
      {session.dropped.length > 0 && (
        <div className="row row--spread done__said">
          <p>{t('done.dropped', { count: session.dropped.length })}</p>
          <Button
            variant="outlined"
            onPress={() => amend([...commands, ...session.dropped], t('done.back'))}
          >
            {t('done.again')}
          </Button>
        </div>
      )}
      {all.length > 0 && (
        <ol className="done__list" aria-label={t('done.list')}>
          {all.map((record) => (
            <CommandHistoryRow
              key={getCommandId(record.command)}
              record={record}
              isManual={manual.includes(record)}
              isCurrent={record === current}
              isMoved={getCommandId(record.command) === moved}
              onMove={(us) => move(record, us)}
              onRemove={() => remove(record)}
            />
          ))}
        </ol>
      )}
      <div className="row row--spread done__said">
        <p role="status">
          {status} {status !== '' && skippedCount > 0 && t('done.idle', { count: skippedCount })}
        </p>
        <ActionButton action="undo" showLabel variant="outlined" />
      </div>
      {hasScript && <p className="note done__help">{t('done.scenarioHelp')}</p>}
      <AddCommandForm
        onAdd={(command, us) => {
          setMoved(null);
          amend([...commands, command], t('done.added', { time: times.instant(us) }));
        }}
      />
    </div>
  );
}
