/** Seeks to another event of the card's step. */
import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Segmented } from '../../components/forms/Segmented';
import { DropdownButton, MenuChoices } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { nameEvents } from './nameEvents';

const MAX_SEGMENTS = 4;

interface EventPickerProps {
  readonly events: readonly number[];
  readonly event: number;
}

function useChoices({ events, event }: EventPickerProps) {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const choices = events.map((one, at) => {
    const { actor, message } = session.trace.event(one);
    const sent = message === null ? null : session.trace.sent(message);
    const node = actor ?? sent?.to;
    const key = sent ? 'message' : node === undefined ? 'command' : 'node';
    const values = { node, type: sent?.type, from: sent?.from, place: at + 1 };
    return {
      id: String(one),
      node,
      from: sent?.from,
      label: t(`card.picker.${key}`, values),
    };
  });
  return {
    choices,
    label: t('card.picker'),
    selected: String(event),
    onSelect: (id: string) => controls.seekEvent(Number(id) + 1),
  };
}

function EventSegments(props: EventPickerProps): ReactNode {
  const { choices, ...group } = useChoices(props);
  const names = nameEvents(choices);
  const segments = choices.map(({ id, label }, at) => ({ id, label: names[at]!, tip: label }));
  return <Segmented {...group} segments={segments} />;
}

/** A component of its own, so that a step's thousand events are listed only while the menu is open. */
function EventMenuItems(props: EventPickerProps): ReactNode {
  return <MenuChoices {...useChoices(props)} />;
}

export function EventPicker(props: EventPickerProps): ReactNode {
  const { t } = useTranslation();
  const { events, event } = props;
  if (events.length < 2) return null;
  if (events.length <= MAX_SEGMENTS) return <EventSegments {...props} />;
  const label = t('card.picker.place', { place: events.indexOf(event) + 1, total: events.length });
  return (
    <DropdownButton label={label} items={<EventMenuItems {...props} />}>
      {label}
      <ChevronDown size={16} aria-hidden />
    </DropdownButton>
  );
}
