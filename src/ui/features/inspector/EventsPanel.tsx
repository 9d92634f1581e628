/** The Events panel: every event of the run, filtered by node, kind, message type and text. */
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm } from '../../../engine/protocol';
import { useApp } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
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
    <div className="events">
      <div className="events__filters">
        <select
          className="field"
          aria-label={t('events.node')}
          value={actor}
          onChange={(event) => setActor(Number(event.target.value))}
        >
          <option value={-1}>{t('events.everyNode')}</option>
          {session.world.ids.map((id, index) => (
            <option key={id} value={index}>
              {id}
            </option>
          ))}
        </select>
        <select
          className="field"
          aria-label={t('events.kind')}
          value={kind}
          onChange={(event) => setKind(event.target.value)}
        >
          {KINDS.map((one) => (
            <option key={one} value={one}>
              {t(`events.${one}`)}
            </option>
          ))}
          <optgroup label={t('events.type')}>
            {types.map((type) => (
              <option key={type} value={`${TYPE_PREFIX}${type}`}>
                {type}
              </option>
            ))}
          </optgroup>
        </select>
        <input
          className="field"
          type="search"
          aria-label={t('events.words')}
          placeholder={t('events.words')}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
      </div>
      <ActionButton action="done" showLabel className="events__done" />
      <EventListBox filter={filter} />
    </div>
  );
}
