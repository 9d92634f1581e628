/** The Events panel: every event of the run, filtered by node, kind, message type and text. */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm } from '../../../../engine/protocol';
import { useApp } from '../../../state/context/appContext';
import { ActionButton } from '../../actions/ActionButton';
import { Select } from '../../../components/forms/Select';
import { TextField } from '../../../components/forms/TextField';
import type { EventFilter, EventKindFilter } from './filteredEventList';
import { EventListBox } from './EventListBox';
import './events.css';

const KINDS: readonly EventKindFilter[] = ['all', 'messages', 'timers', 'commands'];
const TYPE_PREFIX = 'type ';

/**
 * Returns all message types as the trace names them. Types of inner protocol layers are prefixed
 * with the layer's name.
 */
function getMessageTypes({ kinds }: Algorithm): readonly string[] {
  const types = new Set<string>();
  for (const { parts, order } of Object.values(kinds)) {
    order.forEach((part, depth) => {
      for (const type of Object.keys(parts[part]?.messages ?? {})) {
        types.add(depth === 0 ? type : `${part}/${type}`);
      }
    });
  }
  return [...types];
}

export function EventsPanel(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const [kind, setKind] = useState('all');
  const [actor, setActor] = useState(-1);
  const [text, setText] = useState('');
  const types = useMemo(() => getMessageTypes(session.algorithm), [session.algorithm]);
  const filter = useMemo((): EventFilter => {
    const words = text.toLowerCase().split(/\s+/).filter(Boolean);
    const ofType = kind.startsWith(TYPE_PREFIX);
    return {
      kind: ofType ? 'messages' : (kind as EventKindFilter),
      type: ofType ? kind.slice(TYPE_PREFIX.length) : '',
      actor,
      words,
    };
  }, [kind, actor, text]);
  return (
    <div className="column events">
      <div className="events__filters">
        <Select
          label={t('events.node')}
          hideLabel
          value={actor}
          options={[
            { value: -1, label: t('events.everyNode') },
            ...session.world.ids.map((label, value) => ({ value, label })),
          ]}
          onChange={setActor}
        />
        <Select
          label={t('events.kind')}
          hideLabel
          value={kind}
          options={[
            ...KINDS.map((value) => ({ value, label: t(`events.${value}`) })),
            ...types.map((label) => ({
              value: TYPE_PREFIX + label,
              label,
              group: t('events.type'),
            })),
          ]}
          onChange={setKind}
        />
        <TextField
          label={t('events.words')}
          hideLabel
          type="search"
          placeholder={t('events.words')}
          value={text}
          onChange={setText}
        />
      </div>
      <ActionButton action="done" showLabel />
      <EventListBox filter={filter} />
    </div>
  );
}
