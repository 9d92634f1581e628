/**
 * The History panel lists a run's commands in time order. The user can reschedule or remove their
 * own commands and add new ones at any time, and the run is recomputed from there.
 */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { doneByHand, inOrder, movedTo } from '../../../session/byHand';
import type { Command } from '../../../scenario/types';
import type { CommandRecord } from '../../../session/types';
import { ActButton } from '../actions/ActButton';
import { Press } from '../../components/Press';
import { useApp, useTick } from '../../state/context/app';
import { instant } from '../../../i18n/format';
import { doneTexts } from '../../../i18n/en/done';
import { addPageTexts } from '../../../i18n/words';
import { AddDeed } from './AddDeed';
import { DoneLine } from './DoneLine';
import './done.css';

addPageTexts(doneTexts);

export function DoneHead(): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  return (
    <>
      <h2 className="done__title">{t('done.title')}</h2>
      <Press label={t('done.details')} onPress={() => stores.view.setState({ panel: 'why' })}>
        {t('panel.why')}
      </Press>
    </>
  );
}

/** React keys for commands, which stay the same when a command is rescheduled. */
const names = new WeakMap<Command, number>();
let named = 0;

function nameOf(command: Command): number {
  const name = names.get(command) ?? ++named;
  names.set(command, name);
  return name;
}

export function DonePanel(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls } = useApp();
  const [said, setSaid] = useState('');
  /** ID of the last rescheduled command, which keeps focus. */
  const [moved, setMoved] = useState<number | null>(null);
  useTick();
  const mine = doneByHand(session);
  const commands = mine.map(({ command }) => command);
  const all = session.commands.toSorted((a, b) => a.us - b.us || a.index - b.index);
  const time = (us: number): string => instant(us, i18n.language);
  const amend = (next: readonly Command[], what: string): void => {
    controls.amend(inOrder(next));
    setSaid(what);
  };
  const move = ({ command }: CommandRecord, us: number): void => {
    const next = movedTo(command, us / 1000);
    names.set(next, nameOf(command));
    setMoved(nameOf(command));
    amend(commands.with(commands.indexOf(command), next), t('done.moved', { time: time(us) }));
  };
  const remove = ({ command }: CommandRecord): void => {
    setMoved(null);
    amend(
      commands.filter((one) => one !== command),
      t('done.removed'),
    );
  };
  // Match by time, because issuing a command or clicking a leader bar mark also steps past its
  // immediate consequences.
  const { playhead } = session;
  const here = all.findLast(
    ({ outcome }) => outcome?.us === playhead.us && outcome.event < playhead.event,
  );
  const idle = mine.filter(({ outcome }) => outcome?.effect === 'missed').length;
  const hasScript = mine.length < session.commands.length;
  return (
    <div className="done">
      <p className="done__help">{t(mine.length === 0 ? 'done.none' : 'done.help')}</p>
      {session.dropped.length > 0 && (
        <div className="done__said">
          <p>{t('done.dropped', { count: session.dropped.length })}</p>
          <Press
            className="button--outlined"
            label={t('done.again')}
            onPress={() => amend([...commands, ...session.dropped], t('done.back'))}
          >
            {t('done.again')}
          </Press>
        </div>
      )}
      {all.length > 0 && (
        <ol className="done__list" aria-label={t('done.list')}>
          {all.map((record) => (
            <DoneLine
              key={nameOf(record.command)}
              record={record}
              isMine={mine.includes(record)}
              isHere={record === here}
              isMoved={nameOf(record.command) === moved}
              onMove={(us) => move(record, us)}
              onRemove={() => remove(record)}
            />
          ))}
        </ol>
      )}
      <div className="done__said">
        <p role="status">
          {said} {said !== '' && idle > 0 && t('done.idle', { count: idle })}
        </p>
        <ActButton act="undo" named className="button--outlined" iconSize={18} />
      </div>
      {hasScript && <p className="done__help">{t('done.scenarioHelp')}</p>}
      <AddDeed
        onAdd={(command, us) => {
          setMoved(null);
          amend([...commands, command], t('done.added', { time: time(us) }));
        }}
      />
    </div>
  );
}
