/** The message card's buttons: drop, duplicate, deliver now and delay. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../components/Button';
import { TextField } from '../../components/forms/TextField';
import { selectMessage } from '../../state/stores/selectionStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { getAmbiguousNumberError } from '../../lib/ambiguousNumberErrors';
import type { MenuActionChoice } from '../../state/actions/menuActionTypes';
import { getAvailableActions } from '../../state/actions/clusterActions';
import { findInFlightMessage } from '../../state/actions/messageActions';
import { parseDelayMs } from './linkSettingsForm';
import { useActionLabels } from './useActionLabels';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import './actions.css';

export function MessageActions({ sent }: { readonly sent: number }): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls, stores } = useApp();
  const labels = useActionLabels();
  useSessionTick();
  const [typed, setTyped] = useState('50');
  const flight = findInFlightMessage(session, sent);
  if (flight === undefined) return <p className="message-card__ended">{t('message.ended')}</p>;
  const all = getAvailableActions(session, stores.view.getState().positions, {
    of: 'message',
    sent,
  });
  const choose = (choice: MenuActionChoice): void => {
    if (!('command' in choice)) return;
    selectMessage(stores.selection, null);
    controls.act(choice.command);
  };
  const ms = parseDelayMs(typed);
  const problem =
    ms === null ? (getAmbiguousNumberError(t, typed) ?? t('rules.refused.delay')) : null;
  const delay = all.find(({ act }) => act.id === 'delayOne')?.choices[0];
  return (
    <div className="message-acts">
      {all
        .filter(({ act }) => act.id !== 'delayOne')
        .map(({ act, choices: [choice] }) => (
          <Button
            key={act.id}
            variant="outlined"
            onPress={() => choice !== undefined && choose(choice)}
          >
            {labels.action(act)}
          </Button>
        ))}
      {delay !== undefined && 'command' in delay && delay.command.do === 'delay' && (
        <form
          className="message-acts__delay"
          onSubmit={(event) => {
            event.preventDefault();
            if (ms === null || delay.command.do !== 'delay') return;
            choose({ ...delay, command: { ...delay.command, byMs: ms } });
          }}
        >
          <Button submits variant="outlined">
            {t('act.delayOne')}
          </Button>
          <TextField
            label={t('message.delayMs', { unit: times.unit })}
            hideLabel
            inputMode="decimal"
            unit={times.unit}
            error={problem}
            value={typed}
            onChange={setTyped}
          />
        </form>
      )}
    </div>
  );
}
