/** A form that schedules a command at any time in the run: `Crash` `the leader` at `1,500 ms`. */
import type { FormEvent, ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId } from '../../../engine/protocol';
import type { Command, Deed } from '../../../scenario/types';
import { actAt } from '../../../session/byHand';
import { useApp } from '../../state/context/app';
import { INTERVENTIONS, takesRequests } from '../../state/player/interventions';
import { TimeField, timeWritten, useTimeOf } from './TimeField';
import type { Typed } from './timeOf';

const HEAL = 'heal';

interface Props {
  readonly onAdd: (command: Command, us: number) => void;
}

export function AddDeed({ onAdd }: Props): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  const id = useId();
  const read = useTimeOf();
  const [what, setWhat] = useState<string>('crash');
  const [whom, setWhom] = useState<NodeId>('');
  const [typed, setTyped] = useState<string | null>(null);
  const [refused, setRefused] = useState<Extract<Typed, { ok: false }> | null>(null);
  const offered = INTERVENTIONS.filter((one) => one.id !== 'request' || takesRequests(session));
  const chosen = offered.find((one) => one.id === what);
  const node = session.world.ids.includes(whom) ? whom : null;
  const deed: Deed = chosen?.deed(session, node) ?? { do: 'heal' };
  const text = typed ?? timeWritten(session.playhead.us, i18n.language);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const meant = read(text);
    setRefused(meant.ok ? null : meant);
    if (!meant.ok) return;
    setTyped(null);
    onAdd(actAt(deed, meant.us / 1000), meant.us);
  };
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{t('done.add')}</h3>
      <form className="done__add" noValidate onSubmit={submit}>
        <select
          className="field"
          aria-label={t('done.what')}
          value={what}
          onChange={(event) => setWhat(event.target.value)}
        >
          {offered.map((one) => (
            <option key={one.id} value={one.id}>
              {t(one.labelKey)}
            </option>
          ))}
          <option value={HEAL}>{t('did.heal')}</option>
        </select>
        {chosen !== undefined && (
          <select
            className="field"
            aria-label={t('done.whom')}
            value={node ?? ''}
            onChange={(event) => setWhom(event.target.value)}
          >
            <option value="">{t(what === 'restart' ? 'whom.crashed' : 'whom.leader')}</option>
            {session.world.ids.map((one) => (
              <option key={one} value={one}>
                {one}
              </option>
            ))}
          </select>
        )}
        <span>{t('done.at')}</span>
        <TimeField
          label={t('done.when')}
          text={text}
          refused={refused}
          onType={(next) => {
            setTyped(next);
            setRefused(null);
          }}
        />
        <button type="submit" className="button button--strong">
          {t('done.addIt')}
        </button>
      </form>
      <p className="done__help">{t('done.addHelp')}</p>
    </section>
  );
}
