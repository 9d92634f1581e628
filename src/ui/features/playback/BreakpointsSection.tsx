/** Lists the built-in and user-defined breakpoints, with a form to add one. */
import { X } from 'lucide-react';
import type { FormEvent, ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { canEventConditionMatch } from '../../../session/goals/findMatchingEvents';
import type { EventCondition } from '../../../session/goals/findMatchingEvents';
import {
  EVENT_CONDITIONS,
  EVENT_CONDITION_NAMES,
} from '../../../session/goals/eventConditionKinds';
import type { RunView } from '../../../session/types';
import type { Breakpoint } from '../../state/stores/breakpointStore';
import {
  addBreakpoint,
  removeBreakpoint,
  getBreakpointKey,
  setBreakpointEnabled,
} from '../../state/stores/breakpointStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { Select } from '../../components/forms/Select';
import { Checkbox } from '../../components/forms/Checkbox';
import { getBreakpointLabel } from './watchBreakpoints';

/**
 * Returns the per-node events that a breakpoint can wait for. Message events are listed once per
 * message type.
 */
function getNodeConditions(run: RunView): readonly EventCondition[] {
  const types = Object.keys(run.algorithm.presentation.messages);
  return EVENT_CONDITION_NAMES.filter((when) => EVENT_CONDITIONS[when].does !== undefined)
    .flatMap((when): readonly EventCondition[] =>
      EVENT_CONDITIONS[when].typed ? types.map((type) => ({ when, type })) : [{ when }],
    )
    .filter((condition) => canEventConditionMatch(run, condition));
}

export function BreakpointsSection(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const list = useStore(stores.stops, (state) => state.list);
  useSessionTick();
  return (
    <section className="stack time-sheet__part">
      <fieldset>
        <legend>{t('stops.when')}</legend>
        <ul>
          {list
            .filter(({ stop }) => canEventConditionMatch(session, stop))
            .map((one) => (
              <BreakpointRow key={getBreakpointKey(one.stop)} breakpoint={one} />
            ))}
        </ul>
      </fieldset>
      <AddBreakpointForm />
      <p className="note time-sheet__help">{t('stops.help')}</p>
    </section>
  );
}

function BreakpointRow({ breakpoint }: { readonly breakpoint: Breakpoint }): ReactNode {
  const { stores } = useApp();
  const { t } = useTranslation();
  const { stop, on, isCustom } = breakpoint;
  const { key, values } = getBreakpointLabel(stop);
  const what = t(key, values);
  return (
    <li className="row row--spread time-sheet__stop">
      <Checkbox
        label={what}
        checked={on}
        onChange={(isOn) => setBreakpointEnabled(stores.stops, stop, isOn)}
      />
      {isCustom && (
        <Button
          label={t('stops.remove', { what })}
          icon={X}
          iconSize={16}
          onPress={() => removeBreakpoint(stores.stops, stop)}
        />
      )}
    </li>
  );
}

/** A form that reads as a sentence: "Stop when [any node] [grants a vote] [Add]". */
function AddBreakpointForm(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const [who, setWho] = useState('');
  const [what, setWhat] = useState('');
  const conditions = getNodeConditions(session);
  const condition = conditions.find((one) => getBreakpointKey(one) === what) ?? conditions[0];
  if (condition === undefined) return null;
  const node = session.world.ids.includes(who) ? who : null;
  const add = (event: FormEvent): void => {
    event.preventDefault();
    addBreakpoint(stores.stops, { ...condition, ...(node !== null && { node }) });
  };
  return (
    <form className="row" onSubmit={add}>
      <span aria-hidden="true">{t('stops.add')}</span>
      <Select
        label={t('stops.who')}
        hideLabel
        value={node ?? ''}
        options={[
          { value: '', label: t('stops.any') },
          ...session.world.ids.map((value) => ({ value, label: value })),
        ]}
        onChange={setWho}
      />
      <Select
        label={t('stops.what')}
        hideLabel
        value={getBreakpointKey(condition)}
        options={conditions.map((one) => ({
          value: getBreakpointKey(one),
          label: t(`stops.does.${one.when}`, { type: one.type }),
        }))}
        onChange={setWhat}
      />
      <Button submits variant="outlined">
        {t('stops.addIt')}
      </Button>
    </form>
  );
}
