/** A form that schedules a command at any time in the run: `Crash` `the leader` at `1,500 ms`. */
import type { ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatTarget } from '../../../../session/commands/describeCommand';
import type { Command, CommandAction, NodeId } from '../../../../engine/protocol';
import { createManualCommandAtMs } from '../../../../session/commands/editManualCommands';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { useApp } from '../../../state/context/appContext';
import { QUICK_ACTIONS, acceptsClientRequests } from '../../../state/player/quickNodeActions';
import { useCommandTimeField } from './useCommandTimeField';

const HEAL = 'heal';

interface Props {
  readonly onAdd: (command: Command, us: number) => void;
}

export function AddCommandForm({ onAdd }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const id = useId();
  const [actionId, setActionId] = useState<string>('crash');
  const [target, setTarget] = useState<NodeId>('');
  const available = QUICK_ACTIONS.filter(
    (one) => one.id !== 'request' || acceptsClientRequests(session),
  );
  const chosen = available.find((one) => one.id === actionId);
  const node = session.world.ids.includes(target) ? target : null;
  const action: CommandAction = chosen?.createCommand(session, node) ?? { do: 'heal' };
  const { field, submit } = useCommandTimeField(t('done.when'), session.playhead.us, (us) =>
    onAdd(createManualCommandAtMs(action, us / 1000), us),
  );
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{t('done.add')}</h3>
      <form className="row done__add" noValidate onSubmit={submit}>
        <Select
          label={t('done.what')}
          hideLabel
          value={chosen?.id ?? HEAL}
          options={[
            ...available.map((one) => ({ value: one.id, label: t(one.labelKey) })),
            { value: HEAL, label: t('way.heal') },
          ]}
          onChange={setActionId}
        />
        {chosen !== undefined && (
          <Select
            label={t('done.whom')}
            hideLabel
            value={node ?? ''}
            options={[
              { value: '', label: formatTarget(actionId === 'restart' ? 'crashed' : 'leader') },
              ...session.world.ids.map((value) => ({ value, label: value })),
            ]}
            onChange={setTarget}
          />
        )}
        <span>{t('done.at')}</span>
        {field}
        <Button submits variant="primary">
          {t('done.addIt')}
        </Button>
      </form>
      <p className="note done__help">{t('done.addHelp')}</p>
    </section>
  );
}
