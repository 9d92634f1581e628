/** Fields that jump to an event number or to a virtual time in ms. */
import type { FormEvent, ReactNode } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { TIME_MS_MAX } from '../../../scenario/limits';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { instant, number } from '../../../i18n/format';
import { usIn } from '../../lib/typed';
import { askedOf } from '../../lib/unclear';
import { eventIn, mostEvent } from './places';

export function GoTo({ onGone }: { readonly onGone: () => void }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, controls, stores } = useApp();
  const id = useId();
  const [wrong, setWrong] = useState<string | null>(null);
  useTick();
  const { playhead, frontier } = session;
  const figure = (value: number): string => number(value, 0, i18n.language);
  const goEvent = (text: string): void => {
    const event = eventIn(text, frontier.event);
    if (event === null)
      return setWrong(
        askedOf(t, text) ?? t('go.badEvent', { most: figure(mostEvent(frontier.event)) }),
      );
    controls.seekEvent(event);
    onGone();
  };
  const goTime = (text: string): void => {
    const us = usIn(text);
    if (us === null) {
      return setWrong(askedOf(t, text) ?? t('go.badTime', { most: figure(TIME_MS_MAX) }));
    }
    controls.seekUs(us);
    onGone();
  };
  const time = instant(frontier.us, i18n.language);
  const help = t('go.help', { event: figure(frontier.event), time });
  return (
    <>
      <Field
        label={t('go.event')}
        does={t('go.eventGo')}
        help={id}
        start={String(playhead.event)}
        go={goEvent}
      />
      <Field
        label={t('go.time')}
        does={t('go.timeGo')}
        help={id}
        start={String(playhead.us / 1000)}
        go={goTime}
      />
      <p id={id} className="time-sheet__help" role={wrong === null ? undefined : 'alert'}>
        {wrong ?? help}
      </p>
      <div className="time-sheet__ways">
        <Press label={t('go.stops')} onPress={() => stores.time.setState({ sheet: 'stops' })}>
          {t('go.stops')}
        </Press>
        <Press label={t('go.key')} onPress={() => stores.time.setState({ sheet: 'key' })}>
          {t('go.key')}
        </Press>
      </div>
    </>
  );
}

interface FieldProps {
  readonly label: string;
  /** Full accessible name of the submit button. */
  readonly does: string;
  /** ID of the element that contains the help text. */
  readonly help: string;
  readonly start: string;
  readonly go: (text: string) => void;
}

function Field({ label, does, help, start, go }: FieldProps): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const [text, setText] = useState(start);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    go(text);
  };
  return (
    <form className="time-sheet__field" onSubmit={submit} noValidate>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="field"
        inputMode="decimal"
        autoComplete="off"
        value={text}
        aria-describedby={help}
        onChange={(event) => setText(event.target.value)}
      />
      <button type="submit" className="button button--outlined" aria-label={does}>
        {t('go.do')}
      </button>
    </form>
  );
}
