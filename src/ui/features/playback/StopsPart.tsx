/** Lists the built-in and user-defined breakpoints, with a form to add one. */
import { X } from 'lucide-react';
import type { FormEvent, ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { fits } from '../../../session/conditions';
import type { Condition } from '../../../session/conditions';
import { INSTANTS, INSTANT_NAMES } from '../../../session/instants';
import type { RunView } from '../../../session/types';
import type { Breakpoint } from '../../state/stores/stopStore';
import { addStop, removeStop, stopKey, switchStop } from '../../state/stores/stopStore';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { stopWords } from './watchStops';

/**
 * Returns the per-node events that a breakpoint can wait for. Message events are listed once per
 * message type.
 */
function deedsOf(run: RunView): readonly Condition[] {
  const types = Object.keys(run.algorithm.face.messages);
  return INSTANT_NAMES.filter((when) => INSTANTS[when].does !== undefined)
    .flatMap((when): readonly Condition[] =>
      INSTANTS[when].typed ? types.map((type) => ({ when, type })) : [{ when }],
    )
    .filter((deed) => fits(run, deed));
}

export function StopsPart(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const list = useStore(stores.stops, (state) => state.list);
  useTick();
  return (
    <section className="time-sheet__part">
      <fieldset>
        <legend>{t('stops.when')}</legend>
        <ul>
          {list
            .filter(({ stop }) => fits(session, stop))
            .map((one) => (
              <StopLine key={stopKey(one.stop)} breakpoint={one} />
            ))}
        </ul>
      </fieldset>
      <AddStop />
      <p className="time-sheet__help">{t('stops.help')}</p>
    </section>
  );
}

function StopLine({ breakpoint }: { readonly breakpoint: Breakpoint }): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const { stop, on, own } = breakpoint;
  const { key, values } = stopWords(stop);
  const what = t(key, values);
  return (
    <li className="time-sheet__stop">
      <label>
        <input
          type="checkbox"
          checked={on}
          onChange={(event) => switchStop(stores.stops, stop, event.target.checked)}
        />
        {what}
      </label>
      {own && (
        <Press
          label={t('stops.remove', { what })}
          icon={X}
          iconSize={16}
          onPress={() => removeStop(stores.stops, stop)}
        />
      )}
    </li>
  );
}

/** A form that reads as a sentence: "Stop when [any node] [grants a vote] [Add]". */
function AddStop(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const id = useId();
  const [who, setWho] = useState('');
  const [what, setWhat] = useState('');
  const deeds = deedsOf(session);
  const deed = deeds.find((one) => stopKey(one) === what) ?? deeds[0];
  if (deed === undefined) return null;
  const node = session.world.ids.includes(who) ? who : null;
  const add = (event: FormEvent): void => {
    event.preventDefault();
    addStop(stores.stops, { ...deed, ...(node !== null && { node }) });
  };
  return (
    <form className="time-sheet__add" onSubmit={add}>
      <span aria-hidden="true">{t('stops.add')}</span>
      <select
        id={`${id}-who`}
        className="field"
        aria-label={t('stops.who')}
        value={node ?? ''}
        onChange={(event) => setWho(event.target.value)}
      >
        <option value="">{t('stops.any')}</option>
        {session.world.ids.map((one) => (
          <option key={one} value={one}>
            {one}
          </option>
        ))}
      </select>
      <select
        id={`${id}-what`}
        className="field"
        aria-label={t('stops.what')}
        value={stopKey(deed)}
        onChange={(event) => setWhat(event.target.value)}
      >
        {deeds.map((one) => (
          <option key={stopKey(one)} value={stopKey(one)}>
            {t(`stops.does.${one.when}`, { type: one.type })}
          </option>
        ))}
      </select>
      <button type="submit" className="button button--outlined">
        {t('stops.addIt')}
      </button>
    </form>
  );
}
